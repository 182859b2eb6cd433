// Compares the predicted staleness with real requests: puts and gets go through random nodes, and each get
// starts a random time after the put was acknowledged.
// @module-tag long
import { expect, it } from 'vitest';
import { quantileOf } from '#base/latency-histogram.ts';
import { randomStream } from '#base/random.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { create } from '../../lab/node-lab';
import type { LabEvent } from '../../trace/events/event';
import { simulateStaleness } from './protocol-latencies';
import { fractionAtOrBelow } from './read-after-write';

const NODES = 5;
const SEEDS = 8;
const PAIRS = 100;

interface Measured {
  readonly writeMs: number;
  readonly readMs: number;
  /** Delay between the put's response and the get. */
  readonly betweenMs: number;
  readonly isStale: boolean;
}

async function measure(settings: SettingsInput, seed: number): Promise<readonly Measured[]> {
  const lab = await create({ nodes: NODES, readRepair: false, antiEntropy: false, ...settings }, { seed });
  const random = randomStream(seed, 'staleness experiment');
  const randomNode = (): string => `n${random.integer(1, NODES)}`;
  const writer = lab.client('writer'); // a named client's put resolves after W acknowledgements
  const pairs: { readonly put: string; readonly get: string; readonly isStale: boolean }[] = [];
  for (let i = 0; i < PAIRS; i++) {
    const put = await writer.put(`key ${i}`, i, { via: randomNode() });
    if (random.chance(0.5)) await lab.runFor(random.integer(1, 8));
    const get = await lab.get(`key ${i}`, { via: randomNode() });
    pairs.push({ put: put.request, get: get.request, isStale: get.siblings?.length === 0 });
  }
  const events = lab.events();
  await lab.close();
  const received = timesOf(events, 'RequestReceived');
  const answered = timesOf(events, 'RequestAnswered');
  const elapsedMs = (from = 0, to = 0): number => (to - from) / 1000;
  return pairs.map(({ put, get, isStale }) => ({
    writeMs: elapsedMs(received.get(put), answered.get(put)),
    readMs: elapsedMs(received.get(get), answered.get(get)),
    betweenMs: elapsedMs(answered.get(put), received.get(get)),
    isStale,
  }));
}

const timesOf = (
  events: readonly LabEvent[],
  kind: 'RequestReceived' | 'RequestAnswered',
): ReadonlyMap<string, number> =>
  new Map(events.flatMap((event) => (event.kind === kind ? [[event.request, event.at] as const] : [])));

const mean = (values: ArrayLike<number>): number => Array.from(values).reduce((a, b) => a + b, 0) / values.length;

it.each<[string, SettingsInput & { r: number; w: number }]>([
  ['one answer each', { r: 1, w: 1 }],
  ['two copies written', { n: 5, r: 1, w: 2, link: { latency: { minMs: 1, maxMs: 45 } } }],
  ['two answers read, slow disks', { n: 5, r: 2, w: 1, disk: { minMs: 1, maxMs: 9 } }],
])('the prediction matches the measured staleness: %s', async (_name, settings) => {
  const measured: Measured[] = [];
  for (let seed = 1; seed <= SEEDS; seed++) measured.push(...(await measure(settings, seed)));
  const lab = await create({ nodes: NODES, ...settings });
  const { freshAfterMs, readMs, writeMs } = simulateStaleness(lab.config, NODES, 100_000, 1).forQuorums(
    settings.r,
    settings.w,
  );
  await lab.close();
  const stale = measured.filter(({ isStale }) => isStale).length;
  const predicted = measured.reduce((sum, { betweenMs }) => sum + 1 - fractionAtOrBelow(freshAfterMs, betweenMs), 0);
  expect(stale / predicted).toSatisfy(isNearOne);
  for (const [list, all] of [
    [measured.map((one) => one.writeMs), writeMs],
    [measured.map((one) => one.readMs), readMs],
  ] as const) {
    expect(mean(list) / mean(all)).toSatisfy(isNearOne);
    expect(quantileOf(Float64Array.from(list).sort(), 0.95) / quantileOf(all, 0.95)).toSatisfy(isNearOne);
  }
});

const isNearOne = (ratio: number): boolean => Math.abs(ratio - 1) < 0.15;
