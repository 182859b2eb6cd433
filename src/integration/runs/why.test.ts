// The answer to "why?" over time: it belongs to its request's moment, outlives the views, and admits its gaps.
import { expect, it } from 'vitest';
import { requestId } from '#base/ids.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { TRACE_LIMITS, TraceLog } from '#simulator/trace/log/trace-log.ts';
import { MAX_REQUESTS } from '#simulator/trace/projections/requests.ts';
import { anomalyOf } from '#simulator/trace/story/anomaly-text.ts';
import { whyKey, whyRequest } from '#simulator/trace/why/why.ts';
import { answerLines, answerText } from '#simulator/trace/why/why-text.ts';
import { orderedRing } from '../testing/queries';

const READ = requestId('r3');

async function staleRead() {
  const lab = await create({ nodes: 5, r: 1 }, { seed: 21 });
  const phone = lab.client('phone');
  await phone.put('cart:alice', 'one', { via: 'n1' });
  await lab.partition([['n3']]);
  await phone.put('cart:alice', 'two', { via: 'n1' });
  await lab.runFor(500);
  await lab.client('laptop').get('cart:alice', { via: 'n3' });
  return { lab, phone };
}

it('a later write changes neither the answer nor the label of a stale read', async () => {
  const { lab, phone } = await staleRead();
  const before = whyRequest(lab.trace, READ);
  await phone.put('cart:alice', 'three', { via: 'n1' });
  await lab.runFor(500);

  const view = lab.trace.latest();
  const read = view.requests.recent.get(READ);
  expect(read && anomalyOf(read, view)?.label).toBe('stale');
  expect(before?.request?.missed?.version.text).toBe('“two”');
  expect(whyRequest(lab.trace, READ)).toEqual(before);
  await lab.close();
});

it('a request is explained after the views have dropped it', { tags: 'long' }, async () => {
  const { lab } = await staleRead();
  const before = whyRequest(lab.trace, READ);
  await Promise.all(Array.from({ length: MAX_REQUESTS }, (_, i) => lab.get(`other${i}`)));

  expect(lab.view('requests').recent.has(READ)).toBe(false);
  expect(whyRequest(lab.trace, READ)).toEqual(before);
  await lab.close();
});

it('the answer says that the trace has dropped the write, or the request', async () => {
  const { lab } = await staleRead();
  const events = lab.events();
  const afterWrite = events.findIndex((event) => event.kind === 'HintStored');
  const trace = new TraceLog({ ...TRACE_LIMITS, events: events.length - afterWrite });
  trace.append(events);

  expect(whyRequest(trace, READ)?.gap).toBe('dropped');
  expect(whyRequest(trace, requestId('r1'))).toBeUndefined();
  await lab.close();
});

it('a conflict in cp is explained by its context, and not as a compare-and-set', async () => {
  const lab = await create({ nodes: 3, consistency: 'cp' }, { seed: 1 });
  const phone = lab.client('phone');
  await phone.put('cart', 'pen');
  await lab.put('cart', 'ink');
  const { request } = await phone.put('cart', 'cup');

  const answer = whyRequest(lab.trace, request);
  expect(answer && answerText(answer).gist).toContain('cp rejects an outdated context');
  await lab.close();
});

it('the answer says that a load was not traced', async () => {
  const lab = await create({}, { seed: 1 });
  await lab.put('k1', 'pen');
  await lab.load({ keys: 1, prefix: 'k', durationMs: 50, clients: 1, trace: 'counts' });

  expect(whyKey(lab.trace, 'k1')?.gap).toBe('untraced');
  await lab.close();
});

it('a skipped node shows what its coordinator believed beside what was true', { tags: 'long' }, async () => {
  const lab = await create({ nodes: 3 }, { seed: 1 });
  await lab.kill('n3');
  await lab.runFor(8000);
  await lab.start('n3');
  await lab.put('k', 'pen', { via: 'n1', w: 3 });

  const answer = whyRequest(lab.trace, requestId('r1'));
  expect(answer && answerLines(answer).join('\n')).toMatch(
    /n3 +not asked +Marked down by n1 since .* Restarted at 8.000 s. In fact running/,
  );
  await lab.close();
});

