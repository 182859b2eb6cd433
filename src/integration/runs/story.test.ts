// The sentences that the story gives for typical situations on a real cluster.
import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { runPlan } from '#simulator/swarm/run-plan.ts';
import { savedPlan } from '#simulator/swarm/testing/saved-plans.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';

/** Writes cart = pen, which n2, n1 and n5 store, and returns the sentences for what `play` does next. */
async function narrate(
  play: (lab: ObservableLab) => Promise<unknown>,
  { settings = {}, ...focus }: { settings?: SettingsInput; view?: string; key?: string } = {},
): Promise<string[]> {
  const lab = await create(settings, { seed: 1 });
  await lab.client('phone').put('cart', 'pen');
  await lab.runFor(300);
  const from = lab.trace.length;
  await play(lab);
  const beats = beatsOf(lab.events(), focus);
  await lab.close();
  return beats.filter(({ index }) => index > from).map(({ text }) => text);
}

it('tells a hinted handoff from the crash to the deleted hint', async () => {
  const story = await narrate(async (lab) => {
    await lab.kill('n5');
    await lab.client('phone').put('cart', 'pen, cup');
    await lab.runFor(200);
    await lab.start('n5');
    await lab.runFor(2000);
  });
  expect(story).toMatchInlineSnapshot(`
    [
      "n5 crashes.",
      "phone asks n2 to put cart = “pen, cup”.",
      "phone wrote “pen” itself, so “pen, cup” replaces it.",
      "n2 stores “pen, cup” and sends it to n1 and n5. It needs W=2 copies stored.",
      "n2’s write does not reach n5, because n5 is down.",
      "n2 and n1 have acknowledged (W=2), so n2 tells phone that the put succeeded.",
      "The write succeeded, but every replica needs it. n5 has not responded, so n2 sends n3 a hint.",
      "n3 keeps “pen, cup” as a hint, to deliver it to n5 later.",
      "n5 restarts.",
      "n5 replays its write-ahead log from disk to rebuild its memtable.",
      "n3 can reach n5, so it hands over the hint that it kept: “pen, cup”.",
      "From the hint, n5 now has “pen, cup” in place of “pen”.",
      "n5 has acknowledged the hint, so n3 deletes it.",
    ]
  `);
});

it('explains a stale read by its quorums, and the read repair that follows', async () => {
  const story = await narrate(async (lab) => {
    await lab.kill('n5');
    await lab.client('phone').put('cart', 'ink', { w: 1 });
    await lab.runFor(200);
    await lab.start('n5');
    await lab.client('laptop').get('cart', { via: 'n5', r: 1 });
    await lab.runFor(50);
  });
  expect(story.slice(story.indexOf('laptop asks n5 to get cart.'))).toMatchInlineSnapshot(`
    [
      "laptop asks n5 to get cart.",
      "n5 asks n2 and n1 for their values of cart.",
      "With R=1, n5 returns “pen” to laptop. That is stale: “ink” was already acknowledged.",
      "That write waited only for n2 (W=1) and this read only for n5 (R=1): no overlap.",
      "The read found that n5 is stale, with only “pen”, so n5 updates itself (read repair).",
      "From read repair, n5 now has “ink” in place of “pen”.",
    ]
  `);
});

it.each([
  ['last-write-wins', 'has a losing version', true],
  ['siblings', 'each lack a sibling', false],
] as const)('with %s, read repair does not call a concurrent write stale', async (conflicts, finding, isDiscarded) => {
  const story = await narrate(
    async (lab) => {
      await lab.partition([['n1']]);
      await lab.client('laptop').put('cart', 'ink', { via: 'n1', w: 1 });
      await lab.runFor(300);
      await lab.client('phone').put('cart', 'cup', { via: 'n2' });
      await lab.runFor(300);
      await lab.heal();
      await lab.kill('n5');
      await lab.client('phone').get('cart', { via: 'n2' });
      await lab.runFor(300);
    },
    { settings: { conflicts, hintedHandoff: false, antiEntropy: false } },
  );
  expect(story).toContainEqual(expect.stringContaining(finding));
  expect(story.filter((text) => text.includes('stale'))).toEqual([]);
  expect(story.some((text) => text.startsWith('Last-write-wins discards laptop’s acknowledged'))).toBe(isDiscarded);
});

it('counts the sides of a three-way partition', async () => {
  const story = await narrate((lab) => lab.partition([['n1', 'n3'], ['n2']]));
  expect(story).toContain('The network splits into 3 sides that cannot reach each other.');
});

