// @module-tag long
import { expect, it } from 'vitest';
import { currentNodes } from '#laboratory/context/nodes.ts';
import { subjectIn } from '#laboratory/playback/subject.ts';
import { Narrator } from '#laboratory/story/narrator.ts';
import { storyModel } from '#laboratory/story/story-model.ts';
import { messagesModel } from '#laboratory/views/messages/messages-model.ts';
import { recentKeys } from '#laboratory/views/network/scene/recent-keys.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { TRACE_LIMITS, TraceLog } from '#simulator/trace/log/trace-log.ts';

const KEYS = ['cart', 'seat', 'lamp'];

function momentOf(lab: ObservableLab, trace = lab.trace) {
  const view = trace.latest();
  const selection = subjectIn(view, { key: 'cart' });
  const place = { at: lab.now(), index: trace.length, caption: undefined };
  return { ...place, trace, view, selection, settings: lab.config, nodes: currentNodes(lab) };
}

it('keeps the user’s requests in the key tabs, in Story and in Messages after much traffic', async () => {
  const lab = await create();
  for (const key of KEYS) await lab.client('phone').put(key, { item: key });
  await lab.runFor(500);

  const screen = () => {
    const moment = momentOf(lab);
    const { lines } = storyModel(moment, { ...new Narrator(lab.trace).narrate(), isLive: true });
    const { headline, sequence } = messagesModel(moment, { steps: [], isBrief: true });
    return {
      tabs: recentKeys(moment.view, 'cart'),
      rows: lines.flatMap(({ request, mark }) => (request ? `${request.key} ${request.outcome} ${mark}` : [])),
      exchanges: [...moment.view.requests.own].map((request) => moment.view.requests.exchanges.get(request)?.length),
      headline,
      arrows: sequence.items.length,
    };
  };
  const before = screen();
  expect([before.rows.length, before.arrows > 4]).toEqual([3, true]);

  await lab.startLoad({ perSecond: 200, keys: 40, durationMs: 12_000, trace: 'all' });
  await lab.runFor(13_000);
  expect(lab.view('requests').recent.size).toBe(500);
  expect(lab.trace.length).toBeGreaterThan(60_000);
  expect(screen()).toEqual(before);

  const short = new TraceLog({ ...TRACE_LIMITS, events: 5000 });
  short.append(lab.events());
  const { isDropped, request, sequence } = messagesModel(momentOf(lab, short), { steps: [], isBrief: true });
  expect([isDropped, request?.outcome, sequence.items]).toEqual([true, 'ok', []]);
  await lab.close();
});

it('keeps only the latest hundred of them', async () => {
  const lab = await create({ nodes: 3 });
  for (let i = 1; i <= 120; i++) await lab.get(`key${i}`);
  await lab.startLoad({ perSecond: 500, keys: 40, durationMs: 1200, reads: 1, trace: 'all' });
  await lab.runFor(1500);

  const own = [...lab.view('requests').recent.values()].filter(({ key }) => key.startsWith('key'));
  expect([own.length, own[0]?.key]).toEqual([100, 'key21']);
  await lab.close();
});
