// The inputs and effects of playback's `step`.

import type { Speed } from '#simulator/lab/api/lab-api.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { ChoiceChanges, ViewPosition } from '../state/ui-store';
import type { FeatureHold, Narration, Turn } from './playback';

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
  | { readonly kind: 'Choose'; readonly changes: ChoiceChanges };

export type Effect =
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
