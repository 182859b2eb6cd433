// The story that the page is narrating. It is derived from the trace after start-up; views only read it.

import { create } from 'zustand';
import type { RequestId } from '../../base/ids';
import type { Mechanism } from '../../base/view-names';
import type { Tempo } from '../../lab/playback/lesson-tempo';
import type { ViewChange } from '../../lab/runs/run-file';
import type { LabEvent } from '../../trace/events/event';
import type { Beat } from '../../trace/story/beat';
import type { KeyMoment } from '../../trace/story/key-moments';
import type { TrafficMark } from '../../trace/views/views';

/** A beat as the page narrates it. `story` names what it belongs to, if several stories are in progress. */
export interface CaptionedBeat extends Beat, Partial<Pick<KeyMoment, 'form' | 'parts' | 'leadInAt'>> {
  readonly story?: string | undefined;
  /** The captions that follow it await an inspection. */
  readonly isLoading?: boolean;
}

/** What a picture is about. `node` is seen from `peer` in Gossip, and `pair` are two replicas of `range` in Merkle. */
export type Subject = Pick<ViewChange, 'key' | 'node' | 'peer' | 'range' | 'pair'> & {
  readonly request?: RequestId | undefined;
};

export const captionText = ({ story, text }: Pick<CaptionedBeat, 'story' | 'text'>): string =>
  story === undefined ? text : `${story}: ${text}`;

/** Moves through the story. */
export interface StoryNavigator {
  /** Returns the beats up to the latest event. Those in the store can lag behind it while the clock is not paced. */
  latestBeats(): readonly CaptionedBeat[];
  /** Returns the beat before or after the current one. */
  neighbour(direction: -1 | 1): Beat | undefined;
  /** Moves the playhead to a still of the beat, with its messages on their way. */
  goTo(beat: Beat): void;
  chooseKey(key: string): void;
  release(fields: readonly (keyof Subject)[]): void;
}

export interface StoryState {
  /** Whether a replay stands still until its picture has loaded. */
  readonly awaitsPicture?: boolean;
  /** Undefined while nothing is narrated. */
  readonly navigator: StoryNavigator | undefined;
  /** The captions of the displayed run for the selected key and view, oldest first, including any after the playhead. */
  readonly beats: readonly CaptionedBeat[];
  /** The same story with every step. A key moment has the id of one of them. */
  readonly steps: readonly Beat[];
  /** The steps that do not depend on the view. They make the lines of Story and the marks of the timeline. */
  readonly outline: readonly Beat[];
  /** The beat whose sentence is the stage's caption. */
  readonly current: CaptionedBeat | undefined;
  /**
   * What the whole screen is about. Its `node`, `peer`, `range` and `pair` are set only where the caption's take the
   * place of the user's. Undefined while no captions are followed, as in a lesson's steps.
   */
  readonly subject: Subject | undefined;
  /** The figure that the captions have opened in the Overview. */
  readonly figure: Mechanism;
  /** Takes the place of `current` on the stage, once the user has chosen another key. */
  readonly keyCaption: string | undefined;
  /** Takes the place of `current` on the stage, while that shows a request which the user has selected. */
  readonly recalled: { readonly caption: CaptionedBeat | undefined } | undefined;
  /** Why? hides the caption, which may be about another request. */
  readonly isCaptionHidden: boolean;
  /** The event that the user has just stepped to. The caption describes it in place of the beat. */
  readonly steppedTo: LabEvent | undefined;
  /** The timing with which history replays at the `auto` speed. */
  readonly tempo: Tempo | undefined;
  /** The request of the traffic that is being replayed. Its beats take the place of the run's. */
  readonly watched: { readonly mark: TrafficMark; readonly beats: readonly Beat[] } | undefined;
}

export const useStoryStore = create<StoryState>()(() => ({
  navigator: undefined,
  beats: [],
  steps: [],
  outline: [],
  current: undefined,
  isCaptionHidden: false,
  subject: undefined,
  figure: 'ring',
  keyCaption: undefined,
  recalled: undefined,
  steppedTo: undefined,
  tempo: undefined,
  watched: undefined,
}));

/** Lets the user's new choice take the place of the caption's, until the next caption. */
export function releaseSubject(...fields: readonly (keyof Subject)[]): void {
  useStoryStore.getState().navigator?.release(fields);
}

/** Returns the beat that the stage describes. */
export function shownCaption(
  story: Pick<StoryState, 'current' | 'recalled' | 'keyCaption'>,
): CaptionedBeat | undefined {
  if (story.keyCaption !== undefined) return undefined;
  return story.recalled === undefined ? story.current : story.recalled.caption;
}
