// Clients that wait, give up and try again.
import { expect, it } from 'vitest';
import { requestId } from '#base/ids.ts';
import { checkLab, formatCheckReport } from '#simulator/lab/guarantees/check-report.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { computeLoadResult } from '#simulator/trace/projections/load-metrics.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';

const READS = { perSecond: 40, reads: 1, keys: 5, durationMs: 600 };

it('a client gives up on a paused node, and with failover its retry goes to another', async () => {
  const resultWith = async (options: object) => {
    const lab = await create({ nodes: 3 });
    const load = lab.load({ ...READS, perSecond: 200, durationMs: 300, timeoutMs: 200, ...options });
    await lab.runFor(100);
    await lab.pauseNode('n2');
    return load;
  };

  const pinned = await resultWith({});
  expect(pinned.refused).toBeGreaterThan(5);
  expect(pinned).toMatchObject({ unanswered: 0, attempts: pinned.requests });

  const moving = await resultWith({ failover: true, retries: 1 });
  expect(moving).toMatchObject({ offered: pinned.offered, ok: pinned.offered });
  expect(moving.attempts).toBeGreaterThan(moving.requests);
  expect(moving.p99Ms).toBeGreaterThan(200);
});

it('a retried write that had taken effect becomes its own sibling, and the story says so', async () => {
  const lab = await create({ nodes: 3 });
  const result = await lab.load({
    clients: 1,
    reads: 0,
    blind: true,
    keys: 1,
    durationMs: 1,
    timeoutMs: 10,
    retries: 1,
  });
  expect(result).toMatchObject({ requests: 1, attempts: 2, unknown: 1, ok: 0 });

  const value = 'v1-1'.padEnd(100, '.');
  await lab.load({ ...READS, keys: 1, durationMs: 100 });
  expect((await lab.get('load:1')).siblings).toEqual([value, value]);
  expect(beatsOf(lab.events()).map(({ text }) => text)).toEqual(
    expect.arrayContaining([
      'A put of key load:1 is sent again: its client gave up after 10 ms.',
      'A retried put of key load:1 took effect more than once, so its value is now its own sibling.',
    ]),
  );
});

it('retries add to the load of an overloaded cluster', async () => {
  const receivedWith = async (retries: number) => {
    const lab = await create({ nodes: 3, serviceRate: 10 });
    const { offered, attempts } = await lab.load({ ...READS, timeoutMs: 2000, retries });
    expect(lab.events({ kind: 'RequestReceived' })).toHaveLength(attempts);
    return { offered, attempts };
  };

  const once = await receivedWith(0);
  const retrying = await receivedWith(3);
  expect(retrying.offered).toBe(once.offered);
  expect(retrying.attempts).toBeGreaterThan(2 * once.attempts);
});

it('a load with retries is saved, and replays whatever its windows', { tags: 'long' }, async () => {
  const lab = await create({ nodes: 4 }, { seed: 9 });
  await lab.startLoad({ clients: 3, keys: 3, durationMs: 400, timeoutMs: 22, retries: 2 });
  await lab.startLoad({ ...READS, durationMs: 400 });
  for (const act of [() => lab.pauseNode('n1'), () => lab.kill('n2'), () => lab.resumeNode('n1')]) {
    for (let i = 0; i < 150; i++) await lab.step();
    await lab.runFor(70.3);
    await act();
  }
  await lab.runFor(1500);

  const text = serialiseRun(await captureRun(lab));
  expect((await replay(parseRun(text))).events()).toEqual(lab.events());
});

it('a load whose retries wait at a paused node reports that node, although they entered at another', async () => {
  const lab = await create({ nodes: 3, serviceRate: 15 });
  const load = lab.load({ ...READS, perSecond: 100, failover: true, retries: 1 });
  await lab.runFor(500);
  await lab.pauseNode('n2');
  await expect(load).rejects.toThrow('waiting for n2, which is paused');

  const result = computeLoadResult(lab.trace.latest(), requestId('load1'), lab.now());
  expect(result?.nodes.n1?.unanswered).toBe(1);
});

it('a request made by hand is unanswered while its node is paused, and its wait counts as latency', async () => {
  const lab = await create({ nodes: 3 });
  const marks = () => lab.view('traffic').slices.flatMap((slice) => slice.marks);
  await lab.pauseNode('n2');
  const put = lab.put('k', 1, { via: 'n2' });
  await lab.runFor(700);
  expect(marks()).toMatchObject([{ op: 'put', key: 'k', via: 'n2', response: 'unanswered' }]);

  await lab.resumeNode('n2');
  await put;
  expect(marks()).toMatchObject([{ response: 'ok', latencyUs: expect.toSatisfy((us: number) => us > 700_000) }]);
});

it('a partition of many nodes is named by its smaller side', async () => {
  const lab = await create({ nodes: 20 });
  await lab.partition([['n1', 'n2']]);
  await lab.put('k', 1, { via: 'n5' });
  await lab.load({ ...READS, durationMs: 200, via: ['n1', 'n5'] });

  expect(formatCheckReport(checkLab(lab)).join('\n')).toMatch(/not guaranteed: n1 and n2 are cut off\)/);
  expect(beatsOf(lab.events())[0]?.text).toBe('The network splits: n1 and n2 cannot reach 18 nodes.');
  expect(
    lab
      .view('traffic')
      .periods.at(-2)
      ?.bySide.map(({ requests }) => requests > 0),
  ).toEqual([true, true]);
});

it('rejects a timeout or a number of retries that is out of range', async () => {
  const lab = await create({});
  await expect(lab.load({ timeoutMs: 0 })).rejects.toThrow('timeoutMs must be at least 1');
  await expect(lab.load({ retries: 11 })).rejects.toThrow('retries must be at most 10');
});

it('a request that a pause catches on its way counts in the pause, not before it', async () => {
  const lab = await create({ nodes: 3 });
  await lab.startLoad({ clients: 1, via: ['n2'], reads: 1, durationMs: 600 });
  await lab.runFor(105);
  await lab.pauseNode('n2');
  await lab.runFor(100);

  expect(lab.view('traffic').periods.map(({ counts }) => counts.unanswered)).toEqual([0, 1]);
  await lab.resumeNode('n2');
  await lab.runFor(100);
  expect(lab.view('traffic').periods.map(({ counts }) => counts.unanswered)).toEqual([0, 0, 0]);
});
