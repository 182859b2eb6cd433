// Compares the store with published and simulated results in the test vectors: quorum.json (basho/riak_test, pr_pw),
// pbs.json (Bailis et al., “Probabilistically bounded staleness”, 2012, section 3.1) and gossip-rounds.json.
// @module-tag long
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { randomStream } from '#base/random.ts';
import { thirdPartyPath } from '#base/testing/fixtures.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';

const FOLDER = thirdPartyPath('vectors');

/** Defines a test that is skipped with a message if its vector file is missing. */
function withVectors(file: string, name: string, test: (vectors: unknown) => Promise<void>): void {
  const path = join(FOLDER, file);
  const missing = !existsSync(path);
  it.skipIf(missing)(missing ? `${name}: ${path} is missing` : name, () =>
    test(JSON.parse(readFileSync(path, 'utf8'))),
  );
}

describe('in the scenarios of Riak’s pr_pw test (rules 16, 18, 19, 20)', () => {
  const outcomes = async (lab: ObservableLab, via: string): Promise<string> => {
    const put = await lab.put('k', 'v', { via });
    const get = await lab.get('k', { via });
    return `${put.outcome} ${get.outcome}`;
  };

  /**
   * Returns the outcomes of a put and a get at five stages: all three replicas up; the third paused; the third marked
   * down; the second paused as well; the third back up.
   */
  const scenario = async (consistency: 'ca' | 'cp'): Promise<readonly string[]> => {
    const lab = await create({ consistency }, { seed: 3 });
    const [via = '', second = '', third = ''] = preferenceListOf(lab.config, 'k');
    const seen = [await outcomes(lab, via)];
    await lab.pauseNode(third);
    seen.push(await outcomes(lab, via));
    await lab.kill(third);
    await lab.runFor(8000);
    seen.push(await outcomes(lab, via));
    await lab.pauseNode(second);
    seen.push(await outcomes(lab, via));
    await lab.start(third);
    await lab.runFor(8000);
    seen.push(await outcomes(lab, via));
    await lab.close();
    return seen;
  };

  withVectors('quorum.json', 'ca needs every replica, while cp tolerates one missing', async (vectors) => {
    expect(vectors).toMatchObject({ pr_pw_scenario: { length: 6 } });
    expect(await scenario('ca')).toEqual([
      'ok ok',
      'unknown failed',
      'failed failed',
      'failed failed',
      'failed failed',
    ]);
    expect(await scenario('cp')).toEqual(['ok ok', 'ok ok', 'ok ok', 'failed failed', 'ok ok']);
  });

  withVectors('quorum.json', 'a read fails as soon as N − R + 1 replicas have not responded', async (vectors) => {
    expect(vectors).toMatchObject({ fail_threshold: 'N-Q+1' });
    for (const [r, silent, outcome] of [
      [1, 2, 'ok'],
      [1, 3, 'failed'],
      [2, 1, 'ok'],
      [2, 2, 'failed'],
      [3, 1, 'failed'],
    ] as const) {
      const lab = await create({ r, hintedHandoff: false, requestTimeoutMs: 5000 }, { seed: 4 });
      const list = preferenceListOf(lab.config, 'k');
      const outsider = lab.config.nodes.map(({ id }) => id).find((id) => !list.includes(id));
      for (const node of list.slice(0, silent)) await lab.pauseNode(node);
      const get = await lab.get('k', { via: outsider ?? '' });
      expect([r, silent, get.outcome]).toEqual([r, silent, outcome]);
      expect(get.at).toBeLessThan(200_000); // fails as soon as the outcome is certain, before the request timeout
      await lab.close();
    }
  });
});

