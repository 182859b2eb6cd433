import { beforeAll, describe, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { boxesOverlap } from '../../picture/geometry/label-placement';
import { angleOf, TURN } from '../../picture/geometry/ring-geometry';
import { joinRows } from '../cards/join-values';
import { layoutJoin } from '../layout/join-layout';
import { joinFlows } from '../messages/flows';
import { spritesAt } from '../messages/message-sprites';
import { joiningNode, joinOf } from './join';
import { hasHandedOff, movingKeys } from './moving-keys';
import { chipsText } from './value-chips';

const n6 = nodeId('n6');
const hosts = [1, 2, 3, 4, 5, 6].map((i) => nodeId(`n${i}`));
const KEYS = Array.from({ length: 20 }, (_, i) => `key ${i}`);
const AREA = { x: 0, y: 0, width: 600, height: 460 };

describe('the picture of a join', () => {
  let lab: ObservableLab;
  beforeAll(async () => {
    lab = await create({}, { seed: 1 });
    for (const key of KEYS) await lab.put(key, 1);
    await lab.addNode();
    await lab.whenIdle();
    return () => lab.close();
  });

  const newRing = () => ringOf(lab.config, lab.view('ring').changes);
  const eventsOf = () => lab.trace.events();
  const whenBegun = () => lab.trace.at(eventsOf().find(({ kind }) => kind === 'RingChangeBegun')?.at ?? 0);
  const handedOff = () => eventsOf().flatMap((event) => (event.kind === 'KeyHandedOff' ? event : []));
  const samplesIn = (view: ClusterView) => movingKeys(view, lab.config, undefined);

  it('lasts from the request to the clean-up', () => {
    expect(joiningNode(whenBegun(), undefined)).toBe(n6);
    expect(joiningNode(lab.trace.latest(), { kind: 'key-handed-off' })).toBe(n6);
    expect(joiningNode(lab.trace.latest(), { kind: 'removal-proposed' })).toBeUndefined();
    expect(joiningNode(lab.trace.latest(), undefined)).toBeUndefined();
  });

  it('marks the ranges of exactly the keys that the new node receives', () => {
    const ring = newRing();
    const { ranges } = joinOf(n6, ring, 3);
    const isMarked = (key: string) =>
      ranges.some(({ start, end }) => (angleOf(ring.tokenOf(key)) - start + 2 * TURN) % TURN <= end - start);

    const received = KEYS.filter((key) => lab.view('versions').get(key)?.holders.has(n6));
    expect(received.length).toBeGreaterThan(5);
    expect(KEYS.filter(isMarked)).toEqual(received);
  });

  it('moves each sample from the node that later deletes it, with the count that it deletes', () => {
    const samples = samplesIn(whenBegun());
    expect(samples.length).toBeGreaterThan(2);
    expect(samplesIn(lab.trace.latest())).toEqual(samples);
    expect(joinRows(whenBegun(), samples, n6)).toEqual([]);
    expect(joinRows(lab.trace.latest(), samples, n6)).toHaveLength(samples.length);

    for (const { key, from, others } of samples) {
      const deleted = handedOff().filter(({ node }) => node === from);
      expect(deleted.map((event) => event.key)).toContain(key);
      expect(others.length + 1).toBe(deleted.length);
      expect(joinRows(whenBegun(), samples, from)).toMatchObject([[{ id: key, status: 'stored' }]]);
      expect(joinRows(lab.trace.latest(), samples, from)).toMatchObject([
        [{ id: key, status: 'replaced', word: `${deleted.length} deleted` }],
      ]);
    }
  });

  it('says that a node has handed off a key only once it has, and not if it lost the key in a wipe', async () => {
    for (const { key, from } of samplesIn(whenBegun())) {
      expect(hasHandedOff(whenBegun(), key, from)).toBe(false);
      expect(hasHandedOff(lab.trace.latest(), key, from)).toBe(true);
    }

    const wiped = await create({ tokensPerNode: 3, antiEntropy: false }, { seed: 1 });
    await wiped.put('cart:alice', 'pen');
    await wiped.wipe('n1');
    await wiped.addNode();
    while (wiped.view('transfers').size === 0) await wiped.runFor(1);
    const view = wiped.trace.latest();
    await wiped.close();

    expect(movingKeys(view, wiped.config, 'cart:alice')).toMatchObject([{ from: 'n1', has: ['n3', 'n4', 'n6'] }]);
    expect(hasHandedOff(view, 'cart:alice', nodeId('n1'))).toBe(false);
  });

  it('counts only the keys that the new node has stored so far', () => {
    const arrivals = eventsOf().flatMap(({ kind, node }, i) => (kind === 'VersionStored' && node === n6 ? i + 1 : []));
    expect(arrivals.length).toBeGreaterThan(5);

    for (const index of arrivals) {
      const view = lab.trace.atIndex(index);
      const rows = joinRows(view, samplesIn(view), n6).flat();
      const shown = rows.reduce((sum, { word }) => sum + (Number.parseInt(word, 10) || 1), 0);
      expect(shown).toBeLessThanOrEqual(KEYS.filter((key) => view.versions.get(key)?.holders.has(n6)).length);
    }
  });

  it('draws a sample on its link while its batch travels, and no arrow after the join', () => {
    const samples = samplesIn(whenBegun());
    const batch = eventsOf().find(
      (event) => event.kind === 'MessageSent' && event.type === 'SendRange' && event.node === samples[0]?.from,
    );
    const at = (batch?.at ?? 0) + 1;
    const view = lab.trace.at(at);
    const sprites = spritesAt(view.messages, { at, lingerUs: 1, steps: false, cutSince: () => undefined });

    expect(joinFlows(samples, [], whenBegun())).toEqual([]);
    expect(chipsText(joinFlows(samples, sprites, view)[0]?.chips ?? [])).toContain(samples[0]?.key);
    expect(joinFlows(samples, [], lab.trace.latest())).toEqual([]);
  });
});

it('a replica that fills the replacement of a dead node only copies its key', async () => {
  const lab = await create({}, { seed: 1 });
  for (const key of KEYS) await lab.put(key, 1);
  await lab.kill('n2');
  await lab.replaceNode('n2');
  await lab.whenIdle();
  const view = lab.trace.at(lab.trace.events().find(({ kind }) => kind === 'RangeStreamStarted')?.at ?? 0);
  const samples = movingKeys(view, lab.config, undefined);

  const words = samples.flatMap(({ from }) => joinRows(view, samples, from).flat()).map(({ word }) => word);
  expect(new Set(words)).toEqual(new Set(['to copy']));
  await lab.close();
});

it('the members stand in a column beside the joining node, unless they do not fit', () => {
  const style = { fontPx: 18, isLargeType: false, shape: 'plain' } as const;
  const boxes = [...(layoutJoin(hosts, n6, AREA, style)?.slots.values() ?? [])];

  expect(new Set(boxes.slice(0, 5).map(({ x }) => x))).toEqual(new Set([0]));
  expect(boxes.filter((a) => boxes.some((b) => a !== b && boxesOverlap(a, b)))).toEqual([]);
  expect(Math.max(...boxes.map(({ y, height }) => y + height))).toBeLessThanOrEqual(AREA.height);
  expect(layoutJoin(hosts, n6, { ...AREA, width: 380, height: 200 }, style)).toBeUndefined();
});
