// The state of one lab's playback, and what `step` may know about the present.

import { type LabTime, labTime, type NodeId, type RequestId } from '#base/ids.ts';
import type { Mechanism, Stage } from '#base/view-names.ts';
import type { LabStatus, ObservableLab, Speed } from '#simulator/lab/api/lab-api.ts';
import type { Tempo } from '#simulator/lab/playback/lesson-tempo.ts';
import type { ViewChange } from '#simulator/lab/runs/run-file.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import type { TraceLog } from '#simulator/trace/log/trace-log.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import type { StepChoice } from '../guidance/guidance';
import type { ViewPosition } from '../state/ui-store';
import type { KeptPicture } from '../state/what-if';

/** What a picture is about. `node` is seen from `peer` in Gossip, and `pair` are two replicas of `range` in Merkle. */
export type Subject = Pick<ViewChange, 'key' | 'node' | 'peer' | 'range' | 'pair'> & {
  readonly request?: RequestId | undefined;
};

export type Transport = LabStatus['transport'];
export type Narration = NonNullable<Parameters<NonNullable<ObservableLab['narrate']>>[0]>;

/** The reasons to stop the clock that a feature gives and withdraws. */
export type FeatureHold = 'compare' | 'lesson-editor' | 'hidden-embed' | 'restoring' | 'capturing' | 'opening';
/** A reason to stop the clock of a lab that would otherwise play. */
export type Hold = FeatureHold | 'history' | 'other-run' | 'between-actions' | 'rest';

/** Why the clock runs or is stopped. It runs in the modes `playing` and `advancing`. */
export type Mode = Transport | 'advancing' | Hold;

export interface Clock {
  /** What the user or a program last chose. */
  readonly choice: Transport;
  /** Only the user's pause survives a reload. A program that pauses and reloads expects the lab to play again. */
  readonly chosenBy: 'user' | 'program';
  readonly usersSpeed: Speed;
  readonly holds: readonly Hold[];
  /** The user has asked a stopped clock to run until the caption is read, or until the waiting action has begun. */
  readonly advancesTo: 'end-of-caption' | 'next-action' | undefined;
  /** With Wait between actions, the time of the action after whose effects the clock stops. */
  readonly stopsAfter: number | undefined;
  /** The lab's transport once the `pendingCalls` have ended. Any other transport is the work of another caller. */
  readonly transport: Transport;
  readonly pendingCalls: number;
  /** Whether a replay of history was paused because its embed is hidden. */
  readonly isReplayHeld: boolean;
  /** The wall-clock time of the user's last input. Hiding or showing the tab is one. */
  readonly inputAtMs: number;
}

/** How an action of the user takes its turn. */
export interface Turn {
  /**
   * A `request` is one client's. A `change` is a fault, its repair or a change of the ring. A `batch` sends many
   * requests. An `immediate` action never waits, and nothing waits for it.
   */
  readonly kind: 'request' | 'change' | 'batch' | 'immediate';
  /** Such as `get`, `put of “ink”` or `kill n3`. */
  readonly name: string;
  /** Its name while it is on the stage, which shows the value. */
  readonly shortName?: string;
  readonly client?: string | undefined;
  /** Whether it means something to queue this change twice in a row. */
  readonly isRepeatable?: boolean;
  readonly skipsRepair?: boolean;
}

export interface Action extends Turn {
  /** Undefined for a request that was already in flight, as in a branch or a resumed exercise. */
  readonly id: number | undefined;
  /**
   * A client has at most one `sent` request. One that was given up stays listed until its response arrives, and one
   * that is `answered` until it is over.
   */
  readonly state: 'queued' | 'sent' | 'answered' | 'given-up';
  /** Whether the clock stops before a repair, so that the user can choose between Now and After the repair. */
  readonly asks?: boolean;
  /** Set once the trace shows the request. */
  readonly request?: RequestId;
  /** The node that was paused when the request was sent to it. */
  readonly stalledAt?: NodeId | undefined;
}

/** The next action, and what it waits for. */
export interface Wait {
  readonly action: Action;
  readonly after: Action | 'repair';
  /** `hurrying` needs lab time, and `stuck` needs a paused node. */
  readonly phase: 'hurrying' | 'stuck';
}

