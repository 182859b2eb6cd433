import { expect, it } from 'vitest';
import { comparePlacements } from '#simulator/analysis/placement/compare-placements.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { initialComparison } from './initial-comparison';

it('the placement comparison initially shows the cluster’s last join or removal', async () => {
  const lab = await create({ nodes: 4 });
  const currentComparison = () => initialComparison(lab.config, lab.view('ring'));
  const lastStepText = () => {
    const { nodes, steps } = currentComparison();
    const { cluster } = comparePlacements({ nodes }, steps);
    return { before: nodes.length, step: steps[0], after: cluster.members.map(({ id }) => id) };
  };
  expect(lastStepText()).toEqual({ before: 4, step: { do: 'add' }, after: ['n1', 'n2', 'n3', 'n4', 'n5'] });

  const joined = await lab.addNode({ id: 'big', capacity: 2 });
  await lab.whenIdle();
  expect(lastStepText()).toMatchObject({ before: 4, step: { do: 'add', id: joined, capacity: 2 } });
  expect(lastStepText().after).toEqual(['n1', 'n2', 'n3', 'n4', 'big']);

  await lab.removeNode('n2');
  await lab.whenIdle();
  expect(lastStepText()).toMatchObject({ before: 5, step: { do: 'remove', node: 'n2' } });
  expect(lastStepText().after).not.toContain('n2');
  await lab.close();
});
