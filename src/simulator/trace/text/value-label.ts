// Writes a value on one short line: whole if it fits, and otherwise the fields, items or words that differ from other
// values. For a version, use `versionLabel`, which chooses those other values.
import type { ValueSummary } from '../events/event';
import { excerptOf } from './excerpt';
import { partsOfJson, partsOfTruncatedJson, type ValuePart, withoutJsonSyntax } from './value-parts';

/** An undefined value is a tombstone. */
export type Values = readonly (ValueSummary | undefined)[];

/** The room on a message, and for a text or a list in a caption. A value that fits is quoted in place of its name. */
export const LABEL_CHARACTERS = 18;
/** A caption's room for an object, whose fields have names: `city: London, plan: free, …`. */
const FIELDS_CHARACTERS = 28;
const MAX_COMPARED_VALUES = 8;
const DIGEST_DIGITS = 4;
const TOMBSTONE = 'deleted';
const MORE = ', …';
const NAME_END = ': ';

interface Part {
  /** What stands before the value: `qty: `. It is empty outside an object. */
  readonly prefix: string;
  readonly value: string;
  readonly isItem: boolean;
}

/**
 * A parsed value. An object that only wraps one array counts as that list. Text with commas is a list, and other text
 * is a single part.
 */
interface Content {
  readonly shape: 'fields' | 'list' | 'text';
  readonly parts: ReadonlyMap<string, Part>;
  readonly isTruncated: boolean;
}

/** The room for a value's label in a caption. */
export function labelRoom(value: ValueSummary | undefined): number {
  return value?.type === 'json' && contentOf(value).shape === 'fields' ? FIELDS_CHARACTERS : LABEL_CHARACTERS;
}

/** Returns the whole value, or undefined if it is too long. */
export function wholeLabel(value: ValueSummary | undefined, characters: number): string | undefined {
  if (value === undefined) return TOMBSTONE;
  if (value.type === 'string' && value.preview !== TOMBSTONE && /^[!-~]+( [!-~]+)*$/.test(value.preview))
    return value.preview.length <= characters ? value.preview : undefined; // saves parsing the values of a load

  const content = contentOf(value);
  if (content.isTruncated) return undefined;

  const line = lineOf(content, [...content.parts.keys()]);
  return line.length <= characters ? line : undefined;
}

/** Whether a label has room for every part in which the value and the `others` differ. */
export function showsAllDifferences(value: ValueSummary, others: Values): boolean {
  const group = [value, ...others].filter((each) => each !== undefined).map(contentOf);
  const differing = differingParts(group);
  const fits = (content: Content) => !content.isTruncated && lineOf(content, differing).length <= labelRoom(value);
  return differing.length > 0 && group.every(fits);
}

/**
 * Returns the label of a value among `others`, which may include it. Values with the same `others` show the same
 * fields. If two of them still look alike, they end in the start of their digests: `#3fa2`.
 */
export function valueLabel(value: ValueSummary | undefined, others: Values, characters = labelRoom(value)): string {
  const { text, tagged } = labelsOf(value, others, characters);
  return tagged ?? text;
}

/** `tagged` is set if `text` looks like the label of one of the `others`. */
export function labelsOf(
  value: ValueSummary | undefined,
  others: Values,
  characters: number,
): { readonly text: string; readonly tagged?: string } {
  if (value === undefined) return { text: TOMBSTONE };
  const whole = wholeLabel(value, characters);
  if (whole !== undefined) return { text: whole };

  const compared = [...others.filter((other) => other !== undefined).slice(-MAX_COMPARED_VALUES), value];
  const byDigest = new Map(compared.map((each) => [each.digest, contentOf(each)]));
  const group = [...byDigest.values()];
  const own = contentOf(value);

  const shorten = shortenerOf(group, characters);
  const text = shorten(own);
  if (group.every((other) => other === own || shorten(other) !== text)) return { text };

  const tag = ` #${value.digest.slice(0, DIGEST_DIGITS)}`;
  return { text, tagged: shortenerOf(group, characters - tag.length)(own) + tag };
}

/** Chooses the parts that the values of a group show, and returns the function that writes each one's label. */
function shortenerOf(group: readonly Content[], characters: number): (content: Content) => string {
  const fitsAll = (ids: readonly string[]) => group.every((content) => lineOf(content, ids).length <= characters);

  const differing = differingParts(group);
  const shown: string[] = [];
  for (const id of differing) if (fitsAll([...shown, id])) shown.push(id);

  return (content) => {
    const isOwn = (id: string) => content.parts.has(id);
    const ids = [...content.parts.keys()];
    const own = shown.filter(isOwn);
    if (own.length > 0 && content.shape === 'fields') return lineOf(content, own);
    if (own.length > 0) return lineOf(content, extended(content, own, ids.toReversed(), characters));

    const overlong = differing.find(isOwn);
    if (overlong !== undefined) return partExcerpt(content, overlong, group, characters);

    const absence = absenceText(differing, group);
    if (absence !== undefined && absence.length <= characters) return absence;

    const start = extended(content, [], ids, characters);
    return start.length > 0 ? lineOf(content, start) : partExcerpt(content, ids[0] ?? '', group, characters);
  };
}

