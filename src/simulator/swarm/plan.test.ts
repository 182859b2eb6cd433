// @module-tag long
import { expect, it } from 'vitest';
import { toleratedDiskLosses } from '#store/protocol/loss-budget.ts';
import { SETTING_NAMES, settingsFrom } from '#store/protocol/settings.ts';
import { generatePlan } from './generate-plan';
import { parsePlan } from './plan';
import { runPlan } from './run-plan';
import { runSeed } from './run-seed';
import { SCENARIO_NAMES } from './scenarios';

it('generated plans send requests through nodes that joined, partition them and wipe them', () => {
  const reached = new Set<string>();
  for (let seed = 1; seed <= 100; seed++) {
    const commands = generatePlan(seed, { operations: 60 }).steps.flatMap((one) =>
      'command' in one ? one.command : [],
    );
    const joined = commands.flatMap((one) => (one.kind === 'AddNode' ? one.member.id : []));
    for (const command of commands)
      if (joined.some((node) => JSON.stringify(command).includes(`"${node}"`))) reached.add(command.kind);
  }
  expect([...reached]).toEqual(expect.arrayContaining(['Request', 'Cut', 'Wipe', 'PauseNode']));
});

it.each(SCENARIO_NAMES)('scenario %s wipes no more disks than a value must survive', (scenario) => {
  for (let seed = 1; seed <= 40; seed++) {
    const { mayLose, config } = generatePlan(seed, { operations: 1, scenario });
    expect(mayLose.length, `seed ${seed}`).toBeLessThanOrEqual(toleratedDiskLosses(settingsFrom(config), false));
  }
});

it('most plans with a short grace period reach a `confirmed` purge (rule 28)', () => {
  const plans = Array.from({ length: 30 }, (_, i) =>
    generatePlan(i + 1, { operations: 10, config: { tombstoneReap: 'confirmed' } }),
  ).filter(({ steps }) => JSON.stringify(steps).includes('purged 0'));
  const purging = plans.filter((plan) => runPlan(plan).events.some(({ kind }) => kind === 'TombstoneReaped'));
  expect(purging.length).toBeGreaterThan(plans.length / 2);
});

it('a plan that loses more nodes than the settings tolerate is still checked', () => {
  const config = { consistency: 'cp', conflicts: 'siblings' } as const;
  const reports = [1, 2, 3].map((seed) => runSeed(seed, { operations: 60, scenario: 'lost-majority', config }));
  expect(reports.flatMap(({ checked }) => checked)).toEqual(
    expect.arrayContaining(['acknowledged-writes-kept', 'linearizability', 'ring-agreement']),
  );
});

it('parsePlan parses a generated plan back from its JSON', () => {
  for (let seed = 1; seed <= 200; seed++) {
    const plan = generatePlan(seed, { operations: 20, scenario: seed % 2 === 0 ? 'all' : undefined });
    expect(parsePlan(JSON.parse(JSON.stringify(plan)))).toEqual(plan);
  }
});

it.each([
  [{ command: { kind: 'Explode' } }, 'command.kind must be one of'],
  [{ command: { kind: 'Kill' } }, 'command.node must be a string'],
  [{ node: 'n1', disk: { kind: 'TearCommit', share: 2 } }, 'disk.share must be at most 1'],
  [{ node: 'n1', backup: 'lose' }, 'backup must be one of'],
])('parsePlan rejects the step %j and names the invalid field', (step, message) => {
  expect(() => parsePlan({ seed: 1, config: {}, mayLose: [], healAt: 9, steps: [{ at: 0, ...step }] })).toThrow(
    message,
  );
});

it('generated plans vary every setting, apart from those that have tests of their own', () => {
  const values = new Map<string, Set<string>>();
  for (let seed = 1; seed <= 200; seed++) {
    const features = { quorums: seed % 2 === 0, tokens: seed % 5 === 0, overload: seed % 3 === 0 };
    const settings: Record<string, unknown> = {
      ...settingsFrom(generatePlan(seed, { operations: 10, ...features }).config),
    };
    for (const name of SETTING_NAMES)
      values.set(name, (values.get(name) ?? new Set<string>()).add(JSON.stringify(settings[name])));
  }

  const fixed = [...values].filter(([, { size }]) => size === 1).map(([name]) => name);
  expect(fixed).toEqual(['mergeFunction', 'mergeCall', 'mergeImports', 'customFunction', 'durability', 'keyTokens']);
});
