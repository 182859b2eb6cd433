// The commands that a user can apply to a run. The settings, seed and command log determine the run completely. Each
// command is stamped with the lab time at which it takes effect.
import type { LabTime, MessageId, NodeId, RequestId } from '#base/ids.ts';
import type { ClientRequest } from '#store/protocol/inputs.ts';
import type { RingChange } from '#store/protocol/ring/configuration.ts';
import type { DiskLatency, NodeSettings } from '#store/protocol/settings.ts';
import type { Clock } from '#store/protocol/versions/clock.ts';
import type { FileStore } from '#store/storage/disk/disk.ts';
import type { LinkSettings } from '../../wire/link';
import type { LoadPlan } from '../../wire/load';
import type { ClockChange } from '../../wire/node-clock';

export type Command =
  | RequestCommand
  | OperatorCommand
  | { readonly kind: 'Kill'; readonly node: NodeId }
  | { readonly kind: 'Start'; readonly node: NodeId }
  /** Deletes the node's disk; a live node is killed first and started again. */
  | { readonly kind: 'Wipe'; readonly node: NodeId }
  /** Flips one bit in the newest file of that kind on the node's disk; a live node is killed first and started again. */
  | { readonly kind: 'FlipBit'; readonly node: NodeId; readonly store: FileStore }
  /** The node handles nothing until it is resumed, then processes its backlog in order. */
  | { readonly kind: 'PauseNode'; readonly node: NodeId }
  | { readonly kind: 'ResumeNode'; readonly node: NodeId }
  /** Replaces the disk of a node that is down by the zip of a LevelDB directory, in base64. */
  | { readonly kind: 'ImportDisk'; readonly node: NodeId; readonly zip: string }
  | { readonly kind: 'SetDisk'; readonly node: NodeId; readonly latency: DiskLatency }
  | ({ readonly kind: 'SetClock'; readonly node: NodeId } & ClockChange)
  /** Adds a node that joins through `seed`, replacing `replaces` if that is set. */
  | ({ readonly kind: 'AddNode' } & AddedNode)
  | { readonly kind: 'RemoveNode'; readonly node: NodeId }
  | { readonly kind: 'Cut'; readonly links: readonly Link[] }
  | { readonly kind: 'Heal'; readonly links: readonly Link[] }
  /** Has no effect unless the message is in flight. */
  | { readonly kind: 'Message'; readonly id: MessageId; readonly fate: MessageFate }
  | { readonly kind: 'SetLink'; readonly links: readonly Link[]; readonly settings: LinkSettings }
  /** Starts simulated clients that generate requests. */
  | { readonly kind: 'Load'; readonly plan: LoadPlan }
  /** Has no effect if the load has ended. */
  | { readonly kind: 'StopLoad'; readonly load: RequestId };

/** `operation` names the command in its events, and differs from that of every unfinished one. */
export type OperatorCommand =
  | { readonly kind: 'Flush'; readonly operation: RequestId; readonly node: NodeId }
  | { readonly kind: 'Compact'; readonly operation: RequestId; readonly node: NodeId }
  /** `node` runs one anti-entropy round with `peer` for each range that both replicate. */
  | { readonly kind: 'Repair'; readonly operation: RequestId; readonly node: NodeId; readonly peer: NodeId };

/** A node added after the cluster was created. */
export interface AddedNode {
  readonly member: NodeSettings;
  readonly seed: NodeId;
  readonly replaces: NodeId | undefined;
}

export const ringChangeForAddedNode = ({ member, replaces }: AddedNode): RingChange =>
  replaces === undefined ? { kind: 'add', member } : { kind: 'replace', node: replaces, member };

/** What the user does to an in-flight message. `deliver`: deliver it now. `duplicate`: deliver it twice in a row. */
export type MessageFate = 'deliver' | 'drop' | 'duplicate' | { readonly delayMs: number };

export interface RequestCommand {
  readonly kind: 'Request';
  readonly request: ClientRequest<GivenContext>;
  /** The node to contact. Default: the key's first running home replica or, failing that, the first running node. */
  readonly via: NodeId | undefined;
  /**
   * True if the client did not wait for its earlier requests to finish before sending this one. If not set, a replay
   * holds this request back until those requests have responses.
   */
  readonly meanwhile?: true;
}

/**
 * The causal context of a put or delete: none (undefined), the context that the client last received for the key
 * (`known`), or the context in the response to an earlier request.
 *
 * Logging a reference instead of the vector clock ensures that a replay with another seed or other settings never
 * overwrites versions that its client has not read. A literal clock is logged only if it came from no response.
 *
 * A script names the response, and adds its clock as `received` in case the lab no longer has it. That is not logged.
 */
export type GivenContext = undefined | 'known' | { readonly answer: RequestId; readonly received?: Clock } | Clock;

export interface Link {
  readonly from: NodeId;
  readonly to: NodeId;
}

export interface LoggedCommand {
  readonly at: LabTime;
  readonly command: Command;
}
