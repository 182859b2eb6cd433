import { expect, it } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import { CutMatrix, cutsBySender } from './cut-matrix';

const [n1, n2, n3] = [nodeId('n1'), nodeId('n2'), nodeId('n3')];
const link = { from: n1, to: n2, since: labTime(5) };

it('reads like a map, and keeps the time at which a link was first cut', () => {
  const matrix = new CutMatrix([link, { ...link, since: labTime(9) }]);
  matrix.remove(n1, n3);

  expect([...matrix]).toEqual([['n1>n2', link]]);
  expect([matrix.size, matrix.get('n1>n2'), matrix.has('n2>n1')]).toEqual([1, link, false]);
});

it('keeps the changes and derived results of copies apart', () => {
  const matrix = new CutMatrix([link]);
  const [unchanged, healed] = [matrix.copy(), matrix.copy()];
  expect(cutsBySender(matrix).get(n1)).toEqual({ count: 1, since: 5 });

  matrix.add(n1, n3, labTime(9));
  healed.remove(n1, n2);
  expect(cutsBySender(matrix).get(n1)).toEqual({ count: 2, since: 9 });
  expect(cutsBySender(healed).size).toBe(0);
  expect([...unchanged.values()]).toEqual([link]);
});
