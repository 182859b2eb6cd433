// The part of the step function that plays a lesson. The lesson's run advances only to the current step, so no panel
// can reveal a later outcome.

import { type LabTime, labTime } from '#base/ids.ts';
import type { ViewPosition } from '#laboratory/state/ui-store.ts';
import type { TimedCaption } from '#simulator/lab/playback/lesson-tempo.ts';
import type { NarratedStep } from '../../lessons/narrate-lesson';
import type { Move } from '../../lessons/task-schema';
import {
  type ActiveLesson,
  type Attempt,
  currentScene,
  displayedStep,
  endsInLaboratory,
  hasOpenTask,
  hasSolvedEveryTask,
  isBuiltInLesson,
  isLessonFinished,
  mustAnswer,
  progressNameOf,
  stepRoute,
} from './active-lesson';
import type { ChangeResult, Effect, LearnerAction, LessonInput, Transition } from './messages';
import { type LessonActivity, runsOf, type Session, type StepChange, type StepPoint } from './session';

const SLOW_FACTOR = 2;
const AUTOPLAY_FACTOR = 0.55;
/** Autoplay shows no captions. It still waits for those of these events, which would otherwise rush by. */
const PACED_IN_AUTOPLAY: readonly TimedCaption['kind'][] = ['HeartbeatRaised', 'MerkleLevelCompared'];

const timeOf = ({ from, to, task }: NarratedStep, point: StepPoint): LabTime =>
  ({ start: from, 'last-move': task?.playFrom ?? from, end: to })[point];

/** Builds the next session and the effects for one input. It never mutates the objects that it is given. */
export class LessonTransition {
  private session: Session;
  private activity: LessonActivity;
  private readonly effects: Effect[] = [];

  constructor(session: Session, activity: LessonActivity) {
    this.session = session;
    this.activity = activity;
  }

  start(): Transition {
    this.saveAttempts();
    this.showScene();
    this.enterStep(this.lesson.step);
    return this.result();
  }

  handle(input: LessonInput): Transition {
    switch (input.kind) {
      case 'Narrated':
      case 'Ready':
      case 'Cancelled':
      case 'Failed':
        this.onChangeResult(input);
        break;
      case 'SetAttempt':
        this.setAttempt(input.attempt);
        break;
      case 'CompleteTask':
        this.completeTask(input.attempt);
        break;
      case 'SetAutoplay':
        this.update({ autoplay: input.isOn });
        break;
      case 'SetPresenting':
        this.activity = { ...this.activity, isPresenting: input.isOn };
        break;
      case 'Branched':
        this.beginExperiment();
        break;
      case 'ReturnToLesson':
        this.resume();
        break;
      case 'PlayheadMoved':
        if (this.isShown) this.onPlayheadMoved(input.position);
        break;
      case 'StepComputed':
        if (input.run === this.lesson.run && input.step === this.lesson.step) this.animate(input.from);
        break;
      case 'EndComputed':
        if (input.run === this.lesson.run) this.finish();
        break;
      case 'TraceVerified':
        if (input.run === this.lesson.run) this.handOverCluster();
        break;
      default:
        if (this.isShown) this.onAction(input);
    }

    return this.result();
  }

  private onAction(action: LearnerAction): void {
    switch (action.kind) {
      case 'Continue':
        this.continue();
        break;
      case 'Previous':
        this.goBack();
        break;
      case 'ReplayStep':
        this.play('start');
        break;
      case 'ToggleSlow':
        this.session = { ...this.session, isSlow: !this.session.isSlow };
        this.play('start');
        break;
      case 'ShowSolution':
        this.showSolution();
        break;
      case 'Answer':
        this.answer(action.choice);
        break;
      case 'RunAttempt':
        this.runAttempt(action.attempt, 'last-move');
        break;
    }
  }

  private get lesson(): ActiveLesson {
    return this.activity.lesson;
  }

  /** Undefined once the lesson has finished. */
  private get step(): NarratedStep | undefined {
    return this.lesson.story.steps[this.lesson.step];
  }

