// @module-tag long
import { expect, it } from 'vitest';
import { generatePlan } from './generate-plan';
import { parsePlan } from './plan';

it('parsePlan parses a generated plan back from its JSON', () => {
  for (let seed = 1; seed <= 200; seed++) {
    const plan = generatePlan(seed, { operations: 20 });
    expect(parsePlan(JSON.parse(JSON.stringify(plan)))).toEqual(plan);
  }
});

it.each([
  [{ command: { kind: 'Explode' } }, 'command.kind must be one of'],
  [{ command: { kind: 'Kill' } }, 'command.node must be a string'],
  [{ node: 'n1', disk: { kind: 'TearCommit', share: 2 } }, 'disk.share must be at most 1'],
  [{ node: 'n1', backup: 'lose' }, 'backup must be one of'],
])('parsePlan rejects the step %j and names the invalid field', (step, message) => {
  expect(() => parsePlan({ seed: 1, config: {}, mayLose: [], healAt: 9, steps: [{ at: 0, ...step }] })).toThrow(
    message,
  );
});
