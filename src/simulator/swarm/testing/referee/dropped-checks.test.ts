import { expect, it } from 'vitest';
import { nodeId, requestId } from '#base/ids.ts';
import { valueFrom } from '#store/protocol/value.ts';
import type { Plan, PlanStep } from '../../plan';
import { generateStoryPlan } from './generate-story-plan';
import { falseClaimsOf, hearPlan } from './referee';
import { CLIENTS } from './story-faults';

const ADA = { city: 'London', plan: 'free' };

function send(turn: number, client: number, written?: typeof ADA): PlanStep {
  const common = { request: requestId(`r${turn}`), key: 'k1', client: CLIENTS[client] ?? '' };
  const request = written
    ? ({ ...common, op: 'put', value: valueFrom(written), context: undefined } as const)
    : ({ ...common, op: 'get' } as const);
  return { at: turn * 200_000, client, command: { kind: 'Request', request, via: nodeId('n1'), meanwhile: true } };
}

it('accepts a true account of a dropped change, and rejects altered ones', { tags: 'long' }, () => {
  const steps = [
    send(1, 0, ADA),
    send(2, 1),
    send(3, 0, { ...ADA, city: 'Paris' }),
    send(4, 1, { ...ADA, plan: 'pro' }),
    send(5, 0),
    send(6, 0, { ...ADA, plan: 'pro' }),
  ];
  const plan: Plan = { ...generateStoryPlan(1), config: { nodes: 3 }, reloadAt: undefined, steps };
  const said = hearPlan(plan).utterances.filter(({ statement }) => statement.kind === 'changes-dropped');
  const [{ statement, moment } = expect.unreachable()] = said;
  if (statement.kind !== 'changes-dropped') expect.unreachable();
  expect(falseClaimsOf(statement, moment)).toEqual([]);

  const claimsAbout = (change: object) => {
    const drops = statement.drops.map((drop) => ({
      ...drop,
      changes: drop.changes.map((each) => ({ ...each, ...change })),
    }));
    return falseClaimsOf({ ...statement, drops }, moment);
  };
  expect(claimsAbout({ after: '"Rome"' })).toEqual(['siblingWroteIt']);
  expect(claimsAbout({ path: [{ field: 'plan' }], before: '"free"', after: '"free"' })).toEqual(['isAChange']);
  expect(falseClaimsOf({ ...statement, write: statement.ancestor }, moment)).toContain('isItsVersion');
});