describe('a read from a partial quorum (rule 17)', () => {
  const KEYS = 400;

  /**
   * Writes each key k times, each time to w random replicas, then reads it from one random replica. Returns the
   * fraction of reads that find any of these writes.
   */
  async function freshShare(w: 1 | 2, k: number): Promise<number> {
    const settings = { nodes: 3, r: 1, w, hintedHandoff: false, readRepair: false, suspectAfterMs: 3_600_000 };
    const lab = await create(settings, { seed: 100 * w + k });
    const random = randomStream(k, `staleness of W=${w}`);
    const nodes = lab.config.nodes.map(({ id }) => id as string);
    const apart = nodes.map((node) => [node]);
    const keys = Array.from({ length: KEYS }, (_, i) => `key ${i}`);
    for (let version = 0; version < k; version++) {
      const writers = new Map(keys.map((key) => [key, random.sample(nodes, w)]));
      for (const lone of w === 1 ? [undefined] : nodes) {
        await lab.heal();
        await lab.partition(lone === undefined ? apart : [[lone]]);
        const puts = keys.filter((key) => lone === undefined || !writers.get(key)?.includes(lone));
        await Promise.all(puts.map((key) => lab.put(key, version, { via: writers.get(key)?.[0] ?? '' })));
      }
    }
    await lab.heal();
    await lab.partition(apart);
    const reads = await Promise.all(keys.map((key) => lab.get(key, { via: random.sample(nodes, 1)[0] ?? '' })));
    await lab.close();
    return reads.filter(({ siblings }) => (siblings ?? []).length > 0).length / KEYS;
  }

  // The tolerance of 0.05 is two standard deviations for a sample of 400 reads.
  const isNear = (published: number) => (share: number) => Math.abs(share - published) < 0.05;

  withVectors('pbs.json', 'is stale as often as the k-staleness formula predicts', async (vectors) => {
    const { k_staleness: published } = vectors as {
      k_staleness: { N3R1W1_p_fresh: { k2: number; k3: number }; N3R1W2_or_R2W1: { k1: number; k2: number } };
    };
    expect(await freshShare(1, 2)).toSatisfy(isNear(published.N3R1W1_p_fresh.k2));
    expect(await freshShare(1, 3)).toSatisfy(isNear(published.N3R1W1_p_fresh.k3));
    expect(await freshShare(2, 1)).toSatisfy(isNear(published.N3R1W2_or_R2W1.k1));
    expect(await freshShare(2, 2)).toSatisfy(isNear(published.N3R1W2_or_R2W1.k2));
  });
});

describe('a heartbeat (rule 22)', () => {
  /**
   * Returns how many gossip intervals each heartbeat took to reach all nodes, ignoring the start and end of the run.
   */
  async function roundsToAll(nodes: number): Promise<number[]> {
    const lab = await create({ nodes }, { seed: nodes });
    await lab.runFor(30_000);
    const events = lab.events();
    await lab.close();
    return roundsOf(events, nodes);
  }

  function roundsOf(events: readonly LabEvent[], nodes: number): number[] {
    const raised = new Map<string, number>();
    const reached = new Map<string, number>();
    const known = new Map<string, number>();
    const rounds: number[] = [];
    for (const event of events) {
      if (event.kind === 'HeartbeatRaised') raised.set(`${event.node} ${event.heartbeat}`, event.at);
      if (event.kind !== 'MembershipMerged') continue;
      for (const [of, , heartbeat] of event.rose) {
        const pair = `${event.node} ${of}`;
        for (let h = (known.get(pair) ?? 0) + 1; h <= heartbeat; h++) {
          const id = `${of} ${h}`;
          reached.set(id, (reached.get(id) ?? 0) + 1);
          const at = raised.get(id) ?? 0;
          if (reached.get(id) === nodes - 1 && at > 5_000_000 && at < 20_000_000) {
            rounds.push((event.at - at) / 1_000_000);
          }
        }
        known.set(pair, heartbeat);
      }
    }
    return rounds.sort((a, b) => a - b);
  }

  withVectors('gossip-rounds.json', 'reaches all nodes at least as fast as simulated push gossip', async (vectors) => {
    const { rounds_to_all: rows } = vectors as {
      rounds_to_all: { n: number; push3: { mean: number; p99: number } }[];
    };
    for (const { n, push3 } of rows.filter((row) => row.n <= 30)) {
      const rounds = await roundsToAll(n);
      const mean = rounds.reduce((sum, one) => sum + one, 0) / rounds.length;
      // Our nodes do not gossip in lockstep, so an update can travel several hops per round and beat the simulation.
      expect(mean).toBeLessThan(push3.mean);
      expect(rounds.at(Math.floor(rounds.length * 0.99))).toBeLessThan(push3.p99);
    }
  });
});

// Source: basho/riak_test, sibling_explosion. Two clients alternate puts, each with the context of its own last
// response.
describe('when two clients alternate puts to one key', () => {
  it.each([
    ['dotted', 2],
    ['plain', 99],
  ] as const)('%s versioning leaves %i siblings after 99 puts', async (versioning, siblings) => {
    const lab = await create({ nodes: 1, n: 1, r: 1, w: 1, versioning }, { seed: 1 });
    const contexts: (string | undefined)[] = [undefined, undefined];
    for (let round = 0; round < 99; round++) {
      const context = contexts[round % 2];
      const put = await lab.put('k', `${round}`, context === undefined ? {} : { context });
      contexts[round % 2] = put.context;
    }
    expect((await lab.get('k')).siblings).toHaveLength(siblings);
    await lab.close();
  });
});
