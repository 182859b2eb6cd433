// Replays scenarios that were recorded on a real Riak cluster. Each response must match Riak's, unless
// docs/comparison.md has a row for the difference.
import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { runScript, validateScript } from '#simulator/lab/scripts/script.ts';

interface RiakResponse {
  readonly ok?: boolean;
  /** Sorted, with null for a tombstone. Deletes and failed requests have none. */
  readonly values?: readonly (string | null)[];
}

interface Scenario {
  readonly name: string;
  readonly script: { readonly config: object; readonly seed: number };
  /** The distinct results that Riak's runs gave at each step. */
  readonly observed: readonly { readonly step: number; readonly riak: readonly RiakResponse[] }[];
}

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const SCENARIOS: readonly Scenario[] = JSON.parse(read('../fixtures/riak/riak-outcomes.json')).scenarios;
const COMPARISON = read('../../../docs/comparison.md');

const SLOW_CLOCK = 'An overwrite through a node with a slow clock, under last-write-wins';

/** For each scenario in which a client sees a difference: the steps that show it, and the row that explains it. */
const DIFFERENCES: Readonly<Record<string, { readonly steps: readonly number[]; readonly row: string }>> = {
  'w3-on-two-nodes': { steps: [2, 4], row: 'What R and W count' },
  'lone-home': { steps: [3, 5, 10], row: 'What R and W count' },
  'one-home-two-fallbacks-read': { steps: [3, 5, 6], row: 'When a read repairs stale replicas' },
  'delete-against-write': { steps: [9], row: 'A delete concurrent with a write' },
  'delete-without-context': { steps: [2], row: 'A delete without a context' },
  'recreate-at-once': { steps: [2, 3, 5], row: 'A delete concurrent with a write' },
  'purge-while-fallback-holds-value': { steps: [15], row: "When a deleted key's marker (tombstone) is removed" },
  'frozen-two-homes': { steps: [3, 4], row: 'When a fallback steps in' },
  'frozen-w1': { steps: [2], row: 'When a write is acknowledged' },
  'wiped-home': { steps: [6], row: 'A write without a context through a replica that lost its disk' },
  'lww-slow-clock': { steps: [4, 5], row: SLOW_CLOCK },
  'lww-slow-clock-lww-true': { steps: [4, 5], row: SLOW_CLOCK },
};

/** Returns the indexes of the requests whose response Riak gave in none of its runs. */
async function differingSteps({ script, observed }: Scenario, settings: object = {}): Promise<number[]> {
  const lab = await create({ ...script.config, ...settings }, { seed: script.seed });
  const outcomes = await runScript(lab, validateScript(script));
  await lab.close();

  return outcomes.flatMap(({ result }, index) => {
    if (result === undefined) return [];

    const matches = ({ ok, values }: RiakResponse): boolean =>
      ok === (result.outcome === 'ok') &&
      (values === undefined || isDeepStrictEqual(values, result.siblings?.toSorted()));
    return observed.find(({ step }) => step === index)?.riak.some(matches) ? [] : index;
  });
}

it.each(SCENARIOS)('$name differs from Riak only at the documented steps', async (scenario) => {
  expect(await differingSteps(scenario)).toEqual(DIFFERENCES[scenario.name]?.steps ?? []);
});

it.each(Object.entries(DIFFERENCES))('the comparison has a row for the difference in %s', (name, { row }) => {
  expect(SCENARIOS.map((scenario) => scenario.name)).toContain(name);
  expect(COMPARISON).toContain(`\n| ${row} |`);
});

it('the comparison says how many scenarios are replayed', () => {
  expect(COMPARISON).toContain(`replays those ${SCENARIOS.length} `);
});

it('with the tombstone settings that the comparison suggests, a deleted value returns as in Riak', async () => {
  const scenario = SCENARIOS.find(({ name }) => name === 'purge-while-fallback-holds-value');
  const settings = { tombstoneReap: 'grace-only', tombstoneGraceMs: 3000 };

  expect(COMPARISON).toContain("`tombstoneReap: 'grace-only'`, `tombstoneGraceMs: 3000`");
  expect(scenario && (await differingSteps(scenario, settings))).toEqual([]);
});
