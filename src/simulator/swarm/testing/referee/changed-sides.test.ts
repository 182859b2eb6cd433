// The referee's random plans rarely heal and cut at one time, as the page does when a node changes sides.
import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { parsePlan } from '../../plan';
import { falseClaimsOf, hearPlan } from './referee';

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
const bothWays = (from: string, to: string) => [
  { from, to },
  { from: to, to: from },
];
const linksBetween = (some: string[], others: string[]) => some.flatMap((a) => others.flatMap((b) => bothWays(a, b)));
const cutOff = (...side: string[]) => ({
  kind: 'Cut',
  links: linksBetween(
    side,
    NODES.filter((node) => !side.includes(node)),
  ),
});
const healOfN2 = { kind: 'Heal', links: linksBetween(['n2'], ['n1', 'n5']) };

it('a change of sides is one true statement, which is false of another node', () => {
  const steps = [
    { at: 100_000, command: cutOff('n1', 'n5') },
    { at: 200_000, command: healOfN2 },
    { at: 200_000, command: cutOff('n1', 'n2', 'n5') },
  ];
  const plan = parsePlan({ seed: 1, config: {}, mayLose: [], isRefereed: true, steps, healAt: 300_000 });
  const said = hearPlan(plan).utterances.filter(({ statement }) => statement.kind.startsWith('link-'));
  expect(said.map(({ statement, moment }) => falseClaimsOf(statement, moment))).toEqual([[], []]);

  const { statement, moment } = said[1] ?? {};
  if (statement?.kind !== 'link-cut' || moment === undefined) throw new Error('The move has no statement.');
  expect(statement.mover).toBe('n2');
  expect(falseClaimsOf({ ...statement, mover: nodeId('n3') }, moment)).toEqual(['hasMoved']);
});
