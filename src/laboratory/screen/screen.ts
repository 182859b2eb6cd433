// Decides the page's layout, its visible parts and the allowed actions, from the guidance and the window.

import { STAGES, type Stage } from '#base/view-names.ts';
import type { Guidance, Guide } from '../guidance/guidance';
import {
  type Action,
  type ControlPart,
  type DiagramPart,
  type ExercisePart,
  type FramePart,
  type NetworkPart,
  NO_PARTS,
  type PagePart,
} from '../guidance/parts';
import type { Activity } from '../state/runs';
import type { WhatIfMode } from '../state/what-if';

export type ScreenSize = 'desk' | 'tablet' | 'phone';

/** The window, and what the user has chosen to see in it. */
export interface Viewport {
  readonly size: ScreenSize;
  /** Whether a window of the size `phone` is low but not narrow, so that it has room for a column beside the stage. */
  readonly isLow: boolean;
  readonly isEmbed: boolean;
  /** Whether the user's own cluster is displayed. */
  readonly isMainRun: boolean;
  /** Whether the displayed run can be replayed with other settings. A task's run and a read-only tab's cannot. */
  readonly canReplay: boolean;
  /** Whether What if has another ending, and which of the two is displayed. */
  readonly ending: WhatIfMode['is'];
  /** Whether the displayed cluster has several datacenters. */
  readonly hasRegions: boolean;
  readonly stage: Stage;
  /** Whether a phone shows the stage rather than the side column. */
  readonly isStageTab: boolean;
  /** Whether the user is watching one request of a load. */
  readonly isWatching: boolean;
  /** Whether the user is watching a shared run, and has not taken it over. */
  readonly isRecording: boolean;
  readonly hasSelectedRequest: boolean;
  /** True until the user selects something or dismisses the welcome card. */
  readonly isUntouched: boolean;
  /** The activity for which a run is being opened. A lesson's reruns do not count. */
  readonly opening: Activity | 'laboratory' | undefined;
}

/** The slot `Layout` draws `lesson` for a guide, `practice` for the rest of a tour, and `exercise` for a task. */
type Layout = 'laboratory' | 'small' | 'lesson' | 'practice' | 'exercise' | 'ring-only';

export interface Screen {
  readonly layout: Layout;
  readonly size: ScreenSize;
  readonly isLow: boolean;
  /** The loading page that replaces the layout. */
  readonly starting: 'lesson' | 'exercise' | undefined;
  readonly hasLargeType: boolean;
  readonly shows: Readonly<Record<PagePart, boolean>>;
  /** The views that have a tab. */
  readonly stages: readonly Stage[];
  /** The parts of the diagram that the guide hides. */
  readonly hidden: readonly DiagramPart[];
  readonly actions: readonly Action[] | 'all';
  /** The step that decides the picture, if any. */
  readonly guide: Guide | undefined;
}

interface Situation extends Viewport, Guidance {
  /** Whether the side column is beside the stage. Otherwise it has a tab. */
  readonly hasSideColumn: boolean;
  readonly isPresenting: boolean;
  /** The simplified screen of a first visit. */
  readonly isFirstScreen: boolean;
}

export function screenOf(guidance: Guidance, viewport: Viewport): Screen {
  const situation = situationOf(guidance, viewport);
  const layout = layoutOf(situation);
  const guide = guidance.tour?.guide;

  return {
    layout,
    size: viewport.size,
    isLow: viewport.isLow,
    starting: startingPageOf(situation),
    hasLargeType: situation.isPresenting,
    shows: { ...frameParts(situation, layout), ...controlParts(situation, layout), ...networkParts(situation, layout) },
    stages: stagesOf(situation),
    hidden: guide?.hidden ?? NO_PARTS,
    actions: guidance.task?.actions ?? 'all',
    guide,
  };
}

/** A guide's main diagram has no pickers, and the guide's captions replace the story. */
export const showsInMainDiagram = ({ shows }: Screen, part: PagePart): boolean =>
  shows[part] && part !== 'view-controls' && part !== 'current-beat';

function situationOf(guidance: Guidance, viewport: Viewport): Situation {
  const hasSideColumn = viewport.size !== 'phone' || (viewport.isLow && !guidance.ownsRun);

  return {
    ...viewport,
    ...guidance,
    hasSideColumn,
    isStageTab: viewport.isStageTab || (viewport.isLow && hasSideColumn),
    isPresenting: guidance.tour?.isPresenting === true,
    isFirstScreen: viewport.isMainRun && viewport.isUntouched && viewport.stage === 'ring',
  };
}

