// Checks that a put replaces exactly the siblings that its context covers (rules 9, 10), and that the new version
// carries the client's context. In `cp` mode the new version must be the only one, and a stale context must be rejected
// (rule 18). Under last-write-wins, a put without a context replaces any version. Must hold at all times.
import type { NodeId, RequestId } from '#base/ids.ts';
import { counterOf, covers, versionId } from '../../trace/events/causality';
import type { Clock, Dot, EventOf, LabEvent, Settings, SiblingSummary } from '../../trace/events/event';
import { clockText } from '../../trace/text/shared-text';
import { isLater } from '../trace-model/ancestry';
import { ReplicaTracker } from '../trace-model/replica-tracker';
import type { Run } from '../trace-model/run';
import { type CheckResult, nodeOf, type Subject, type Violation } from '../trace-model/verdict';

type CreationEvent = EventOf<'VersionMinted'>;

/** The coordinator's replica or hint, before a write. `clock` is undefined for a hint: the trace does not record it. */
interface LocalState {
  readonly siblings: readonly SiblingSummary[];
  readonly clock: Clock | undefined;
}

const EMPTY_STATE: LocalState = { siblings: [], clock: [] };

export function checkPutReplacesCovered({ events, settings, olderThanTrace }: Run): CheckResult {
  const copies = new ReplicaTracker();
  const given = new Map<RequestId, Clock>();
  const pendingCreations = new Map<NodeId, CreationEvent>();
  const violations: Violation[] = [];
  const examined: Subject[] = [];
  for (const event of events) {
    if (event.kind === 'RequestReceived') given.set(event.request, event.context ?? []);
    if (event.kind === 'VersionMinted' && event.node !== 'lab') pendingCreations.set(event.node, event);
    const created = event.node === 'lab' ? undefined : pendingCreations.get(event.node);
    const copy = created === undefined ? undefined : stateBeforeWrite(copies, event, created, olderThanTrace);
    if (created !== undefined && copy !== undefined && 'siblings' in event) {
      pendingCreations.delete(created.node as NodeId);
      examined.push(created);
      const context = given.get(created.request) ?? [];
      const wrong =
        settings.consistency === 'cp'
          ? checkRegisterAfterPut(created, context, copy, event.siblings ?? [])
          : checkSiblingsAfterPut(created, context, copy, event.siblings ?? [], settings);
      violations.push(...wrong.map((what) => violationOf(created, what)));
    }
    copies.apply(event);
  }
  return { examined, violations };
}

// Returns the coordinator's replica or hint as it was before `event`, or undefined if `event` does not store the new
// version. A node stores a new version in the same write that creates it, so its next store of the key is that one.
function stateBeforeWrite(
  copies: ReplicaTracker,
  event: LabEvent,
  { key }: CreationEvent,
  olderThanTrace: boolean,
): LocalState | undefined {
  if (event.node === 'lab') return undefined;
  if (event.kind === 'VersionStored' && event.key === key && event.cause === 'coordinated') {
    return copies.replicaOn(event.node, key) ?? EMPTY_STATE;
  }
  if (event.kind !== 'HintStored' || event.key !== key) return undefined;
  const siblings = copies.hintSiblings(event.node, event.owner, key);
  if (siblings !== undefined) return { siblings, clock: undefined };
  return olderThanTrace ? { siblings: event.siblings, clock: undefined } : EMPTY_STATE;
}

function checkSiblingsAfterPut(
  { dot, context: created, replaced }: CreationEvent,
  context: Clock,
  before: LocalState,
  after: readonly SiblingSummary[],
  { versioning, conflicts }: Settings,
): readonly string[] {
  const plain = versioning === 'plain';
  const overwrites = conflicts === 'last-write-wins' && context.length === 0;
  if (plain && before.clock === undefined) return [];
  const all = plain && (before.clock ?? []).every((pair) => counterOf(context, pair.actor) >= pair.counter);
  const isReplaced = ({ dot: old }: SiblingSummary): boolean => (plain ? all : overwrites || covers(context, old));
  const expected = new Set(
    [...before.siblings.filter((one) => !isReplaced(one)), { dot }].map((one) => versionId(one.dot)),
  );
  const shouldGo = new Set(before.siblings.filter(isReplaced).map((one) => versionId(one.dot)));
  const have = new Set(after.map((one) => versionId(one.dot)));
  const gone = replaced.map(versionId);
  return [
    ...(sameClock(created, context)
      ? []
      : [`was based on ${clockText(created)}, but its client sent ${clockText(context)}`]),
    ...difference(expected, have).map((id) =>
      id === versionId(dot) ? 'was not stored by its coordinator' : `lost ${id}, which its context does not cover`,
    ),
    ...difference(have, expected).map((id) =>
      conflicts === 'last-write-wins'
        ? `did not replace ${id}`
        : `kept ${id} as a sibling, although its context covers that version`,
    ),
    ...difference(new Set(gone), shouldGo).map(
      (id) => `claims to replace ${id}, which was not stored or not covered by its context`,
    ),
  ];
}

function checkRegisterAfterPut(
  { dot }: CreationEvent,
  context: Clock,
  before: LocalState,
  after: readonly SiblingSummary[],
): readonly string[] {
  const others = after.map((one) => versionId(one.dot)).filter((id) => id !== versionId(dot));
  const newer =
    context.length === 0 ? [] : before.siblings.filter((one) => !supersedesRegisterVersion(context, one.dot));
  return [
    ...others.map((id) => `kept ${id} as a sibling, but a register holds one version`),
    ...newer.map((one) => `was not rejected, though its context does not cover ${versionId(one.dot)}`),
  ];
}

// Register versions are totally ordered, so any later version in the context supersedes `dot`, even after truncation.
const supersedesRegisterVersion = (context: Clock, dot: Dot): boolean =>
  covers(context, dot) || context.some((pair) => isLater(pair, dot));

const sameClock = (a: Clock, b: Clock): boolean =>
  a.length === b.length && a.every((pair) => counterOf(b, pair.actor) === pair.counter);

const difference = (a: ReadonlySet<string>, b: ReadonlySet<string>): readonly string[] =>
  [...a].filter((one) => !b.has(one));

const violationOf = ({ at, node, key, dot, request }: CreationEvent, what: string): Violation => ({
  at,
  node: nodeOf(node),
  key,
  message: `${versionId(dot)} of ${key}, created for ${request}, ${what}`,
});
