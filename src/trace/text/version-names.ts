// A version's one name. A value that fits is quoted whole: “pen, ink”. A longer one has its label and what its write
// changed: D3 (city: Paris). The name is fixed when the version is created, and belongs to one key in one run.
import { covers, versionId } from '../events/causality';
import type { SiblingSummary, ValueSummary } from '../events/event';
import { ITEM_SEPARATOR } from '../facts/item-changes';
import type { KeyView, RequestView, VersionNode } from '../views/views';
import { MIN_CHARACTERS, type OtherValues, type ShortText, shortValue, wholeText } from './short-value';
import { partsOfJson, withoutJsonSyntax } from './value-parts';

type Values = readonly (ValueSummary | undefined)[];

const MAX_QUOTED_CHARACTERS = 24;
const MAX_CHANGE_CHARACTERS = 28;
const MAX_COMPARED_SIBLINGS = 4;

/** Names a new version. `earlier` are the key's versions, of which one may have another value that reads the same. */
export function nameNewVersion(
  { label, value, context = [] }: Pick<VersionNode, 'label' | 'value'> & Partial<Pick<VersionNode, 'context'>>,
  parents: Values,
  earlier: Iterable<VersionNode>,
): Pick<VersionNode, 'name' | 'change'> {
  if (value === undefined) return { name: 'a tombstone' };

  const name = quotedWhole(value);
  if (name === undefined) {
    const siblings = [...earlier].filter(({ dot }) => !covers(context, dot));
    const change = changeText(value, parents, siblings);
    return change === undefined ? { name: label } : { name: `${label} (${change})`, change };
  }

  for (const other of earlier) if (other.name === name && other.value?.digest !== value.digest) return { name: label };
  return { name };
}

/**
 * Returns a version's text in a chip of `characters`. If a version of the key is named by its label, all its chips begin
 * with theirs. Then comes the whole value, or else the fields in which it differs from its siblings, or else what
 * the write changed.
 */
export function shortVersion(
  key: KeyView | undefined,
  { dot, value }: Partial<SiblingSummary>,
  others: OtherValues,
  characters: number,
  lines: 1 | 2,
): ShortText {
  const version = dot && key?.versions.get(versionId(dot));
  const hasLabels = [...(key?.versions.values() ?? [])].some(({ name, label }) => name.startsWith(label));
  if (version === undefined || !hasLabels) return shortValue(value, others, characters, lines);

  const { label, change } = version;
  const room = characters - label.length - 1;
  const isWhole = value === undefined || wholeText(value, lines * (room - 1)) !== undefined;
  const written = change?.split(', ') ?? [];
  const isConcurrent = (other: VersionNode) =>
    other !== version && !covers(version.context, other.dot) && !covers(other.context, version.dot);
  const differing = differingFields(value, [...(key?.versions.values() ?? [])].filter(isConcurrent));
  const distinctive = written.filter((each) => differing.includes(each));
  const changes = [distinctive, differing].find(({ length }) => length > 0) ?? written;
  const text =
    fitted(changes, ', ', room) ??
    fitted(
      changes.map((each) => each.replace(/^[^:]+: /, '')),
      ', ',
      room,
    );

  const short = shortValue(value, others, room, lines);
  const shown = isWhole ? short.text : text;
  const parts = shown
    ?.split(/([,;] )/)
    .map((piece) => ({ text: piece, isMarked: changes.some((each) => each === piece || each.endsWith(`: ${piece}`)) }));
  const rest = shown !== undefined && parts?.some(({ isMarked }) => isMarked) ? { text: shown, parts } : short;
  if (room < MIN_CHARACTERS && rest.text.length > room)
    return { text: label, parts: [{ text: label, isMarked: false }] };
  return { text: `${label} ${rest.text}`, parts: [{ text: `${label} `, isMarked: false }, ...rest.parts] };
}

/** Names the version with this dot. Without a dot, or if the key's history lacks it, names the value. */
export function versionName(key: KeyView | undefined, { dot, value }: Partial<SiblingSummary>): string {
  const version = dot && key?.versions.get(versionId(dot));
  return version?.name ?? valueName(key, value);
}

/**
 * Names a value by the first write of `key` that has it, so the value may come from another run. A value that no write
 * has, such as the result of a merge, is described by how it differs from `parents`.
 */
export function valueName(
  key: KeyView | undefined,
  value: ValueSummary | undefined,
  parents: Values = [],
  noun = 'a new value',
): string {
  if (value === undefined) return 'a tombstone';

  const versions = [...(key?.versions.values() ?? [])];
  const written = versions.find((version) => version.value?.digest === value.digest);
  if (written !== undefined) return written.name;

  const whole = quotedWhole(value);
  if (whole !== undefined && !versions.some(({ name }) => name === whole)) return whole;

  // Only a complete list of changes tells this value from another one.
  const change = changeText(value, parents);
  const isComplete = change !== undefined && !change.endsWith('…') && !isTruncated(value);
  return `${noun}${isComplete ? '' : ` #${value.digest.slice(0, 4)}`}${change === undefined ? '' : ` (${change})`}`;
}

