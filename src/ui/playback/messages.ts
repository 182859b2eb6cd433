// The inputs and effects of playback's `step`.

import type { Mechanism, Stage } from '../../base/view-names';
import type { Speed } from '../../lab/api/lab-api';
import type { LabEvent } from '../../trace/events/event';
import type { Beat } from '../../trace/story/beat';
import type { ViewPosition } from '../state/ui-store';
import type { FeatureHold, Narration, Subject, Turn } from './playback';

/** A lab's playback as it is stored across a reload. `isAutoPaused` marks a pause that was only a hold. */
export interface SavedPlayback {
  readonly speed: Speed;
  readonly isPaused: boolean;
  readonly isAutoPaused: boolean;
}

export type Input =
  /** Time has passed, or the lab's status, the page or the story has changed. */
  | { readonly kind: 'Tick' }
  /** Only takes note of the events, because they can come thousands of times a second. A `Tick` must follow. */
  | { readonly kind: 'EventsArrived'; readonly events: readonly LabEvent[] }
  | { readonly kind: 'UserActive' }
  | { readonly kind: 'TransportSet' }
  // The clock
  | { readonly kind: 'Play' }
  /** Like `Play`, but Wait between actions does not stop the clock after the last action. */
  | { readonly kind: 'PlayOn' }
  | { readonly kind: 'Pause' }
  /** Plays or pauses the lab, or the replay while history is displayed. */
  | { readonly kind: 'Toggle' }
  | { readonly kind: 'SetSpeed'; readonly speed: Speed }
  | { readonly kind: 'Hold' | 'Release'; readonly reason: FeatureHold }
  | { readonly kind: 'Restore'; readonly saved: SavedPlayback }
  // The queue
  | { readonly kind: 'Act'; readonly id: number; readonly turn: Turn }
  | { readonly kind: 'ActionEnded'; readonly id: number }
  | { readonly kind: 'DropAction'; readonly id: number }
  | { readonly kind: 'ActNow' }
  | { readonly kind: 'AwaitRepair' }
  | { readonly kind: 'GiveUp'; readonly client: string }
  // The caption
  | { readonly kind: 'Pin'; readonly position: ViewPosition; readonly beat: Beat }
  | { readonly kind: 'Stepped'; readonly event: LabEvent | undefined }
  | { readonly kind: 'SeekCaption' }
  | { readonly kind: 'ShowNextCaption' }
  // Its picture
  | { readonly kind: 'Follow' }
  | { readonly kind: 'ReleaseSubject'; readonly fields: readonly (keyof Subject)[] };

export type ViewEffect =
  | { readonly kind: 'OpenView'; readonly stage: Stage; readonly keptFigure: Mechanism | undefined }
  /** The recipient of a shared run has chosen a view, so the recorded ones no longer apply. */
  | { readonly kind: 'LeaveRecording' };

export type Effect =
  | ViewEffect
  /** Asks for a `Follow` once the current gesture is over, because one click can change the selection and the playhead. */
  | { readonly kind: 'FollowSoon' }
  /** Its end comes back as `TransportSet`. */
  | { readonly kind: 'SetTransport'; readonly transport: 'playing' | 'paused'; readonly reportsError: boolean }
  | { readonly kind: 'SetSpeed'; readonly speed: Speed }
  | { readonly kind: 'Narrate'; readonly narration: Narration | undefined }
  | { readonly kind: 'SetReplay'; readonly isPlaying: boolean }
  /** Its end comes back as `ActionEnded`. */
  | { readonly kind: 'StartAction'; readonly id: number }
  | { readonly kind: 'RejectAction'; readonly id: number; readonly message: string }
  /** Asks for a `Tick` no later than this wall-clock time. */
  | { readonly kind: 'Wake'; readonly atMs: number };
