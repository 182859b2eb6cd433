import { expect, it } from 'vitest';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import { exerciseOf, experimentRunOf, lessonOf, runsOf, shownLessonOf } from './session';
import { SimulatedPage } from './testing/simulated-page';

const OTHER_PAGE = '#lessons';

const movesIn = (page: SimulatedPage, step: number) => page.saved.get(step)?.moves ?? [];

function makeMove(page: SimulatedPage): void {
  const lesson = shownLessonOf(page.session);
  if (lesson?.story.steps[lesson.step]?.task === undefined) return;

  const moves = [...movesIn(page, lesson.step), { put: true }];
  page.dispatch({ kind: 'RunAttempt', attempt: { moves, wasMet: false, wasShown: false } });
}

function navigate(page: SimulatedPage, random: RandomStream): void {
  pick(random, [
    () => page.openLesson(pick(random, [0, 1, 2, 3, 4, 5])),
    () => page.openExercise(),
    () => page.show(undefined),
    () => page.visit(OTHER_PAGE),
    () => page.changeRoute('link-failed', page.route),
    () => page.close([page.shown ?? '']),
    () => page.dispatch({ kind: 'LeaveLesson' }),
    () => shownLessonOf(page.session) && experimentRunOf(page.session) === undefined && page.branch(),
  ])();
}

function workOnExercise(page: SimulatedPage, random: RandomStream): void {
  const { run = '', hints = 0 } = exerciseOf(page.session) ?? {};

  pick(random, [
    () => page.logCommand(run),
    () => page.dispatch({ kind: 'ExerciseChanged', run, change: { hints: hints + 1 } }),
    () => page.dispatch({ kind: 'RestartExercise', load: page.newLoad(), choice: 1, variant: 1 }),
    () => navigate(page, random),
  ])();
}

function act(page: SimulatedPage, random: RandomStream): void {
  pick(random, [
    () => page.dispatch({ kind: 'Continue' }),
    () => page.dispatch({ kind: 'Continue' }),
    () => page.dispatch({ kind: pick(random, ['Previous', 'Previous', 'ReplayStep', 'ToggleSlow']) }),
    () => page.dispatch({ kind: 'Answer', choice: 0 }),
    () => page.dispatch({ kind: 'PlayheadMoved', position: 'live' }),
    () => (lessonOf(page.session) ? page.dispatch({ kind: 'ReturnToLesson' }) : page.openLesson(4)),
    () => makeMove(page),
    () => navigate(page, random),
  ])();
}

function findExerciseDisagreement({ session, runs, savedExercise }: SimulatedPage): string | undefined {
  const exercise = exerciseOf(session);
  if (exercise === undefined) return undefined;

  const { commands = 0, hints = 0 } = savedExercise ?? {};
  if (commands !== runs.get(exercise.run)?.commands || hints !== exercise.hints) return 'the exercise is not saved';
  return exercise.pendingChoice !== undefined && session.loading === undefined ? 'it restarts forever' : undefined;
}

function findDisagreement(page: SimulatedPage): string | undefined {
  const { session, shown, runs, address, route, saved, pending, awaited } = page;
  const owned = runsOf(session.activity).concat(experimentRunOf(session) ?? []);
  if (session.shown !== shown) return 'another run is displayed';
  if (owned.length !== runs.size || !owned.every((run) => runs.has(run))) return 'a run has leaked or is missing';
  if (address !== route && address !== OTHER_PAGE) return 'the address names another run';
  if (pending.length === 0 && (awaited.size > 0 || session.loading !== undefined)) return 'a load never ends';

  const lesson = lessonOf(session);
  if (lesson === undefined) return findExerciseDisagreement(page);

  const step = lesson.story.steps[lesson.step];
  if (shown === lesson.run && route !== `#lesson=sample/${lesson.step + 1}`) return 'the address names another step';
  if (step !== undefined && runs.get(lesson.run)?.recording !== step.run) return 'the run belongs to another step';
  if (saved !== lesson.attempts) return 'work is not saved';
  return lesson.isLoading && pending.length === 0 ? 'the lesson loads forever' : undefined;
}

it('the address, the run and the step agree, and no work is lost, however loads and replays end', {
  tags: 'long',
}, () => {
  const reached = new Set<number | undefined>();

  for (let seed = 1; seed <= 300; seed++) {
    const random = randomStream(seed, 'session');
    const page = new SimulatedPage();
    const countMoves = () => movesIn(page, 1).length + movesIn(page, 4).length + (page.savedExercise?.hints ?? 0);
    page.openLesson(seed % 6);

    for (let i = 0; i < 200; i++) {
      const before = countMoves();
      const endsEffect = page.pending.length > 0 && pick(random, [true, false]);
      const outcome = pick(random, ['done', 'done', 'done', 'done', 'cancelled', 'failed']);
      if (endsEffect) page.end(pick(random, page.pending), outcome);
      else if (exerciseOf(page.session) !== undefined) workOnExercise(page, random);
      else act(page, random);

      const rejected = endsEffect && outcome === 'failed' ? 1 : 0;
      const problem = countMoves() < before - rejected ? 'a move or a hint is lost' : findDisagreement(page);
      if (problem !== undefined) expect.fail(`Seed ${seed}, input ${i}: ${problem}.`);
      reached.add(lessonOf(page.session)?.step);
    }
  }

  expect(reached).toEqual(new Set([undefined, 0, 1, 2, 3, 4, 5, 6]));
});

it('a lesson leaves the address of another page alone, until it is displayed again', () => {
  const page = new SimulatedPage();
  page.openLesson(5);
  page.settle();
  page.dispatch({ kind: 'Continue' });
  page.dispatch({ kind: 'Continue' });
  page.visit(OTHER_PAGE);
  page.settle();
  page.show(undefined);
  expect(page.address).toBe(OTHER_PAGE);

  page.dispatch({ kind: 'ReturnToLesson' });
  expect(page.address).toBe('#lesson=sample/7');
});

it('an exercise that is closed while it restarts stays closed, and keeps its work', () => {
  const page = new SimulatedPage();
  page.openExercise();
  page.settle();
  const run = page.shown ?? '';
  page.logCommand(run);

  page.dispatch({ kind: 'RestartExercise', load: page.newLoad(), choice: 1, variant: 1 });
  page.dispatch({ kind: 'ExerciseChanged', run, change: { hints: 1 } });
  page.close([run]);
  page.settle();

  expect(page).toMatchObject({ shown: undefined, savedExercise: { commands: 1, hints: 1 } });
});

it.each([
  { failing: 0, kept: 2, what: 'the failure of a superseded move changes nothing' },
  { failing: 1, kept: 1, what: 'only the rejected move is forgotten' },
])('$what', ({ failing, kept }) => {
  const page = new SimulatedPage();
  page.openLesson(1);
  page.settle();
  makeMove(page);
  makeMove(page);

  for (const [i, effect] of [...page.pending].entries()) page.end(effect, i === failing ? 'failed' : 'done');
  page.settle();

  expect(movesIn(page, 1)).toHaveLength(kept);
});
