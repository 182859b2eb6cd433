import { expect, it } from 'vitest';
import { nodeId } from '../../base/ids';
import { create } from '../../lab/node-lab';
import { describeKeyMovement } from './ring-change-summary';

it('does not say that 0 % of the keys move when one node of many leaves', { tags: 'long' }, async () => {
  const lab = await create({ nodes: 500 });
  const text = describeKeyMovement(lab.config, [], { kind: 'remove', node: nodeId('n7') });
  expect(text).toMatch(/^Under 1\u00a0% of the keys change owner; modulo would move \d\d+\u00a0%\.$/);
  await lab.close();
});
