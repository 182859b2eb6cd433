// A truncated log is a disk fault that only a swarm plan can inject.
import { expect, it } from 'vitest';
import { parsePlan } from './plan';
import { runPlan } from './run-plan';

it('a claimant whose log was truncated wins a new term instead of reusing an epoch (rules 31, 33)', () => {
  const damage = { kind: 'Damage', store: 'wal', how: 'truncated', chunk: 0.9999, offset: 0.2 };
  const steps = [
    { at: 2_000_000, command: { kind: 'RemoveNode', node: 'n5' } },
    { at: 2_020_000, command: { kind: 'Kill', node: 'n1' } },
    { at: 2_020_000, node: 'n1', disk: damage },
    { at: 2_500_000, command: { kind: 'Start', node: 'n1' } },
    { at: 2_500_000, command: { kind: 'RemoveNode', node: 'n4' } },
  ];
  const config = { nodes: 5, consistency: 'cp', antiEntropy: false };
  const { events, findings } = runPlan(parsePlan({ seed: 1, config, mayLose: ['n1'], healAt: 10_000_000, steps }));
  const firstEpoch = events.flatMap((event) =>
    event.kind === 'RingAdopted' && event.term === 0 && event.epoch === 1 ? JSON.stringify(event.change) : [],
  );
  expect([...new Set(firstEpoch)]).toEqual(['{"kind":"remove","node":"n5"}']);
  expect(events.find(({ kind }) => kind === 'ClaimantSought')).toMatchObject({ node: 'n1', term: 1 });
  expect(findings).toEqual([]);
});
