// Describes siblings for the resolve dialog: who wrote them, what they change, and which versions a read missed.

import { joinWithAnd } from '#base/text/format-list.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import type { PlainValue } from '#simulator/lab/api/lab-api.ts';
import { covers, versionId } from '#simulator/trace/events/causality.ts';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import { type Change, changesFrom, droppedChanges } from '#simulator/trace/facts/sibling-changes.ts';
import { forkOf } from '#simulator/trace/projections/version-graph.ts';
import { changeListText, pathText } from '#simulator/trace/text/change-text.ts';
import { routeText } from '#simulator/trace/text/version-names.ts';
import type { ClusterView, KeyView, RequestView, VersionNode } from '#simulator/trace/views/views.ts';
import { clockText } from '../format/numbers';
import { compareLabels, versionColourIndex } from '../format/version-colours';
import { versionLabelsText } from '../selectors/key-summary';

const MAX_NAMED_ITEMS = 4;
const MAX_NAME_LENGTH = 24;
const MAX_NAMED_DROPS = 3;

export interface Sibling {
  readonly id: string;
  /** Undefined for a tombstone. */
  readonly value: PlainValue | undefined;
  /** Such as `D2`. This, the colour and the origin are undefined if the view no longer has the version. */
  readonly label: string | undefined;
  readonly colour: number | undefined;
  readonly origin: string | undefined;
}

/** Returns the siblings that `read` found, oldest first. `values` are those of its response, which omits tombstones. */
export function siblingsOf(
  read: RequestView,
  values: readonly PlainValue[],
  key: KeyView | undefined,
): readonly Sibling[] {
  const found = read.siblings ?? [];
  const valued = found.filter(({ value }) => value !== undefined);

  const siblings = found.map((sibling): Sibling => {
    const id = versionId(sibling.dot);
    const version = key?.versions.get(id);
    return {
      id,
      value: values[valued.indexOf(sibling)],
      label: version?.label,
      colour: version && versionColourIndex(version.label),
      origin: version && originText(version),
    };
  });
  return siblings.toSorted((a, b) => compareLabels(a.label, b.label));
}

function originText(version: VersionNode): string {
  const { client, mintedAt, request, value } = version;
  const verb = value === undefined ? 'deleted' : 'written';
  if (request === undefined) return `${verb} before the trace began`;
  return `${verb}${client === undefined ? '' : ` by ${client}`} at ${clockText(mintedAt)} ${routeText(version)}`;
}

/** Such as `drops city: Paris`. Undefined if `written` keeps every change, or if the siblings' ancestor is unknown. */
export function dropsText(
  key: KeyView | undefined,
  base: PlainValue | undefined,
  siblings: readonly Sibling[],
  written: PlainValue,
): string | undefined {
  const ids = siblings.map(({ id }) => id);
  if (base === undefined || key === undefined || forkOf(ids, key.versions) === undefined) return undefined;
  if (written instanceof Uint8Array) return undefined;

  const values = siblings.map(({ value }) => value);
  const changes = droppedChanges(base, values, written).flat();
  return changes.length === 0 ? undefined : `drops ${changeListText(changes, MAX_NAMED_DROPS)}`;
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

  const changes = changesFrom(before, after);
  const namesOf = (matches: (change: Change) => boolean) => changes.filter(matches).map(nameOf);
  const parts = [
    ['adds', namesOf((change) => change.before === undefined)],
    ['removes', namesOf((change) => change.after === undefined)],
    ['changes', namesOf((change) => change.before !== undefined && change.after !== undefined)],
  ] as const;
  const phrases = parts.flatMap(([verb, names]) => (names.length === 0 ? [] : [`${verb} ${listNames(names)}`]));
  return phrases.length === 0 ? undefined : phrases.join(', ');
}

function nameOf({ path, before, after }: Change): string {
  const last = path.at(-1);
  if (last === undefined) return `${before} to ${after}`;
  return 'item' in last ? last.item : pathText(path);
}

const listNames = (names: readonly string[]): string => {
  const phrases = names.slice(0, MAX_NAMED_ITEMS).map((name) => truncateMiddle(name, MAX_NAME_LENGTH));
  return joinWithAnd(names.length > MAX_NAMED_ITEMS ? [...phrases, `${names.length - MAX_NAMED_ITEMS} more`] : phrases);
};
