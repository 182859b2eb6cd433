// The public Lab API. It is the same in Node and in the browser, where it is also exposed as `window.ringside`.

import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import type { Outcome, ReplicaState } from '#store/protocol/coordinator/outcome.ts';
import type { OperatorOutcome, RepairTotals } from '#store/protocol/operator/operation.ts';
import type { ReadQuorum, WriteQuorum } from '#store/protocol/quorum-levels.ts';
import type { Settings, SettingsInput } from '#store/protocol/settings.ts';
import type { Json } from '#store/protocol/value.ts';
import type { LoggedCommand, MessageFate } from '../../cluster/conductor/commands/command';
import type { ConductorState } from '../../cluster/conductor/conductor-api';
import type { ReplaySession } from '../../cluster/conductor/replay/replay-sessions';
import type { Narration } from '../../cluster/conductor/scheduling/narrated-pace';
import type { Speed } from '../../cluster/conductor/scheduling/pacer';
import type { ExecutorName } from '../../cluster/wire/executor';
import type { Inspected, Query } from '../../cluster/wire/inspection';
import type { LabEvent } from '../../trace/events/event';
import type { EventFilter } from '../../trace/events/event-filter';
import type { TraceLog } from '../../trace/log/trace-log';
import type { LoadResult } from '../../trace/projections/load-metrics';
import type { ClusterView, ViewName } from '../../trace/views/views';
import type { ClockPatch, DiskPatch, LinkPatch } from './fault-options';
import type { LoadOptions } from './load-options';

// A program must compile against these types even if its `lib` is older than `await using`.
declare global {
  interface SymbolConstructor {
    readonly asyncDispose: unique symbol;
  }
}

export type { MessageFate } from '../../cluster/conductor/commands/command';
export type { ExecutorName } from '../../cluster/wire/executor';

export interface CreateOptions {
  /** A whole number; the same config, seed and commands give the same trace. Default 1. */
  readonly seed?: number;
  /** `workers` needs a browser. Default: `workers` in a browser, `in-process` in Node. */
  readonly executor?: ExecutorName;
  /** Names the cluster's databases, channels and locks in a browser. Default `demo`. */
  readonly name?: string;
}

/** A stored value: a string, JSON or bytes. Tombstones and missing keys have no value. */
export type PlainValue = Json | Uint8Array;

export interface OperationResult<Value = PlainValue> {
  /** Identifies the request in trace events and in the `requests` view. */
  readonly request: RequestId;
  readonly outcome: Outcome;
  /** Explains an outcome other than `ok`. */
  readonly reason?: string;
  /** A stable code for `reason`, whose text may change between releases. */
  readonly reasonCode?: string;
  /** An explanation, set when a delete succeeded but some values survived it. */
  readonly note?: string;
  /**
   * The concurrent values after the read or write, all covered by `context`. Empty if the key was not found; absent if
   * the request failed.
   */
  readonly siblings?: readonly Value[];
  /** Opaque causal context to pass to the next put or delete of the key. Absent if the key has no known versions. */
  readonly context?: string;
  /** The coordinating node, or `lab` if no node could accept the request. */
  readonly coordinator: NodeId | 'lab';
  /** The state of each participating replica. A fallback also names the home replica it replaces. */
  readonly replicas: readonly ReplicaState[];
  /** Lab time in µs at which the client received the response. */
  readonly at: LabTime;
}

/** How a flush, compaction or repair ended. */
export interface OperatorResult {
  /** Identifies the operation in the events `OperationRequested` and `OperationEnded`. */
  readonly operation: RequestId;
  readonly outcome: OperatorOutcome;
  /** Set for a repair that began, unless it was interrupted. */
  readonly totals?: RepairTotals;
  /** Lab time in µs at which it ended. */
  readonly at: LabTime;
}

/**
 * `Value` is the caller's claim about the stored values, and is not checked. The second signature lets a program
 * implement or wrap a get without a type parameter.
 */
interface Reader {
  get<Value = PlainValue>(key: string, options?: GetOptions): Promise<OperationResult<NoInfer<Value>>>;
  get(key: string, options?: GetOptions): Promise<OperationResult>;
}

export type { Speed };

export interface LabStatus extends ConductorState {
  readonly executor: ExecutorName;
}

export type { EventFilter };

export interface LabListeners {
  /** A non-fatal warning, which is also logged to the console. Warnings about API misuse are not repeated. */
  readonly warning: (message: string) => void;
  /** New events, in trace order. */
  readonly events: (events: readonly LabEvent[]) => void;
  readonly status: (status: LabStatus) => void;
}

