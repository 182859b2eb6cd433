// The story and the slides of a recorded lecture, and the counts of a rebuild.
// @module-tag long

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { assert, expect, it } from 'vitest';
import { STAGES } from '#base/view-names.ts';
import { planDeck } from '#laboratory/slides/deck.ts';
import { captionsIn } from '#laboratory/slides/scenes.ts';
import { lineTitle } from '#laboratory/story/line-titles.ts';
import { storyLines } from '#laboratory/story/story-lines.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { parseRun } from '#simulator/lab/runs/run-file.ts';
import { decodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { keyMoments } from '#simulator/trace/story/key-moments.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';

/** With a `stage`, the run shows that view throughout. */
async function openLecture(path: string, stage?: string) {
  const bytes = readFileSync(new URL(`../fixtures/${path}`, import.meta.url));
  const text = (path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString();
  const run = decodeRunLink(text) ?? parseRun(text);
  const lab = await replay(run);
  const deck = await planDeck(stage ? { ...run, shown: { stage } } : run, lab, { narratedKey: run.shown?.key });

  const isTicked = (slide: unknown) => deck.defaults.some((each) => each === slide);
  const ticked = deck.scenes.filter(({ slides }) =>
    slides.some((slide) => isTicked(slide) && deck.stageOf(slide) !== 'traffic'),
  );
  expect(ticked.filter(({ keySlide }) => !isTicked(keySlide)).map(({ name }) => name)).toEqual([]);
  return { lab, ...deck };
}

it('an improvised lecture makes its argument in at most 25 slides', async () => {
  const { lab, defaults, pagesOf } = await openLecture('story/seat-lecture-link.txt');
  const argument = [
    'laptop gets D1',
    'The network splits',
    'laptop’s put succeeds',
    'phone has not seen D2',
    'phone’s put succeeds',
    'D2 and D3 conflict',
    'The network heals',
    'descends from',
    'n3 crashes',
    'n2 keeps D2 as a hint',
    'n2 hands its hint to n3',
    'n4’s disk is wiped',
    'anti-entropy updates n4',
    'Only \\S+ has siblings',
  ];

  expect(pagesOf(defaults).length).toBeLessThanOrEqual(25);
  expect(defaults.map(({ text }) => text).join(' ')).toMatch(new RegExp(argument.join('.*')));
  await lab.close();
});

it('each default slide has a view that draws its caption, and no two in a row have one picture', async () => {
  const { lab, defaults, pagesOf } = await openLecture('story/order-lecture-link.txt');
  const pages = pagesOf(defaults);
  const pictures = pages
    .map(({ stage, figure, subject, text }) => `${stage} ${figure} ${subject.key}: ${text}`)
    .join('\n');

  // The Merkle view was open during the last partition, and stock:lamp was put just before the first crash.
  expect(pictures).toMatch(/^ring \w+ \S+ The network splits: n2 and n3/m);
  expect(pictures).toMatch(/^ring ring order:1042: n2 crashes/m);
  expect(pictures).not.toContain('stock:lamp');
  expect(pictures).toMatch(/^ring merkle order:1042: Comparing Merkle trees/m);
  expect(pictures).toMatch(/puts “9 in stock”.*missed the write of “9 in stock”/s);
  expect(pictures).not.toMatch(/other request|sample key/);

  expect(pictures).toContain('so phone’s put succeeds. Both sides have now accepted');
  expect(pictures).toContain('n2 restarts. n2 replays its write-ahead log');
  await lab.close();
});

it('slides that keep one view skip the captions that it cannot draw', async () => {
  const { lab, slides, stageOf } = await openLecture('story/order-lecture-link.txt', 'merkle');
  expect(new Set(captionsIn(slides).map(({ topic }) => topic))).toEqual(new Set(['anti-entropy']));
  expect(slides.filter((slide) => slide.kind === 'caption' && stageOf(slide) !== 'merkle')).toEqual([]);
  await lab.close();
});

it('a hint that the quorum did not need is named before its delivery', async () => {
  const lab = await create({}, { seed: 77 });
  await lab.kill('n3');
  await lab.runFor(8000);
  for (let nights = 1; nights <= 4; nights++) await lab.put('room:204', nights);

  const moments = keyMoments(beatsOf(lab.events()), lab.view('requests').recent);
  expect(moments.map(({ text }) => text).join('\n')).toMatch(/put succeeds\. n2 keeps .+ as a hint for n3\./);
  await lab.close();
});

it('a default deck has each view with a finding, each period of traffic once, the finished merge', async () => {
  const { lab, defaults, scenes, stageOf } = await openLecture('released/490dd679/runs/lecture.json');
  const textsIn = (stage: string) => defaults.filter((slide) => stageOf(slide) === stage).map(({ text }) => text);

  expect(STAGES.filter((stage) => textsIn(stage).length === 0)).toEqual(['messages']);
  expect(textsIn('traffic')).toEqual([
    'With no fault, all 757 requests succeeded.',
    'During the partition, 78 of 191 reads were stale.',
  ]);
  expect(textsIn('merkle').at(-1)).toContain('made 1 repair');
  expect(textsIn('storage')[0]).toContain('flushes its full memtable');
  expect(defaults.map(({ text }) => text).join()).toMatch(
    /acknowledge D1.*D2 does not replace D1.*n5 now has D1 and D2/,
  );

  const onRing = textsIn('ring');
  expect(onRing).toContain('n5 restarts with a wiped disk.');
  expect(onRing[onRing.findIndex((text) => text.startsWith('The network splits')) - 1]).toMatch(/laptop/);
  expect(defaults.at(-2)?.text).toMatch(/^The network heals/);
  expect(scenes.map(({ action }) => action)).toEqual(
    expect.arrayContaining(['n4 gossips', 'The Messages view', 'The Merkle view']),
  );

  const merge = defaults.find((slide) => slide.kind === 'versions' && slide.isMerge);
  assert(merge?.kind === 'versions');
  const holders = lab.trace.atIndex(merge.beat.index).versions.get(merge.key)?.holders.values() ?? [];
  expect([...holders].flatMap(({ holds }) => holds)).toEqual(['n3:2', 'n3:2', 'n3:2']);

  const moments = keyMoments(beatsOf(lab.events({ to: 111e6 })), new Map());
  expect(moments.at(-2)?.text).toMatch(/^n2 and n3 acknowledge D2/);
  await lab.close();
});

it('a lecture has named scenes, a short default deck, and a line for each change of the ring', async () => {
  const { lab, slides, scenes, defaults: deck } = await openLecture('story/lecture-run.json.gz');
  expect(scenes.map(({ name }) => name)).toEqual(
    expect.arrayContaining([
      'laptop gets price:tea: a stale read',
      'phone puts user:42: a concurrent write',
      'n5 restarts with a wiped disk: anti-entropy repairs it',
    ]),
  );

  const text = deck.map((slide) => slide.text).join('\n');
  expect(deck).toHaveLength(51);
  expect(text.match(/^Level \d/gm)).toEqual(['Level 1', 'Level 6']);
  expect(text).toContain('D4 “city: Paris, plan: pro, …” descends from D2 “city: London, plan: pro, …” and D3');
  expect(text).toContain('n2 and n5 find that only seat:12A differs');
  expect(text).not.toMatch(/no longer hear|Grace|bag|pen\b/);

  const titles = storyLines(captionsIn(slides), lab.view('requests').recent).map(({ beats }) => lineTitle(beats));
  expect(titles.filter((title) => title.startsWith('Ring'))).toEqual(['Ring change: add n6', 'Ring change: remove n3']);
  await lab.close();
});

it.each([4, 64])('the story counts every round of a rebuild with %i buckets', async (merkleBuckets) => {
  const lab = await create({ merkleBuckets });
  for (let i = 1; i <= 40; i++) await lab.put(`user:${i}`, i, { w: 3 });
  await lab.wipe('n1');
  await lab.runFor(10_000);

  const rounds = [...lab.view('merkle').differed.values()].filter(
    (round) => round.repairedHere + round.repairedThere > 0,
  );
  const counts = beatsOf(lab.events()).flatMap(({ statement }) =>
    statement.kind === 'summarised' && statement.what === 'repairs' ? statement.count : [],
  );
  expect(rounds.length).toBeGreaterThan(2);
  expect(counts).toEqual([rounds.length]);
  await lab.close();
});
