import { describe, expect, it } from 'vitest';
import { sweep } from '#base/testing/sweep.ts';
import { PROBLEM_KINDS } from './kinds/index';
import { answersOfCluster } from './testing/cluster-answers';
import { NAIVE_SOLVERS } from './testing/naive-solvers';

describe.each(PROBLEM_KINDS)('$name', (kind) => {
  it('has the answer of a naive solver and of the running cluster', { tags: 'long' }, async () => {
    for (const seed of sweep({ whole: 200, sample: 2 })) {
      const problem = kind.generated(seed);
      const expected = problem.parts.map((part) => part.expected);
      expect(NAIVE_SOLVERS[kind.name]?.(problem), `naive solver, seed ${seed}`).toEqual(expected);
      expect(await answersOfCluster(kind, problem, seed), `cluster, seed ${seed}`).toEqual(expected);
    }
  });

  it('has no constant answer that solves more than 40 % of its variants', { tags: 'long' }, () => {
    const answers = sweep({ whole: 200, sample: 30 }, 1).map((seed) =>
      kind.generated(seed).parts.map((part) => part.expected),
    );
    const counts = [...Map.groupBy(answers, (answer) => JSON.stringify(answer)).values()].map(({ length }) => length);
    expect(Math.max(...counts) / answers.length).toBeLessThanOrEqual(0.4);
  });
});
