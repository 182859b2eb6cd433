// Checks that each exercise is solvable within par (its target number of commands), and that an empty attempt and a
// near miss fail with useful feedback.
import { beforeAll, describe, expect, it } from 'vitest';
import { addTime, usFromMs } from '#base/ids.ts';
import { replaySync } from '#simulator/lab/runs/replay-sync.ts';
import { TraceLog } from '#simulator/trace/log/trace-log.ts';
import { TWO_TRUTHS } from '../content/exercises/conflicts';
import { ZOMBIE } from '../content/exercises/failures';
import { EXERCISES, getExercise } from '../content/exercises/index';
import { forbiddenReason } from '../exercises/allowed-actions';
import { cut, get, kill, put, remove, setClock, start } from '../exercises/commands';
import { buildAttemptRun, checkGoal, checkGoalWithSeed, countCommands } from './attempt';
import { prepareGrading } from './grading';
import { REFERENCE_ATTEMPTS, workOf } from './testing/solutions';

beforeAll(prepareGrading);

describe.each(EXERCISES)('the exercise $name', (exercise) => {
  const tried = REFERENCE_ATTEMPTS[exercise.name];
  if (tried === undefined) throw new Error(`nobody has tried ${exercise.name}`);

  it('is solved by its reference solution, with only allowed actions and the target number of commands', {
    tags: 'long',
  }, () => {
    const work = workOf(exercise, tried.solution, tried.choice);
    expect(checkGoalWithSeed(work, 1)).toMatchObject({ holds: true });
    expect(countCommands(work)).toBe(exercise.par);
    expect(work.commands.flatMap(({ command }) => forbiddenReason(exercise.actions, command) ?? [])).toEqual([]);
  });

  it('explains why an attempt fails', { tags: 'long' }, () => {
    expect(checkGoalWithSeed(workOf(exercise, tried.nearMiss, tried.nearMissChoice), 1)).toMatchObject({
      holds: false,
      says: expect.stringMatching(tried.reason),
    });
    expect(checkGoalWithSeed(workOf(exercise, []), 1)).toMatchObject({
      holds: false,
      says: expect.stringMatching(tried.empty),
    });
  });
});

it('the feedback asks the student to wait while a request is in flight', () => {
  const work = workOf(TWO_TRUTHS, REFERENCE_ATTEMPTS['two-truths']?.solution ?? []);
  const asked = work.commands.at(-1)?.at ?? work.until;
  const trace = new TraceLog();
  trace.append(replaySync(buildAttemptRun({ ...work, until: addTime(asked, usFromMs(3)) }, 1)));
  expect(checkGoal(trace, work)).toMatchObject({
    holds: false,
    says: 'The get of cart:alice is still in progress.',
  });
});

it('the feedback explains that a delete without a context leaves the value in place', () => {
  const work = workOf(ZOMBIE, [[1000, remove('laptop', 'cart:alice')]]);
  expect(checkGoalWithSeed(work, 1).says).toBe(
    'The delete left ["pen"] in place: laptop had not read it. Get the key, then delete it.',
  );
});

const putVia = (via: string, client = 'phone') => put(client, 'cart:alice', via, via);

it.each([
  ['explosion', 'phone wrote twice in a row', [putVia('n1'), putVia('n1')]],
  ['explosion', 'its put replaced nothing', [putVia('n1'), putVia('n1'), putVia('n3', 'laptop')]],
  ['false-alarm', 'no replica kept the old value', [putVia('n3'), putVia('n4')]],
  ['false-alarm', 'n4 still holds the old value', [putVia('n3'), putVia('n4'), kill('n4'), putVia('n1')]],
  ['false-alarm', 'still covers the old value', [putVia('n3'), putVia('n1'), kill('n4'), putVia('n1')]],
  ['lost-by-the-clock', 'n1 timestamped both', [setClock('n3', -60_000), putVia('n1'), putVia('n1')]],
  ['lost-by-the-clock', 'n2 only forwarded', [setClock('n2', -60_000), putVia('n1'), putVia('n2')]],
  ['lost-by-the-clock', 'and lost to “n1”', [putVia('n1'), setClock('n3', -60_000), putVia('n3')]],
  ['zombie', 'was written again', [remove('phone', 'cart:alice'), putVia('n1')]],
  ['zombie', 'purged, and n4 still has the value', [kill('n4'), remove('phone', 'cart:alice')]],
])('the feedback of %s describes the latest try: %s', { tags: 'long' }, (name, expected, commands) => {
  const steps = commands.map((command) => [1000, command] as const);
  expect(checkGoalWithSeed(workOf(getExercise(name), steps), 1).says).toContain(expected);
});

