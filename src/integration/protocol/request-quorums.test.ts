// Tests per-request r, w, pr and pw through the Lab API.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { checkRun } from '#simulator/checks/check-registry.ts';
import type { GetOptions } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { parseScript, runScript } from '#simulator/lab/scripts/script.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { eventsOf, extendedPreferenceList, holdersOf, violationsOf } from '../testing/queries';

const NO_REPAIR = { nodes: 3, readRepair: false, antiEntropy: false };
const durabilityOf = (events: readonly LabEvent[]) =>
  checkRun(events).find(({ check }) => check === 'acknowledged-writes-kept');

describe('a per-request R or W (rule 38)', () => {
  it('lets one client read different values at R = 2 and R = 3', async () => {
    const lab = await create(NO_REPAIR);
    const writer = lab.client('writer');
    const reader = lab.client('reader');
    await writer.put('k', 'old', { w: 'all' });
    await lab.partition([['n3']]);
    expect(await writer.put('k', 'new', { via: 'n3', w: 'one' })).toMatchObject({ outcome: 'ok' });
    await lab.heal();
    await lab.setLink('n1', 'n3', { latency: 40 });
    expect((await reader.get('k', { via: 'n1', r: 2 })).siblings).toEqual(['old']);
    expect((await reader.get('k', { via: 'n1', r: 3 })).siblings).toEqual(['new']);
  });

  it('applies to a forwarded write, and is recorded in the trace', async () => {
    const lab = await create();
    const { request } = await lab.delete('k', { via: extendedPreferenceList(lab, 'k')[4], w: 'all' });
    expect(lab.view('requests').recent.get(request)).toMatchObject({ quorum: { w: 'all' }, answered: 3, needed: 3 });
  });

  it('can be set on a script step', async () => {
    const { script } = parseScript(readFileSync(fixturePath('protocol/per-request-quorum.json'), 'utf8'));
    const [, put] = await runScript(await create(script.config), script);
    expect(put?.result).toMatchObject({ outcome: 'unknown', reason: expect.stringContaining('W=3: 2 of 3') });
    expect(() => parseScript('{"steps": [\n{"get": "k", "r": 4}]}')).toThrow(/line 2.*from 1 to N = 3/);
  });

  it('can be set for generated load', async () => {
    const lab = await create();
    await lab.load({ clients: 2, durationMs: 200, r: 1, w: 'all' });
    const sizes = eventsOf(lab, 'RequestAnswered').map(({ op, needed }) => `${op} ${needed}`);
    expect(new Set(sizes)).toEqual(new Set(['get 1', 'put 3']));
    await expect(lab.load({ pw: 4 })).rejects.toMatchObject({ code: 'bad-quorum' });
  });

  it('is rejected before anything is sent if it is invalid', async () => {
    const lab = await create();
    for (const r of [0, 4, 1.5, Number.NaN, null, '2', 'QUORUM', {}, 'local_quorum', 'each_quorum'])
      await expect(lab.get('k', { r } as GetOptions)).rejects.toMatchObject({ code: 'bad-quorum' });
    expect(lab.commandLog()).toEqual([]);
  });

  it('replaces the cluster’s W when the durability check decides whether a lost write is a violation', async () => {
    const lab = await create(NO_REPAIR);
    await lab.partition([['n3']]);
    await lab.put('k', 1, { via: 'n3', w: 1 });
    await lab.wipe('n3');
    expect(durabilityOf(lab.events())).toMatchObject({ ok: false, kind: 'report' });
    const asIfStronger = lab.events().map((event) => {
      if (event.kind === 'LabOpened') return { ...event, settings: { ...event.settings, w: 1 } };
      return event.kind === 'RequestReceived' ? { ...event, quorum: { w: 2 } } : event;
    });
    expect(durabilityOf(asIfStronger)).toMatchObject({ ok: false, kind: 'must' });
  });
});

it('fallbacks count towards R and W, but not towards PR and PW (rule 39)', async () => {
  const lab = await create();
  const [via, second, third] = extendedPreferenceList(lab, 'k');
  await Promise.all([lab.kill(second), lab.kill(third)]);
  const missed = await lab.put('k', 'stored', { via, pw: 'quorum' });
  expect(missed).toMatchObject({
    outcome: 'unknown',
    reason: expect.stringContaining('PW=quorum: 1 of 2 required home'),
  });
  expect(holdersOf(lab, 'k')).toContain(via);
  expect((await lab.get('k', { via, pr: 2 })).outcome).toBe('failed');
  await lab.runFor(10_000);
  expect((await lab.put('k', 'rejected', { via, pw: 2 })).outcome).toBe('failed');
  expect((await lab.get('k', { via, all: true, pr: 2 })).outcome).toBe('failed');
  expect((await lab.get('k', { via, r: 3, pr: 1 })).siblings).toEqual(['stored']);
  expect((await lab.put('k', 'sloppy', { via, w: 3, pw: 0 })).outcome).toBe('ok');
  expect(violationsOf(lab)).toEqual([]);
});

it('a PW quorum error names the unresponsive home replicas, not their fallbacks (rule 39)', async () => {
  const lab = await create();
  const [via, second, third] = extendedPreferenceList(lab, 'k');
  await Promise.all([lab.kill(second), lab.kill(third)]);
  const { reason } = await lab.put('k', 'v', { via, pw: 2 });
  expect(reason?.split('; ').at(-1)).toBe(`${second}, ${third} did not answer in time`);
});

it.each([
  [{ consistency: 'cp' }, 'one', /at least 2 to stay linearizable/],
  [{ consistency: 'cp', r: 3, w: 3 }, 'quorum', /at least 3/],
  [{ consistency: 'ca' }, 2, /needs all of them/],
] as const)('a cluster with %j rejects a request whose R or W is %s (rule 40)', async (config, level, reason) => {
  const lab = await create(config);
  await expect(lab.put('k', 1, { w: level })).rejects.toThrow(reason);
  await expect(lab.get('k', { r: level })).rejects.toThrow(reason);
  expect((await lab.put('k', 1, { w: 'all', pw: level })).outcome).toBe('ok');
});