export interface GetOptions extends ReadQuorum {
  readonly via?: string | undefined;
  /** Waits for every reachable node that may hold the key, to find siblings that a quorum of R would miss. */
  readonly all?: boolean;
}

export interface PutOptions extends WriteQuorum {
  readonly context?: string | undefined;
  readonly via?: string | undefined;
}

export interface ClientPutOptions extends PutOptions {
  /** Writes without a context, so the write supersedes nothing. */
  readonly blind?: boolean;
}

/**
 * A named client. Its puts and deletes use the context of its last response for the key, whether to a read or a write.
 * Each call resolves when the client gets its response, and `replicas` shows the state at that time.
 *
 * Several clients can run concurrently: the clock stops until each has made its next call. The same code, settings and
 * seed therefore give the same trace, provided the code awaits only the lab.
 */
export interface LabClient extends Reader {
  readonly name: string;
  put(key: string, value: unknown, options?: ClientPutOptions): Promise<OperationResult>;
  delete(key: string, options?: ClientPutOptions): Promise<OperationResult>;
  /** Waits for the given amount of lab time. */
  wait(labMs: number): Promise<void>;
}

export interface AddNodeOptions {
  /** Must never have been used in this cluster. Default: the next free `n1`, `n2`, … */
  readonly id?: string;
  /** Default: 1, or the capacity of the node being replaced. */
  readonly capacity?: number;
  readonly rack?: string;
  /** Required in a cluster with datacenters. A replacement inherits it. */
  readonly dc?: string;
  /** Numbers in the cluster's `tokenRange`. Default: those of the replaced node, or the middle of the largest range. */
  readonly tokens?: readonly number[];
  /** The live node that the new node contacts to join. Default: the first live member. */
  readonly seed?: string;
}

export type DamagedFile = 'log' | 'manifest' | 'table';

export interface Lab extends Reader {
  readonly config: Settings;
  readonly seed: number;
  readonly executor: ExecutorName;
  /** Rejects with a LabError on an invalid key, value, node name, context or quorum, before anything is sent. */
  put(key: string, value: unknown, options?: PutOptions): Promise<OperationResult>;
  delete(key: string, options?: PutOptions): Promise<OperationResult>;
  /**
   * Returns the named client. The lab stores its contexts, so all handles with the same name share them. Throws
   * LabError `bad-client`.
   */
  client(name: string): LabClient;

  /**
   * Runs a seeded workload of simulated clients and resolves when it ends. Without `perSecond` it is a closed loop, whose
   * latencies understate a stall (coordinated omission). Rejects with LabError `bad-load`.
   */
  load(options?: LoadOptions): Promise<LoadResult>;
  /** Starts a load and returns its name at once. It runs as lab time advances; `view('loads')` shows its progress. */
  startLoad(options?: LoadOptions): Promise<string>;
  /** Stops the named load from sending further requests, or all loads if no name is given. */
  stopLoad(name?: string): Promise<void>;

  /**
   * Writes the node's memtable to an SSTable. Like `compact` and `repair`, it resolves with an outcome even if the node
   * cannot do it, and waits while the node is paused.
   */
  flush(node: string): Promise<OperatorResult>;
  /** Flushes, and then merges all of the node's SSTables. */
  compact(node: string): Promise<OperatorResult>;
  /**
   * Makes `a` run a two-way anti-entropy round with `b` for each range that both replicate, even with `antiEntropy:
   * false`. It heals no link.
   */
  repair(a: string, b: string): Promise<OperatorResult>;

