// Describes siblings for the resolve dialog: who wrote them, what they change, and which versions a read missed.

import { findIdentityField, itemIdOf } from '#base/identity-field.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import type { PlainValue } from '#simulator/lab/api/lab-api.ts';
import { covers, versionId } from '#simulator/trace/events/causality.ts';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import type { ClusterView, RequestView } from '#simulator/trace/views/views.ts';
import { clockText } from '../format/numbers';
import { versionColourIndex } from '../format/version-colours';
import { versionLabelsText } from '../selectors/key-summary';
import { isJsonObject } from '../selectors/sibling-union';

const MAX_NAMED_ITEMS = 4;
const MAX_NAME_LENGTH = 24;

export type SiblingOrigins = Readonly<ReturnType<typeof siblingOrigins>>;

export function siblingOrigins(read: RequestView, view: ClusterView) {
  const siblings = read.siblings ?? [];
  const key = view.versions.get(read.key);
  const originText = ({ dot }: (typeof siblings)[number], verb: string): string | undefined => {
    const version = key?.versions.get(versionId(dot));
    if (version === undefined) return undefined;
    const { label, client, coordinator, mintedAt, request } = version;
    if (request === undefined) return `${label}, ${verb} before the trace began`;
    return `${label}, ${verb}${client === undefined ? '' : ` by ${client}`} at ${clockText(mintedAt)} via ${coordinator}`;
  };

  const values = siblings.filter(({ value }) => value !== undefined);
  const labels = values.map(({ dot }) => key?.versions.get(versionId(dot))?.label);
  return {
    /** Who wrote each value, in response order. An entry is undefined if the view no longer has that version. */
    values: values.map((one) => originText(one, 'written')),

    /** The colour index of each value's version. */
    colours: labels.map((label) => (label === undefined ? undefined : versionColourIndex(label))),

    /** Origins of tombstone siblings, which have no value in the response. */
    deletions: siblings.filter(({ value }) => value === undefined).flatMap((one) => originText(one, 'deleted') ?? []),
  };
}

/**
 * Warns about versions that will survive conflict resolution because `read`, a get of all replicas, did not see them.
 * Returns undefined if every replica responded and nothing was written since.
 */
export function describeUnseenVersions(read: RequestView, view: ClusterView): string | undefined {
  const unreachable = read.replicas
    .filter(({ state }) => state !== 'acknowledged' && state !== 'waiting')
    .map(({ node }) => node);
  const { key, siblings } = keyStateOf(view, read.key);
  const unseen = siblings.filter(({ dot }) => !covers(read.context, dot)).map(({ id }) => id);
  const names = unreachable.join(', ');
  if (key === undefined || unseen.length === 0)
    return unreachable.length === 0
      ? undefined
      : `${names} could not be reached but ${unreachable.length === 1 ? 'has' : 'have'} no other versions.`;
  const warning = `${versionLabelsText(key, unseen)} will remain concurrent with your value`;
  return unreachable.length === 0
    ? `${warning}: it was written after your read. Read again.`
    : `${names} could not be reached: ${warning}. Resolve again when ${names} can be reached.`;
}

/** Describes a sibling's changes to the common ancestor, e.g. `adds "ink", removes "pen"`. Undefined if none. */
export function changesText(before: PlainValue | undefined, after: PlainValue): string | undefined {
  if (before === undefined) return undefined;
  const { added, removed, changed } = changesOf(before, after);
  const parts = [
    ['adds', added],
    ['removes', removed],
    ['changes', changed],
  ] as const;
  const phrases = parts.flatMap(([verb, names]) => (names.length === 0 ? [] : [`${verb} ${listNames(names)}`]));
  return phrases.length === 0 ? undefined : phrases.join(', ');
}

function changesOf(before: PlainValue, after: PlainValue): Record<'added' | 'removed' | 'changed', readonly string[]> {
  const oldParts = indexPartsForDiff(before, after);
  const newParts = indexPartsForDiff(after, before);
  if (oldParts === undefined || newParts === undefined)
    return {
      added: [],
      removed: [],
      changed: toJsonText(before) === toJsonText(after) ? [] : [`${toJsonText(before)} to ${toJsonText(after)}`],
    };
  return {
    added: [...newParts.keys()].filter((name) => !oldParts.has(name)),
    removed: [...oldParts.keys()].filter((name) => !newParts.has(name)),
    changed: [...newParts]
      .filter(([name, text]) => oldParts.has(name) && oldParts.get(name) !== text)
      .map(([name]) => name),
  };
}

/**
 * Maps each array item (by id, or else by JSON text) or object field (by name) of `value` to its JSON text. Returns
 * undefined unless `value` and `other` are both arrays or both objects.
 */
function indexPartsForDiff(value: PlainValue, other: PlainValue): ReadonlyMap<string, string> | undefined {
  if (Array.isArray(value) && Array.isArray(other)) {
    const field = findIdentityField([value, other]);
    return new Map(
      value.map((item) => [field === undefined ? toJsonText(item) : itemIdOf(item, field), toJsonText(item)]),
    );
  }
  if (!isJsonObject(value) || !isJsonObject(other)) return undefined;
  return new Map(Object.entries(value).map(([field, part]) => [field, toJsonText(part)]));
}

const toJsonText = (value: unknown): string => JSON.stringify(value) ?? '';

const listNames = (names: readonly string[]): string => {
  const phrases = names.slice(0, MAX_NAMED_ITEMS).map((name) => truncateMiddle(name, MAX_NAME_LENGTH));
  return joinWithAnd(names.length > MAX_NAMED_ITEMS ? [...phrases, `${names.length - MAX_NAMED_ITEMS} more`] : phrases);
};
