// @module-tag long
// Statements that were once false although the referee accepted them, and a verdict on which the page once differed.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { runDesign } from '#simulator/analysis/comparison/run-design.ts';
import { evaluateGuarantees } from '#simulator/checks/guarantee-status.ts';
import { affectsGuarantees } from '#simulator/checks/relevant-events.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { parseRun } from '#simulator/lab/runs/run-file.ts';
import { parseScript, runScript } from '#simulator/lab/scripts/script.ts';
import type { Plan } from '#simulator/swarm/plan.ts';
import { falseClaimsOf, hearPlan, refereePlan } from '#simulator/swarm/testing/referee/referee.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';

const read = (name: string) => readFileSync(fixturePath('why', `${name}.json`), 'utf8');

async function planOf(name: string): Promise<Plan> {
  const { script } = parseScript(read(name));
  const lab = await create(script.config, { seed: script.seed ?? 1 });
  await runScript(lab, script);

  const run = { seed: lab.seed, steps: [...lab.commandLog()], healAt: lab.now() + 1000 };
  await lab.close();
  return { ...run, config: script.config as SettingsInput, mayLose: [], gone: [], isRefereed: true };
}

it.each([
  ['joined-called-not-home', '"because":"old-ring"', '"because":"not-replica"', 'missed not-replica'],
  ['dead-link-called-reachable', '"kind":"unheard"', '"kind":"state","what":"reachable"', 'state reachable'],
  ['cp-write-back', '"by":"write-back"', '"by":"read-repair"', 'stored '],
  ['cp-write-back', '"isAlsoLocal":true', '"isAlsoLocal":false', 'namesItsOwnCopy'],
  ['replaces-wrong-value', '"replaced":[{"id":"n1:2"', '"replaced":[{"id":"n1:1"', 'areTheNewestItSaw'],
  ['ended-link-fault-omitted', '"until":9000000', '"until":8000000', 'past-link '],
  ['stalled-removal-omitted', '"delay":{"down":[]', '"delay":{"down":["n1"]', 'leaving '],
])('in %s, the referee accepts %s and rejects %s', async (name, right, wrong, claim) => {
  const plan = await planOf(name);
  expect(refereePlan(plan).findings).toEqual([]);

  const claims = hearPlan(plan).utterances.flatMap(({ statement, moment }) => {
    const text = JSON.stringify(statement);
    return text.includes(right) ? falseClaimsOf(JSON.parse(text.replace(right, wrong)), moment) : [];
  });
  expect(claims).toContain(claim);
});

it('the badge and Compare agree with --check on a write-back that times out', async () => {
  const run = parseRun(read('cp-write-back-times-out'));
  const lab = await replay(run);
  const [all, filtered] = [lab.events(), lab.events().filter(affectsGuarantees)].map((events) =>
    evaluateGuarantees(events).map(({ state }) => state),
  );
  await lab.close();

  expect(filtered).toEqual(all);
  expect((await runDesign(run, {}, run.seed)).violated).toEqual([]);
});
