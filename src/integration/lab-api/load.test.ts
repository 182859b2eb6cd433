// Tests generated load: its metrics, its trace events and deterministic replay.
import { describe, expect, it } from 'vitest';
import { checkRun } from '#simulator/checks/check-registry.ts';
import { evaluateGuarantees } from '#simulator/checks/guarantee-status.ts';
import { affectsGuarantees } from '#simulator/checks/relevant-events.ts';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import type { LoadOptions } from '#simulator/lab/api/load-options.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';

const LOAD: LoadOptions = { clients: 5, durationMs: 600, keys: 10, skew: 'zipf', valueBytes: 30 };

/** Runs a load while one node is killed and restarted. */
async function underFault(lab: Lab, options: LoadOptions) {
  const load = lab.load(options);
  await lab.runFor(200);
  await lab.kill('n2');
  await lab.runFor(100);
  await lab.start('n2');
  const result = await load;
  await lab.whenIdle();
  return result;
}

describe('generated load', () => {
  it('is traced like other requests and passes the trace checks', async () => {
    const lab = await create({}, { seed: 3 });
    const { load, ms, requests, ok, refused, unknown, lost, nodes, staleReads } = await underFault(lab, LOAD);
    expect({ load, ms, staleReads }).toMatchObject({ load: 'load1', ms: 600, staleReads: expect.any(Number) });
    expect(ok + refused + unknown + lost).toBe(requests);
    expect(lost).toBeGreaterThan(0);
    expect(Object.values(nodes).reduce((sum, node) => sum + node.requests, 0)).toBe(requests);
    const asked = lab.events({ kind: 'RequestReceived' });
    expect(asked).toHaveLength(requests);
    expect(lab.events({ kind: 'RequestClosed' })).toHaveLength(requests);
    expect(asked.filter(({ node, at }) => node === 'n2' && at > 300_000).length).toBeGreaterThan(0);
    const wrong = checkRun(lab.events()).filter(({ kind, ok: holds }) => kind === 'must' && !holds);
    expect(wrong).toEqual([]);
    await lab.close();
  });

  it('creates siblings only with blind writes', async () => {
    const lab = await create({}, { seed: 4 });
    const alone = { clients: 1, durationMs: 600, reads: 0, keys: 3 };
    expect(await lab.load(alone)).toMatchObject({ siblings: 0 });
    expect((await lab.load({ ...alone, blind: true })).siblings).toBeGreaterThan(5);
    await lab.close();
  });

  it('is saved as one command and replays to the same trace', { tags: 'long' }, async () => {
    const lab = await create({}, { seed: 5 });
    await underFault(lab, { ...LOAD, perSecond: 300, clients: undefined, via: ['n2', 'n4'] } as LoadOptions);
    const run = await captureRun(lab);
    const text = serialiseRun(run);
    expect(lab.commandLog().map(({ command }) => command.kind)).toEqual(['Load', 'Kill', 'Start']);
    const again = await replay(parseRun(text));
    expect(await again.traceHash()).toBe(await lab.traceHash());
    expect(await again.startLoad(LOAD)).toBe('load2');
    await again.close();
    await lab.close();
  });

  it('gives the same metrics in metrics-only mode, where the guarantees cannot be checked', {
    tags: 'long',
  }, async () => {
    const traced = await create({}, { seed: 6 });
    const metricsOnly = await create({}, { seed: 6 });
    const { staleReads, lostWrites: _lost, backwardReads: _backward, ...figures } = await underFault(traced, LOAD);
    const result = await underFault(metricsOnly, { ...LOAD, trace: 'counts' });
    expect(staleReads).toBeTypeOf('number');
    expect(result.staleReads).toBeUndefined();
    const sameOf = ({ nodes: _nodes, ...rest }: object & { nodes: unknown }) => rest;
    expect(sameOf(result)).toMatchObject(sameOf(figures));
    expect(JSON.stringify(metricsOnly.events())).not.toContain('~');
    expect(metricsOnly.events().length).toBeLessThan(traced.events().length / 10);
    const holding = checkRun(metricsOnly.events()).filter(({ ok }) => ok);
    expect(holding.map(({ check }) => check)).toEqual(['gossip-sanity', 'ring-agreement']);
    const guarantees = evaluateGuarantees(metricsOnly.events().filter(affectsGuarantees));
    expect(guarantees.map(({ state }) => state)).toEqual(guarantees.map(() => 'undecided'));
    await traced.close();
    await metricsOnly.close();
  });

  it('can be stopped early and then returns its results so far', async () => {
    const lab = await create({}, { seed: 7 });
    const load = lab.load({ ...LOAD, durationMs: 60_000 });
    await lab.runFor(200);
    await lab.stopLoad();
    expect(await load).toMatchObject({ ms: 200 });
    await expect(lab.stopLoad('load1')).rejects.toThrow('No load "load1" is running');
    const second = lab.load(LOAD);
    await lab.stopLoad(); // stops the load in the tick in which it started
    expect(await second).toMatchObject({ ms: 0 });
    await lab.close();
  });

  it('rejects invalid options with the reason before sending anything', async () => {
    const lab = await create({}, { seed: 8 });
    const refusals: readonly [object, string][] = [
      [{ reads: 2 }, 'reads must be at most 1'],
      [{ cleints: 2 }, "there is no field 'cleints' (did you mean 'clients'?)"],
      [{ clients: 2, perSecond: 3 }, 'not both'],
      [{ via: 'n9' }, 'the nodes are n1, n2'],
      [{ prefix: 'x'.repeat(1025) }, '1024 bytes'],
    ];
    for (const [options, message] of refusals) await expect(lab.load(options)).rejects.toThrow(message);
    expect(lab.commandLog()).toEqual([]);
    await lab.close();
  });
});
