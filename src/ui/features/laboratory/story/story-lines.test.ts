import { expect, it } from 'vitest';
import type { Lab } from '../../../../lab/api/lab-api';
import { create } from '../../../../lab/node-lab';
import { beatsOf } from '../../../../trace/story/story';
import { lineTitle } from './line-titles';
import { storyLines } from './story-lines';

async function linesOf(act: (lab: Lab) => Promise<void>) {
  const lab = await create({}, { seed: 1 });
  await act(lab);
  const lines = storyLines(beatsOf(lab.events()), lab.view('requests').recent);
  await lab.close();
  return lines.map(({ request, beats, faults }) => [
    request?.op ?? lineTitle(beats),
    beats.map(({ kind }) => kind),
    faults?.map(({ text }) => text),
  ]);
}

it('a hint is stored on its request’s line, and delivered on a line of its own', async () => {
  const lines = await linesOf(async (lab) => {
    await lab.kill('n5');
    await lab.put('cart', 'pen');
    await lab.runFor(500);
    await lab.start('n5');
    await lab.runFor(3000);
  });
  expect(lines.map(([name]) => name)).toEqual(['n5 crashes', 'put', 'n5 restarts', 'Hinted handoff updates n5']);
  expect(lines[1]?.[1]).toContain('hint-stored');
  expect(lines[3]?.[1]).toContain('hint-deleted');
});

it('a fault and a request of the same instant keep their order', async () => {
  const lines = await linesOf(async (lab) => {
    await lab.put('cart', 'pen');
    await lab.cut('n3', 'n4');
    await lab.get('cart');
  });
  expect(lines.map(([name]) => name)).toEqual(['put', 'Cut: n3 – n4', 'get']);
  expect(lines.map(([, , faults]) => faults)).toEqual([[], undefined, []]);
});

it('a request’s line names a crash in the middle of it', async () => {
  const lines = await linesOf(async (lab) => {
    await lab.pause();
    void lab.put('cart', 'pen', { via: 'n2' });
    await lab.runFor(3);
    await lab.kill('n2');
    await lab.runFor(100);
    await lab.start('n2');
  });
  expect(lines[0]?.[2]).toEqual(['n2 crashes.']);
});
