// An exercise is cluster settings plus a goal. A goal is a predicate over the trace and never depends on UI actions.
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import type { Stage } from '#base/view-names.ts';
import type { Action, ExercisePart } from '#laboratory/guidance/parts.ts';
import type { LoggedCommand } from '#simulator/cluster/conductor/commands/command.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import type { EventFilter } from '#simulator/trace/events/event-filter.ts';
import type { TraceLog } from '#simulator/trace/log/trace-log.ts';
import type { BeatClass } from '#simulator/trace/story/beat.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { Settings, SettingsInput } from '#store/protocol/settings.ts';

/** The input to a goal: the run so far. */
export interface Attempt {
  readonly settings: Settings;
  readonly view: ClusterView;
  /** The full trace. Goals that are written as formulas need it. */
  readonly trace: TraceLog;
  readonly events: (filter?: EventFilter) => readonly LabEvent[];
  /** The time at which the setup ends and the student starts. */
  readonly begins: LabTime;
}

export interface GoalResult {
  readonly holds: boolean;
  /** Feedback in one or two sentences, citing names and numbers from the trace. */
  readonly says: string;
  /** The time, request and node that the feedback refers to, if any. */
  readonly at?: LabTime | undefined;
  readonly request?: RequestId | undefined;
  readonly node?: NodeId | undefined;
}

export type Goal = (attempt: Attempt) => GoalResult;

/** One of the settings presets that the student can choose. The first is the default. */
export interface Choice {
  readonly label: string;
  readonly settings: SettingsInput;
}

/** How the exercise varies between the students of an assignment, besides node names and key placement. */
export interface Variation {
  /** The key that the exercise uses. Each student's variant replaces it with another key. */
  readonly key?: string;
  readonly target?: Target;
  /** Rebuilds the goal using the variant's node and key names. Needed only if the goal refers to those names. */
  readonly renameGoal?: (rename: (text: string) => string) => Goal;
}

/** Restricts a goal so that it must be met on one specific node. */
export interface Target {
  /** The node that the hints and the reference solution use. */
  readonly node: string;
  /** A sentence that is appended to the goal text. */
  readonly text: string;
  /** Filters the attempt so that only events that concern `node` can meet the goal. */
  readonly restrict: (attempt: Attempt, node: string) => Attempt;
}

export interface Exercise {
  /** Stable id used in links and result files. */
  readonly name: string;
  readonly title: string;
  /** Short summary for the exercise list. */
  readonly line: string;
  /** The goal as shown to the student. */
  readonly goal: string;
  readonly settings: SettingsInput;
  /** Alternative settings. Choosing any but the first counts as one command. */
  readonly choices?: readonly Choice[];
  /** Setup commands that run before the student starts. `variant` is the attempt number, so setups can differ. */
  readonly given?: (settings: Settings, variant: number) => readonly LoggedCommand[];
  /** How long the replicas get to converge after the setup, before the student starts. Default 1000. */
  readonly settlesMs?: number;
  /** How long after the last command a solution may take to meet the goal. If it is set, the page offers to wait. */
  readonly takesMs?: number;
  readonly actions: readonly Action[];
  /** Set if the goal can be met by acting before a repair, so that the student's actions must not wait for one. */
  readonly actsBeforeRepair?: true;
  /** The page shows only these parts, besides the ring, the messages and `show.stage`. Default: all. */
  readonly needs?: readonly ExercisePart[] | undefined;
  /** The picture that the exercise opens with. Default: the ring. */
  readonly show?: {
    readonly stage?: Exclude<Stage, 'ring' | 'messages'>;
    /** What the story leaves out, because it gives the answer away or is beside the point. */
    readonly omits?: readonly BeatClass[];
    /** The machines' true capacities. The Overview then shows each node's share as the fill of its disk. */
    readonly capacities?: Readonly<Record<string, number>>;
  };
  /** The target: the number of commands in the solution that the last hint describes. */
  readonly par: number;
  /** Up to three hints, which the page calls tips: where to look, the condition to meet, and nearly the solution. */
  readonly hints: readonly string[];
  /** Explanation shown once the goal is met. */
  readonly explains: string;
  readonly goalOf: Goal;
  /** Absent if all students of an assignment get the same exercise. */
  readonly variation?: Variation;
}
