import { expect, it } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun, serialiseRun, type ViewChange } from '#simulator/lab/runs/run-file.ts';
import { keyOfCaption } from '../playback/narrated';
import { eventsBefore } from '../state/view-at';
import { Narrator } from './narrator';
import { viewOfBeat } from './recorded-views';

async function openLecture() {
  const lab = await create({ nodes: 3 });
  const { trace } = lab;
  const views: ViewChange[] = [{ at: labTime(0), stage: 'ring' }];
  const open = (stage: string) =>
    views.push({ stage, at: lab.now(), after: eventsBefore(trace, lab.now(), trace.length) });

  const moments = () => {
    const recording = { views, until: labTime(lab.now() + 1) };
    const captions = new Narrator(trace).narrate({ recording }).beats;
    return captions.map(
      (each) => `${viewOfBeat(views, each, trace)?.stage} ${each.kind} ${keyOfCaption(each, captions)}`,
    );
  };
  return { lab, views, open, moments };
}

it('gives each caption its key and its view, even if the view changed while the clock stood still', async () => {
  const { lab, open, moments } = await openLecture();
  await lab.put('cart', 'pen', { w: 3 });
  open('versions');
  open('messages');
  await lab.kill('n3');
  await lab.runFor(1);
  open('ring');
  await lab.put('bob', 'tea');

  expect(moments()).toEqual([
    'ring request-sent cart',
    'ring write-succeeded cart',
    'versions view-opened cart',
    'messages node-crashed cart',
    'ring request-sent bob',
    'ring write-succeeded bob',
  ]);
  await lab.close();
});

it('keeps a flush, and one round of gossip, through a long pause', { tags: 'long' }, async () => {
  const { lab, open, moments } = await openLecture();
  open('storage');
  await lab.flush('n1');
  open('gossip');
  await lab.runFor(1_500_000);

  const all = moments();
  expect(all).toContainEqual(expect.stringContaining('storage memtable-flushed'));
  const gossip = all.filter((moment) => moment.startsWith('gossip'));
  expect(gossip.map((moment) => moment.split(' ')[1])).toEqual(['gossip-sent', 'gossip-merged', 'gossip-continues']);
  await lab.close();
});

it('saves recorded views, which must be in order, with a chosen range or peer', async () => {
  const { lab, views, open } = await openLecture();
  await lab.runFor(10);
  open('gossip');
  const run = await captureRun(lab, 'Lecture', { fromStart: true });
  const withViews = (list: readonly ViewChange[]) => ({ ...run, shown: { views: list } });

  expect(parseRun(serialiseRun(withViews(views)))).toMatchObject({ trace: run.trace, shown: { views } });
  for (const choice of [{ peer: nodeId('n2') }, { range: 'n1,n2,n3', pair: [nodeId('n1'), nodeId('n3')] as const }]) {
    const chosen = withViews(views.map((view) => ({ ...view, ...choice })));
    expect(parseRun(serialiseRun(chosen)).shown).toEqual(chosen.shown);
  }
  expect(() => parseRun(serialiseRun(withViews(views.toReversed())))).toThrow('must be in order of time');
  await lab.close();
});
