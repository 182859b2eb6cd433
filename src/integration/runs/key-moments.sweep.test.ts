// Key moments are few, and a replay has those of the live run. The referee checks that they are true.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { sweep } from '#base/testing/sweep.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { parseScript, runScript } from '#simulator/lab/scripts/script.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { FILL_CLIENT, SMALL_PRINT } from '#simulator/trace/facts/sample-writes.ts';
import { keyMoments } from '#simulator/trace/story/key-moments.ts';
import { isOutcome } from '#simulator/trace/story/step-kinds.ts';
import { beatsOf, Story } from '#simulator/trace/story/story.ts';
import { PRESETS, playRandomHistory } from '../testing/random-history';

const momentsOf = (lab: ObservableLab) => keyMoments(beatsOf(lab.events()), lab.view('requests').recent);

async function textsOf(act: (lab: ObservableLab) => Promise<unknown>, config = {}) {
  const lab = await create(config, { seed: 1 });
  await act(lab);
  await lab.runFor(1500);
  const texts = momentsOf(lab).map(({ text }) => text);
  await lab.close();
  return texts;
}

it('tells a partition, two writes and a merge in 18 captions', async () => {
  const { script } = parseScript(readFileSync(new URL('../fixtures/story/cart.json', import.meta.url), 'utf8'));
  const lab = await create(script.config as object, { seed: script.seed as number });
  await runScript(lab, script);

  expect(momentsOf(lab).map(({ text }) => text)).toEqual([
    'phone puts cart:alice = “pen”. n1 stores it, and sends it to n3 and n4.',
    'n1 and n4 acknowledge “pen” (W=2), so phone’s put succeeds without waiting for n3.',
    'laptop asks for cart:alice. n3 asks n1 and n4 for their values.',
    'n3 and n4 respond (R=2), so laptop gets “pen”.',
    'The network splits: n1 and n2 cannot reach n3, n4 and n5.',
    'phone puts “pen, ink”. n1 stores it, but cannot reach n3 or n4.',
    'n2 keeps “pen, ink” as a hint for n3. That makes 2 acknowledgements (W=2), so phone’s put succeeds.',
    'laptop has not seen “pen, ink”, so its put of “pen, cup” through n3 does not replace it.',
    'n3 and n4 acknowledge “pen, cup” (W=2), so laptop’s put succeeds.',
    'Both sides have now accepted a write to cart:alice, so “pen, ink” and “pen, cup” conflict.',
    'The network heals: no link is cut any more.',
    'n2 can reach n3, and hands over its hint. n3 keeps “pen, ink” and “pen, cup” as siblings.',
    'n5 hands its hint to n1, which keeps “pen, ink” and “pen, cup” as siblings.',
    'laptop asks for cart:alice. n3 asks n1 and n4 for their values.',
    'n3 returns both “pen, ink” and “pen, cup” to laptop, which must merge these siblings.',
    'The get found n4 behind, so read repair updates it to “pen, ink” and “pen, cup”.',
    'laptop has seen “pen, ink” and “pen, cup”, so its put of “pen, ink, cup” through n3 replaces both.',
    'n3 and n1 acknowledge “pen, ink, cup” (W=2), so laptop’s put succeeds.',
  ]);
  await lab.close();
});

it.each([
  ['each side has acknowledged a write', {}, 'n3', 1],
  ['both writes were on one side', {}, 'n1', 0],
  ['the first write missed its quorum', { hintedHandoff: false }, 'n3', 0],
])('reports a conflict of two sides only if there is one: %s', async (_, config, via, count) => {
  const texts = await textsOf(async (lab) => {
    await lab.partition([['n1', 'n2']]);
    await lab.client('phone').put('cart:alice', 'ink', { via: 'n1' });
    await lab.client('laptop').put('cart:alice', 'cup', { via });
  }, config);
  expect(texts.filter((text) => text.startsWith('Both sides'))).toHaveLength(count);
});

it('ends with the outcome of a read, although a replica times out after it', async () => {
  const texts = await textsOf(async (lab) => {
    await lab.put('cart:alice', 'pen', { w: 3 });
    await lab.kill('n3');
    await lab.client('phone').get('cart:alice');
  });
  expect(texts.at(-1)).toBe('n1 and n4 respond (R=2), so phone gets “pen”.');
});

it('names every hint that counts, and the delivery of a hint that changes nothing', async () => {
  const texts = await textsOf(async (lab) => {
    for (const node of ['n3', 'n4']) await lab.kill(node);
    await lab.client('phone').put('cart:alice', 'pen', { w: 3 });
    await lab.start('n3');
    await lab.client('phone').put('cart:alice', 'ink');
  });
  expect(texts).toContain(
    'n2 and n5 keep “pen” as hints for n3 and n4. That makes 3 acknowledgements (W=3), so phone’s put succeeds.',
  );
  expect(texts).toContain('n3 has acknowledged the hint, so n2 deletes it.');
});

it('has one caption for all the writes that fill a memtable', async () => {
  const texts = await textsOf(async (lab) => {
    for (const key of ['bag', 'tea', 'cup'])
      await lab.client(FILL_CLIENT).put(key, `10 €, ${SMALL_PRINT}`, { via: 'n1' });
  });
  expect(texts).toEqual(['Large sample values are written to n1, to fill its memtable.']);
});

