// Every coding exercise accepts correct solutions and rejects typical mistakes with a run that shows them.
import { describe, expect, test } from 'vitest';
import { assert } from '#base/assert.ts';
import { sweep, sweepSize } from '#base/testing/sweep.ts';
import { prepareReplay, replaySync } from '#simulator/lab/runs/replay-sync.ts';
import { parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { checkCode, gradeCode } from '../../coding/check';
import { buildCodingRun, type FaultRun, SEEDS } from '../../coding/fault-runs';
import { CODING_EXERCISES } from './index';
import { SUBMISSIONS } from './testing/submissions';

describe.each(CODING_EXERCISES)('$name', (exercise) => {
  const { correct, mistakes } = SUBMISSIONS[exercise.functionName];

  test.for([0, 1] as const)('accepts correct solution %i', { tags: 'nightly' }, async (i) => {
    expect(await gradeCode(exercise, correct[i])).toMatchObject({ isPassed: true, feedback: '' });
  });

  const tried = mistakes.slice(0, sweepSize({ whole: mistakes.length, sample: 1 }));
  test.for(tried)('rejects code that %s', { tags: 'nightly' }, async ([, from, to, consequence]) => {
    const source = correct[0].replace(from, to);
    const { isPassed, failure } = await checkCode(exercise, source);
    expect([isPassed, (await gradeCode(exercise, source)).isPassed]).toEqual([false, false]);
    assert(failure !== undefined, 'a run shows the mistake');
    expect(failure.consequence.kind).toBe(consequence);
    expect(failure.run.commands.length).toBeLessThanOrEqual(8);
    const saved = parseRun(serialiseRun(failure.run));
    expect(replaySync({ ...saved, until: failure.run.until })[(saved.shown?.index ?? 0) - 1]).toMatchObject({
      kind: 'CustomFunctionCalled',
      node: failure.node,
      input: JSON.stringify(failure.call.args),
      output: JSON.stringify(failure.call.output),
    });
  });
});

// `mergeCarts` is skipped, because the protocol has no built-in version to compare it with.
test.for(CODING_EXERCISES.filter(({ functionName }) => functionName !== 'mergeCarts'))(
  'the reference solution of $name behaves like the built-in protocol',
  { tags: 'nightly' },
  async (exercise) => {
    const behaviourOf = (run: FaultRun) =>
      replaySync(run)
        .filter(({ kind }) => ['MessageSent', 'VersionStored', 'HintStored', 'RequestAnswered'].includes(kind))
        .map((event) => JSON.stringify({ ...event, seq: 0 }));
    for (const seed of sweep({ whole: SEEDS.length, sample: 1 }, 1)) {
      const run = buildCodingRun(exercise, exercise.solution, seed);
      await prepareReplay(run.settings);
      expect(behaviourOf(run)).toEqual(
        behaviourOf({ ...run, settings: { ...run.settings, customFunction: undefined } }),
      );
    }
  },
);
