import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { describeKeyMovement, describeKeysCopied } from './ring-change-summary';

it('does not say that 0 % of the keys move when one node of many leaves', { tags: 'long' }, async () => {
  const lab = await create({ nodes: 500 });
  const text = describeKeyMovement(lab.config, [], { kind: 'remove', node: nodeId('n7') });
  expect(text).toMatch(/^Under 1\u00a0% of the keys change owner; modulo would move \d\d+\u00a0%\.$/);
  await lab.close();
});

it('predicts the number of keys that a new node then copies', { tags: 'long' }, async () => {
  const lab = await create();
  const keys = Array.from({ length: 16 }, (_, i) => `key ${i}`);
  for (const key of keys) await lab.put(key, 'pen');
  await lab.addNode();
  await lab.runFor(10_000);

  const n6 = nodeId('n6');
  const text = describeKeysCopied(lab.config, lab.view('ring').changes, n6, keys);
  expect(text).toContain(`n6 will copy ${lab.view('nodes').get(n6)?.keys} of the 16 stored keys`);
  await lab.close();
});

it('says that a few percent of the keys move when one node of 20 leaves', { tags: 'long' }, async () => {
  const lab = await create({ nodes: 20 });
  const text = describeKeyMovement(lab.config, [], { kind: 'remove', node: nodeId('n7') });
  expect(text).toMatch(/^[3-7]\u00a0% of the keys change owner/);
  await lab.close();
});
