// The one door between the façade and its conductor, which is in the same thread or in a worker behind Comlink: a call by
// its name, and one feed of what happened, in order. Every call answers with the part of the feed that ends it.
import type { LabTime } from '../base/ids';
import type { Conductor } from '../cluster/conductor/conductor';
import type { ConductorState, Opened } from '../cluster/conductor/conductor-api';
import type { ClientReply } from '../protocol/outputs';
import type { LabEvent } from '../trace/event';

export interface Feed {
  /** Counts the parts of the feed from 1. */
  readonly part: Progress;
  readonly events: readonly LabEvent[];
  readonly replies: readonly FedReply[];
  readonly status: ConductorState;
}

export interface FedReply {
  readonly at: LabTime;
  readonly reply: ClientReply;
}

/** Number of the last part of the feed that belongs to what was called. */
export type Progress = number;

/** What the façade may ask of a conductor; the conductor's own methods say what they do. */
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
  | 'exportDisk'
  | 'state'
  | 'hash'
  | 'sessions';

export type CallArguments<Name extends CallName> = Parameters<Conductor[Name]>;

export interface Answer<Name extends CallName> {
  readonly value: Awaited<ReturnType<Conductor[Name]>>;
  readonly part: Progress;
}

/** The feed and the answers of a worker come by different ways, and either may be the faster one. */
export interface Opening {
  readonly value: Opened;
  readonly part: Progress;
}

export interface ConductorPort {
  readonly opening: Opening;
  /** Rejects with a Fault. */
  call<Name extends CallName>(name: Name, ...given: CallArguments<Name>): Promise<Answer<Name>>;
  close(): Promise<void>;
}
