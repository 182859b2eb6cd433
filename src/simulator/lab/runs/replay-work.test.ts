import { expect, it } from 'vitest';
import { isQuickOnWorkers } from './replay-work';
import { parseRun } from './run-file';

const isQuick = (seconds: number, commands: object[] = [], settings = {}) =>
  isQuickOnWorkers(
    parseRun(
      JSON.stringify({ format: 'ringside-run', version: 14, seed: 1, settings, commands, until: seconds * 1e6 }),
    ),
  );

const PLAN = { load: 'load1', durationMs: 1000, reads: 0.5, blind: false, keys: 4, prefix: 'k', skew: 'uniform' };
const load = (plan: object) => ({
  at: 0,
  command: { kind: 'Load', plan: { ...PLAN, valueBytes: 0, trace: 'all', ...plan } },
});

it('the work of an idle run grows with its time, its nodes and their rate of gossip', () => {
  expect(isQuick(30)).toBe(true);
  expect(isQuick(200)).toBe(false);
  expect(isQuick(30, [], { nodes: 32 })).toBe(false);
  expect(isQuick(30, [], { gossipIntervalMs: 100 })).toBe(false);
});

it('a load counts until it ends or is stopped', () => {
  const traffic = load({ perSecond: 12, untilStopped: true });
  expect(isQuick(30, [traffic])).toBe(false);
  expect(isQuick(30, [traffic, { at: 2e6, command: { kind: 'StopLoad', load: 'load1' } }])).toBe(true);
  expect(isQuick(30, [load({ perSecond: 12 })])).toBe(true);
});

it('a short run with many clients or restarts is too much work', () => {
  expect(isQuick(1, [load({ clients: 1 })])).toBe(true);
  expect(isQuick(1, [load({ clients: 32 })])).toBe(false);
  expect(isQuick(1, Array(100).fill({ at: 0, command: { kind: 'Wipe', node: 'n1' } }))).toBe(false);
});
