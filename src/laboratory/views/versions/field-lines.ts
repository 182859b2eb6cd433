// Chooses and shortens the fields that the boxes of a key's versions list. All boxes list the same fields.
import { truncateEnd, truncateMiddle } from '#base/text/truncate.ts';
import type { ValueSummary } from '#simulator/trace/events/event.ts';
import { fieldsOf, isFieldChanged } from '#simulator/trace/facts/value-fields.ts';
import { valueLabel } from '#simulator/trace/text/value-label.ts';
import type { VersionNode } from '#simulator/trace/views/views.ts';
import { estimateWidth, fitText } from '../picture/picture-layout';
import type { FollowedKey } from './versions-model';

type Values = Pick<FollowedKey, 'model' | 'wholeValueOf'>;

export interface FieldLine {
  readonly path: string;
  readonly name: string;
  readonly text: string;
  readonly isChanged: boolean;
}

export interface FieldLines {
  readonly lines: readonly FieldLine[];
  /** Counts the fields that have no line: `+12 fields`. */
  readonly rest: string | undefined;
  /** The width of the names' column, with the gap after it. */
  readonly nameWidth: number;
}

interface FieldRoom {
  readonly lines: number;
  readonly width: number;
  readonly fontSize: number;
}

const NAME_GAP = 10;
/** The names may take this share of the width, or more if the values leave it free. */
const NAME_SHARE = 0.42;
/** They may take this share if none of them is then cut. */
const WHOLE_NAME_SHARE = 0.55;

/** The fields of any of the versions, in the order in which they were written. */
export const fieldNamesOf = (versions: readonly VersionNode[], { wholeValueOf }: Values): readonly string[] => [
  ...new Set(versions.flatMap((version) => [...(fieldsOf(wholeValueOf(version))?.keys() ?? [])])),
];

export const parentsOf = ({ parents }: VersionNode, { key }: Values['model']): readonly VersionNode[] =>
  parents.flatMap((id) => key.versions.get(id) ?? []);

/** The fields in which the version differs from its parents. */
export function changedFieldsOf(version: VersionNode, values: Values): readonly string[] {
  const fields = fieldsOf(values.wholeValueOf(version));
  if (fields === undefined) return [];

  const parents = parentsOf(version, values.model);
  const before = parents.flatMap((parent) => fieldsOf(values.wholeValueOf(parent)) ?? []);
  return fieldNamesOf([version, ...parents], values).filter((name) => isFieldChanged(name, fields, before));
}

/** Returns the lines of each version that is an object, by id. REQUIRES: `versions` is oldest first. */
export function fieldLinesOf(
  versions: readonly VersionNode[],
  values: Values,
  room: FieldRoom,
  markedFieldsOf: (version: VersionNode) => readonly string[],
): ReadonlyMap<string, FieldLines> {
  const objects = versions.filter((version) => room.lines > 0 && fieldsOf(values.wholeValueOf(version)));
  const paths = chooseFields(objects, values, room.lines);
  const rows = paths.map((path) => ({ path, cells: fieldValues(path, objects.map(values.wholeValueOf)) }));

  const widest = (texts: readonly string[]) => Math.max(0, ...texts.map((text) => estimateWidth(text, room.fontSize)));
  const valueWidth = widest(rows.flatMap(({ cells }) => cells.map((cell) => cell?.preview ?? 'removed')));
  const wholeWidth = Math.ceil(widest(paths)) + NAME_GAP;
  const share = wholeWidth <= WHOLE_NAME_SHARE * room.width ? WHOLE_NAME_SHARE : NAME_SHARE;
  const nameWidth = Math.min(wholeWidth, Math.max(share * room.width, room.width - valueWidth));

  return new Map(
    objects.map((version, i) => {
      const changed = markedFieldsOf(version);
      const lines = rows.map(({ path, cells }): FieldLine => {
        const cell = cells[i];
        const isChanged = changed.includes(path);
        const name = fitText((length) => shortName(path, paths, length), nameWidth - NAME_GAP, room.fontSize);
        if (cell === undefined) return { path, name, isChanged, text: isChanged ? 'removed' : '–' };

        const text = fitText((length) => fieldText(cell, cells, length), room.width - nameWidth, room.fontSize);
        return { path, name, isChanged, text };
      });

      const countUnlisted = (names: readonly string[]) => names.filter((name) => !paths.includes(name)).length;
      const rest = restText(countUnlisted(fieldNamesOf([version], values)), countUnlisted(changed));
      return [version.id, { lines, rest, nameWidth }];
    }),
  );
}

/** A nested field first loses its path. A name loses its end, unless only that tells it from the `others`. */
function shortName(path: string, others: readonly string[], characters: number): string {
  if (path.length <= characters) return path;

  const shorten = (name: string) => truncateEnd(name.slice(name.lastIndexOf('.') + 1), characters);
  const isAmbiguous = others.some((other) => other !== path && shorten(other) === shorten(path));
  return isAmbiguous ? truncateMiddle(path, characters) : shorten(path);
}

function restText(unlisted: number, changed: number): string | undefined {
  if (changed > 0) return `+${changed} changed`;
  return unlisted > 0 ? `+${unlisted} more` : undefined;
}

/** If not all fields fit, prefers those in which the siblings differ, and then those that changed most recently. */
function chooseFields(versions: readonly VersionNode[], values: Values, lines: number): readonly string[] {
  const all = fieldNamesOf(versions, values);
  if (all.length <= lines) return all;

  const differingIn = (some: readonly VersionNode[]) => {
    const objects = some.flatMap((version) => fieldsOf(values.wholeValueOf(version)) ?? []);
    return all.filter((name) => objects.some((fields) => fields.get(name) !== objects[0]?.get(name)));
  };
  const changed = versions.toReversed().flatMap((version) => changedFieldsOf(version, values));
  const ranked = new Set([...differingIn(values.model.summary.siblings), ...changed, ...differingIn(versions), ...all]);

  // The last line counts the rest.
  const chosen = [...ranked].slice(0, lines - 1);
  return all.filter((name) => chosen.includes(name));
}

/** Returns one field of each object as a value of its own. Equal fields get the same digest. */
function fieldValues(path: string, objects: readonly (ValueSummary | undefined)[]) {
  const texts = objects.map((object) => fieldsOf(object)?.get(path));

  return texts.map((json): ValueSummary | undefined => {
    const first = objects[texts.indexOf(json)];
    if (json === undefined || first === undefined) return undefined;

    const field: unknown = JSON.parse(json);
    const own = { digest: `${first.digest} ${path}`, sizeBytes: json.length };
    return typeof field === 'string'
      ? { ...own, type: 'string', preview: field }
      : { ...own, type: 'json', preview: json };
  });
}

/** A number that does not fit is rounded, because its first or last digits would read as another number. */
function fieldText(field: ValueSummary, others: readonly (ValueSummary | undefined)[], characters: number): string {
  const number = field.type === 'json' ? Number(field.preview) : Number.NaN;
  if (Number.isNaN(number)) return valueLabel(field, others, characters);
  return field.preview.length <= characters ? field.preview : `~${number.toPrecision(2)}`;
}