it.each([
  ['n3', 'n1', 'The read counted the fallback n2'],
  ['n1', 'n3', 'The write counted the fallback n2'],
])('the feedback names the quorum that used a fallback (put via %s, get via %s)', (writer, reader, expected) => {
  const work = workOf(getExercise('strict-and-stale'), [
    [1000, put('phone', 'cart:alice', 'old')],
    [1000, cut('n1 n2', 'n3 n4 n5')],
    [1000, put('phone', 'cart:alice', 'new', writer)],
    [1000, get('laptop', 'cart:alice', reader)],
  ]);
  expect(checkGoalWithSeed(work, 1)).toMatchObject({ holds: true, says: expect.stringContaining(expected) });
});

it('the feedback says that no write has succeeded yet after a write missed its quorum', () => {
  const work = workOf(TWO_TRUTHS, [
    [1000, cut('n1', 'n2 n3 n4 n5')],
    [1000, put('phone', 'cart:alice', 'pen', 'n1')],
    [10_000, kill('n5')],
  ]);
  expect(checkGoalWithSeed(work, 1).says).toMatch(/^No write has succeeded yet/);
});

it('the crash-recovery exercise is not solved if the memtable was never flushed', () => {
  const work = workOf(getExercise('crash-recovery'), [
    [1000, put('phone', 'cart:alice', 'x'.repeat(1100))],
    [1000, kill('n4')],
    [1000, start('n4')],
  ]);
  expect(checkGoalWithSeed(work, 1)).toMatchObject({ holds: false, says: expect.stringContaining('no SSTable') });
});

const FILL = [put('phone', 'cart:alice', 'x'.repeat(1100)), put('phone', 'cart:alice', 'pen')];
const FLUSH = [...FILL, put('phone', 'cart:alice', 'ink')];

it.each([
  ['crash-recovery', /^The full memtable has become immutable on n1, n3 and n4/, FILL],
  ['crash-recovery', /^There is an SSTable on n1, n3 and n4/, FLUSH],
  ['crash-recovery', /Restart n4/, [...FLUSH, kill('n4')]],
  ['crash-recovery', /^n4 crashed before its flush/, [...FILL, kill('n4'), start('n4')]],
  ['crash-recovery', /^n4 still had its flushed writes/, [...FLUSH, kill('n4'), start('n4')]],
  ['living-dead', /^No peer hears n3/, [cut('n3', 'n1 n2 n4 n5')]],
  ['living-dead', /^n[234] marked n[15] down/, [cut('n1 n5', 'n2 n3 n4')]],
])('the feedback of %s follows the attempt: %s', { tags: 'long' }, (name, says, steps) => {
  const work = workOf(
    getExercise(name),
    steps.map((step) => [1000, step]),
  );
  expect(checkGoalWithSeed(work, 1).says).toMatch(says);
});

it('the read-the-past exercise accepts the solution described in its last hint', () => {
  const work = workOf(getExercise('read-the-past'), [
    [1000, put('phone', 'cart:alice', 'old')],
    [1000, cut('n4', 'n1 n2 n3 n5')],
    [1000, put('phone', 'cart:alice', 'new', 'n1')],
    [1000, get('phone', 'cart:alice', 'n4')],
  ]);
  expect(checkGoalWithSeed(work, 1)).toMatchObject({ holds: true });
});
