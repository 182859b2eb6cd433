import { expect, it } from 'vitest';
import { PROBLEM_KINDS } from '../../../../course/problems/kinds';
import { layoutProblems } from '../../../views/picture/testing/layout-problems';
import { layOutProblemRing, RING } from './problem-ring-layout';

it('a problem’s ring shows every given, and its feedback every stop, without overlap', { tags: 'long' }, () => {
  let rings = 0;
  for (const kind of PROBLEM_KINDS.filter((each) => each.generated(1).figure.kind === 'ring'))
    for (let seed = 1; seed <= 150; seed++) {
      const { figure: givens } = kind.generated(seed);
      if (givens.kind !== 'ring') continue;

      for (const isSolved of [false, true]) {
        const { labels, walk } = layOutProblemRing(givens, isSolved, false).figure;
        const badges = walk?.badges ?? [];
        const about = `${kind.name}, seed ${seed}`;
        const wanted = [
          ...givens.tokens.flatMap(({ node, token }) => [node, `${token}`, givens.states?.get(node) ?? []].flat()),
          ...givens.keys.map(({ name, token }) => `${name}: ${token}`),
        ];

        expect(labels.map(({ lines }) => lines[0]?.text).sort(), about).toEqual(wanted.sort());
        expect(badges, about).toHaveLength(isSolved ? (givens.walk?.length ?? 0) : 0);
        expect(
          layoutProblems(
            RING,
            [...labels, ...badges].map(({ box }) => box),
          ),
          about,
        ).toEqual([]);
      }
      rings++;
    }
  expect(rings).toBeGreaterThan(250);
});

it('a teacher’s crowded ring loses no given', () => {
  const tokens = Array.from({ length: 24 }, (_, i) => ({ node: `n${i % 8}`, token: 10_000 + 7 * i }));
  const keys = Array.from({ length: 8 }, (_, i) => ({ name: `shopping-cart-of-${i}`, token: 10_003 + i }));
  const { labels } = layOutProblemRing({ kind: 'ring', range: [0, 65_535], tokens, keys }, false, false).figure;
  expect(labels).toHaveLength(2 * tokens.length + keys.length);
});