it('narrates a user’s client that is called filler, and a get from all replicas', async () => {
  const texts = await textsOf(async (lab) => {
    await lab.client(FILL_CLIENT).put('mug', '10 €');
    await lab.client('phone').get('mug', { all: true });
  });
  expect(texts.join('\n')).toMatch(/^filler puts .*\n.*succeeds.*\nphone asks for mug.*\n.*“10 €”/);
});

it('names both steps of a forwarded put in one caption, until that is routine', async () => {
  const texts = await textsOf(async (lab) => {
    for (const value of ['pen', 'a b c d e f g h i j k l', 'cup'])
      await lab.client('phone').put('cart:alice', value, { via: 'n2' });
  });
  expect(texts).toEqual([
    'n2 is not a replica of cart:alice, so it forwards phone’s put to n1, which stores it and sends it to n3 and n4.',
    expect.stringMatching(/acknowledge “pen” \(W=2\), so phone’s put succeeds/),
    'n2 is not a replica, so it forwards phone’s put to n1, which stores it and sends it to n3 and n4.',
    expect.stringMatching(/acknowledge D2 \(W=2\), so phone’s put succeeds/),
    expect.stringMatching(/^n2 forwards phone’s put cart:alice = “cup” to n1\. n1.* acknowledge it\.$/),
  ]);
});

it('does not call a secondary that forwards a put no replica', async () => {
  const texts = await textsOf((lab) => lab.client('phone').put('cart:alice', 'pen', { via: 'n3' }), {
    replication: 'primary-secondary',
  });
  expect(texts[0]).toBe('n3 forwards phone’s put of cart:alice to n1, which stores it and sends it to n3 and n4.');
});

it('says why a forwarded cp write ends unknown', async () => {
  const texts = await textsOf(
    async (lab) => {
      await lab.kill('n1');
      await lab.client('phone').put('cart:alice', 'pen', { via: 'n2' });
    },
    { consistency: 'cp' },
  );
  expect(texts).toContain('n2 is not a replica of cart:alice, so it forwards phone’s put to n1, which is down.');
  expect(texts).toContain(
    'phone’s put may or may not take effect: n1 did not confirm the forwarded write, and cp cannot safely retry.',
  );
});

it('samples the gossip of every node in turn', async () => {
  const lab = await create();
  await lab.runFor(20_000);
  const samples = beatsOf(lab.events(), { view: 'gossip' }).filter(({ kind }) => kind === 'gossip-sent');
  expect(new Set(samples.map(({ nodes }) => nodes[0])).size).toBe(5);
  await lab.close();
});

it('explains a node’s new actor ID with the clock in which it appears', async () => {
  const lab = await create();
  await lab.wipe('n1');
  await lab.runFor(3000);
  await lab.put('cart:alice', 'pen', { via: 'n1' });
  expect(
    beatsOf(lab.events())
      .map(({ detail }) => detail)
      .join(),
  ).toMatch(/\[(n1~\d+):1\].* \1 is n1 after it lost data/);
  await lab.close();
});

it.each(['ap', 'cp'] as const)(
  'in a random %s run, a request has one to three moments, and those that were shown live stay',
  { tags: 'long' },
  async (consistency) => {
    // With the fixed seed, a forwarded routine write is stored, and then times out.
    for (const seed of [...sweep({ whole: 16, sample: 1 }), 8_600_005]) {
      const lab = await create({ consistency }, { seed });
      await playRandomHistory(lab, seed, PRESETS[seed % 2 === 0 ? 'faults' : 'concurrent']);
      const { recent } = lab.view('requests');
      const steps = beatsOf(lab.events());
      const moments = keyMoments(steps, recent);

      const outcomes = steps.filter(isOutcome);
      expect(outcomes.length).toBeGreaterThan(5);
      for (const { request, id } of outcomes) {
        const own = moments.filter(
          (each) =>
            each.request === request && !['write-duplicated', 'siblings-explained'].includes(each.statement.kind),
        );
        const endsInConflict = own.at(-1)?.kind === 'conflict-accepted';
        expect(own.length, `${request} of seed ${seed}`).toBeLessThanOrEqual(endsInConflict ? 4 : 3);
        expect(own.map((each) => each.id)).toContain(id);
      }

      // A routine request's one caption replaces those that it had while it was running.
      const routine = new Set(
        outcomes.flatMap(({ statement, request }) => (statement.kind.startsWith('routine') ? request : [])),
      );
      const live = new Story();
      const shown = new Set<number>();
      for (const [index, event] of lab.events().entries()) {
        const next: LabEvent | undefined = lab.trace.eventAt(index + 1);
        const { revision } = live;
        live.add(event, index, next);
        if (next?.at === event.at || (live.revision === revision && !('request' in event))) continue;

        for (const { id, request, form } of keyMoments(live.beats(), lab.trace.at(event.at).requests.recent))
          if (form !== 'step' && !routine.has(request)) shown.add(id);
      }
      expect(
        [...shown].filter((id) => !moments.some((each) => each.id === id)),
        `seed ${seed}`,
      ).toEqual([]);
      await lab.close();
    }
  },
);

it('a ring change while every node is down is rejected in the name of no node', async () => {
  const lab = await create({ nodes: 4 });
  for (const node of lab.view('nodes').keys()) await lab.kill(node);
  await lab.removeNode('n4');
  await lab.runFor(100);

  const texts = beatsOf(lab.events()).map(({ text }) => text);
  expect(texts).toContain('The ring cannot change: every member is down or paused.');
  await lab.close();
});
