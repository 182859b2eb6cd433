import { expect, it } from 'vitest';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import { lineTitle } from './line-titles';
import { storyLines } from './story-lines';

async function linesOf(act: (lab: Lab) => Promise<void>, config = {}) {
  const lab = await create(config, { seed: 1 });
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

it('a hint that expires is not titled as a handoff', async () => {
  const act = async (lab: Lab) => {
    await lab.kill('n5');
    await lab.put('cart', 'pen');
    await lab.runFor(3000);
  };
  expect((await linesOf(act, { hintWindowMs: 1000 })).map(([name]) => name)).toContain('Hint expires');
});

it('a new line is added below the others, although its silent steps began earlier', async () => {
  const lab = await create({}, { seed: 1 });
  await lab.partition([['n1', 'n2']]);
  await Promise.all(['n1', 'n4'].map((via) => lab.client(via).put('seat:14C', via, { via })));
  await lab.runFor(15_000);
  await lab.heal();
  await lab.runFor(5000);
  const beats = beatsOf(lab.events());
  const [seenUp, hintSent, ...rest] = beats.slice(beats.findIndex(({ kind }) => kind === 'seen-up'));
  expect(hintSent?.kind).toBe('hint-sent');

  // Another node can send its hint before the first caption of gossip.
  const lines = storyLines([hintSent, seenUp, ...rest] as Beat[], new Map());
  expect(lines.map((line) => line.beats[0]?.kind)).toEqual(['seen-up', 'hint-sent']);
  await lab.close();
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

it('a line that begins in the middle of a ring change, as after a reload, names the change', async () => {
  await using lab = await create({ nodes: 3, tokensPerNode: 1 }, { seed: 1 });
  await lab.addNode();
  await lab.whenIdle();
  const beats = beatsOf(lab.events()).filter(({ topic }) => topic === 'ring');
  expect(lineTitle(beats.slice(2))).toBe('Ring change: add n4');
});
