// What a product that is built on the laboratory hides, highlights and allows on the displayed run. The product sets this
// one plain value, and the laboratory knows nothing else of it.

import { create } from 'zustand';
import type { LabTime } from '#base/ids.ts';
import type { Mechanism, Stage } from '#base/view-names.ts';
import type { BeatClass } from '#simulator/trace/story/beat.ts';
import type { Action, DiagramPart, ExercisePart } from './parts';

/** What a step chooses besides the selection. Its clients may request other keys than it shows. */
export interface StepChoice {
  /** While the step plays, the caption's request outranks the selected one. */
  readonly isPlaying: boolean;
  /** Whether the step has a picture that would be empty without a key. */
  readonly needsKey: boolean;
  readonly figure: Mechanism;
}

/** The step of a tour that decides the picture. It has its own captions, which replace the story. */
export interface Guide {
  /** Counts from 0. What the user chooses inside a view ends when this changes. */
  readonly step: number;
  /** Whether the tour is over, and only keeps its last picture. */
  readonly isFinished: boolean;
  /** The picture is about what happens after this time. */
  readonly from: LabTime | undefined;
  readonly choice: StepChoice;
  readonly hidden: readonly DiagramPart[];
  readonly highlighted: readonly DiagramPart[];
  /** Whether the step is about a figure, for which the Overview must make room. */
  readonly needsFigure: boolean;
  /** Whether the replicas of a key that is not stored yet must stay hidden, because they may be an answer. */
  readonly hidesNewReplicas: boolean;
  /** Whether the nodes' cards have their buttons. */
  readonly hasNodeControls: boolean;
  /** Whether the user is asked to cut links. */
  readonly isCutting: boolean;
  /** Whether the step is about the range transfers of a ring change. */
  readonly showsTransfers: boolean;
  /** Whether any step is about placement, so that all have the large hash ring. */
  readonly isAboutPlacement: boolean;
  /** Whether the tour has other runs beside the displayed one, and whether this step shows them. */
  readonly comparison: 'none' | 'hidden' | 'shown';
}

/** A sequence of steps that plays a run to the user. */
export interface Tour {
  /** Undefined once the tour has handed over its cluster. */
  readonly guide: Guide | undefined;
  /** Whether it is shown to an audience, in large type and without links. */
  readonly isPresenting: boolean;
  /** Whether the Overview may have its rows, which could answer a question. */
  readonly allowsMechanisms: boolean;
  /** Whether the labels that say which requests can succeed would answer a question. */
  readonly hidesAvailability: boolean;
}

/** A run in which the user works towards a goal, with some of the laboratory's controls. */
export interface Task {
  /** The commands before this time are the setup, which cannot be undone. */
  readonly begins: LabTime;
  /** Allowed besides client requests. */
  readonly actions: readonly Action[];
  /** If false, an action waits for a pending repair. */
  readonly actsBeforeRepair: boolean;
  /** The only optional controls and views that show, besides `stage`. Undefined for all. */
  readonly needs: readonly ExercisePart[] | undefined;
  /** The view that the task opens with. */
  readonly stage: Stage | undefined;
  readonly hidesSettings: boolean;
  /** What the story leaves out. */
  readonly omits: readonly BeatClass[] | undefined;
  /** If set, the Overview gives way to each node's share of a disk of this size. */
  readonly diskSizes: Readonly<Record<string, number>> | undefined;
  /** What Share offers to embed before the run. */
  readonly embed: { readonly label: string; readonly title: string; readonly hash: string } | undefined;
}

export interface Guidance {
  /** The page's title, in place of the view's and the run's name. */
  readonly title: string | undefined;
  /** At most one of `tour` and `task` is set. */
  readonly tour: Tour | undefined;
  readonly task: Task | undefined;
  /** Whether the product opened the displayed run. Always true with a tour or a task. */
  readonly ownsRun: boolean;
  /** Set while a tour waits behind the displayed run, which is a branch of the tour's run or any other. */
  readonly pausedTour: 'behind-branch' | 'behind-other-run' | undefined;
  /** Whether other people send requests to the main cluster. Undo is then off, because it would erase their writes. */
  readonly hasGuests: boolean;
  /** Whether the keys, values and names that they typed must stay off the screen. */
  readonly hidesUserText: boolean;
}

/** The user experiments freely. */
export const NO_GUIDANCE: Guidance = {
  title: undefined,
  tour: undefined,
  task: undefined,
  ownsRun: false,
  pausedTour: undefined,
  hasGuests: false,
  hidesUserText: false,
};

export const useGuidance = create<Guidance>()(() => NO_GUIDANCE);

/** Takes effect at once. A value that is equal to the present one notifies nobody, so that no view draws again. */
export function setGuidance(guidance: Guidance): void {
  if (JSON.stringify(guidance) !== JSON.stringify(useGuidance.getState())) useGuidance.setState(guidance, true);
}
