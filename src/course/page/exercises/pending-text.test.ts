import { expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { pendingText } from './pending-text';

it('does not call a put in progress once it has succeeded', async () => {
  const lab = await create({ r: 1, w: 1, hintedHandoff: false });
  await lab.kill('n4');
  await lab.put('cart:alice', 'new', { via: 'n1' });
  const [put] = lab.trace.latest().requests.recent.values();
  if (put?.answeredAt === undefined) throw new Error('the put is not in the trace');

  expect(pendingText(put, lab.trace.at(put.startedAt))).toBe('The put of cart:alice is still in progress.');
  expect(pendingText(put, lab.trace.at(put.answeredAt))).toBe(
    'n1 has responded to the put of cart:alice, and still waits for the remaining replicas.',
  );
  await lab.close();
});
