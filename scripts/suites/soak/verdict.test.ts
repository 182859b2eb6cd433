import { expect, it } from 'vitest';
import { evaluateGuarantees } from '#simulator/checks/guarantee-status.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { guaranteeFailures } from './verdict';

const failuresIn = (events: readonly LabEvent[]) => guaranteeFailures(events, evaluateGuarantees(events));

/** A put succeeds, and another then times out because the disks are too slow. */
async function eventsWithSlowDisks(): Promise<readonly LabEvent[]> {
  const lab = await create({ nodes: 3 });
  const setDisks = async (ms: number) => {
    for (const node of ['n1', 'n2', 'n3']) await lab.setDisk(node, { latency: { minMs: ms, maxMs: ms } });
  };

  await lab.put('cart', 'pen');
  await setDisks(2000);
  await lab.put('note', 'hello');
  await setDisks(1);
  await lab.runFor(10_000);
  await lab.close();
  return lab.events();
}

it('a soak test passes if a stated exception covers every failed request', async () => {
  const events = await eventsWithSlowDisks();

  expect(evaluateGuarantees(events)).toContainEqual(expect.objectContaining({ name: 'available', state: 'exempt' }));
  expect(failuresIn(events)).toEqual([]);
});

it('a soak test fails if no fault explains a failed request', async () => {
  const events = (await eventsWithSlowDisks()).filter(({ kind }) => kind !== 'DiskChanged');

  expect(failuresIn(events)).toEqual([expect.stringMatching(/^availability: put \S+ of note .* did not succeed/)]);
});

it('a soak test fails if it has checked nothing', async () => {
  const lab = await create({ nodes: 3 });
  await lab.close();

  expect(failuresIn(lab.events())).toContain('available: not-checked');
});