/** Names the value of a put. Until a coordinator has created its version, a long value has no label. */
export function putName(key: KeyView | undefined, { request, value }: Pick<RequestView, 'request' | 'value'>): string {
  if (value === undefined) return 'a tombstone';

  const version = [...(key?.versions.values() ?? [])].find((each) => each.request === request);
  return version?.name ?? quotedWhole(value) ?? 'a new value';
}

/** For a list or a label, where a value needs no quotation marks. */
export const unquoted = (name: string): string => name.replace(/^“(.*\S.*)”$/s, '$1');

function quotedWhole(value: ValueSummary): string | undefined {
  const text = wholeText(value, MAX_QUOTED_CHARACTERS)?.normalize();
  return text === undefined ? undefined : `“${/^"\s*"$/.test(text) ? text.slice(1, -1) : text}”`;
}

const isTruncated = ({ preview }: ValueSummary): boolean => preview.endsWith('…');

/** Returns the fields and items of a JSON value that the fewest of its `siblings` share, unless all of them do. */
function differingFields(value: ValueSummary | undefined, siblings: readonly VersionNode[]): readonly string[] {
  const partsOf = (each: ValueSummary | undefined) => (each?.type === 'json' ? partsOfJson(each.preview) : undefined);
  const others = siblings.slice(-MAX_COMPARED_SIBLINGS).flatMap((sibling) => partsOf(sibling.value) ?? []);
  if (others.length === 0) return [];

  const fields = [...(partsOf(value) ?? [])].map(([name, { text, item }]) => ({
    text: item ?? text,
    sharers: others.filter((other) => other.get(name)?.text === text).length,
  }));
  const fewest = Math.min(others.length - 1, ...fields.map(({ sharers }) => sharers));
  return fields.filter(({ sharers }) => sharers === fewest).map(({ text }) => text);
}

/**
 * Returns whole fields, items or words that differ from any parent, beginning with those that `siblings` lack. Undefined
 * if none can be seen, or none fits.
 */
function changeText(value: ValueSummary, parents: Values, siblings: readonly VersionNode[] = []): string | undefined {
  const known = parents.filter((parent) => parent !== undefined);
  if (known.length === 0 || [value, ...known].some(({ type }) => type === 'bytes')) return undefined;

  const parts = value.type === 'json' ? partsOfJson(value.preview) : undefined;
  if (parts === undefined) {
    const items = changedPieces(value, known, ITEM_SEPARATOR);
    return (
      fitted(items, ', ') ?? (value.type === 'string' ? fitted(changedPieces(value, known, /\s+/), ' ') : undefined)
    );
  }

  const before = known.flatMap(({ type, preview }) => (type === 'json' && partsOfJson(preview)) || []);
  const changed = [...parts].filter(([name, { text }]) => before.some((old) => old.get(name)?.text !== text));
  const removed = before.flatMap((old) => [...old].filter(([name]) => !parts.has(name)));
  const texts = changed.map(([, { text, item }]) => item ?? text);
  return fitted(
    [
      ...differingFields(value, siblings).filter((text) => texts.includes(text)),
      ...texts,
      ...removed.map(([name, { item }]) => `without ${item ?? name}`),
    ],
    ', ',
  );
}

function changedPieces(value: ValueSummary, parents: readonly ValueSummary[], separator: RegExp): readonly string[] {
  const piecesOf = ({ type, preview }: ValueSummary) =>
    (type === 'json' ? withoutJsonSyntax(preview) : preview)
      .split(separator)
      .filter((piece) => piece.replace(separator, '').replace('…', '').trim() !== '');
  const own = piecesOf(value);
  const before = parents.map(piecesOf);

  // A change moves the end of a truncated preview, so only the first difference before that end is certain.
  if ([value, ...parents].some(isTruncated)) {
    const first = own.findIndex((piece, i) => before.some((old) => old[i] !== piece));
    const isSeen = first !== -1 && [own, ...before].every(({ length }) => first < length - 1);
    const piece = own[first] ?? '';
    return isSeen && before.some((old) => !old.includes(piece)) ? [piece] : [];
  }

  const added = own.filter((piece) => before.some((old) => !old.includes(piece)));
  const removed = before.flat().filter((piece) => !own.includes(piece));
  return added.length > 0 ? added : removed.map((piece) => `without ${piece}`);
}

function fitted(pieces: readonly string[], separator: string, characters = MAX_CHANGE_CHARACTERS): string | undefined {
  const all = [...new Set(pieces.map((piece) => piece.replace(/\s+/g, ' ')))];
  for (let count = all.length; count > 0; count--) {
    const text = [...all.slice(0, count), ...(count < all.length ? ['…'] : [])].join(separator);
    if (text.length <= characters) return text;
  }
  return undefined;
}
