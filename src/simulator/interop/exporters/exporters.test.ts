// Exports a run with faults in each format and validates the output against that format's rules.
import { parseEDNString } from 'edn-data';
import { unzipSync } from 'fflate';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { textOf } from '#base/bytes.ts';
import type { Lab } from '../../lab/api/lab-api';
import { create } from '../../lab/node-lab';
import type { LabEvent } from '../../trace/events/event';
import { exportTrace } from './exporters';

const exportText = async (...args: Parameters<typeof exportTrace>): Promise<string> =>
  String(await exportTrace(...args));

const NOW = 1_800_000_000_000;
const KEY = 'cart:"<b>alice"';
let lab: Lab;
let events: readonly LabEvent[];

beforeAll(async () => {
  lab = await create({ nodes: 5 }, { seed: 7 });
  const phone = lab.client('phone');
  const laptop = lab.client('=cmd|calc');
  await phone.put(KEY, '=1+1');
  await lab.partition([['n1', 'n2']]);
  await lab.kill('n5');
  await phone.put(KEY, 'say "hi"\n', { via: 'n1' });
  await laptop.put(KEY, 'right', { via: 'n4' });
  await lab.heal();
  await lab.whenIdle();
  await phone.get(KEY);
  events = lab.events();
});
afterAll(() => lab.close());

it('the CSV export escapes formulas in user text', async () => {
  const rows = await exportText('csv', events, NOW);
  expect(rows).toMatch(/^\uFEFFrequest,client,asks,key,value,/);
  expect(rows).toContain(`r1,phone,put,"cart:""<b>alice""",'=1+1,n`);
  expect(rows).toContain("'=cmd|calc");
  expect(rows).not.toMatch(/(^|,)"?=/m);
});

it('the Perfetto trace has a process per node, an end event per request and unique numeric flow ids', async () => {
  const { traceEvents } = JSON.parse(await exportText('perfetto', events, NOW)) as {
    traceEvents: {
      ph: string;
      id: string;
      pid: number;
      tid: number;
      ts: number;
      name: string;
      args?: { name?: string };
    }[];
  };
  const entriesInPhase = (ph: string) => traceEvents.filter((entry) => entry.ph === ph);
  const idsOf = (ph: string) => entriesInPhase(ph).map(({ id }) => id);
  const named = new Set(entriesInPhase('M').map(({ pid }) => pid));
  expect(traceEvents.every(({ pid }) => named.has(pid))).toBe(true);
  expect(entriesInPhase('M').map(({ args }) => args?.name)).toEqual(expect.arrayContaining(['n1', 'n5', 'lab']));
  expect(idsOf('b')).toEqual(['r1', 'r2', 'r3', 'r4']);
  expect(idsOf('e')).toEqual(idsOf('b'));
  expect(idsOf('f').length).toBeGreaterThan(10);
  expect(idsOf('f')).toEqual([...new Set(idsOf('s'))]);
  expect(idsOf('f').every(Number.isInteger)).toBe(true);
  expect(new Set(entriesInPhase('X').map(({ pid, tid, ts }) => `${pid} ${tid} ${ts}`)).size).toBe(
    entriesInPhase('X').length,
  );
});

it('the ShiViz log has consecutive counters per node and clocks that refer only to earlier events', async () => {
  const [pattern, delimiter, ...lines] = (await exportText('shiviz', events, NOW)).split('\n');
  expect(delimiter).toBe('');
  const log = lines.join('\n');
  const seen = new Map<string, number>();
  const entries = [...log.matchAll(new RegExp(`^${pattern}$\n`, 'gm'))];
  expect(entries.map(([text]) => text).join('')).toBe(log);
  for (const { groups } of entries) {
    const { host = '', clock = '' } = groups ?? {};
    const counts = JSON.parse(clock) as Record<string, number>;
    seen.set(host, (seen.get(host) ?? 0) + 1);
    for (const [node, count] of Object.entries(counts)) expect(count).toBeLessThanOrEqual(seen.get(node) ?? 0);
    expect(counts[host]).toBe(seen.get(host));
  }
  expect(entries.some(({ groups }) => groups?.host === 'n3' && groups.clock?.includes('"n1"'))).toBe(true);
});

it('the Jepsen history completes each invocation on the same process and writes siblings as a set', async () => {
  const lines = (await exportText('jepsen', events, NOW)).trimEnd().split('\n');
  const ops = lines.map((line) => parseEDNString(line, { mapAs: 'object', keywordAs: 'string', setAs: 'array' })) as {
    index: number;
    type: string;
    process: number;
    f: string;
    value: [string, unknown];
  }[];
  expect(ops.map(({ index }) => index)).toEqual(ops.map((_, i) => i));
  const busy = new Set<number>();
  for (const { type, process } of ops) {
    expect(busy.has(process)).toBe(type !== 'invoke');
    if (type === 'invoke') busy.add(process);
    else busy.delete(process);
  }
  expect(ops.filter(({ f }) => f === 'write')[2]?.value).toEqual([KEY, 'say "hi"\n']);
  expect(ops.at(-1)).toMatchObject({ type: 'ok', f: 'read', value: [KEY, expect.arrayContaining(['right'])] });
});

it('the Jepsen history distinguishes long values with the same prefix', async () => {
  const other = await create({}, { seed: 1 });
  for (const end of ['a', 'b']) await other.put('k', 'x'.repeat(500) + end);
  const lines = (await exportText('jepsen', other.events(), NOW)).match(/:value \[[^\]]*\]/g);
  await other.close();
  expect(new Set(lines).size).toBe(2);
});

