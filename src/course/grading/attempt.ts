// Evaluates a student's attempt against the exercise goal, on the live trace or by replaying it with another seed.
import { addTime, type LabTime, labTime, usFromMs } from '#base/ids.ts';
import type { LoggedCommand } from '#simulator/cluster/conductor/commands/command.ts';
import { replaySync } from '#simulator/lab/runs/replay-sync.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { TraceLog } from '#simulator/trace/log/trace-log.ts';
import { countMoves } from '../exercises/allowed-actions';
import type { Attempt, GoalResult } from '../exercises/exercise';
import { goalMissed, studentRequests } from '../exercises/goals/helpers';
import { settingsOf, type Task } from './task';

/** Extra replay time, because another seed may reach the goal slightly later than the student's run did. */
const GRACE_US = usFromMs(5000);

export interface StartedTask {
  readonly task: Task;
  /** Index into the exercise's `choices`. */
  readonly choice: number;
  /** The attempt number. Some exercises use it to vary their setup. */
  readonly variant: number;
}

/** The student's commands up to the time of the check. */
export interface StudentWork extends StartedTask {
  readonly commands: readonly LoggedCommand[];
  readonly until: LabTime;
}

/** Returns a run of the exercise's setup commands. The student starts at the run's `until` time. */
export function buildSetupRun(
  { task: { exercise }, choice, variant }: StartedTask,
  seed = 1,
): Run & { readonly until: LabTime } {
  const settings = settingsOf(exercise, choice);
  const commands = exercise.given?.(settings, variant) ?? [];
  const until = addTime(commands.at(-1)?.at ?? labTime(0), usFromMs(exercise.settlesMs ?? 1000));
  return { name: exercise.title, settings, seed, commands, until, trace: undefined, shown: undefined };
}

/** Returns the setup followed by the student's commands, as a run with this seed. */
export function buildAttemptRun(work: StudentWork, seed: number): Run & { readonly until: LabTime } {
  const beginning = buildSetupRun(work, seed);
  return { ...beginning, commands: [...beginning.commands, ...work.commands], until: work.until };
}

/** Extends the run to include the moment of a finding, which can lie in the grace period after its end. */
export const runIncluding = (run: Run, at: LabTime | undefined): Run =>
  at === undefined || run.until === undefined || at < run.until ? run : { ...run, until: addTime(at, 1) };

/** Counts the student's commands. Choosing non-default settings counts as one more. */
export const countCommands = ({ choice, commands }: Pick<StudentWork, 'choice' | 'commands'>): number =>
  countMoves(commands) + (choice === 0 ? 0 : 1);

/** Evaluates the goal at the end of the trace. */
export function checkGoal(trace: TraceLog, started: StartedTask): GoalResult {
  const { settings, until: begins } = buildSetupRun(started);
  const attempt: Attempt = {
    settings,
    begins,
    trace,
    view: trace.latest(),
    events: (filter) => trace.events(filter),
  };
  const finding = started.task.exercise.goalOf(attempt);
  const open = studentRequests(attempt).findLast(({ outcome }) => outcome === 'running');
  if (finding.holds || open === undefined) return finding;
  return goalMissed(`The ${open.op} of ${open.key} is still in progress.`, {
    at: open.startedAt,
    request: open.request,
  });
}

/** Replays the attempt with this seed and checks the goal at `work.until`, then again `graceUs` later if unmet. */
export function checkGoalWithSeed(work: StudentWork, seed: number, graceUs = GRACE_US): GoalResult {
  const events = replaySync({ ...buildAttemptRun(work, seed), until: addTime(work.until, graceUs) });
  const trace = new TraceLog();
  trace.append(events.filter(({ at }) => at <= work.until));
  const onTime = checkGoal(trace, work);
  if (onTime.holds) return onTime;
  // An autosaved attempt ends at its last command, which may still be running. The later feedback is then more useful.
  const isPending = [...trace.latest().requests.recent.values()].some(({ outcome }) => outcome === 'running');
  trace.append(events.slice(trace.length));
  const late = checkGoal(trace, work);
  return late.holds || isPending ? late : onTime;
}

/** Same verdict as `checkGoalWithSeed`, but usually faster: it first replays without the grace period. */
export const passesWithSeed = (work: StudentWork, seed: number): boolean =>
  checkGoalWithSeed(work, seed, 1).holds || checkGoalWithSeed(work, seed).holds;

const MAX_ASSIGNED_COMMANDS = 1000;
const MAX_ASSIGNED_MINUTES = 60;

/** Returns a failed result if an attempt at an assignment task has too many commands or lasts too long. */
export function checkAttemptLimits({ task, commands, until }: StudentWork): GoalResult | undefined {
  const isWithin = commands.length <= MAX_ASSIGNED_COMMANDS && until <= usFromMs(MAX_ASSIGNED_MINUTES * 60_000);
  if (task.assignment === undefined || isWithin) return undefined;
  return goalMissed(
    `An attempt may have at most ${MAX_ASSIGNED_COMMANDS} commands and ${MAX_ASSIGNED_MINUTES} minutes of lab time. Start over, and repeat your solution.`,
  );
}