  kill(node: string): Promise<void>;
  start(node: string): Promise<void>;
  wipe(node: string): Promise<void>;
  /**
   * Flips one bit in the newest log, MANIFEST or table file on a node's disk, if there is one. A live node is killed
   * first and then restarted.
   */
  flipBit(node: string, file: DamagedFile): Promise<void>;
  /** Returns the durable state of a live or stopped node as a zipped LevelDB directory. */
  exportDisk(node: string): Promise<Uint8Array>;
  /**
   * Replaces a stopped node's disk with an exported zip and gives the node a new actor ID in vector clocks. Rejects
   * with LabError `bad-import` or `node-runs` without changing anything.
   */
  importDisk(node: string, zip: Uint8Array): Promise<void>;
  /** Suspends the node. On resume it processes all overdue messages and timers in order. */
  pauseNode(node: string): Promise<void>;
  resumeNode(node: string): Promise<void>;
  /** Sets the node's disk latency. */
  setDisk(node: string, disk: DiskPatch): Promise<void>;
  /** Skews the node's wall clock, which affects write timestamps but not timers. Omitted fields keep their value. */
  setClock(node: string, clock: ClockPatch): Promise<void>;
  cut(a: string, b: string, options?: { readonly oneWay?: boolean }): Promise<void>;
  /** Heals both directions of a link, all links of `a` if `b` is omitted, or all links if both are omitted. */
  heal(a?: string, b?: string): Promise<void>;
  /** Cuts every link between different groups. Nodes not listed in any group form one extra group. */
  partition(groups: readonly (readonly string[])[]): Promise<void>;
  /** Kills every node of a datacenter. All four datacenter calls can reject with LabError `no-such-datacenter`. */
  killDatacenter(dc: string): Promise<void>;
  startDatacenter(dc: string): Promise<void>;
  /** Cuts every link between the datacenter's current nodes and the other nodes. */
  isolateDatacenter(dc: string): Promise<void>;
  /** Heals the links that `isolateDatacenter` cuts. */
  healDatacenter(dc: string): Promise<void>;
  /** Changes a link, in both directions by default. Omitted fields keep their value. */
  setLink(a: string, b: string, link: LinkPatch, options?: { readonly oneWay?: boolean }): Promise<void>;

  /**
   * Delivers, drops, duplicates or delays a message from `view('messages').inFlight`. Rejects with LabError
   * `no-such-message` if it is not in flight.
   */
  message(id: string, fate: MessageFate): Promise<void>;

  /**
   * Starts a node with an empty disk that joins the ring through `seed` (rule 32), and returns its name. `whenIdle`
   * waits for the range transfers.
   */
  addNode(options?: AddNodeOptions): Promise<NodeId>;
  /** The node streams its ranges to others, leaves the ring and stops. If it is dead, other replicas stream them. */
  removeNode(node: string): Promise<void>;
  /** Replaces a live or dead member with a new node and returns the new name. */
  replaceNode(node: string, options?: AddNodeOptions): Promise<NodeId>;

  play(): Promise<void>;
  pause(): Promise<void>;
  /** Processes exactly one event, advancing the clock to it. */
  step(): Promise<void>;
  speed(speed: Speed): Promise<void>;
  /** Advances lab time by exactly this much, as fast as possible. */
  runFor(labMs: number): Promise<void>;
  /**
   * Resolves when no request, hint delivery, repair or write is in progress; gossip is ignored. Advances the clock
   * itself unless the lab is playing.
   */
  whenIdle(): Promise<void>;
  /** Current lab time in µs. All earlier events have been processed. */
  now(): LabTime;
  status(): LabStatus;

  /** Returns the events since the last page reload. `from` can select older events once they have been restored. */
  events(filter?: EventFilter): readonly LabEvent[];
  /** Returns one part of the cluster's state, such as `nodes` or `ring`, now or at an earlier lab time (µs). */
  view<Name extends ViewName>(name: Name, at?: number): ClusterView[Name];
  /** SHA-256 (hex) of the trace so far, excluding messages from outside the cluster. */
  traceHash(): Promise<string>;
  commandLog(): readonly LoggedCommand[];
  on<Name extends keyof LabListeners>(event: Name, listener: LabListeners[Name]): () => void;
  /** Stops every node. Disks persist unless the lab runs in process. */
  close(): Promise<void>;
  /** Closes the lab at the end of an `await using` block. Older browsers lack the symbol, and need `close`. */
  [Symbol.asyncDispose](): Promise<void>;
}

/** A lab that exposes its trace to the UI. In a read-only tab, it mirrors the owning tab and rejects commands. */
export interface ObservableLab extends Lab {
  readonly trace: TraceLog;
  /** Returns the saved sessions (one per page load), or undefined if the journal is incomplete or over `maxBytes`. */
  sessions(maxBytes: number): Promise<readonly ReplaySession[] | undefined>;
  /** Queries the nodes' current state for data that the trace lacks, without changing the run. */
  inspect<Q extends Query>(query: Q): Promise<Inspected<Q>>;
  /** Paces the `auto` speed to the page's captions. Absent in a read-only tab. */
  narrate?(narration: Narration | undefined): Promise<void>;
}

/** The type of `window.ringside`: the displayed lab, plus `create` to replace it. */
export interface RingsideGlobal extends Lab {
  create(config?: SettingsInput, options?: CreateOptions): Promise<Lab>;
}

declare global {
  interface Window {
    ringside?: RingsideGlobal;
  }
}