it('the Knossos export has one file per key, and the Elle export gives each write a unique value', async () => {
  const other = await create({}, { seed: 1 });
  const client = other.client('phone');
  await client.get('../b');
  await client.put('a', 'same');
  await client.put('a', 'same');
  await client.get('a');
  await client.delete('a');
  await client.get('a');
  const completions = (text: string) => [...text.matchAll(/:type :ok.* :f (.*) :time/g)].map(([, fields]) => fields);
  const files = unzipSync((await exportTrace('knossos', other.events(), NOW)) as Uint8Array);
  const elle = await exportText('elle', other.events(), NOW);
  await other.close();
  const clear = ':write :value :absent';
  const miss = ':read :value :absent';
  const write = ':write :value "same"';
  expect(Object.entries(files).map(([name, bytes]) => [name, completions(textOf(bytes))])).toEqual([
    ['1--b.edn', [clear, miss]],
    ['2-a.edn', [clear, write, write, ':read :value "same"', clear, miss]],
  ]);
  expect(completions(elle)).toEqual(
    [':r "../b" nil', ':w "a" 2', ':w "a" 3', ':r "a" 3', ':w "a" 5', ':r "a" 5'].map(
      (step) => `:txn :value [[${step}]]`,
    ),
  );
});

it('OTLP trace ids differ between runs and between exports of one run', async () => {
  const other = await create({}, { seed: 1 });
  await other.put('k', 1);
  const exports = [
    await exportText('otlp', events, NOW),
    await exportText('otlp', events, NOW + 1),
    await exportText('otlp', other.events(), NOW),
  ];
  await other.close();
  expect(new Set(exports.join().match(/"traceId":"\w+"/g)).size).toBe(4 + 4 + 1);
});

it('the OTLP export has a trace per request and a span per responding replica, all in the past', async () => {
  const { resourceSpans } = JSON.parse(await exportText('otlp', events, NOW)) as {
    resourceSpans: { scopeSpans: { spans: Record<string, string>[] }[] }[];
  };
  const spans = resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap((scope) => scope.spans));
  const ids = new Set(spans.map((span) => span.spanId));
  expect(ids.size).toBe(spans.length);
  expect(new Set(spans.map((span) => span.traceId)).size).toBe(4);
  for (const { traceId, spanId, parentSpanId, startTimeUnixNano, endTimeUnixNano } of spans) {
    expect([traceId, spanId]).toEqual([
      expect.stringMatching(/^[0-9a-f]{32}$/),
      expect.stringMatching(/^[0-9a-f]{16}$/),
    ]);
    expect(parentSpanId === undefined || ids.has(parentSpanId)).toBe(true);
    expect(BigInt(startTimeUnixNano ?? 0) <= BigInt(endTimeUnixNano ?? 0)).toBe(true);
    expect(BigInt(endTimeUnixNano ?? 0) <= BigInt(NOW) * 1_000_000n).toBe(true);
  }
  expect(spans.filter((span) => span.parentSpanId !== undefined).length).toBeGreaterThan(6);
});
