// Why a guarantee does not apply, or cannot be checked yet. Like the story's statements, a reason is data, and its text
// is made from that value alone.
import type { NodeId, RequestId } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import type { StatementOf } from '../../trace/story/statements/terms';

type Nodes = readonly NodeId[];
type Link = readonly [from: NodeId, to: NodeId];

/** The nodes whose copies of a key are gone, by the way in which they went. */
export type LostDisks = { readonly removed: Nodes; readonly abandoned: Nodes; readonly damaged: Nodes };

/** `sides` are those of a partition, smallest first. `cut` has the other links that are cut. */
export type ActiveFaults = {
  readonly down: Nodes;
  readonly paused: Nodes;
  /** In `cp`: the nodes that run, but that the others ignore. */
  readonly abandoned: Nodes;
  readonly sides: readonly Nodes[];
  readonly cut: readonly Link[];
  readonly lossy: readonly Link[];
};

/** A reason counts nodes, links or sides beyond this many. */
const MAX_NAMED = 4;

/** Failures about which the guarantee of availability says nothing. */
const UNSERVABLE = {
  'entry-down': 'the entry node was down, paused or not a member',
  'no-quorum': 'too few working nodes could exchange messages with the entry node',
  'no-home-quorum': 'too few working home replicas could exchange messages with the entry node',
  conflict: 'the key had changed since the client read it',
} as const;

/** The reasons for which a request may fail although a quorum was reachable. */
const EXCEPTIONS = {
  'coordinator-lost': 'the coordinator failed or was cut off after it accepted the write',
  'coordinator-unreachable': 'cp never retries a write that was forwarded to an unreachable coordinator',
  'partial-partition': 'the entry node could reach a quorum, but the coordinator could not',
  'ring-change': 'the nodes were using different rings',
  'slow-or-lossy': 'a link lost or delayed messages, or a disk was too slow',
  recovery: 'gossip had not yet shown that a node was reachable again',
  'false-suspicion': 'late heartbeats made a reachable node look down',
  overload: 'a node was overloaded',
  deadline: 'requestTimeoutMs ran out while nodes were tried in turn',
} as const;

export type Exception = keyof typeof EXCEPTIONS;

export const FAILURE_CAUSES = {
  ...UNSERVABLE,
  ...EXCEPTIONS,
  unexplained: 'no fault explains it, because enough working nodes were reachable',
} as const;

export type FailureCause = keyof typeof FAILURE_CAUSES;

const WORDINGS = {
  // Settings under which a guarantee does not apply.
  'no-repair': (_: object) =>
    'a replica that missed a write is not repaired automatically: readRepair and antiEntropy are off',
  'no-full-repair': (_: object) =>
    'a register read contacts only a majority, and replicas are not compared automatically: antiEntropy is off',
  'not-cp': ({ consistency }: { consistency: string }) => `'${consistency}' does not guarantee it`,
  'plain-clocks': (_: object) => 'plain vector clocks cannot tell which sibling a context covers',
  'last-write-wins': (_: object) => 'last-write-wins orders writes only by node timestamps',
  register: (_: object) => 'a cp register keeps only its newest version',
  'custom-routing': ({ name }: { name: string }) => `the custom function ${name} chooses the replicas`,

  // Faults that exempt a key or a request.
  /** `isDefault`: the write asked for more copies than `w`. */
  'disks-lost': (loss: LostDisks & { w: number; isDefault: boolean }) => {
    const limit = loss.isDefault
      ? ', and after a ring change or an expired hint only that default W is guaranteed'
      : '';
    return `${lostDisksText(loss)}, enough to lose a write with W = ${loss.w}${limit}`;
  },
  'register-lost': (loss: LostDisks) => `${lostDisksText(loss)}, more than a register tolerates`,
  'clock-truncated': ({ key }: { key: string }) =>
    `the vector clock of ${key} was truncated to clockLimit, so superseded versions can return as false siblings`,
  'grace-only-purge': (_: object) => "tombstoneReap 'grace-only' purged a tombstone while a node still held the value",
  'purge-forgotten': ({ key }: { key: string }) =>
    `a backup from before the delete of ${key} was restored, and none of the key’s replicas remembers its purge`,
  'retried-write': (_: object) => 'a client retried a write, and each attempt can take effect',
  'request-excused': ({ cause }: { request: RequestId; cause: FailureCause }) => FAILURE_CAUSES[cause],

  // Why replicas may still differ, or the trace cannot show whether they do.
  'faults-active': activeFaultsText,
  'repair-not-due': ({ quietMs, neededMs }: { quietMs: number; neededMs: number }) =>
    `only ${Math.floor(quietMs)} ms have passed since the last fault or change, but anti-entropy takes up to ${Math.ceil(neededMs)} ms to cover all ranges`,
  'key-unread': ({ key }: { key: string }) =>
    `not every key was read from all its home replicas since the last fault or change, for example ${key}`,
  'repair-in-flight': ({ key, to }: { key: string; to: NodeId }) => `a read repair of ${key} is on its way to ${to}`,
  untraced: ({ loads }: { loads: readonly RequestId[] }) =>
    `the trace omits requests of ${loads.join(', ')}, for which only metrics were recorded`,
};

export type CheckReason = StatementOf<typeof WORDINGS>;

export const reasonText = (reason: CheckReason): string =>
  (WORDINGS[reason.kind] as (fields: CheckReason) => string)(reason);

/** Converts a reason to the `exemption` (text) and `exemptionData` (structured) fields of an examined item. */
export const exemptionFields = (reason: CheckReason | undefined) =>
  reason && { exemption: reasonText(reason), exemptionData: reason };

export const GRACE_ONLY_PURGE: CheckReason = { kind: 'grace-only-purge' };
export const RETRIED_WRITE: CheckReason = { kind: 'retried-write' };

function lostDisksText({ removed, abandoned, damaged }: LostDisks): string {
  const named = (nodes: Nodes, what: string) =>
    nodes.length === 0 ? [] : [`${nodes.join(', ')} ${nodes.length === 1 ? 'was' : 'were'} ${what}`];
  const { length } = damaged;
  const rest = length === 0 ? [] : [`${length} ${length === 1 ? 'disk was' : 'disks were'} lost or damaged`];
  return [...named(removed, 'removed without a handoff'), ...named(abandoned, 'abandoned'), ...rest].join(' and ');
}

/** Names every side of a partition but the largest, and then the cuts within a side. */
function activeFaultsText({ down, paused, abandoned, sides, cut, lossy }: ActiveFaults): string {
  const arrows = (links: readonly Link[]) => links.map((link) => link.join(' → '));
  const cutOff =
    sides.length > MAX_NAMED
      ? [`the network is split into ${sides.length} sides`]
      : sides.slice(0, -1).flatMap((side) => inState(side, 'nodes', 'cut off'));

  return [
    ...inState(down, 'nodes', 'down'),
    ...inState(paused, 'nodes', 'paused'),
    ...inState(abandoned, 'nodes', 'abandoned'),
    ...cutOff,
    ...inState(arrows(cut), 'one-way links', 'cut'),
    ...inState(arrows(lossy), 'one-way links', 'lossy'),
  ].join('; ');
}

function inState(names: readonly string[], plural: string, state: string): readonly string[] {
  if (names.length === 0) return [];
  const subject = names.length > MAX_NAMED ? `${names.length} ${plural}` : joinWithAnd(names);
  return [`${subject} ${names.length === 1 ? 'is' : 'are'} ${state}`];
}
