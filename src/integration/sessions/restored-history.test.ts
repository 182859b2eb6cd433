// After a reload, the views and the clients continue from the restored history.
import { expect, it } from 'vitest';
import { nodeId } from '../../base/ids';
import type { RingLab } from '../../lab/facade/ring-lab';
import { branchOf } from '../../lab/runs/branch';
import { TraceLog } from '../../trace/log/trace-log';
import { beatsOf } from '../../trace/story/story';
import { replayJournal } from '../testing/replay-journal';
import { Sessions } from '../testing/sessions';

/** Runs `act`, reloads, and returns the new lab with the old one's views. */
async function reloadAfter(act: (lab: RingLab) => Promise<unknown>, restores = true) {
  const sessions = new Sessions();
  const first = await sessions.create();
  await act(first);
  const before = first.trace.latest();
  sessions.crash();
  const lab = await sessions.resume(undefined, { created: first.opened.created, at: first.now() });
  const history = new TraceLog();
  history.append(first.events());
  if (restores) lab.prependHistory(history);
  return { sessions, before, lab };
}

it('version labels, the dates of cuts, requests and key counts are kept, also on a node that joined', async () => {
  const { before, lab } = await reloadAfter(async (first) => {
    await first.addNode();
    await first.runFor(10_000);
    for (let i = 0; i < 10; i++) await first.put(`key ${i}`, i);
    await first.partition([['n1', 'n2']]);
    for (const via of ['n5', 'n1']) await first.put('cart', via, { via });
    await first.kill('n3');
    await first.runFor(3000);
  });
  const after = lab.trace.latest();
  const summary = ({ versions, links, requests, nodes }: typeof after) => ({
    versions: versions.get('cart')?.versions,
    cut: links.cut,
    requests: requests.recent,
    nodes: [...nodes.values()].map(({ node, state, keys, hintsHeld }) => [node, state, keys, hintsHeld]),
    killedAt: nodes.get(nodeId('n3'))?.since,
  });
  expect(summary(after)).toEqual(summary(before));
  expect([after.cluster.firstSession, after.counts.events]).toEqual([1, lab.trace.length]);
});

it('a request and a load that the reload interrupted have ended', async () => {
  const { lab } = await reloadAfter(async (first) => {
    await first.startLoad();
    void first.put('cart', 'pen');
    await first.runFor(1);
  });
  expect(lab.view('requests').recent.get('r1' as never)).toMatchObject({
    outcome: 'unknown',
    reason: expect.stringContaining('reloaded'),
  });
  expect([...lab.view('loads').all.values()]).toMatchObject([{ endedAt: lab.now() }]);
});

it('the story does not attribute gossip that is lost after a reload to an earlier request', async () => {
  const { lab } = await reloadAfter(async (first) => {
    await first.put('cart', 'pen');
    await first.get('cart');
    await first.runFor(100);
    await first.partition([['n1', 'n2']]);
  });
  await lab.runFor(3000);
  const kinds = beatsOf(lab.trace.events({ from: 0 })).map(({ kind }) => kind);
  expect(kinds).toContain('reloaded');
  expect(kinds).not.toContain('message-lost');
});

it.each([
  ['supersedes the client’s earlier write', true, ['ink']],
  ['is blind if the history is not restored, as in the journals of earlier releases', false, ['ink', 'pen']],
])('a put after a reload %s, and the journal replays it', async (_, restores, siblings) => {
  const { sessions, lab } = await reloadAfter(async (first) => {
    await first.client('phone').put('cart', 'pen');
    await first.runFor(100);
  }, restores);
  const phone = lab.client('phone');
  await phone.put('cart', 'ink');
  await lab.runFor(100);
  expect((await lab.get('cart')).siblings?.toSorted()).toEqual(siblings);
  await phone.put('cart', 'cup'); // with this session's context
  expect((await lab.get('cart')).siblings).toEqual(['cup']);
  const rerun = await branchOf(lab, lab.now(), { w: 1 });
  expect(JSON.stringify(rerun.commands)).not.toContain('"counter"');
  await lab.runFor(100);
  sessions.crash();
  await sessions.resume(undefined, { created: lab.opened.created, at: lab.now() });
  sessions.crash();
  expect(replayJournal(sessions.journal)[1]).toEqual(lab.events());
});
