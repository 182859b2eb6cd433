import { expect, it } from 'vitest';
import { pick, type RandomStream, randomStream } from '../../base/random';
import { experimentRunOf, lessonOf, runsOf, shownLessonOf } from './session';
import { SimulatedPage } from './testing/simulated-page';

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
    () => page.close([page.shown ?? '']),
    () => page.dispatch({ kind: 'LeaveLesson' }),
    () => shownLessonOf(page.session) && experimentRunOf(page.session) === undefined && page.branch(),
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

function findDisagreement({ session, shown, runs, address, saved, pending }: SimulatedPage): string | undefined {
  const owned = runsOf(session.activity).concat(experimentRunOf(session) ?? []);
  if (session.shown !== shown) return 'another run is displayed';
  if (owned.length !== runs.size || !owned.every((run) => runs.has(run))) return 'a run has leaked or is missing';

  const lesson = lessonOf(session);
  if (lesson === undefined) return undefined;

  const step = lesson.story.steps[lesson.step];
  if (shown === lesson.run && address !== `#lesson=sample/${lesson.step + 1}`) return 'the address names another step';
  if (step !== undefined && runs.get(lesson.run)?.recording !== step.run) return 'the run belongs to another step';
  if (saved !== lesson.attempts) return 'work is not saved';
  return lesson.isLoading && pending.length === 0 ? 'the lesson loads forever' : undefined;
}

it('the address, the run and the step agree, and no work is lost, however replays end', () => {
  const reached = new Set<number | undefined>();

  for (let seed = 1; seed <= 300; seed++) {
    const random = randomStream(seed, 'session');
    const page = new SimulatedPage();
    const countMoves = () => movesIn(page, 1).length + movesIn(page, 4).length;
    page.openLesson(seed % 6);

    for (let i = 0; i < 200; i++) {
      const before = countMoves();
      const endsEffect = page.pending.length > 0 && pick(random, [true, false]);
      const outcome = pick(random, ['done', 'done', 'done', 'done', 'cancelled', 'failed']);
      if (endsEffect) page.end(pick(random, page.pending), outcome);
      else act(page, random);

      const rejected = endsEffect && outcome === 'failed' ? 1 : 0;
      const problem = countMoves() < before - rejected ? 'a move is lost' : findDisagreement(page);
      if (problem !== undefined) expect.fail(`Seed ${seed}, input ${i}: ${problem}.`);
      reached.add(lessonOf(page.session)?.step);
    }
  }

  expect(reached).toEqual(new Set([undefined, 0, 1, 2, 3, 4, 5, 6]));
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
