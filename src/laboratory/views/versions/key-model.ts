// Everything that the Versions view shows for one key at the playhead. The model is immutable, and is rebuilt only when
// something that concerns the key has changed.

import { shallow } from 'zustand/shallow';
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import type { NodeRecords } from '#simulator/lab/inspection/queries.ts';
import { withStoredRecords } from '#simulator/lab/inspection/stored-versions.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { versionId } from '#simulator/trace/events/causality.ts';
import type { RingChange, Settings } from '#simulator/trace/events/event.ts';
import { type KeyState, keyStateOf } from '#simulator/trace/facts/replicas.ts';
import { KeyFates, type WriteFate } from '#simulator/trace/facts/write-fate.ts';
import { anomalyOf } from '#simulator/trace/story/anomaly-text.ts';
import { byLabel } from '#simulator/trace/story/fate-text.ts';
import type { ClusterView, KeyView, RequestView, VersionNode } from '#simulator/trace/views/views.ts';
import { falseSiblingsIn } from '../../selectors/key-notes';
import type { Moment } from '../common/moment';
import { statusOfFate, type VersionStatus } from './version-status';

/** A read that was stale, or went backwards. */
interface StaleRead {
  readonly request: RequestView;
  readonly returned: readonly string[];
  readonly missed: { readonly id: string; readonly explanation: string };
}

export interface KeyModel {
  readonly name: string;
  readonly key: KeyView;
  readonly summary: KeyState;
  /** What became of each version, by id. A version is absent while the trace does not show that. */
  readonly fates: ReadonlyMap<string, WriteFate>;
  readonly statusOf: (version: VersionNode) => VersionStatus;
  readonly settings: Settings;
  readonly ringChanges: readonly RingChange[];
  /** The preference list. */
  readonly home: readonly NodeId[];
  /** The stale read to explain: the selected request if it was stale, or else a stale read with no write after it. */
  readonly staleRead: StaleRead | undefined;
}

/** The key's records, as read from the nodes at `at`. */
interface StoredRecords {
  readonly records: readonly NodeRecords[];
  readonly at: LabTime;
}

export interface KeyCache {
  last?: { readonly inputs: readonly unknown[]; readonly model: KeyModel };
}

/** With the same `cache`, returns the same object until something shown for the key changes. */
export function keyModelOf(
  { view, settings, selection: { request } }: Pick<Moment, 'view' | 'settings' | 'selection'>,
  name: string,
  stored?: StoredRecords,
  cache: KeyCache = {},
): KeyModel {
  const read = readToExplain(view, name, request);
  const { versions, ring, cluster } = view;
  const inputs: unknown[] = [name, versions.get(name), read, ring.changes, cluster.settings, request];
  inputs.push(stored?.records, stored?.at);
  for (const node of versions.get(name)?.holders.keys() ?? []) inputs.push(view.nodes.get(node)?.since);
  for (const hint of view.hints.held.values()) if (hint.key === name) inputs.push(hint);
  if (cache.last !== undefined && shallow(cache.last.inputs, inputs)) return cache.last.model;

  const known = stored === undefined ? view : withStoredRecords(view, name, stored.records, stored.at);
  cache.last = { inputs, model: buildModel(known, cluster.settings ?? settings, name, read, request) };
  return cache.last.model;
}

function buildModel(
  view: ClusterView,
  settings: Settings,
  name: string,
  read: RequestView | undefined,
  selected: RequestId | undefined,
): KeyModel {
  const summary = keyStateOf(view, name);
  const key = summary.key ?? { key: name, seen: 0, versions: new Map(), holders: new Map(), notes: [] };
  const ringChanges = view.ring.changes;
  const home = preferenceListOf(settings, name, ringChanges);
  const isRelevant =
    read?.request === selected || summary.siblings.every(({ mintedAt }) => mintedAt <= (read?.answeredAt ?? 0));
  const staleRead = read && isRelevant ? staleReadOf(read, view) : undefined;
  const keyFates = new KeyFates(view, name);
  const fates = new Map(
    keyFates.versions.flatMap((one) => keyFates.of(one) ?? []).map((fate) => [fate.version.id, fate]),
  );
  const falseSiblings = falseSiblingsIn(key);
  const statusOf = ({ id }: VersionNode) =>
    falseSiblings.has(id) ? 'false-sibling' : statusOfFate(fates.get(id), summary.siblings.length);
  return { name, key, summary, fates, statusOf, settings, ringChanges, home, staleRead };
}

/** Returns the selected request if it is a successful read of the key, or else the latest such read. */
function readToExplain({ requests }: ClusterView, name: string, selected: RequestId | undefined) {
  const reads = [...requests.recent.values()].filter(
    ({ op, key, outcome }) => op === 'get' && key === name && outcome === 'ok',
  );
  return reads.find(({ request }) => request === selected) ?? reads.at(-1);
}

function staleReadOf(request: RequestView, view: ClusterView): StaleRead | undefined {
  const { dot } = request.missed ?? request.wentBack ?? {};
  if (dot === undefined) return undefined;

  const id = versionId(dot);
  const explanation = anomalyOf(request, view, byLabel)?.explanation ?? '';
  return {
    request,
    returned: request.siblings?.map((sibling) => versionId(sibling.dot)) ?? [],
    missed: { id, explanation },
  };
}
