// Everything that the Versions view shows for one key at the playhead. The model is immutable, and is rebuilt only when
// something that concerns the key has changed.

import type { LabTime, NodeId, RequestId } from '../../../base/ids';
import type { ObservableLab } from '../../../lab/api/lab-api';
import type { NodeRecords } from '../../../lab/inspection/queries';
import { withStoredRecords } from '../../../lab/inspection/stored-versions';
import { preferenceListOf } from '../../../lab/settings/ring-queries';
import { versionId } from '../../../trace/events/causality';
import type { RingChange, Settings } from '../../../trace/events/event';
import { diagnoseRead, respondersOf } from '../../../trace/facts/read-diagnosis';
import { type KeyState, keyStateOf } from '../../../trace/facts/replicas';
import { KeyFates, type WriteFate } from '../../../trace/facts/write-fate';
import { type Frame, type Holding, type KeyPast, KeyTrace, laneId, sameIds } from '../../../trace/log/key-trace';
import { anomalyOf } from '../../../trace/story/anomaly-text';
import { byLabel } from '../../../trace/story/fate-text';
import type { ClusterView, KeyView, RequestView, VersionNode } from '../../../trace/views/views';
import { falseSiblingsIn } from '../../selectors/key-notes';
import { statusOfFate, type VersionStatus } from './version-status';

export interface Read {
  readonly request: RequestView;
  readonly at: LabTime;
  readonly returned: readonly string[];
  /** The nodes whose responses formed the quorum. */
  readonly responders: readonly NodeId[];
  /** Set for a stale read, and for one that went backwards. */
  readonly missed: MissedVersion | undefined;
}

interface MissedVersion {
  readonly id: string;
  /** What made the version known: its acknowledged write, or an earlier read that returned it. */
  readonly request: RequestView | undefined;
  readonly at: LabTime;
  readonly explanation: string;
  /** Set if no node had the version any more, so that no quorum could have returned it. */
  readonly lost?: WriteFate | undefined;
}

/** One column of the replica lanes diagram: the key's state after a write, a repair, a fault or a read. */
export interface Step extends Pick<Frame, 'index' | 'at' | 'lanes' | 'cut' | 'stopped'> {
  readonly read: Read | undefined;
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
  readonly past: KeyPast;
  /** The latest steps, oldest first. The last one is the state at the playhead. */
  readonly steps: readonly Step[];
  /** The stale read to explain: the selected request if it was stale, or else a stale read with no write after it. */
  readonly staleRead: Read | undefined;
}

/** The key's records, as read from the nodes at `at`. */
interface StoredRecords {
  readonly records: readonly NodeRecords[];
  readonly at: LabTime;
}

/** The maximum number of columns to keep in the replica lanes diagram. Even the widest screen shows fewer. */
const MAX_STEPS = 24;
/**
 * The maximum number of frames to scan. Repeated reads and unrelated faults add no column, so it exceeds `MAX_STEPS`.
 */
const MAX_FRAMES = 400;

/** Creates a selector for the key's model. It returns the same object until something shown for the key changes. */
export function createModelSelector(lab: ObservableLab, name: string) {
  const keyTrace = new KeyTrace(lab.trace, name);
  let last: { readonly inputs: readonly unknown[]; readonly model: KeyModel } | undefined;
  return (view: ClusterView, selected: RequestId | undefined, stored?: StoredRecords): KeyModel => {
    const past = keyTrace.historyUpTo(view);
    const { versions, ring, cluster } = view;
    const inputs: unknown[] = [
      versions.get(name),
      past.frames[past.end - 1],
      ring.changes,
      cluster.settings,
      selected,
      stored,
    ];
    for (const hint of view.hints.held.values()) if (hint.key === name) inputs.push(hint);
    if (last?.inputs.length === inputs.length && last.inputs.every((input, i) => input === inputs[i]))
      return last.model;
    const known = stored === undefined ? view : withStoredRecords(view, name, stored.records, stored.at);
    last = { inputs, model: buildModel(known, cluster.settings ?? lab.config, name, past, selected) };
    return last.model;
  };
}

function buildModel(
  view: ClusterView,
  settings: Settings,
  name: string,
  past: KeyPast,
  selected: RequestId | undefined,
): KeyModel {
  const summary = keyStateOf(view, name);
  const key = summary.key ?? { key: name, seen: 0, versions: new Map(), holders: new Map(), notes: [] };
  const ringChanges = view.ring.changes;
  const home = preferenceListOf(settings, name, ringChanges);
  const steps = withCurrentState(buildDiagramSteps(past, view, key, home, selected), key, summary);
  const read =
    steps.find((step) => step.read !== undefined && step.read.request.request === selected)?.read ??
    selectedStaleRead(selected, view, key) ??
    steps.findLast((step) => step.read !== undefined)?.read;
  const isRelevant =
    read?.request.request === selected || summary.siblings.every((one) => one.mintedAt <= (read?.at ?? 0));
  const staleRead = read?.missed !== undefined && isRelevant ? read : undefined;
  const keyFates = new KeyFates(view, name);
  const fates = new Map(
    keyFates.versions.flatMap((one) => keyFates.of(one) ?? []).map((fate) => [fate.version.id, fate]),
  );
  const falseSiblings = falseSiblingsIn(key);
  const statusOf = ({ id }: VersionNode) =>
    falseSiblings.has(id) ? 'false-sibling' : statusOfFate(fates.get(id), summary.siblings.length);
  return { name, key, summary, fates, statusOf, settings, ringChanges, home, past, steps, staleRead };
}

/** Returns the selected request if it is a stale read of this key, however long ago. */
function selectedStaleRead(selected: RequestId | undefined, view: ClusterView, key: KeyView): Read | undefined {
  const request = selected && view.requests.recent.get(selected);
  if (request?.key !== key.key || request.missed === undefined || request.answeredAt === undefined) return undefined;
  return buildRead(request, request.answeredAt, view, key);
}