it('explains siblings once, however many replicas receive them', async () => {
  const story = await narrate(async (lab) => {
    await lab.client('laptop').get('cart');
    await lab.partition([['n1', 'n2']]);
    await lab.client('phone').put('cart', ['pen', 'ink'], { via: 'n1' });
    await lab.client('laptop').put('cart', ['pen', 'cup'], { via: 'n5' });
    await lab.runFor(300);
    await lab.heal();
    await lab.runFor(30_000);
  });
  expect(story.filter((text) => text.includes(' stores '))).toHaveLength(2); // a retry on a fallback is no new write
  expect(story.filter((text) => /network|siblings|neither/.test(text))).toMatchInlineSnapshot(`
    [
      "The network splits: n1 and n2 cannot reach n3, n4 and n5.",
      "The network heals: no link is cut any more.",
      "n1 now has “pen, ink” and “pen, cup”. It keeps both as siblings.",
      "laptop wrote “pen, cup” without having read “pen, ink”, so neither replaces the other.",
    ]
  `);
});

it('says why the value that anti-entropy brings replaces the old one', { tags: 'long' }, async () => {
  const play = async (lab: ObservableLab) => {
    await lab.kill('n5');
    await lab.client('phone').put('cart', 'ink');
    await lab.runFor(1000);
    await lab.start('n5');
    await lab.runFor(10_000);
  };
  const story = await narrate(play, { settings: { hintedHandoff: false, antiEntropyIntervalMs: 100 } });
  expect(story).toContain('n5 was down and missed the write of “ink”, which now replaces “pen”.');
});

it('tells how a Merkle comparison narrows down a missed write, and what that saves', async () => {
  const play = async (lab: ObservableLab) => {
    await Promise.all(Array.from({ length: 10 }, (_, i) => lab.put(`key${i}`, 'x'.repeat(400))));
    await lab.runFor(1000);
    await lab.partition([['n3']]);
    await lab.client('phone').put('cart', 'ink', { via: 'n1' });
    await lab.runFor(1000);
    await lab.heal();
    await lab.runFor(10_000);
  };
  const story = await narrate(play, { settings: { nodes: 3, merkleBuckets: 4 }, view: 'merkle' });
  expect(story.slice(story.indexOf('The network heals: no link is cut any more.') + 1)).toMatchInlineSnapshot(`
    [
      "n2 and n3 compare Merkle root hashes, which summarise the keys they share. The hashes differ, so some key differs.",
      "Level 1: they split the keys into two groups, and skip the group whose hashes match.",
      "Level 2: one bucket, the smallest group, differs, so they compare its keys.",
      "n2 and n3 find that only cart differs, so they exchange just that key.",
      "n3 was cut off and missed the write of “ink”, which now replaces “pen”.",
      "n2 and n3 made 1 repair by comparing 5 hashes: 747 B sent, instead of all 4.2 KiB.",
    ]
  `);
});

it('follows one round of a rebuild, and summarises the others', { tags: 'long' }, async () => {
  const story = await narrate(async (lab) => {
    await Promise.all(Array.from({ length: 200 }, (_, i) => lab.put(`key${i}`, i)));
    await lab.runFor(1000);
    await lab.wipe('n1');
    await lab.runFor(10_000);
  });
  expect(story.filter((text) => text.includes(' find that '))).toEqual([
    expect.stringContaining('several keys differ'),
  ]);
  expect(story).toContainEqual(expect.stringMatching(/Merkle comparisons repair keys in the background/));
});

it('gives a beat of failure detection no message that a partition stops', async () => {
  const lab = await create({ gossipIntervalMs: 100, suspectAfterMs: 500 }, { seed: 1 });
  await lab.partition([['n1', 'n2']]);
  await lab.runFor(1500);
  const beats = beatsOf(lab.events()).filter(({ topic }) => topic === 'failure-detection');
  const lost = lab.events().flatMap((event) => (event.kind === 'MessageLost' ? event.id : []));
  await lab.close();
  expect(beats.find(({ kind }) => kind === 'marked-down')?.messages.length).toBeGreaterThan(0);
  expect(beats.flatMap(({ messages }) => messages).filter((id) => lost.includes(id))).toEqual([]);
});

it('does not say that a finished read lacks a fallback', async () => {
  const story = await narrate(async (lab) => {
    await lab.kill('n5');
    await lab.get('cart');
    await lab.runFor(300);
  });
  expect(story).toContain('n5 has not responded in 100 ms, but the read already has its result.');
});