it('nine replicas in three regions take four rows', { tags: 'long' }, async () => {
  const regions = ['eu', 'us', 'asia'];
  const nodes = regions.flatMap((dc) => [1, 2, 3].map((i) => ({ id: `${dc}${i}`, dc })));
  const lab = await create({ nodes, replicasPerDc: { eu: 3, us: 3, asia: 3 }, replicaTimeoutMs: 400 }, { seed: 1 });
  await lab.put('k', 'pen', { via: 'eu1', w: 'all' });

  const answer = whyRequest(lab.trace, requestId('r1'));
  expect(
    answer &&
      answerText(answer)
        .rows.map(({ nodes }) => nodes.length)
        .sort(),
  ).toEqual([1, 2, 3, 3]);
  await lab.close();
});

it('a hint is credited only with the version that it brought', async () => {
  const lab = await create({ nodes: 5, antiEntropy: false }, { seed: 21 });
  await lab.partition([['n3']]);
  await lab.put('cart:alice', 'a', { via: 'n1' });
  await lab.put('cart:alice', 'b', { via: 'n3', w: 1 });
  await lab.heal();
  await lab.runFor(3000);

  const answer = whyKey(lab.trace, 'cart:alice');
  expect(answer && answerLines(answer).join('\n')).toMatch(/n3 .*Got “a” from a hint at [\d.]+ s, and kept “b”/);
  await lab.close();
});

it('a cut that stopped none of a request’s messages is not blamed for its failure', async () => {
  const lab = await create({ nodes: 3, w: 3 }, { seed: 1 });
  await lab.setDisk('n3', { latency: 300 });
  const put = lab.put('k', 'pen', { via: 'n1' });
  await lab.runFor(50);
  await lab.cut('n1', 'n3');
  await put;

  const answer = whyRequest(lab.trace, requestId('r1')) ?? expect.unreachable();
  expect(answerText(answer).gist).toMatch(/^n3 was running, but too slow/);
  expect(answerLines(answer).join('\n')).not.toMatch(/cut/i);
  await lab.close();
});

it('a stale read says how its replica missed the write, and where the hint is', async () => {
  const { lab } = await staleRead();
  const answer = whyRequest(lab.trace, READ);

  expect(answer?.rows.find(({ node }) => node === 'n3')?.contact).toMatchObject({ is: 'answered' });
  expect(answer?.lags).toMatchObject([{ node: 'n3', because: 'cut', hint: 'pending' }]);
  await lab.close();
});

it('a node that crashes while a write is on its way was not down when it was written', async () => {
  const lab = await create({ nodes: 3, r: 1, w: 1, hintedHandoff: false }, { seed: 1 });
  const put = lab.put('k', 'pen', { via: 'n1' });
  await lab.runFor(4);
  await lab.kill('n3');
  await Promise.all([put, lab.runFor(500)]);
  await lab.start('n3');
  await lab.get('k', { via: 'n3' });

  const answer = whyRequest(lab.trace, requestId('r2')) ?? expect.unreachable();
  expect(answerLines(answer).join('\n')).toMatch(
    /n3 .*Missed “pen” .*\(stopped before the copy was stored\). Restarted/,
  );
  await lab.close();
});

it('names the removal that made a dead newcomer a replica (rule 33)', { tags: 'long' }, async () => {
  const lab = await create({ ...orderedRing(5), hintedHandoff: false }, { seed: 3 });
  await lab.put('k', 'placed', { via: 'n1' });
  await lab.kill('n2');
  await lab.addNode({ id: 'n6', tokens: [25] });
  await lab.runFor(12);
  await lab.kill('n6');
  await lab.runFor(15_000);
  // The second removal appoints a claimant, which cannot drop the join.
  await Promise.all([lab.removeNode('n6'), lab.removeNode('n6')]);
  await lab.runFor(60_000);

  expect(await lab.get('k', { via: 'n1' })).toMatchObject({ outcome: 'failed' });
  const answer = whyRequest(lab.trace, requestId('r2'));
  expect(answer && answerLines(answer).join(' ')).toMatch(/Became\s+a\s+replica\s+without\s+its\s+data/);
  await lab.close();
});