export interface Queue {
  /** Oldest first. */
  readonly actions: readonly Action[];
  readonly wait: Wait | undefined;
  /** The time of the last heal, start or resume. */
  readonly reconnectedAt: LabTime | undefined;
}

export interface Caption {
  readonly current: CaptionedBeat | undefined;
  /** The ids of the beats that have been shown or skipped. */
  readonly readIds: ReadonlySet<number>;
  /** The wall-clock times at which the current caption appeared, and until which it holds the clock. */
  readonly shownAtMs: number;
  readonly readAtMs: number;
  /** The length of the trace when it appeared. A paused lab keeps its caption until a later beat happens. */
  readonly shownIndex: number;
  /** The length of the trace when the user's last action began. Of the beats before it, only bad news is still shown. */
  readonly overtakenIndex: number;
  /** The position that was chosen for a beat. Several beats can share their last event. */
  readonly pinned: { readonly position: ViewPosition; readonly beat: Beat } | undefined;
  /** Set while Next steps the lab towards a beat. */
  readonly isSeeking: boolean;
}

/** A picture on screen has been loading since this wall-clock time. */
export interface PictureWait {
  readonly sinceMs: number;
  /** False once it has taken too long. */
  readonly isHolding: boolean;
}

export interface Pace {
  /** The end of the trace when it last gained an event for which the conductor stops. */
  readonly seen: { readonly at: LabTime; readonly length: number };
  /** The pace at which the latest messages can be followed, and the time of the step that sent them. */
  readonly follow: Narration['follow'];
  readonly followedAt: number;
  /** When a fault last began or ended. */
  readonly faultAt: LabTime;
  /** The latest requests that no action of the user sent. */
  readonly programRequests: readonly RequestId[];
  /** Identifies what the conductor was last sent. */
  readonly sentId: string | undefined;
  /** Whether the conductor then depends on prompt answers to its events. */
  readonly isInteractive: boolean;
}

/** What the page shows, as far as it concerns this lab. */
export interface Page {
  readonly isDisplayed: boolean;
  readonly position: ViewPosition;
  readonly stage: Stage;
  readonly isTabHidden: boolean;
  /** The Resolve dialog covers the stage and the captions. */
  readonly isCovered: boolean;
  readonly isPictureLoading: boolean;
  readonly waitsBetweenActions: boolean;
  /** Whether other people send requests to the lab, as in a live class. */
  readonly hasGuests: boolean;
  /** Whether a program or another tab also controls the lab, which then never rests. */
  readonly hasProgram: boolean;
  /** This tab only watches, and cannot slow the clock. */
  readonly isInOtherTab: boolean;
}

/** What the user, a lesson's step or a link has selected on the page. */
export interface Choices extends Pick<Subject, 'key' | 'node' | 'request'> {
  readonly stage: Stage;
  readonly keptFigure?: Mechanism | undefined;
  /** The figure that was open when the pointer or the focus entered it. */
  readonly heldFigure?: Mechanism | undefined;
  readonly kept?: KeptPicture | undefined;
  readonly isSharing?: boolean;
  /** Why?, the ownership panel or a watched request decides the picture. */
  readonly isExplaining?: boolean;
  readonly step?: StepChoice | undefined;
}

/** What playback needs from the table of views, which loads with the narration. */
export interface ViewTable {
  rulesOf(stage: Stage): {
    readonly narrates?: (beat: Beat, hasDetails: boolean) => boolean;
    readonly mechanism?: Beat['topic'];
    readonly pictureOf?: keyof Subject;
  };
  subjectOfCaption(caption: Beat, view: Omit<ViewChange, 'at'> & { readonly isRecorded: boolean }): Subject;
}

/** How the pictures of a run follow its captions. */
export interface Following {
  readonly choices: Choices;
  /** Set for a shared run. At the moment `at`, it shows the selection of its author. */
  readonly shared?: { readonly at?: LabTime | undefined } | undefined;
  readonly recordedView?: ((caption: Beat) => ViewChange | undefined) | undefined;
  readonly recordedKey?: ((caption: Beat) => string | undefined) | undefined;
}

