import { expect, it } from 'vitest';
import type { RequestId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import { captionText } from '#simulator/trace/story/captioned-beat.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import { captionsOf, withBriefDetection } from './captions';
import { Narrator } from './narrator';

async function narrate(act: (lab: ObservableLab) => Promise<unknown>) {
  const lab = await create({}, { seed: 1 });
  await act(lab);
  const beats = beatsOf(lab.events(), { key: 'cart:alice' });
  const requests = lab.view('requests').recent;
  await lab.close();
  return { beats, requests, captions: captionsOf(beats, requests, undefined, 'every-step') };
}

async function putOnBothSides(lab: ObservableLab): Promise<void> {
  await lab.partition([['n1', 'n2']]);
  await lab.pause();
  void lab.client('phone').put('cart:alice', 'ink', { via: 'n1' });
  await lab.runFor(1);
  void lab.client('laptop').put('cart:alice', 'cup', { via: 'n3' });
  await lab.runFor(400);
}

it('names no story while there is only one', async () => {
  const { captions } = await narrate(async (lab) => {
    await lab.client('phone').put('cart', 'pen');
    await lab.runFor(500);
    await lab.client('laptop').get('cart');
  });
  expect(captions.length).toBeGreaterThan(5);
  expect(captions.flatMap(({ story }) => story ?? [])).toEqual([]);
});

/** The conflict is about both puts. */
const isAboutOnePut = ({ request, kind }: Beat) => request !== undefined && kind !== 'conflict-accepted';

it('names the client of each caption while two puts overlap', async () => {
  const { captions, requests } = await narrate(putOnBothSides);
  const steps = captions.filter((beat) => isAboutOnePut(beat) && beat.kind !== 'request-sent');
  expect(steps.length).toBeGreaterThan(8);
  for (const { story, request } of steps) expect(story).toContain(`${request && requests.get(request)?.client}’s put`);
  const outcomes = steps.filter(({ kind }) => kind === 'write-succeeded').map(({ story }) => story);
  expect(outcomes).toEqual(['laptop’s put of “cup”', 'phone’s put of “ink”']);
});

it('names the owner of each key moment while two puts overlap', async () => {
  const { beats, requests } = await narrate(putOnBothSides);
  const moments = captionsOf(beats, requests).filter(isAboutOnePut);
  expect(moments.length).toBeGreaterThan(4);
  for (const moment of moments)
    expect(captionText(moment)).toContain(requests.get(moment.request as RequestId)?.client);
});

it('gives a hint to the put that it holds, although both puts turn to that fallback', async () => {
  const { captions } = await narrate(putOnBothSides);
  const hints = captions.filter(({ kind }) => kind === 'hint-stored');
  expect(hints.map(({ story, nodes }) => `${story} ${nodes[0]}`)).toEqual(['phone’s put n2', 'laptop’s put n5']);
});

it('does not return to a finished put for its timeouts', async () => {
  const { beats, captions } = await narrate(putOnBothSides);
  const timedOut = (list: readonly Beat[]) =>
    list.flatMap(({ kind, request }) => (kind === 'timed-out' ? request : []));

  expect(timedOut(beats)).toContain('r2');
  expect(new Set(timedOut(captions))).toEqual(new Set(['r1'])); // phone is still waiting
});

it('narrates a hint’s retry only while no request is running', async () => {
  const { beats, requests, captions } = await narrate((lab) => putOnBothSides(lab).then(() => lab.runFor(2000)));
  const retries = (list: readonly Beat[]) => list.filter(({ kind }) => kind === 'hint-retried');
  const running = new Map([...requests].map(([id, request]) => [id, { ...request, answeredAt: undefined }]));

  expect(retries(captions)).not.toEqual([]);
  expect(retries(captionsOf(beats, running, undefined, 'every-step'))).toEqual([]);
});

it('names every recipient of a familiar put that a partition interrupts', async () => {
  const { captions } = await narrate(async (lab) => {
    for (const value of ['pen', 'cup']) await lab.client('phone').put('cart:alice', value);
    await lab.pause();
    void lab.client('phone').put('cart:alice', 'ink', { via: 'n1' });
    await lab.runFor(0.1);
    await lab.partition([['n1', 'n2']]);
    await lab.runFor(400);
  });
  expect(captions.findLast(({ kind }) => kind === 'write-stored')?.text).toContain('“ink” and sends it to n3 and n4');
});

it('names the client whose request waits at a paused node', async () => {
  const { captions } = await narrate(async (lab) => {
    await lab.pauseNode('n1');
    await lab.pause();
    void lab.client('phone').put('cart:alice', 'ink', { via: 'n1' });
    await lab.runFor(10);
    await lab.resumeNode('n1');
    await lab.runFor(200);
  });
  expect(captions[1]?.text).toMatch(/^phone’s put of cart:alice gets no response/);
  expect(captions[3]?.text).toBe('n1 now receives phone’s put cart:alice = “ink”, which waited while it was paused.');
});

it('narrates a third request of the selected key', async () => {
  const { captions } = await narrate((lab) =>
    Promise.all(['phone', 'laptop', 'tablet'].map((client) => lab.client(client).put('cart:alice', client))),
  );
  expect(captions.filter(({ kind }) => kind === 'write-succeeded')).toHaveLength(3);
});

it('tells a client’s two puts apart', async () => {
  const { captions } = await narrate(async (lab) => {
    await lab.kill('n3');
    for (const value of ['pen', 'ink']) await lab.client('phone').put('cart:alice', value);
    await lab.runFor(400);
  });
  const hints = captions.filter(({ kind }) => kind === 'hint-stored');
  expect(hints.find(({ request }) => request === 'r1')?.story).toBe('phone’s put of “pen”');
});

it('has one caption for detecting a partition and one for its end, unless Gossip is open', {
  tags: 'long',
}, async () => {
  const { beats, requests, captions } = await narrate(async (lab) => {
    await lab.partition([['n1', 'n2']]);
    await lab.runFor(9000);
    await lab.heal();
    await lab.runFor(5000);
  });
  const detection = (list: readonly Beat[]) =>
    list.filter(({ topic }) => topic === 'failure-detection').map(({ kind }) => kind);

  expect(detection(captions)).toEqual(['marked-down', 'seen-up']);
  expect(captions.find(({ kind }) => kind === 'marked-down')?.text).toMatch(/no longer hears? from n\d, so n\d marks/);
  expect(detection(captionsOf(beats, requests, 'gossip'))).toEqual(detection(beats));
  expect(detection(beats)).toContain('node-suspected');
});

it('says why a put replaces values, whether its client wrote them, read them or was sent them', async () => {
  const { captions } = await narrate(async (lab) => {
    await lab.kill('n5'); // no request is routine
    await lab.client('phone').put('cart:alice', 'pen');
    for (const value of ['cup', 'mug', 'tea']) await lab.client('laptop').put('cart:alice', value);
    await lab.client('phone').get('cart:alice');
    await lab.client('phone').put('cart:alice', 'ink');
  });
  expect(captions.flatMap(({ text }) => (text.includes(' replace') ? text : []))).toEqual([
    '“cup” does not replace “pen”: laptop sent it without a context (a record of what it has seen).',
    'laptop saw “pen” and “cup” in the response to its last put, so “mug” replaces both.',
    'laptop wrote “mug” itself, so “tea” replaces it.',
    'phone has read “tea”, so “ink” replaces it.',
  ]);
});

it('says that a hint brings a value that has already been replaced', async () => {
  const { captions } = await narrate(async (lab) => {
    await lab.kill('n3');
    await lab.client('phone').put('cart:alice', 'tea');
    await lab.runFor(200);
    await lab.kill('n2'); // which holds the hint
    await lab.kill('n5');
    await lab.client('phone').put('cart:alice', 'jam');
    await lab.runFor(500);
    await lab.start('n3');
    await lab.start('n2');
    await lab.runFor(2500);
  });
  expect(captions.map(({ text }) => text)).toContain(
    'n3 receives an outdated copy, “tea”: “jam” replaced it, but n3 lacks that write.',
  );
  expect(captions.find(({ kind }) => kind === 'hint-sent')?.text).toContain('a later write has replaced: “tea”');
});

it('names the concurrent value that a put leaves, and explains each conflict once', async () => {
  const { captions } = await narrate(async (lab) => {
    await lab.client('phone').put('cart:alice', 'pen');
    await lab.client('laptop').get('cart:alice');
    await lab.kill('n5'); // no request is routine
    await lab.client('phone').put('cart:alice', 'ink');
    await lab.client('laptop').put('cart:alice', 'cup');
    await lab.client('phone').get('cart:alice');
  });
  expect(captions.map(({ text }) => text)).toContain(
    'laptop has seen only the older “pen”, so “cup” does not replace the concurrent “ink”.',
  );
  expect(captions.filter(({ kind }) => kind === 'siblings-explained')).toHaveLength(1);
});

it('recalls the partition when its lost messages time out after it has healed', async () => {
  const { captions } = await narrate(async (lab) => {
    await lab.partition([['n1', 'n2']]);
    await lab.pause();
    void lab.client('phone').put('cart:alice', 'ink', { via: 'n1' });
    await lab.runFor(50);
    await lab.heal();
    await lab.runFor(200);
  });
  expect(captions.find(({ kind }) => kind === 'timed-out')?.text).toMatch(/^n3 and n4 were unreachable earlier/);
});

it('says why there is a hint for a node that has the write, or whose cut has healed', async () => {
  const hintsIfCutAfter = async (ms: number) => {
    const { captions } = await narrate(async (lab) => {
      await lab.pause();
      void lab.client('phone').put('cart:alice', 'ink', { via: 'n1' });
      await lab.runFor(ms);
      for (const node of ['n3', 'n4']) await lab.cut(ms === 0 ? 'n1' : node, ms === 0 ? node : 'n1', { oneWay: true });
      await lab.runFor(50);
      await lab.heal();
      await lab.runFor(200);
    });
    return captions.map(({ text }) => text);
  };

  expect(await hintsIfCutAfter(0)).toContain('n3 was unreachable earlier, so n2 keeps “ink” as a hint for it.');
  expect(await hintsIfCutAfter(1)).toContain(
    'n3 has “ink”, but the coordinator got no acknowledgement in time, so n2 keeps a hint.',
  );
});

it('explains the siblings of a client that did not wait for its first put', async () => {
  const { captions } = await narrate(async (lab) => {
    await lab.pause();
    await lab.pauseNode('n1');
    for (const value of ['pen', 'ink']) {
      void lab.client('phone').put('cart:alice', value, { via: 'n1' });
      await lab.runFor(10);
    }
    await lab.resumeNode('n1');
    await lab.runFor(200);
  });
  expect(captions.find(({ kind }) => kind === 'siblings-explained')?.text).toMatch(
    /^When phone sent “\w+”, it had no acknowledgement of “\w+”, so neither replaces the other\.$/,
  );
});

it('says why a get lacks a put that was sent just before it', async () => {
  const { captions } = await narrate(async (lab) => {
    await lab.client('phone').put('cart:alice', 'pen', { w: 3 });
    await lab.setLink('n1', 'n3', { latency: [60, 60] });
    await lab.setLink('n1', 'n4', { latency: [60, 60] });
    await lab.pause();
    void lab.client('phone').put('cart:alice', 'ink', { via: 'n1' });
    await lab.runFor(3);
    void lab.client('laptop').get('cart:alice', { via: 'n3' });
    await lab.runFor(300);
  });
  expect(captions.find(({ kind }) => kind === 'read-returned')?.text).toBe(
    'n3 returns “pen” to laptop: “ink” was still on its way when this get began.',
  );
});

it('does not call a node down after its restart', async () => {
  const { captions } = await narrate(async (lab) => {
    await lab.kill('n3');
    await lab.pause();
    void lab.client('phone').put('cart:alice', 'ink', { via: 'n1' });
    await lab.runFor(3);
    await lab.start('n3');
    await lab.runFor(200);
  });
  expect(captions.find(({ kind }) => kind === 'message-lost')?.text).toContain(
    'n3 was down and has only just restarted',
  );
  expect(captions.find(({ kind }) => kind === 'hint-stored')?.text).toMatch(/^n3 was unreachable earlier/);
});

it('names the successor of a sibling that has been replaced on the other side', async () => {
  const { captions } = await narrate(async (lab) => {
    await lab.client('phone').put('cart:alice', 'pen', { w: 3 });
    await lab.partition([['n1', 'n2']]);
    await lab.client('phone').put('cart:alice', 'ink', { via: 'n1' });
    await lab.client('laptop').put('cart:alice', 'cup', { via: 'n4' });
  });
  expect(captions.at(-1)?.text).toBe('laptop had not seen “pen” or its successor, “ink”, so “cup” replaces neither.');
});

it('does not say that a put replaces a value that another write has already replaced', async () => {
  const { captions } = await narrate(async (lab) => {
    const [phone, laptop] = [lab.client('phone'), lab.client('laptop')];
    await phone.put('cart:alice', 'ink', { w: 3 });
    await laptop.put('cart:alice', 'cup', { w: 3 });
    await phone.put('cart:alice', 'mug', { w: 3 });
    await laptop.put('cart:alice', 'hat', { w: 3 });
  });
  expect(captions.findLast(({ kind }) => kind === 'write-replaces')?.text).toBe(
    'laptop wrote “cup” itself, so “hat” replaces it, but not the concurrent “mug”.',
  );
});

it('names a concurrent delete when a put replaces it', async () => {
  const { captions } = await narrate(async (lab) => {
    await lab.client('laptop').put('cart:alice', 'pen', { w: 3 });
    await lab.client('laptop').delete('cart:alice', { w: 3 });
    await lab.client('phone').put('cart:alice', 'cup', { w: 3 });
    await lab.client('phone').get('cart:alice');
    await lab.client('phone').put('cart:alice', 'hat');
  });
  expect(captions.findLast(({ kind }) => kind === 'write-replaces')?.text).toMatch(/tombstone.*“hat” replaces both/);
});

it('says that a crashed node acknowledged before it stopped', async () => {
  const { captions } = await narrate(async (lab) => {
    await lab.setLink('n3', 'n1', { latency: [45, 45] });
    await lab.pause();
    void lab.client('phone').put('cart:alice', 'ink', { via: 'n1', w: 3 });
    await lab.runFor(50);
    await lab.kill('n3');
    await lab.runFor(200);
  });
  expect(captions.find(({ kind }) => kind === 'write-succeeded')?.text).toContain('(W=3), n3 before it stopped, so');
});

it('captions a generated key only if it is selected, but still reports a lost write', { tags: 'long' }, async () => {
  const lab = await create({ conflicts: 'last-write-wins' }, { seed: 1 });
  await lab.partition([['n1', 'n2']]);
  await lab.startLoad({ perSecond: 50, keys: 4, durationMs: 5000 });
  await lab.runFor(1500);
  await lab.heal();
  await lab.runFor(3000);

  const narrator = new Narrator(lab.trace);
  const inTraffic = (key?: string) => narrator.narrate({ key, open: { stage: 'traffic' } });
  const texts = inTraffic()
    .beats.map(({ text }) => text)
    .join(' ');
  expect(texts).not.toContain('load:');
  expect(texts).toContain('An acknowledged write of the traffic');

  const stale = inTraffic().steps.find(({ kind }) => kind === 'traffic-stale');
  expect(inTraffic(stale?.key).beats.map(({ text }) => text)).toContain(stale?.text);

  await lab.runFor(1000);
  expect(inTraffic().beats.map(({ kind }) => kind)).not.toContain('load-ended');
  expect(inTraffic().outline.map(({ kind }) => kind)).toContain('load-ended');
  await lab.close();
});

it('keeps one verdict for each fault, and one recovery for each repair', {
  tags: 'long',
}, async () => {
  const { beats } = await narrate(async (lab) => {
    for (const node of ['n1', 'n2']) await lab.pauseNode(node);
    await lab.runFor(20_000);
    for (const node of ['n1', 'n2']) {
      await lab.resumeNode(node);
      await lab.runFor(20_000);
    }
  });
  const detections = (list: readonly Beat[]) =>
    list.map(({ kind }) => kind).filter((kind) => kind === 'marked-down' || kind === 'seen-up');
  const lastRepair = beats.findLast(({ topic }) => topic === 'fault');
  const withOneRepair = beats.filter((beat) => beat !== lastRepair);

  expect(detections(withBriefDetection(beats))).toEqual(['marked-down', 'seen-up', 'seen-up']);
  expect(detections(withBriefDetection(withOneRepair))).toEqual(['marked-down', 'seen-up']);
});
