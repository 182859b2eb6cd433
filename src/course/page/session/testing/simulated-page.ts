// A page without a browser. It performs the session's effects on plain data, and the test decides when and how each
// asynchronous one ends.

import type { NarratedStep } from '#course/lessons/narrate-lesson.ts';
import type { Move } from '#course/lessons/task-schema.ts';
import type { RouteChange } from '#laboratory/state/runs.ts';
import type { ViewPosition } from '#laboratory/state/ui-store.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { type ActiveLesson, stepRoute } from '../active-lesson';
import type { Effect, EffectOf, Input } from '../messages';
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
    name: 'sample',
    try: 'Try it.',
    steps: steps as readonly NarratedStep[],
  } as ActiveLesson['story'];
}

interface SimulatedRun {
  route: string;
  recording?: Run;
  /** The number of the student's commands in an exercise. */
  commands?: number;
}

const SAMPLE_TASK = { link: 'exercise=sample' } as OpenExercise['task'];

export class SimulatedPage {
  session = INITIAL_SESSION;
  readonly runs = new Map<string, SimulatedRun>();
  shown: string | undefined;
  saved: ActiveLesson['attempts'] = new Map();
  address = '';
  savedExercise: { commands: number; hints: number } | undefined;
  /** The loads whose callers are still waiting. */
  readonly awaited = new Set<number>();
  private loadCount = 0;
  /** The asynchronous effects that have started and not ended. */
  readonly pending: Effect[] = [];
  private opening: Effect | undefined;
  private runCount = 0;
  private readonly queue: Input[] = [];

