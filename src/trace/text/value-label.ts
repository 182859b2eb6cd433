// Writes a value on one short line: whole if it fits, and otherwise the fields, items or words that differ from other
// values. For a version, use `versionLabel`, which chooses those other values.
import type { ValueSummary } from '../events/event';
import { excerptOf } from './excerpt';
import { partsOfJson, partsOfTruncatedJson, type ValuePart, type ValueParts, withoutJsonSyntax } from './value-parts';

/** An undefined value is a tombstone. */
export type Values = readonly (ValueSummary | undefined)[];

/** The room for a label on a node's card. */
export const LABEL_CHARACTERS = 18;
const MAX_COMPARED_VALUES = 8;
const DIGEST_DIGITS = 4;
const TOMBSTONE = 'deleted';
const MORE = ', …';

/** A parsed value. Text with commas is a list, and other text is a single part. */
interface Content {
  readonly shape: 'fields' | 'list' | 'text';
  readonly parts: ValueParts;
  readonly isTruncated: boolean;
}

/** Returns the whole value with the names of its fields, or undefined if that is too long. */
export function literalLabel(value: ValueSummary, characters = LABEL_CHARACTERS): string | undefined {
  if (value.type === 'string' && value.preview !== TOMBSTONE && /^[!-~]+( [!-~]+)*$/.test(value.preview))
    return value.preview.length <= characters ? value.preview : undefined; // saves parsing the values of a load

  return wholeLine(contentOf(value), true, characters);
}

/** Returns the whole value, or undefined if it is too long. An object keeps the names of its fields if they fit. */
export function wholeLabel(
  value: ValueSummary | undefined,
  characters = LABEL_CHARACTERS,
  mayNameFields = true,
): string | undefined {
  if (value === undefined) return TOMBSTONE;
  return (
    (mayNameFields ? literalLabel(value, characters) : undefined) ?? wholeLine(contentOf(value), false, characters)
  );
}

function wholeLine(content: Content, hasNames: boolean, characters: number): string | undefined {
  if (content.isTruncated) return undefined;

  const line = lineOf(content, [...content.parts.keys()], hasNames);
  return line.length <= characters ? line : undefined;
}

/** Whether a label has room for every part in which the value and the `others` differ. */
export function showsAllDifferences(value: ValueSummary, others: Values): boolean {
  const group = [value, ...others].filter((each) => each !== undefined).map(contentOf);
  const differing = differingParts(group);
  const fits = (content: Content) => !content.isTruncated && lineOf(content, differing).length <= LABEL_CHARACTERS;
  return differing.length > 0 && group.every(fits);
}

/**
 * Returns the label of a value among `others`, which may include it. Values with the same `others` show the same
 * fields. If two of them still look alike, they end in the start of their digests: `#3fa2`.
 */
export function valueLabel(value: ValueSummary | undefined, others: Values, characters = LABEL_CHARACTERS): string {
  if (value === undefined) return TOMBSTONE;
  const whole = wholeLabel(value, characters);
  if (whole !== undefined) return whole;

  const compared = [...others.filter((other) => other !== undefined).slice(-MAX_COMPARED_VALUES), value];
  const byDigest = new Map(compared.map((each) => [each.digest, contentOf(each)]));
  const group = [...byDigest.values()];
  const own = contentOf(value);

  const shorten = shortenerOf(group, characters);
  const text = shorten(own);
  if (group.every((other) => other === own || shorten(other) !== text)) return text;

  const tag = ` #${value.digest.slice(0, DIGEST_DIGITS)}`;
  return shortenerOf(group, characters - tag.length)(own) + tag;
}

/** Chooses the parts that the values of a group show, and returns the function that writes each one's label. */
function shortenerOf(group: readonly Content[], characters: number): (content: Content) => string {
  const fitsAll = (ids: readonly string[], hasNames = false) =>
    group.every((content) => lineOf(content, ids, hasNames).length <= characters);

  const differing = differingParts(group);
  const shown: string[] = [];
  for (const id of differing) if (fitsAll([...shown, id])) shown.push(id);
  const hasNames = fitsAll(shown, true);

  return (content) => {
    const isOwn = (id: string) => content.parts.has(id);
    const ids = [...content.parts.keys()];
    const own = shown.filter(isOwn);
    if (own.length > 0 && content.shape === 'fields') return lineOf(content, own, hasNames);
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
  const text = content.parts.get(id)?.value ?? '';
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

  const excerpt = excerptWithin(characters);
  return !hasEarlier || excerpt.startsWith('…') ? excerpt : `…${excerptWithin(characters - 1).replace(/^…/, '')}`;
}

/** Writes the parts with these ids in their written order, with `…` for the rest. */
function lineOf({ shape, parts, isTruncated }: Content, ids: readonly string[], hasNames = false): string {
  const texts = [...parts].map(([id, part]) => {
    if (!ids.includes(id)) return undefined;
    return hasNames && !part.isItem ? part.text : part.value;
  });
  if (isTruncated) texts.push(undefined);

  if (shape === 'fields') return texts.filter(Boolean).join(', ') + (texts.includes(undefined) ? MORE : '');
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
    const isList = [...json.values()].every(({ isItem }) => isItem);
    const parts = new Map([...json].map(([id, part]) => [id, asWords(part)]));
    return { shape: isList ? 'list' : 'fields', parts, isTruncated };
  }

  const line = oneLine(type === 'json' && preview.startsWith('{"') ? withoutJsonSyntax(preview) : preview);
  const items = line.split(', ');
  const list = items.length > 1 ? partsOfJson(JSON.stringify(isTruncated ? items.slice(0, -1) : items)) : undefined;
  if (list !== undefined) return { shape: 'list', parts: list, isTruncated };

  const text = line.trim() === '' || line === TOMBSTONE ? `"${line}"` : line;
  return { shape: 'text', parts: new Map([['', { text, value: text, isItem: false }]]), isTruncated };
}

/** An item of a list can itself be an object or a list. */
function asWords({ text, value, isItem }: ValuePart): ValuePart {
  const isNested = isItem && partsOfJson(value) !== undefined;
  return { text: oneLine(text), value: oneLine(isNested ? withoutJsonSyntax(value) : value), isItem };
}

const oneLine = (text: string): string => text.replace(/\s+/g, ' ');
