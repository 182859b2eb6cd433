import { expect, it } from 'vitest';
import { create } from '../../lab/node-lab';
import { captureRun } from '../../lab/runs/run-file';
import { encodeRunLink } from '../../lab/runs/run-link';
import { fillMemtables } from './sample-data';

it('a run that fills the memtables three times fits in a link with room to spare, and has no siblings', {
  tags: 'long',
}, async () => {
  const lab = await create();
  for (const _ of [1, 2, 3]) await fillMemtables(lab);
  await lab.runFor(1000);
  expect([...lab.view('storage').values()].every(({ lastFlush }) => lastFlush !== undefined)).toBe(true);
  expect((await lab.get('filling:001', { all: true })).siblings).toHaveLength(1);
  expect(encodeRunLink(await captureRun(lab)).length).toBeLessThan(11_000);
  await lab.close();
});