it('does not count a read from every node against R', async () => {
  const story = await narrate((lab) => lab.get('cart', { all: true }));
  expect(story.filter((text) => text.endsWith('this read waits for every node.'))).toHaveLength(5);
  expect(story.join(' ')).not.toContain('needed');
});

it('tells an unknown outcome from a rejection', async () => {
  const play = async (lab: ObservableLab) => {
    await lab.partition([['n5']]);
    await lab.put('cart', 'ink', { via: 'n5' });
    await lab.runFor(10_000);
    await lab.put('cart', 'cup', { via: 'n5' });
  };
  const outcomes = (story: string[]) => story.filter((text) => text.includes('client’s'));
  expect(outcomes(await narrate(play))).toMatchInlineSnapshot(`
    [
      "The client’s put may or may not take effect: 1 of 2 required replicas acknowledged.",
      "The client’s put fails: it needed 2 replicas, and only n5 seemed up.",
    ]
  `);
  expect(outcomes(await narrate(play, { settings: { consistency: 'cp' } }))).toMatchInlineSnapshot(`
    [
      "The client’s put fails: it reached 1 of the 2 replicas that its quorum needs.",
      "The client’s put fails: it needed 2 replicas, and only n5 seemed up.",
    ]
  `);
});

it('explains a request through a node that is down', async () => {
  const story = await narrate(async (lab) => {
    await lab.kill('n4');
    await lab.client('phone').get('cart', { via: 'n4' });
  });
  expect(story).toEqual(['n4 crashes.', 'phone tries to get cart.', 'phone’s get fails: n4 is down.']);
});

it('gives a third routine put only its replacement and outcome, and a request after a fault every beat', async () => {
  const story = await narrate(async (lab) => {
    await lab.client('phone').put('cart', 'ink');
    await lab.client('phone').put('cart', 'cup');
    await lab.kill('n4');
    await lab.client('phone').put('cart', 'mug');
  });
  expect(story).toMatchInlineSnapshot(`
    [
      "phone asks n2 to put cart = “ink”.",
      "phone wrote “pen” itself, so “ink” replaces it.",
      "n2 stores “ink” and sends it to n1 and n5. It needs W=2 copies stored.",
      "n2 and n1 have acknowledged (W=2), so n2 tells phone that the put succeeded, without waiting for n5.",
      "phone wrote “ink” itself, so “cup” replaces it.",
      "n2 and n1 acknowledge phone’s put cart = “cup”.",
      "n4 crashes.",
      "phone asks n2 to put cart = “mug”.",
      "phone wrote “cup” itself, so “mug” replaces it.",
      "n2 stores “mug” and sends it to n1 and n5. It needs W=2 copies stored.",
      "n2 and n5 have acknowledged (W=2), so n2 tells phone that the put succeeded, without waiting for n1.",
    ]
  `);
});

it('follows the selected key among many requests and summarises the others', async () => {
  const play = (lab: ObservableLab) => Promise.all([...'abcdefghijkl'].map((key) => lab.put(key, key)));
  const story = await narrate(play, { key: 'f' });
  expect(story.filter((text) => /asks .* to put/.test(text))).toContainEqual(expect.stringContaining('put f = “f”'));
  expect(story).toContain('10 other requests succeed.');
});

it('states one total for the keys that a join moves', async () => {
  let moved = 0;
  const story = await narrate(async (lab) => {
    await Promise.all(Array.from({ length: 40 }, (_, i) => lab.put(`key${i}`, i)));
    await lab.addNode();
    await lab.runFor(2000);
    moved = new Set(lab.events({ node: 'n6' }).flatMap((event) => (event.kind === 'VersionStored' ? event.key : [])))
      .size;
  });
  expect(story).toContainEqual(
    expect.stringMatching(/^n\d hands key\d+ to the next 3 range owners clockwise, now .*n6.* and then deletes/),
  );
  expect(story).toContain('The current owners send n6 only the keys in its new ranges, if there are any.');
  expect(story).toContain(`n6 has the keys of its ranges, and has joined the ring. In all, ${moved} keys were copied.`);
});

