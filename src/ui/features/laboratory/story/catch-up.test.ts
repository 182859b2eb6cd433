import { expect, it } from 'vitest';
import { create } from '../../../../lab/node-lab';
import { beatsOf } from '../../../../trace/story/story';
import { sendInTurn } from '../../../state/request-queue';
import { CatchUp } from './catch-up';

async function pausedLab() {
  const lab = await create({}, { seed: 1 });
  await lab.pause();
  const catchUp = new CatchUp(lab);

  const act = async (action: () => Promise<unknown>) => {
    catchUp.noteAction();
    action().catch(() => undefined); // a request may be unanswered when the lab closes
    await lab.runFor(2);
  };
  const put = (client: string, value: string, via = 'n1') =>
    act(() => sendInTurn(lab, client, 'put', () => lab.client(client).put('cart:alice', value, { via })));
  const captioned = () => catchUp.select(beatsOf(lab.events(), { key: 'cart:alice' })).map(({ kind }) => kind);
  return { lab, catchUp, act, put, captioned };
}

it('narrates a request in full after one later action, and hurries it after a second', async () => {
  const { lab, catchUp, act, put, captioned } = await pausedLab();
  await put('phone', 'pen');
  await act(() => lab.partition([['n1', 'n2']]));
  await lab.runFor(100);
  expect(catchUp.isBehind()).toBe(false);
  expect(captioned()).toContain('timed-out');

  await act(() => lab.heal());
  expect(catchUp.isBehind()).toBe(true);
  await lab.runFor(100);
  expect(catchUp.isBehind()).toBe(false);
  expect(captioned()).toEqual(['link-cut', 'link-healed', 'hint-stored', 'write-succeeded']);
  await lab.close();
});

it('catches up for a queued request', async () => {
  const { lab, catchUp, put } = await pausedLab();
  await put('phone', 'pen');
  await put('phone', 'ink');
  expect(catchUp.isBehind()).toBe(true);
  await lab.close();
});

it('leaves two clients concurrent', async () => {
  const { lab, catchUp, put } = await pausedLab();
  await put('phone', 'pen');
  await put('laptop', 'cup', 'n3');
  expect(catchUp.isBehind()).toBe(false);
  await lab.close();
});

it('does not run the clock for a request at a paused node', async () => {
  const { lab, catchUp, act, put, captioned } = await pausedLab();
  await put('phone', 'pen');
  await act(() => lab.pauseNode('n1'));
  await put('phone', 'ink');
  expect(catchUp.isBehind()).toBe(false);
  expect(captioned()).toEqual(['request-sent', 'node-paused']);

  await lab.resumeNode('n1');
  expect(catchUp.isBehind()).toBe(true);
  await lab.close();
});

it('keeps only the outcomes of a long backlog', async () => {
  const { lab, catchUp, put, captioned } = await pausedLab();
  for (const client of ['phone', 'laptop']) await put(client, client);
  await lab.runFor(200);
  catchUp.hurryAll();
  expect(captioned()).toEqual(['write-succeeded', 'write-succeeded']);
  await lab.close();
});
