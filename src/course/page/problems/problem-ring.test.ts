import { expect, it } from 'vitest';
import { layoutProblems } from '#laboratory/views/picture/testing/layout-problems.ts';
import { PROBLEM_KINDS } from '../../problems/kinds';
import type { RingFigure } from '../../problems/problem';
import { layOutProblemRing, RING_SIZE } from './problem-ring';

function expectAllGivens(givens: RingFigure, isSolved: boolean, about: string) {
  const layout = layOutProblemRing(givens, isSolved, false);
  const { beads, labels, model } = layout;
  const texts = labels
    .filter(({ part }) => part !== 'wrap' && part !== 'preference-list')
    .map(({ lines }) => lines[0]?.text);
  const wanted = [
    ...givens.tokens.flatMap(({ node, token }) => [`${token}`, givens.states?.get(node) ?? []].flat()),
    ...givens.keys.map(({ name, token }) => `${name}: ${token}`),
  ];

  expect(beads.map(({ token, label }) => `${label.lines[0]?.text} ${model.numberOf?.(token)}`).sort(), about).toEqual(
    givens.tokens.map(({ node, token }) => `${node} ${token}`).sort(),
  );
  expect(texts.filter((text) => !text?.endsWith('again')).sort(), about).toEqual(wanted.sort());
  expect(
    layoutProblems(
      RING_SIZE,
      labels.map(({ box }) => box),
    ),
    about,
  ).toEqual([]);
  return layout;
}

it('a problem’s ring shows every given, and its feedback every stop, without overlap', { tags: 'long' }, () => {
  let rings = 0;
  for (const kind of PROBLEM_KINDS.filter((each) => each.generated(1).figure.kind === 'ring'))
    for (let seed = 1; seed <= 150; seed++) {
      const { figure: givens } = kind.generated(seed);
      if (givens.kind !== 'ring') continue;

      for (const isSolved of [false, true]) {
        const about = `${kind.name}, seed ${seed}`;
        const { beads, labels, model } = expectAllGivens(givens, isSolved, about);
        const walk = isSolved ? (givens.walk ?? []) : [];
        const steps = beads.flatMap(({ step }) => step ?? []);

        expect(
          steps.map(({ token, rank }) => ({ token: Number(model.numberOf?.(token)), rank })),
          about,
        ).toEqual(walk);
        expect(
          labels.filter(({ part }) => part === 'preference-list'),
          about,
        ).toHaveLength(walk.filter(({ rank }) => rank !== undefined).length);
      }
      rings++;
    }
  expect(rings).toBeGreaterThan(250);
});

it.each(['n', 'frankfurt_rack_'])('a teacher’s crowded ring of nodes called %s0 and so on loses no given', (prefix) => {
  const tokens = Array.from({ length: 24 }, (_, i) => ({ node: `${prefix}${i % 8}`, token: 10_000 + 7 * i }));
  const keys = Array.from({ length: 8 }, (_, i) => ({ name: `shopping-cart-of-${i}`, token: 10_003 + i }));
  expectAllGivens({ kind: 'ring', range: [0, 65_535], tokens, keys }, false, prefix);
});
