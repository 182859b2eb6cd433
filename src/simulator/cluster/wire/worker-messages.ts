// Messages between the executor and a node's worker: one request at a time, each with one response.

import type { ErrorCode } from '#base/error-code.ts';
import type { ExportedFile } from '#store/storage/import-export/export-files.ts';
import type { NodeInput } from './executor';
import type { Grant, HostReport, StartReport, StartSpec } from './grant';
import type { NodeQuery, NodeResultOf } from './inspection';

export interface ChannelNames {
  /** The name of the node's own channel, to which any peer can post. */
  readonly channel: string;
  /** By peer: the name of the channel that only this node and that peer share. */
  readonly pairs: ReadonlyMap<string, string>;
}

export type FollowedInput = Exclude<NodeInput, { kind: 'Kill' }>;

export type NodeWorkerRequest =
  /** Opens the node's channels and posts a Hello on its own channel. The response is `Listening`. */
  | ({ readonly kind: 'Listen' } & ChannelNames)
  | { readonly kind: 'Start'; readonly spec: StartSpec; readonly lab: string }
  | { readonly kind: 'Run'; readonly grant: Grant }
  /** Repeats the inputs of a replayed node, on a memory disk and without sending its messages. */
  | { readonly kind: 'Follow'; readonly inputs: readonly FollowedInput[] }
  /** Moves that node to its database and its channels. */
  | { readonly kind: 'TakeOver'; readonly lab: string }
  | { readonly kind: 'Export' }
  | { readonly kind: 'Inspect'; readonly query: NodeQuery };

export type NodeWorkerResponse =
  | { readonly kind: 'Listening' }
  | { readonly kind: 'Started'; readonly report: StartReport }
  | { readonly kind: 'Ran'; readonly report: HostReport }
  | { readonly kind: 'Followed' }
  | { readonly kind: 'TookOver' }
  | { readonly kind: 'Exported'; readonly files: readonly ExportedFile[] }
  | { readonly kind: 'Inspected'; readonly result: NodeResultOf<NodeQuery> }
  /** An error in the lab itself, as opposed to a node failure. */
  | { readonly kind: 'Refused'; readonly code: ErrorCode; readonly message: string };

/** The name of a node's channel, of its database and of its lock. */
export const nodeResourceName = (lab: string, node: string): string => `ringside/${lab}/${node}`;

/** The largest cluster that gets a channel per pair of nodes. More channels would slow start-up. */
const MAX_PAIRED_NODES = 12;

/** Returns the names of a node's channels: its own and, in a small cluster, one shared with each other initial node. */
export function channelNamesOf(lab: string, node: string, initialNodes: readonly string[]): ChannelNames {
  const isPaired = initialNodes.length <= MAX_PAIRED_NODES && initialNodes.includes(node);
  const others = isPaired ? initialNodes.filter((other) => other !== node) : [];
  return {
    channel: nodeResourceName(lab, node),
    pairs: new Map(others.map((other) => [other, nodeResourceName(lab, [node, other].sort().join(' '))])),
  };
}

/** Node names cannot start with a dot, so this name cannot collide with a node's database. */
export const journalDatabaseName = (lab: string): string => nodeResourceName(lab, '.logbook');

/** Posted on a node's channel once it is listening, to show the executor that the channel works. */
export interface Hello {
  readonly hello: string;
}

export const isHello = (data: unknown, channel: string): data is Hello =>
  typeof data === 'object' && data !== null && 'hello' in data && data.hello === channel;