function layoutOf({ tour, task, size, hidesUserText }: Situation): Layout {
  if (tour?.guide !== undefined) return 'lesson';
  // Only the network is free of what guests typed, and so are tours, which run their own cluster.
  if (hidesUserText && tour === undefined) return 'ring-only';
  if (size === 'phone') return 'small';
  if (task !== undefined) return 'exercise';
  return tour === undefined ? 'laboratory' : 'practice';
}

function startingPageOf({ opening, task }: Situation): Screen['starting'] {
  if (opening === 'lesson') return opening;
  return opening === 'exercise' && task === undefined ? opening : undefined; // a restart keeps the exercise in view
}

function stagesOf({ task, stage, size, isStageTab }: Situation): readonly Stage[] {
  if (task?.needs === undefined) return STAGES;

  const shown = size !== 'phone' || isStageTab ? stage : undefined;
  const needed = ['ring', 'messages', shown, task.stage, ...task.needs];
  return STAGES.filter((each) => needed.includes(each));
}

function frameParts(situation: Situation, layout: Layout): Record<FramePart, boolean> {
  const { tour, task, pausedTour, isPresenting, isEmbed, isMainRun, isLow, size, ending } = situation;
  const isExperiment = pausedTour === 'behind-branch';
  const hasStage = situation.hasSideColumn || situation.isStageTab;
  const hasLessonLinks = layout === 'lesson' && !isPresenting;

  return {
    'top-bar': layout !== 'lesson',
    'view-tabs': layout !== 'ring-only' && !isEmbed,
    'story-tab': !situation.hasSideColumn,
    stage: hasStage,
    'lesson-bar': hasLessonLinks && !isLow,
    'lesson-menu': hasLessonLinks && isLow, // it has the bar's links, in the header of the lesson's card
    'fold-button': layout === 'laboratory',
    'settings-chip': ending === 'off' || size !== 'phone', // the switch takes its room
    'ending-switch': ending !== 'off',
    'other-ending': ending === 'other',
    'page-buttons': size === 'desk' && ending === 'off', // otherwise Course and Share are in the Cluster menu
    'help-menu': size !== 'phone',
    'saved-runs': !isEmbed,
    'floating-cards': size !== 'phone',
    'column-cards': size === 'phone',
    'run-strip': !isPresenting,
    'run-title': !isMainRun && !isExperiment && tour === undefined && task === undefined,
    'paused-lesson': pausedTour !== undefined,
    'experiment-note': isExperiment,
    'lesson-links': !isPresenting,
    'replay-progress': situation.opening !== undefined,
    'course-card': situation.ownsRun,
    'course-links': !isEmbed,
    'lesson-objective': !isEmbed,
    'present-button': !isEmbed,
    welcome: situation.isFirstScreen,
    'stage-welcome': situation.isFirstScreen && hasStage,
    'history-banner': tour === undefined && !situation.isWatching, // a watched request has its own bar
    'history-label': tour === undefined,
    player: layout !== 'ring-only' && layout !== 'lesson',
    'plain-player': layout === 'ring-only',
    narration: layout === 'ring-only' || tour?.guide?.comparison === 'none', // other layouts have their own
  };
}