  private get isShown(): boolean {
    return this.lesson.run === this.session.shown;
  }

  private result(): Transition {
    const { session, activity, effects } = this;
    return { session: activity === session.activity ? session : { ...session, activity }, effects };
  }

  /** Every change of the lesson passes through here, which keeps the address and the saved work up to date. */
  private update(changes: Partial<ActiveLesson>): void {
    const before = this.lesson;
    const lesson = { ...before, ...changes };
    this.activity = { ...this.activity, lesson };

    if (lesson.attempts !== before.attempts) this.saveAttempts();
    if (lesson.step !== before.step) {
      this.effects.push({ kind: 'SetAddress', run: lesson.run, route: stepRoute(lesson) });
    }
  }

  // Moving between steps

  /** Plays the step after a question, skips its animation, or goes to the next step. */
  private continue(): void {
    const { lesson, step } = this;
    if (step === undefined || lesson.isLoading) return;

    if (lesson.phase === 'playing') this.effects.push({ kind: 'Skip', runs: runsOf(this.activity), at: step.to });
    else if (hasOpenTask(lesson)) this.skipTask();
    else if (lesson.phase === 'finished' || (step.task ?? step.problem) !== undefined) this.enterStep(lesson.step + 1);
    else if (!mustAnswer(lesson, this.activity.isPresenting)) this.play('start');
  }

  /** Seeks to the end of the previous step, or resumes the learner's work in it. */
  private goBack(): void {
    const step = this.lesson.step - 1;
    const previous = this.lesson.story.steps[step];
    if (previous === undefined) return;

    this.update({ autoplay: false });
    if ((previous.task ?? previous.problem) !== undefined) this.enterStep(step);
    else this.beginChange({ step, phase: 'finished', at: 'end' });
  }

  /** Plays a step from its start, unless it waits for the learner. A task resumes after their last move. */
  private enterStep(step: number): void {
    const { lesson } = this;
    const next = lesson.story.steps[step];
    const moves = lesson.attempts.get(step)?.moves ?? [];

    if (next === undefined) {
      this.advance(labTime((lesson.recording.until ?? 1) - 1), { kind: 'EndComputed', run: lesson.run });
    } else if (moves.length > 0) {
      this.beginChange({ step, phase: 'playing', at: 'end' }, moves);
    } else {
      const asks = (next.task ?? next.problem) !== undefined || (next.ask !== undefined && !lesson.answers.has(step));
      const isRecordedWithMoves = Boolean(next.task?.moves.length);
      this.beginChange({ step, phase: asks ? 'asking' : 'playing', at: 'start' }, isRecordedWithMoves ? [] : undefined);
    }
  }

  private finish(): void {
    this.update({ step: this.lesson.story.steps.length, phase: 'finished' });
    this.effects.push({ kind: 'SaveCompletion', lesson: this.lesson });
    if (endsInLaboratory(this.lesson)) this.effects.push({ kind: 'VerifyTrace', lesson: this.lesson });
  }

  private handOverCluster(): void {
    if (!this.isShown || !isLessonFinished(this.lesson)) return;

    const { run } = this.lesson;
    this.effects.push(
      { kind: 'KeepRun', run, keepsAddress: false },
      { kind: 'Seek', position: 'live' },
      { kind: 'PlayRun', run },
    );
  }

  // Preparing a change: rerun the task if there are moves, load the step's recording, then show it

  private beginChange(target: Omit<StepChange, 'id' | 'story'>, moves?: readonly Move[]): void {
    const { lesson } = this;
    if (this.activity.change !== undefined) this.effects.push({ kind: 'CancelReplay' });

    const change = { ...target, id: this.session.lastChange + 1, story: lesson.story };
    this.session = { ...this.session, lastChange: change.id };
    this.activity = { ...this.activity, change };
    if (moves !== undefined || lesson.story.steps[change.step]?.run !== lesson.recording)
      this.update({ isLoading: true });

    if (moves === undefined) this.load(change, false);
    else this.effects.push({ kind: 'Narrate', change: change.id, lesson, step: change.step, moves });
  }