/** The user's last choice, stamped with its place in the story. */
export interface Choice {
  /** What they put on display during this caption. */
  readonly pinned?: {
    readonly subject: Subject;
    readonly captionId: number | undefined;
    readonly isLive: boolean;
    /** Whether they have turned to another key. */
    readonly hasOtherKey: boolean;
  };
  /** In a shared run, a `chosen` view gives way to the `recorded` ones at the next move through history. An `own` one stays. */
  readonly view: 'chosen' | 'recorded' | 'own';
}

/** The story as it has been read so far. */
export interface StoryView {
  /** The captions, oldest first and including any after the playhead, and the same story with every step. */
  readonly beats: readonly CaptionedBeat[];
  readonly steps: readonly Beat[];
  /** The steps that every view shares. They make the lines of Story and the marks of the timeline. */
  readonly outline: readonly Beat[];
  /** The length of the trace that they cover. */
  readonly length: number;
  /** Beats keep their ids while this is the same object. */
  readonly source: object;
  /** The same object until the view, its node or Every step changes. They decide which beats get a caption. */
  readonly framing: object;
  /** Whether these are the beats of one watched request of the traffic. */
  readonly isWatched: boolean;
  readonly views: ViewTable;
  /** Times a replay that begins at this position. */
  readonly timeReplay?: (position: Exclude<ViewPosition, 'live'>) => Tempo;
  /** Undefined in a lesson's steps, which choose their own subjects. */
  readonly following?: Following | undefined;
}

/** The present. `step` only reads it. */
export interface Now {
  /** The wall-clock time. */
  readonly ms: number;
  readonly status: LabStatus;
  readonly trace: TraceLog;
  readonly page: Page;
  /** Undefined while nothing is narrated. */
  readonly story: StoryView | undefined;
}

export interface Playback {
  readonly clock: Clock;
  readonly queue: Queue;
  readonly caption: Caption;
  readonly pictureWait: PictureWait | undefined;
  readonly choice: Choice;
  /** The event that the user has just stepped to. The caption describes it in place of the beat. */
  readonly steppedTo: LabEvent | undefined;
  /** The timing with which history replays at the `auto` speed. */
  readonly tempo: Tempo | undefined;
  readonly pace: Pace;
  /** The page and the story as the previous step saw them. */
  readonly page: Page;
  readonly story: StoryView | undefined;
}

export const NOT_FOLLOWING: Narration['follow'] = { until: labTime(0), pace: 0 };

export const NO_CAPTION: Caption = {
  current: undefined,
  readIds: new Set(),
  shownAtMs: Number.NEGATIVE_INFINITY,
  readAtMs: 0,
  shownIndex: 0,
  overtakenIndex: 0,
  pinned: undefined,
  isSeeking: false,
};

/** The first step adds the holds that the page calls for. */
export const initialPlayback = ({ ms, status, trace, page }: Now): Playback => ({
  clock: {
    choice: status.transport,
    chosenBy: 'program',
    usersSpeed: 'auto',
    holds: [],
    advancesTo: undefined,
    stopsAfter: undefined,
    transport: status.transport,
    pendingCalls: 0,
    isReplayHeld: false,
    inputAtMs: ms,
  },
  queue: { actions: [], wait: undefined, reconnectedAt: undefined },
  caption: NO_CAPTION,
  pictureWait: undefined,
  choice: { view: 'chosen' },
  steppedTo: undefined,
  tempo: undefined,
  pace: {
    seen: { at: trace.lastAt, length: trace.length },
    follow: NOT_FOLLOWING,
    followedAt: -1,
    faultAt: status.now,
    programRequests: [],
    sentId: undefined,
    isInteractive: false,
  },
  page: { ...page, isDisplayed: true, position: 'live' },
  story: undefined,
});

export const isReplaying = (position: ViewPosition): boolean => position !== 'live' && position.playing === true;

export const hasEnded = ({ phase }: LabStatus): boolean => phase === 'closed' || phase === 'failed';
