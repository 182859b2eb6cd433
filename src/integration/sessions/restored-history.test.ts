// After a reload, the views and the clients continue from the restored history.
import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { findSiblingAncestry } from '#simulator/analysis/siblings/common-ancestor.ts';
import type { ClusterLab } from '#simulator/lab/facade/cluster-lab.ts';
import { checkLab } from '#simulator/lab/guarantees/check-report.ts';
import { replayWithHistory } from '#simulator/lab/node-lab.ts';
import { branchOf } from '#simulator/lab/runs/branch.ts';
import { captureRun } from '#simulator/lab/runs/run-file.ts';
import { TraceLog } from '#simulator/trace/log/trace-log.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import { replayJournal } from '../testing/replay-journal';
import { Sessions } from '../testing/sessions';

/** Runs `act`, reloads, and returns the new lab with the old one's views. */
async function reloadAfter(act: (lab: ClusterLab) => Promise<unknown>, restores = true) {
  const sessions = new Sessions();
  const first = await sessions.create();
  await act(first);
  const before = first.trace.latest();
  sessions.crash();
  const lab = await sessions.resume(undefined, { created: first.opened.created, at: first.resumeAt });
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
  await sessions.resume(undefined, { created: lab.opened.created, at: lab.resumeAt });
  sessions.crash();
  expect(replayJournal(sessions.journal)[1]).toEqual(lab.events());
});

it.each<[string, (lab: ClusterLab) => Promise<unknown>]>([
  ['node-crashed', (lab) => lab.kill('n1')],
  ['node-restarted', (lab) => lab.start('n5')],
  ['node-paused', (lab) => lab.pauseNode('n1')],
  ['link-cut', (lab) => lab.cut('n1', 'n3')],
])('the story has %s at the instant of a reload, but does not repeat earlier faults', async (kind, act) => {
  const { lab } = await reloadAfter(async (first) => {
    await first.kill('n5');
    await first.pauseNode('n4');
    await first.cut('n1', 'n2');
    await first.runFor(100);
  });
  await act(lab);

  const faults = beatsOf(lab.trace.events({ from: 0 })).filter(({ topic }) => topic === 'fault');
  expect(faults.slice(3).map((beat) => beat.kind)).toEqual(['reloaded', kind]);
});

it('the report on a saved run includes the requests before a reload', async () => {
  const { lab } = await reloadAfter(async (first) => {
    await first.put('cart', 'pen');
    await first.partition([['n3', 'n4']]);
    await first.get('cart', { via: 'n3' });
    await first.get('cart', { via: 'n3', r: 3 });
    void first.put('note', 'ink', { via: 'n3' });
    await first.runFor(50);
  });
  for (const node of ['n1', 'n2', 'n5']) await lab.wipe(node);

  const replayed = await replayWithHistory(await captureRun(lab));
  expect(checkLab(replayed).summary).toMatchInlineSnapshot(`
    [
      "Lost: cart: “pen” is lost: no node in the ring has a copy.",
      "Unanswered: put r4 of note: the page was reloaded.",
      "Failed: get r3 of cart: R=3: 0 of 3 required replicas answered.",
      "Stale: get r2 of cart missed the acknowledged write r1.",
      "Inconclusive: 1 of 4 requests never got a response. Among the others, no guarantee was violated.",
      "The guarantees were checked only since the page was reloaded at 329.116 ms. The search for lost writes, failed requests and stale reads covered the whole run.",
    ]
  `);
  await replayed.close();
  expect(beatsOf(lab.trace.events({ from: 0 })).map(({ text }) => text)).toContain(
    'The reload interrupted the client’s put of “ink”, so it may or may not have taken effect.',
  );
});

it('a merge of siblings from before the reload does not bring back a removed item', async () => {
  const { lab } = await reloadAfter(async (first) => {
    await first.client('phone').put('cart', ['pen', 'ink']);
    await first.client('laptop').get('cart');
    await first.client('phone').put('cart', ['pen']);
    await first.client('laptop').put('cart', ['pen', 'ink', 'cup']);
  });

  const { request } = await lab.get('cart');
  expect(findSiblingAncestry(lab, request)?.together).toEqual(['pen', 'cup']);
});

it('a replay shows the disk of a node that has been down since before the reload', async () => {
  const { lab } = await reloadAfter(async (first) => {
    await first.put('cart', 'pen', { w: 3 });
    await first.kill('n2');
  });
  const query = { kind: 'Records', key: 'cart', nodes: [nodeId('n2')] } as const;
  const { result } = await lab.inspect(query);
  expect(JSON.stringify(result)).toContain('pen');

  const replayed = await replayWithHistory(await captureRun(lab));
  expect((await replayed.inspect(query)).result).toEqual(result);
  await replayed.close();
});