  private onChangeResult(result: ChangeResult): void {
    const { change } = this.activity;
    if (change?.id !== result.change) return;

    switch (result.kind) {
      case 'Narrated':
        this.load({ ...change, story: result.story }, result.hasNavigated);
        break;
      case 'Ready':
        this.showChange(change, result.run);
        break;
      case 'Cancelled':
        this.endChange();
        break;
      case 'Failed':
        this.endChange();
        if (change.rollback !== undefined) this.update({ attempts: change.rollback });
        this.effects.push({ kind: 'ShowError', message: result.message });
    }
  }

  private load(change: StepChange, hasNavigated: boolean): void {
    const { run, recording, hash } = this.lesson;
    const step = change.story.steps[change.step];
    this.activity = { ...this.activity, change };

    if (step?.run === recording) {
      this.advance(timeOf(step, change.at), { kind: 'Ready', change: change.id, run });
    } else if (step === undefined || hasNavigated || !this.isShown || this.session.loading !== undefined) {
      this.endChange(); // a replay would cancel what the user is opening, or return them to this lesson
    } else {
      this.effects.push({
        kind: 'Replay',
        change: change.id,
        recording: step.run,
        at: timeOf(step, change.at),
        name: change.story.title,
        route: stepRoute({ hash, step: change.step }),
      });
    }
  }

  private showChange({ step, phase, story, at }: StepChange, run: string): void {
    const target = story.steps[step];
    this.endChange();
    if (target === undefined) return;

    this.update({ step, phase, story, run, recording: target.run });
    if (phase === 'playing' && at !== 'end') {
      this.play(at);
    } else {
      this.seek(timeOf(target, at));
      this.showScene();
    }
  }

  private endChange(): void {
    this.activity = { ...this.activity, change: undefined };
    this.update({ isLoading: false });
  }

  // Playing a step

  private play(point: StepPoint): void {
    const { lesson, step } = this;
    if (step === undefined) return;

    const choice = lesson.answers.get(lesson.step);
    if (lesson.phase === 'asking' && choice !== undefined && isBuiltInLesson(lesson)) {
      const isCorrect = choice === step.ask?.right;
      this.effects.push({ kind: 'SavePrediction', name: lesson.story.name, step: lesson.step, isCorrect });
    }

    const from = timeOf(step, point);
    this.update({ phase: 'playing' });
    this.showScene();
    this.seek(from);
    this.advance(step.to, { kind: 'StepComputed', run: lesson.run, step: lesson.step, from });
  }

  private animate(from: LabTime): void {
    const { run, phase, autoplay } = this.lesson;
    // The user may have skipped the step while the runs were advancing.
    if (this.step === undefined || phase !== 'playing' || !this.isShown) return;

    const { to, captions } = this.step;
    const slowness = (this.session.isSlow ? SLOW_FACTOR : 1) * (autoplay ? AUTOPLAY_FACTOR : 1);
    const pacing = autoplay ? captions.filter(({ kind }) => PACED_IN_AUTOPLAY.includes(kind)) : captions;
    if (to > from) this.effects.push({ kind: 'Animate', run, from, to, slowness, captions: pacing });
    else this.seek(to);
  }

  private onPlayheadMoved(position: ViewPosition): void {
    if (position === 'live') {
      this.seekToPicture(); // an unfinished lesson has no live view
      return;
    }

    const { lesson, step } = this;
    if (lesson.phase !== 'playing' || step === undefined || position.playing || position.at < step.to) return;

    this.update({ phase: 'finished' });
    const attempt = lesson.attempts.get(lesson.step);
    if (attempt !== undefined && step.task?.verdict?.isMet) this.completeTask(attempt);
  }

  // The learner's work

  private answer(choice: number): void {
    const { phase, answers, step } = this.lesson;
    if (phase === 'asking' && choice < (this.step?.ask?.answers.length ?? 0))
      this.update({ answers: new Map(answers).set(step, choice) });
  }