/** Returns the ids of the parts that are not the same in all values. Those that tell the most values apart are first. */
function differingParts(group: readonly Content[]): readonly string[] {
  const ids = new Set(group.flatMap(({ parts }) => [...parts.keys()]));
  const counted = [...ids].map((id) => {
    // A part that a preview lacks, or cuts off, may be the same in the whole value.
    const known = group.filter(({ parts, isTruncated }) => parts.has(id) || !isTruncated);
    const texts = known.map(({ parts }) => parts.get(id)?.value);
    const cutAt = Math.min(...texts.map((text) => (text?.endsWith('…') ? text.length - 1 : Number.POSITIVE_INFINITY)));
    const variants = new Set(texts.map((text) => text?.slice(0, cutAt))).size;
    return { id, variants, holders: texts.filter((text) => text !== undefined).length };
  });

  return counted
    .filter(({ variants }) => variants > 1)
    .sort((a, b) => b.variants - a.variants || a.holders - b.holders)
    .map(({ id }) => id);
}

/** Adds `candidates` to the `shown` parts, up to the first one that does not fit. */
function extended(content: Content, shown: readonly string[], candidates: readonly string[], characters: number) {
  const ids = [...shown];
  for (const id of candidates) {
    if (lineOf(content, [...ids, id]).length > characters) break;
    ids.push(id);
  }
  return ids;
}

/** Describes a value that differs from the others only in the parts that it lacks. */
function absenceText(lacked: readonly string[], group: readonly Content[]): string | undefined {
  const names = lacked.map((id) => {
    const part = group.find(({ parts }) => parts.has(id))?.parts.get(id);
    return part?.isItem ? part.value : id;
  });
  return names.length === 0 || names.includes('') ? undefined : `without ${names.join(', ')}`;
}

function partExcerpt(content: Content, id: string, group: readonly Content[], characters: number): string {
  const { prefix = '', value: text = '' } = content.parts.get(id) ?? {};
  const rivals = group.flatMap(({ parts }) => {
    const unshared = [...parts].filter(([otherId]) => otherId === id || !content.parts.has(otherId));
    return unshared.map(([, { value }]) => value);
  });
  const ids = [...content.parts.keys()];
  const hasEarlier = content.shape === 'list' && id !== ids[0];
  const hasLater = ids.length > 1 && !(hasEarlier && id === ids.at(-1) && !content.isTruncated);
  const excerptWithin = (room: number) =>
    excerptOf(
      hasLater && !text.endsWith('…') ? `${text}…` : text,
      rivals.filter((rival) => rival !== text),
      room,
    );

  if (content.shape === 'fields') {
    const valueRoom = Math.min(text.length + 1, Math.floor(characters / 2));
    const name =
      prefix &&
      `${excerptOf(prefix.slice(0, -NAME_END.length), [], characters - valueRoom - NAME_END.length)}${NAME_END}`;
    return name + excerptWithin(characters - name.length);
  }

  const excerpt = excerptWithin(characters);
  return !hasEarlier || excerpt.startsWith('…') ? excerpt : `…${excerptWithin(characters - 1).replace(/^…/, '')}`;
}

/** Writes the parts with these ids in their written order, with `…` for the rest. */
function lineOf({ shape, parts, isTruncated }: Content, ids: readonly string[]): string {
  if (shape === 'fields') {
    const shown = [...parts].flatMap(([id, part]) => (ids.includes(id) ? part : []));
    // The items of an array share one name.
    const fields = shown.map(({ prefix, value }, i) => (prefix === shown[i - 1]?.prefix ? value : prefix + value));
    return fields.join(', ') + (isTruncated || shown.length < parts.size ? MORE : '');
  }

  const texts = [...parts].map(([id, { value }]) => (ids.includes(id) ? value : undefined));
  if (isTruncated) texts.push(undefined);
  return texts
    .filter((text, i) => text !== undefined || i === 0 || texts[i - 1] !== undefined)
    .map((text) => text ?? '…')
    .join(', ');
}

const contents = new WeakMap<ValueSummary, Content>();

function contentOf(value: ValueSummary): Content {
  const content = contents.get(value) ?? parse(value);
  contents.set(value, content);
  return content;
}

function parse({ type, preview, sizeBytes }: ValueSummary): Content {
  const isTruncated = preview.endsWith('…') && sizeBytes > preview.length && preview.length > LABEL_CHARACTERS;
  const parseJson = isTruncated ? partsOfTruncatedJson : partsOfJson;
  const json = type === 'json' ? parseJson(preview) : undefined;
  if (json !== undefined && json.size > 0) {
    const parts = new Map([...json].map(([id, part]) => [id, asWords(part)]));
    const isList = [...parts.values()].every(({ prefix, isItem }, _, [first]) => isItem && prefix === first?.prefix);
    return { shape: isList ? 'list' : 'fields', parts, isTruncated };
  }

  const line = oneLine(type === 'json' && preview.startsWith('{"') ? withoutJsonSyntax(preview) : preview);
  const items = line.split(', ');
  const list = items.length > 1 ? partsOfJson(JSON.stringify(isTruncated ? items.slice(0, -1) : items)) : undefined;
  if (list !== undefined) {
    const parts = new Map([...list].map(([id, { value }]) => [id, { prefix: '', value, isItem: true }]));
    return { shape: 'list', parts, isTruncated };
  }

  const text = line.trim() === '' || line === TOMBSTONE ? `"${line}"` : line;
  return { shape: 'text', parts: new Map([['', { prefix: '', value: text, isItem: false }]]), isTruncated };
}

/** An item of a list can itself be an object or a list. */
function asWords({ text, value, isItem }: ValuePart): Part {
  const isNested = isItem && partsOfJson(value) !== undefined;
  const prefix = oneLine(text.slice(0, -value.length));
  return { prefix, value: oneLine(isNested ? withoutJsonSyntax(value) : value), isItem };
}

const oneLine = (text: string): string => text.replace(/\s+/g, ' ');
