// Splits a JSON array or object into its items and fields, so that two versions can be compared part by part.
import { findIdentityField, itemIdOf } from '#base/identity-field.ts';

export interface ValuePart {
  /** `qty: 3` for a field, `stapler` or `tags: red` for an item of an array. */
  readonly text: string;
  /** The same without its path: `3`, `stapler` or `red`. */
  readonly value: string;
  readonly isItem: boolean;
  /** An item's text without its path: `red`. */
  readonly item?: string;
}

/** Maps the name of each part, which is stable across versions, to the part. */
export type ValueParts = ReadonlyMap<string, ValuePart>;

/** Returns undefined unless `json` is the complete text of an array or object. */
export function partsOfJson(json: string): ValueParts | undefined {
  if (!/^[[{].*[\]}]$/s.test(json)) return undefined;
  const parts = new Map<string, ValuePart>();
  try {
    flatten(JSON.parse(json), '', parts);
  } catch {
    return undefined; // not JSON, although it is in brackets
  }
  return parts;
}

/** Like `partsOfJson`, for JSON that was cut off with `…`. Keeps a cut string, and drops a cut number or name. */
export function partsOfTruncatedJson(preview: string): ValueParts | undefined {
  let closers = '';
  let lastComplete = '';
  for (const { 0: token, index } of preview.matchAll(/"(?:[^"\\]|\\.)*"?|[,[\]{}]/g)) {
    if (token === '[') closers = `]${closers}`;
    else if (token === '{') closers = `}${closers}`;
    else if (token === ']' || token === '}') closers = closers.slice(1);
    else if (token === ',') lastComplete = preview.slice(0, index) + closers;
  }
  return partsOfJson(`${preview}"${closers}`) ?? partsOfJson(lastComplete);
}

/** Writes JSON, which may be truncated, as plain words that can be cut anywhere: `name: Ada, tags: red, blue`. */
export const withoutJsonSyntax = (json: string): string =>
  json
    .replace(/\[\]|\{\}/g, 'none')
    .replace(
      /"((?:[^"\\]|\\.)*)"?|[,:]|[[\]{}]/g,
      (token, text?: string) => text ?? (/[,:]/.test(token) ? `${token} ` : ''),
    );

function flatten(value: unknown, path: string, into: Map<string, ValuePart>): void {
  const textOf = (part: unknown) => (typeof part === 'string' && part.trim() !== '' ? part : JSON.stringify(part));
  const withPath = (part: unknown) => `${path === '' ? '' : `${path}: `}${textOf(part)}`;
  const childPath = (name: string) => (path === '' ? name : `${path}.${name}`);
  if (typeof value !== 'object' || value === null)
    into.set(path, { text: withPath(value), value: textOf(value), isItem: false });
  else if (!Array.isArray(value))
    for (const [name, field] of Object.entries(value)) flatten(field, childPath(name), into);
  else {
    const field = findIdentityField([value]);
    const counts = new Map<string, number>();
    for (const item of value) {
      if (field !== undefined && Object.keys(item).length > 1) {
        const { [field]: _, ...rest } = item;
        flatten(rest, childPath(itemIdOf(item, field)), into);
        continue;
      }
      const text = withPath(item);
      counts.set(text, (counts.get(text) ?? 0) + 1);
      into.set(`${text}\n${counts.get(text)}`, { text, value: textOf(item), isItem: true, item: textOf(item) });
    }
  }
}
