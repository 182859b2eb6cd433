// A page without a browser. It performs the session's effects on plain data, and the test decides when and how each
// asynchronous one ends.

import type { NarratedStep } from '../../../course/lessons/narrate-lesson';
import type { Move } from '../../../course/lessons/task-schema';
import type { Run } from '../../../lab/runs/run-file';
import type { ViewPosition } from '../../state/ui-store';
import { type ActiveLesson, stepRoute } from '../active-lesson';
import type { Effect, Input } from '../messages';
import type { OpenExercise } from '../open-exercise';
import { INITIAL_SESSION, runsOf } from '../session';
import { step } from '../step';

export type Outcome = 'done' | 'cancelled' | 'failed';

const newRecording = () => ({ until: 1000 }) as Run;
const taskAfter = (moves: readonly Move[]) => ({
  moves,
  solution: [{ put: true }],
  isChecked: true,
  verdict: { isMet: moves.length > 0 },
});

/** Two scenes, each with a question, a task and a plain step. Has only the fields that the session reads. */
function sampleStory(): ActiveLesson['story'] {
  const steps = [newRecording(), newRecording()].flatMap((run): object[] => [
    { run, from: 0, to: 100, ask: { answers: ['Yes', 'No'], right: 0 } },
    { run, from: 100, to: 200, task: taskAfter([{ put: true }]) },
    { run, from: 200, to: 300, show: { hide: ['gossip'] } },
  ]);
  return {
    version: 5,
    name: 'sample',
    try: 'Try it.',
    steps: steps as readonly NarratedStep[],
  } as ActiveLesson['story'];
}

export class SimulatedPage {
  session = INITIAL_SESSION;
  readonly runs = new Map<string, { route: string; recording?: Run }>();
  shown: string | undefined;
  saved: ActiveLesson['attempts'] = new Map();
  /** The asynchronous effects that have started and not ended. */
  readonly pending: Effect[] = [];
  private opening: Effect | undefined;
  private runCount = 0;
  private readonly queue: Input[] = [];

  get address(): string {
    return this.runs.get(this.shown ?? '')?.route ?? '';
  }

  dispatch(input: Input): void {
    if (this.queue.push(input) > 1) return;

    for (const next of this.queue) {
      const { session, effects } = step(this.session, next);
      this.session = session;
      for (const effect of effects) this.perform(effect);
    }
    this.queue.length = 0;
  }

  /** Resumes the saved work, as a reload does. */
  openLesson(step: number): void {
    const story = sampleStory();
    const recording = story.steps[step]?.run as Run;
    const lesson = { text: '', hash: '#lesson=sample', story, step, recording, beside: [], autoplay: false };

    this.replaceRuns({ route: stepRoute(lesson), recording }, (run) => ({
      kind: 'LessonOpened',
      lesson: { ...lesson, run, attempts: this.saved },
    }));
  }

  openExercise(task?: OpenExercise['task']): void {
    this.replaceRuns({ route: '#exercise=sample' }, (run) => ({
      kind: 'ExerciseOpened',
      exercise: { run, task } as OpenExercise,
    }));
  }

  branch(): void {
    this.dispatch({ kind: 'Branch' });
    this.open({ route: '' });
    this.dispatch({ kind: 'Branched' });
  }

  show(run: string | undefined): void {
    this.shown = run;
    this.dispatch({ kind: 'RunsChanged', shown: run, open: [...this.runs.keys()], coding: [] });
  }

  close(runs: readonly string[]): void {
    for (const run of runs) this.runs.delete(run);
    this.show(this.runs.has(this.shown ?? '') ? this.shown : undefined);
  }

  end(effect: Effect, outcome: Outcome): void {
    this.pending.splice(this.pending.indexOf(effect), 1);

    if ('change' in effect && outcome === 'failed')
      this.dispatch({ kind: 'Failed', change: effect.change, message: 'Rejected.' });
    else if (effect.kind === 'Narrate') this.endNarration(effect, outcome);
    else if (effect.kind === 'Replay') this.endReplay(effect, outcome);
    else if (effect.kind === 'Advance') this.dispatch(effect.done);
    else if (effect.kind === 'VerifyTrace') this.dispatch({ kind: 'TraceVerified', run: effect.lesson.run });
  }

  settle(): void {
    while (this.pending[0] !== undefined) this.end(this.pending[0], 'done');
  }

  private endNarration({ change, lesson, step, moves }: Extract<Effect, { kind: 'Narrate' }>, outcome: Outcome): void {
    const rerun: object = { run: newRecording(), task: taskAfter(moves) };
    const steps = lesson.story.steps.map((each, i) => (i === step ? { ...each, ...rerun } : each));
    this.dispatch({
      kind: 'Narrated',
      change,
      story: { ...lesson.story, steps },
      hasNavigated: outcome === 'cancelled',
    });
  }

  private endReplay(effect: Extract<Effect, { kind: 'Replay' }>, outcome: Outcome): void {
    const { change, route, recording } = effect;
    if (outcome === 'cancelled' || effect !== this.opening) this.dispatch({ kind: 'Cancelled', change });
    else this.replaceRuns({ route, recording }, (run) => ({ kind: 'Ready', change, run }));
  }

  private open(content: { route: string; recording?: Run }): string {
    const run = `run ${++this.runCount}`;
    this.opening = undefined;
    this.runs.set(run, content);
    this.show(run);
    return run;
  }

  /** Follows the order of `openRuns`. */
  private replaceRuns(content: { route: string; recording?: Run }, onShow: (run: string) => Input): void {
    const replaced = runsOf(this.session.activity);
    this.dispatch(onShow(this.open(content)));
    this.close(replaced);
  }

  private seek(position: ViewPosition): void {
    if (this.runs.get(this.shown ?? '')?.recording === undefined)
      throw new Error('A lesson moved the playhead of another run.');
    this.dispatch({ kind: 'PlayheadMoved', position });
  }

  private perform(effect: Effect): void {
    if (['Narrate', 'Replay', 'Advance', 'VerifyTrace'].includes(effect.kind)) this.pending.push(effect);

    if (effect.kind === 'Replay') this.opening = effect;
    else if (effect.kind === 'CancelReplay') this.opening = undefined;
    else if (effect.kind === 'Seek') this.seek(effect.position);
    else if (effect.kind === 'Skip') this.seek({ at: effect.at });
    else if (effect.kind === 'Animate') this.seek({ at: effect.from, playing: true });
    else if (effect.kind === 'ShowRun') this.show(effect.run);
    else if (effect.kind === 'CloseRuns') this.close(effect.runs);
    else if (effect.kind === 'SaveAttempts') this.saved = effect.lesson.attempts;
    else if (effect.kind === 'SetAddress')
      this.runs.set(effect.run, { ...this.runs.get(effect.run), route: effect.route });
  }
}