function controlParts(situation: Situation, layout: Layout): Record<ControlPart, boolean> {
  const { task, stage, size, isFirstScreen, isRecording, hasRegions } = situation;
  const needs = (part: ExercisePart): boolean => task?.needs?.includes(part) ?? true;
  const hasSettings = task?.hidesSettings !== true;
  const isAboutQuorums = task?.actions.includes('quorum');
  // A phone has room for the steppers or the guarantees. The steppers go with the full client form, unless an
  // exercise needs them.
  const isPhoneStage = size === 'phone' && situation.isStageTab;
  const hasGuarantees = needs('extras') && !isFirstScreen;
  // With regions, a consistency level beside Put and Get takes the place of R and W.
  const hasQuorums = hasSettings && !isFirstScreen && !hasRegions;
  const isGuided = layout === 'lesson';
  const hasWhatIf = offersWhatIf(situation);
  const isOtherEnding = situation.ending === 'other';
  const isCrowded = size === 'phone' && situation.ending !== 'off';

  return {
    requests: needs('requests'),
    delete: needs('delete'),
    context: needs('context'),
    mode: needs('mode'),
    extras: needs('extras'),
    'secondary-controls': !isFirstScreen,
    settings: hasSettings,
    'what-if': hasWhatIf,
    'what-if-button': hasWhatIf && !isFirstScreen,
    'operator-commands': !isOtherEnding, // and the other controls that are about one message, disk or moment
    resolve: !isOtherEnding,
    'quorum-steppers': hasQuorums && (isAboutQuorums ?? !isPhoneStage) && !isRecording && !isOtherEnding && !isCrowded,
    'quorum-summary': hasQuorums,
    'quorum-fields': isAboutQuorums === true,
    guarantees: hasGuarantees,
    'top-bar-guarantees': hasGuarantees && isPhoneStage && layout !== 'ring-only' && !situation.isEmbed && !isCrowded,
    'stage-guarantees': hasGuarantees && size !== 'phone',
    'client-form': !isRecording,
    'open-form': stage !== 'traffic' && !situation.isWatching,
    'quick-form': isPhoneStage && stage !== 'traffic' && !isRecording && (!situation.hasSideColumn || isFirstScreen),
    'quick-delete': needs('delete') && !needs('extras'), // only an exercise about deletes needs it there
    'form-shortcut': needs('requests') && !isRecording && !isGuided,
    // A lesson's task has its own Crash buttons, and a disabled one of the same name would come first.
    'node-list-faults': !isRecording && !isGuided,
    'fault-controls': hasFaultControls(situation),
    'node-details': stage !== 'storage' && stage !== 'traffic', // Storage describes its node; Traffic needs the room
    'view-actions': task === undefined, // they could solve the exercise
    'view-controls': true,
    'view-footer': size !== 'phone' || task === undefined, // the faults take its room
    'request-links': !isGuided, // Why? and Show in Messages; a lesson's steps choose the view
    'remedy-buttons': !situation.isEmbed,
    'debug-button': !situation.isEmbed,
  };
}

function offersWhatIf(situation: Situation): boolean {
  const { ownsRun, pausedTour, hasGuests, hidesUserText } = situation;
  const isInCourse = ownsRun || pausedTour === 'behind-branch' || hasGuests || hidesUserText;
  return situation.canReplay && !isInCourse && !situation.isEmbed && !situation.isRecording;
}

/** Storage has buttons for the node that it draws. So has the network, unless a low window leaves its cards no room. */
const hasFaultControls = ({ task, stage, isLow }: Situation): boolean =>
  Boolean(task?.actions.length) && stage !== 'storage' && (stage !== 'ring' || isLow);

function networkParts(situation: Situation, layout: Layout): Record<NetworkPart, boolean> {
  const { tour, stage, isWatching } = situation;
  const isTraffic = stage === 'traffic';
  const isPictureOnly = situation.isEmbed && situation.isStageTab && !situation.ownsRun;
  const isDesk = situation.size === 'desk' && !situation.isEmbed;
  const isLaboratory = (layout === 'laboratory' || layout === 'small') && !situation.ownsRun && !situation.isEmbed;

  return {
    mechanisms: isLaboratory || (isDesk && tour?.allowsMechanisms === true),
    'mechanisms-column': isLaboratory && isDesk && stage === 'ring',
    'small-ring': hasRoomForSmallNetwork(situation, layout),
    'ring-toolbar': !isWatching && !isPictureOnly && !situation.isRecording && !hasFaultControls(situation),
    'small-ring-toolbar': isTraffic,
    'traffic-button': (tour ?? situation.task) === undefined,
    'ring-details': !isTraffic, // messages, keys and suspicions; the plot shows the requests
    availability: tour?.hidesAvailability !== true,
    'other-requests': !isWatching,
    'current-beat': true,
    'user-text': layout !== 'ring-only',
  };
}

function hasRoomForSmallNetwork(situation: Situation, layout: Layout): boolean {
  const { stage, size, isStageTab, hasSelectedRequest } = situation;

  if (layout === 'small')
    return stage === 'traffic' && isStageTab && !hasSelectedRequest && !situation.task && !situation.isLow;
  if (layout === 'practice') return stage !== 'ring' && size === 'desk';
  return layout === 'laboratory' && stage !== 'ring';
}