function buildDiagramSteps(
  { frames, first, end }: KeyPast,
  view: ClusterView,
  key: KeyView,
  home: readonly NodeId[],
  selected: RequestId | undefined,
): readonly Step[] {
  const recent = frames.slice(Math.max(first, end - MAX_FRAMES), end);
  const steps: Step[] = [];
  let at: LabTime | undefined;
  for (const [i, frame] of recent.entries()) {
    at ??= frame.at;
    if (recent[i + 1]?.step === frame.step) continue;
    const request = frame.read === undefined ? undefined : view.requests.recent.get(frame.read);
    const read = request === undefined ? undefined : buildRead(request, frame.at, view, key);
    const step = { ...frame, at, read };
    at = undefined;
    const before = steps.at(-1);
    if (frame.lanes.size === 0 || (read === undefined && before !== undefined && stepsLookSame(before, step, home)))
      continue;
    // A wipe stops and restarts its node at the same instant, so drop the step in which the node is stopped.
    if (before?.at === step.at && before.read === undefined && before.stopped.size > 0) steps.pop();
    if (isRepeatedRead(before?.read, read) && before?.read?.request.request !== selected) steps.pop();
    steps.push(step);
  }
  return steps.slice(-MAX_STEPS);
}

const stepsLookSame = (a: Step, b: Step, home: readonly NodeId[]): boolean =>
  a.lanes === b.lanes &&
  a.cut === b.cut &&
  [...home, ...[...b.lanes.values()].flatMap(({ node, holds }) => (holds.length === 0 ? [] : node))].every(
    (node) => a.stopped.get(node) === b.stopped.get(node),
  );

const isRepeatedRead = (a: Read | undefined, b: Read | undefined): boolean =>
  a !== undefined && b !== undefined && a.missed?.id === b.missed?.id && sameIds(a.returned, b.returned);

function buildRead(request: RequestView, at: LabTime, view: ClusterView, key: KeyView): Read {
  return {
    request,
    at,
    returned: request.siblings?.map(({ dot }) => versionId(dot)) ?? [],
    responders: respondersOf(request).map(({ node }) => node),
    missed: findMissedAcknowledgedWrite(request, view) ?? findMissedPreviouslyReadVersion(request, view, key),
  };
}

function findMissedAcknowledgedWrite(request: RequestView, view: ClusterView): MissedVersion | undefined {
  const { missed } = request;
  if (missed === undefined) return undefined;
  const explanation = anomalyOf(request, view, byLabel)?.explanation ?? '';
  const cause = diagnoseRead(view, request)?.cause;
  const lost = cause?.kind === 'lost' ? cause.fate : undefined;
  return {
    lost,
    id: versionId(missed.dot),
    request: view.requests.recent.get(missed.request),
    at: missed.at,
    explanation,
  };
}

function findMissedPreviouslyReadVersion(
  { wentBack }: RequestView,
  view: ClusterView,
  key: KeyView,
): MissedVersion | undefined {
  if (wentBack === undefined) return undefined;

  const id = versionId(wentBack.dot);
  const explanation = `An earlier read had already returned ${key.versions.get(id)?.label ?? id}, so the reads are not linearizable`;
  return { id, request: view.requests.recent.get(wentBack.request), at: wentBack.at, explanation };
}

/** Appends a step for the current state if the replicas or hints have changed since the last traced step. */
function withCurrentState(steps: readonly Step[], key: KeyView, { hints }: KeyState): readonly Step[] {
  const last = steps.at(-1);
  const present = new Map<string, Holding>();
  for (const [node, { holds, since }] of key.holders)
    present.set(laneId(node), { node, owner: undefined, holds, how: 'untraced', at: since });
  for (const { holder, owner, holds, storedAt } of hints)
    present.set(laneId(holder, owner), { node: holder, owner, holds, how: 'hint', at: storedAt });
  for (const [id, holding] of last?.lanes ?? [])
    if (!present.has(id)) present.set(id, { ...holding, holds: [], how: 'untraced' });
  const changed = [...present].filter(([id, { holds }]) => !sameIds(holds, last?.lanes.get(id)?.holds ?? []));
  if (changed.length === 0) return steps;
  const at = Math.max(last?.at ?? 0, ...changed.map(([, holding]) => holding.at)) as LabTime;
  const lanes = new Map([...(last?.lanes ?? []), ...changed]);
  return [
    ...steps,
    {
      index: Number.POSITIVE_INFINITY,
      at,
      lanes,
      cut: last?.cut ?? new Map(),
      stopped: last?.stopped ?? new Map(),
      read: undefined,
    },
  ];
}

const CANDIDATES = { recent: 30, oldest: 100 } as const;

/** Picks a key to show: one with siblings, else one whose replicas differ, else the latest. `preferred` wins ties. */
export function pickKeyToShow({ versions, requests }: ClusterView, preferred?: string): string | undefined {
  const names = [...requests.recent.values()]
    .slice(-CANDIDATES.recent)
    .map(({ key }) => key)
    .concat(preferred ?? [])
    .reverse();
  for (const name of versions.keys()) if (names.push(name) >= CANDIDATES.recent + CANDIDATES.oldest) break;
  const keys = names.flatMap((name) => versions.get(name) ?? []);
  const hasSiblings = ({ holders }: KeyView) => [...holders.values()].some(({ holds }) => holds.length > 1);
  const replicasDiffer = ({ holders }: KeyView) => new Set([...holders.values()].map(({ holds }) => holds[0])).size > 1;
  return (keys.find(hasSiblings) ?? keys.find(replicasDiffer) ?? keys[0])?.key;
}