  get route(): string {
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

  newLoad(): number {
    this.awaited.add(++this.loadCount);
    return this.loadCount;
  }

  openLesson(step: number): void {
    this.dispatch({ kind: 'OpenLesson', load: this.newLoad(), text: '', hash: '#lesson=sample', step });
  }

  openExercise(task = SAMPLE_TASK): void {
    this.dispatch({ kind: 'OpenExercise', load: this.newLoad(), task });
  }

  logCommand(run: string): void {
    const content = this.runs.get(run);
    if (content?.commands !== undefined) content.commands += 1;
    this.dispatch({ kind: 'CommandLogged', run });
  }

  /** Goes to a page that shows no run, which cancels any load. */
  visit(address: string): void {
    this.address = address;
    this.opening = undefined;
  }

  changeRoute(cause: RouteChange['cause'], to: string): void {
    const input = { kind: 'RouteChanged', cause, from: this.route, to, address: this.address } as const;
    for (const effect of step(this.session, input).effects) this.perform(effect);
  }

  branch(): void {
    this.open({ route: '' });
    this.dispatch({ kind: 'Branched' });
  }

  show(run: string | undefined): void {
    this.changeRoute('shown', this.runs.get(run ?? '')?.route ?? '');
    this.shown = run;
    this.reportRuns();
  }

  close(runs: readonly string[]): void {
    if (runs.includes(this.shown ?? 'main')) this.show(undefined);
    for (const run of runs) this.runs.delete(run);
    this.reportRuns();
  }

  private reportRuns(): void {
    this.dispatch({ kind: 'RunsChanged', shown: this.shown, open: [...this.runs.keys()], coding: [] });
  }

  end(effect: Effect, outcome: Outcome): void {
    this.pending.splice(this.pending.indexOf(effect), 1);

    if ('change' in effect && outcome === 'failed')
      this.dispatch({ kind: 'Failed', change: effect.change, message: 'Rejected.' });
    else if (effect.kind === 'LoadLesson' || effect.kind === 'LoadExercise') this.endLoad(effect, outcome);
    else if (effect.kind === 'Narrate') this.endNarration(effect, outcome);
    else if (effect.kind === 'Replay') this.endReplay(effect, outcome);
    else if (effect.kind === 'Advance') this.dispatch(effect.done);
    else if (effect.kind === 'VerifyTrace') this.dispatch({ kind: 'TraceVerified', run: effect.lesson.run });
  }

  settle(): void {
    while (this.pending[0] !== undefined) this.end(this.pending[0], 'done');
  }

  private endLoad(effect: EffectOf<'LoadLesson' | 'LoadExercise'>, outcome: Outcome): void {
    const isShown = outcome === 'done' && effect === this.opening;
    if (effect === this.opening) this.opening = undefined;

    if (isShown && effect.kind === 'LoadLesson') this.showLesson(effect);
    if (isShown && effect.kind === 'LoadExercise') this.showExercise(effect);
    this.dispatch({
      kind: 'LoadEnded',
      load: effect.load,
      result: outcome === 'failed' ? { error: 'Rejected.' } : { isShown },
    });
  }

  /** Resumes the saved work, as a reload does. */
  private showLesson({ text, hash = '', step = 0 }: EffectOf<'LoadLesson'>): void {
    const story = sampleStory();
    const recording = story.steps[step]?.run as Run;
    const lesson = { text, hash, story, step, recording, beside: [], autoplay: false, attempts: this.saved };

    this.replaceRuns({ route: stepRoute(lesson), recording }, (run) => ({
      kind: 'LessonOpened',
      lesson: { ...lesson, run },
    }));
  }

  private showExercise({ task, restart }: EffectOf<'LoadExercise'>): void {
    const attempt = restart === undefined ? this.savedExercise : { commands: 0, hints: restart.hints };

    this.replaceRuns({ route: `#${task.link}`, commands: attempt?.commands ?? 0 }, (run) => ({
      kind: 'ExerciseOpened',
      exercise: { run, task, hints: attempt?.hints ?? 0 } as OpenExercise,
      hasAttempt: attempt !== undefined,
    }));
  }

  private beginOpening(effect: Effect): void {
    if (effect.kind === 'Replay' && this.opening !== undefined && this.opening.kind !== 'Replay')
      throw new Error('A lesson cancelled what the user was opening.');
    this.opening = effect;
    this.pending.push(effect);
  }

  private setRoute({ run, route }: EffectOf<'SetAddress'>): void {
    if (run === this.shown) this.changeRoute('moved', route);
    this.runs.set(run, { ...this.runs.get(run), route });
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

  private open(content: SimulatedRun): string {
    const run = `run ${++this.runCount}`;
    this.opening = undefined;
    this.runs.set(run, content);
    this.show(run);
    return run;
  }

  /** Follows the order of `openRuns`. */
  private replaceRuns(content: SimulatedRun, onShow: (run: string) => Input): void {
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
    if (['Narrate', 'Advance', 'VerifyTrace'].includes(effect.kind)) this.pending.push(effect);

    if (['Replay', 'LoadLesson', 'LoadExercise'].includes(effect.kind)) this.beginOpening(effect);
    else if (effect.kind === 'CancelReplay' && this.opening?.kind === 'Replay') this.opening = undefined;
    else if (effect.kind === 'CancelRestart') this.opening = undefined;
    else if (effect.kind === 'Seek') this.seek(effect.position);
    else if (effect.kind === 'Skip') this.seek({ at: effect.at });
    else if (effect.kind === 'Animate') this.seek({ at: effect.from, playing: true });
    else if (effect.kind === 'ShowRun') this.show(effect.run);
    else if (effect.kind === 'CloseRuns') this.close(effect.runs);
    else if (effect.kind === 'SaveAttempts') this.saved = effect.lesson.attempts;
    else if (effect.kind === 'SetAddress') this.setRoute(effect);
    else if (effect.kind === 'WriteAddress') this.address = effect.hash;
    else if (effect.kind === 'SettleLoad') this.awaited.delete(effect.load);
    else if (effect.kind === 'SaveExercise')
      this.savedExercise = {
        commands: this.runs.get(effect.exercise.run)?.commands ?? 0,
        hints: effect.exercise.hints,
      };
  }
}