it('says that a join waits only if it is blocked', { tags: 'long' }, async () => {
  let briefWaits = 0;
  // The claimant reports a wait only if its periodic check falls into the join.
  for (let ms = 0; ms < 1000 && briefWaits === 0; ms += 40) {
    const story = await narrate(async (lab) => {
      await lab.runFor(ms);
      await lab.addNode();
      await lab.runFor(1000);
      briefWaits += lab.events({ kind: 'RingChangeWaits' }).length;
    });
    expect(story.filter((text) => text.includes('waits'))).toEqual([]);
  }
  expect(briefWaits).toBeGreaterThan(0);
  const blocked = await narrate(async (lab) => {
    for (const node of ['n3', 'n4', 'n5']) await lab.kill(node);
    await lab.addNode();
    await lab.runFor(3000);
  });
  expect(blocked).toContainEqual(expect.stringMatching(/^The ring change waits: a majority must adopt/));
});

it('narrates gossip and flushes only in their own views', { tags: 'long' }, async () => {
  const play = async (lab: ObservableLab) => {
    for (let i = 0; i < 60; i++) await lab.put(`key${i}`, 'x'.repeat(1500));
    await lab.runFor(5000);
  };
  const has = (story: string[]) =>
    [/heartbeat/, /flushes/, /has merged/].map((words) => story.some((text) => words.test(text)));
  const settings = { nodes: 3, memtableBytes: 8192 };
  expect(has(await narrate(play, { settings }))).toEqual([false, false, false]);
  expect(has(await narrate(play, { settings, view: 'gossip' }))).toEqual([true, false, false]);
  expect(has(await narrate(play, { settings, view: 'storage' }))).toEqual([false, true, true]);
});

it('keeps to 20 words with long keys and values', async () => {
  const words = 'a b c d e f g h i j k l m n o p q r s t u v w x y z';
  const story = await narrate(async (lab) => {
    await lab.put(words, words);
    await lab.put(words, `${words} z`);
    await lab.get(words);
  });
  expect(story.length).toBeGreaterThan(8);
  expect(story.filter((text) => text.split(' ').length > 20)).toEqual([]);
});

it('finishes the sentence when a read repairs all three replicas', async () => {
  const story = await narrate(
    async (lab) => {
      await lab.partition([['n1'], ['n2']]);
      for (const via of ['n1', 'n2', 'n5']) await lab.client(`client of ${via}`).put('cart', via, { via });
      await lab.runFor(500);
      await lab.heal();
      await lab.get('cart', { via: 'n1' });
      await lab.runFor(200);
    },
    { settings: { w: 1, hintedHandoff: false, antiEntropy: false } },
  );
  expect(story.filter((text) => text.includes('(read repair)'))).toEqual([
    expect.stringMatching(/sends them 4 siblings \(read repair\)\.$/),
  ]);
});

it('tells why a disk crashed its node, and the return of a value whose purge that crash left untraced', () => {
  const story = beatsOf(runPlan(savedPlan('seed-52020685')).events, { key: 'purged 0' }).map(({ text }) => text);
  expect(story).toContain('n3 crashes: the disk could not be written.');
  expect(story).toContain(
    'The deleted “old 0” returns as the value of purged 0 from n5, because its tombstone was lost.',
  );
});

it('says that a request waits at a paused node', async () => {
  const story = await narrate(async (lab) => {
    await lab.pauseNode('n2');
    const put = lab.put('cart', 'cup', { via: 'n2' });
    await lab.runFor(100);
    await lab.resumeNode('n2');
    await put;
  });
  expect(story[1]).toBe('The put of cart gets no response, because n2 is paused. It waits until n2 resumes.');
});

it('keeps the order of disks that are wiped one after another while the clock is stopped', async () => {
  const story = await narrate(async (lab) => {
    for (const node of ['n1', 'n2']) await lab.wipe(node);
  });
  expect(story.slice(0, 4)).toEqual([
    'n1 crashes.',
    'n1’s disk is wiped, so it loses everything that it stored.',
    'n1 restarts with an empty disk.',
    'n2 crashes.',
  ]);
});

it('does not tell of a flush between a crash and the replay of the log', async () => {
  const play = async (lab: ObservableLab) => {
    while (lab.view('storage').get(nodeId('n1'))?.immutable === undefined) await lab.put('big', 'x'.repeat(9000));
    await lab.kill('n1');
    await lab.runFor(100);
    await lab.start('n1');
    await lab.runFor(100);
    expect(lab.events({ kind: 'TableWritten' })).toHaveLength(1);
  };
  const settings = { nodes: 1, n: 1, r: 1, w: 1, memtableBytes: 16_384, conflicts: 'last-write-wins' } as const;
  const story = (await narrate(play, { settings, view: 'storage' })).join('\n');

  expect(story).toContain('n1 replays its write-ahead log');
  expect(story).not.toContain('flushes');
});