  private setAttempt(attempt: Attempt): void {
    this.update({ attempts: new Map(this.lesson.attempts).set(this.lesson.step, attempt) });
  }

  private runAttempt(attempt: Attempt, at: StepPoint): void {
    const { step, attempts } = this.lesson;
    const phase = attempt.moves.length === 0 ? 'asking' : 'playing';

    this.setAttempt(attempt);
    this.beginChange({ step, phase, at, rollback: attempts }, attempt.moves);
  }

  private showSolution(): void {
    const moves = this.step?.task?.solution;
    const { wasMet = false, wasShown = false } = this.lesson.attempts.get(this.lesson.step) ?? {};
    if (moves !== undefined) this.runAttempt({ moves, wasMet, wasShown: wasShown || !wasMet }, 'start');
  }

  /** An unchecked task is solved instead, because the next steps build on it. */
  private skipTask(): void {
    if (this.step?.task?.isChecked === false) {
      this.showSolution();
      return;
    }

    const { lesson } = this;
    const name = progressNameOf(lesson);
    if (name !== undefined) this.effects.push({ kind: 'SaveTask', name, result: 'skipped' });
    this.enterStep(lesson.step + 1);
  }

  private completeTask(attempt: Attempt): void {
    this.setAttempt({ ...attempt, wasMet: true, metWith: attempt.moves });

    const { lesson } = this;
    const name = progressNameOf(lesson);
    if (!this.isShown || name === undefined || this.step?.task?.isChecked === false) return;

    if (attempt.wasShown) this.effects.push({ kind: 'SaveTask', name, result: 'skipped' });
    else if (hasSolvedEveryTask(lesson)) this.effects.push({ kind: 'SaveTask', name, result: 'solved' });

    const lastWork = lesson.story.steps.findLastIndex(({ ask, task, problem }) => ask ?? problem ?? task?.isChecked);
    if (lesson.step === lastWork) this.effects.push({ kind: 'SaveCompletion', lesson });
  }

  // Experiments in a branch of the lesson's run

  private beginExperiment(): void {
    const run = this.session.shown;
    if (run === undefined || this.isShown) return; // branching was cancelled or failed

    // The branch takes the step's address, so that a reload returns to the step.
    this.activity = { ...this.activity, experimentRun: run };
    this.effects.push(
      { kind: 'SetAddress', run, route: stepRoute(this.lesson) },
      { kind: 'KeepRun', run, keepsAddress: !isLessonFinished(this.lesson) },
      { kind: 'PlayRun', run },
    );
  }

  private resume(): void {
    const { experimentRun, lesson } = this.activity;
    this.session = { ...this.session, shown: lesson.run };
    this.activity = { ...this.activity, experimentRun: undefined };

    this.effects.push({ kind: 'ShowRun', run: lesson.run });
    if (experimentRun !== undefined) this.effects.push({ kind: 'CloseRuns', runs: [experimentRun] });
    this.showScene();
    this.seekToPicture();
  }

  // Effects. A lesson in the background never disturbs the displayed run.

  private saveAttempts(): void {
    if (this.lesson.hash !== '') this.effects.push({ kind: 'SaveAttempts', lesson: this.lesson });
  }

  private advance(to: LabTime, done: LessonInput): void {
    this.effects.push({ kind: 'Advance', lesson: this.lesson, to, done });
  }

  private seek(at: LabTime): void {
    if (this.isShown) this.effects.push({ kind: 'Seek', position: { at } });
  }

  private seekToPicture(): void {
    const step = displayedStep(this.lesson);
    if (step !== undefined) this.seek(this.lesson.phase === 'asking' ? step.from : step.to);
  }

  private showScene(): void {
    const step = displayedStep(this.lesson);
    if (this.isShown && step !== undefined)
      this.effects.push({ kind: 'ShowScene', scene: currentScene(this.lesson), step });
  }
}
