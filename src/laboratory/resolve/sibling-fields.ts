// Chooses the fields that the resolve dialog lists for siblings that are objects. Every card lists the same fields.
import type { PlainValue } from '#simulator/lab/api/lab-api.ts';
import { type Fields, fieldsOfObject } from '#simulator/trace/facts/value-fields.ts';
import { isJsonObject } from '../selectors/sibling-union';

export interface FieldRow {
  readonly name: string;
  readonly text: string;
  /** Whether it differs from the ancestor or, if that is unknown, from another sibling. */
  readonly isChanged: boolean;
}

export interface ListedFields {
  readonly rows: readonly FieldRow[];
  /** The number of fields without a row, which are the same in all the values. */
  readonly unlisted: number;
}

/** A field that differs always has a row. The others fill the list up to this length. */
const MAX_ROWS = 5;

/** Returns a function that lists the fields of a sibling or of `base`, or returns undefined if that has none. */
export function fieldLister(base: PlainValue | undefined, siblings: readonly PlainValue[]) {
  const fieldsIn = (value: PlainValue | undefined): Fields | undefined =>
    value !== undefined && isJsonObject(value) && Object.keys(value).length > 0 ? fieldsOfObject(value) : undefined;
  const before = fieldsIn(base);
  const objects = [base, ...siblings].flatMap((value) => fieldsIn(value) ?? []);

  const names = [...new Set(objects.flatMap((fields) => [...fields.keys()]))];
  const differing = new Set(names.filter((name) => objects.some((each) => each.get(name) !== objects[0]?.get(name))));
  const room = names.length <= MAX_ROWS ? MAX_ROWS : MAX_ROWS - 1; // the last row counts the rest
  const fillers = names.filter((name) => !differing.has(name)).slice(0, Math.max(0, room - differing.size));
  const listed = names.filter((name) => differing.has(name) || fillers.includes(name));

  return (value: PlainValue): ListedFields | undefined => {
    const fields = fieldsIn(value);
    if (fields === undefined) return undefined;

    const rows = listed.map((name): FieldRow => {
      const json = fields.get(name);
      const isChanged = before === undefined ? differing.has(name) : before.get(name) !== json;
      const absence = before?.has(name) ? 'removed' : '–';
      return { name, text: json === undefined ? absence : fieldText(JSON.parse(json)), isChanged };
    });
    return { rows, unlisted: names.length - listed.length };
  };
}

/** A string keeps its quotation marks only if it could be taken for something else. */
function fieldText(field: unknown): string {
  const isPlainText = typeof field === 'string' && /^\p{L}(.*\S)?$/u.test(field);
  return isPlainText && !['true', 'false', 'null', 'removed'].includes(field) ? field : spacedJson(field);
}

/** JSON on one line, with a space after each comma and colon. */
export const spacedJson = (json: unknown): string =>
  JSON.stringify(json, undefined, 1).replace(/,\n */g, ', ').replace(/\n */g, '');
