// The interface between the Lab API implementation (the façade) and the conductor, which drives the nodes and lab time
// from this thread or a worker. The façade calls methods by name and receives an ordered feed of events. The feed
// arrives in numbered parts; each result names the last part that its call produced.

import type { LabTime } from '#base/ids.ts';
import type { Conductor } from '../../cluster/conductor/conductor';
import type { ConductorState, OpenedSession } from '../../cluster/conductor/conductor-api';
import type { TimedReply } from '../../cluster/wire/grant';
import type { LabEvent } from '../../trace/events/event';

export interface Feed {
  /** Sequence number of this part of the feed, starting at 1. */
  readonly part: FeedPosition;
  readonly events: readonly LabEvent[];
  readonly replies: readonly TimedReply[];
  readonly status: ConductorState;
  /** The time at which the cluster should resume after a reload, so that its history keeps these events. */
  readonly resumeAt: LabTime;
  /** Set if the events belong to an earlier session of a replay. */
  readonly isHistory?: boolean;
}

/** The sequence number of a feed part. */
export type FeedPosition = number;

/** The conductor methods that the façade may call; see Conductor for their contracts. */
export type CallName =
  | 'submit'
  | 'runUntil'
  | 'runUntilDone'
  | 'runUntilIdle'
  | 'runToMoment'
  | 'step'
  | 'play'
  | 'pause'
  | 'setSpeed'
  | 'narrate'
  | 'exportDisk'
  | 'inspect'
  | 'state'
  | 'hash'
  | 'sessions'
  | 'rewindSource'
  | 'prepareRewind'
  | 'commitRewind';

export type CallArguments<Name extends CallName> = Parameters<Conductor[Name]>;

export interface CallResult<Name extends CallName> {
  readonly value: Awaited<ReturnType<Conductor[Name]>>;
  readonly part: FeedPosition;
}

/**
 * The result of opening a conductor. `part` is the feed part to wait for: a worker sends its feed and its results on
 * separate channels, so they can arrive in either order.
 */
export interface OpenResult {
  readonly value: OpenedSession;
  readonly part: FeedPosition;
}

export interface ConductorPort {
  readonly opening: OpenResult;
  /** Rejects with a LabError. */
  call<Name extends CallName>(name: Name, ...args: CallArguments<Name>): Promise<CallResult<Name>>;
  close(): Promise<void>;
}
