// @module-tag long
// Statements that were once false although the referee accepted them, and a verdict on which the page once differed.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runDesign } from '../../analysis/comparison/run-design';
import { fixturePath } from '../../base/testing/fixtures';
import { evaluateGuarantees } from '../../checks/guarantee-status';
import { affectsGuarantees } from '../../checks/relevant-events';
import { create, replay } from '../../lab/node-lab';
import { parseRun } from '../../lab/runs/run-file';
import { parseScript, runScript } from '../../lab/scripts/script';
import type { SettingsInput } from '../../protocol/settings';
import type { Plan } from '../../swarm/plan';
import { falseClaimsOf, hearPlan, refereePlan } from '../../swarm/testing/referee/referee';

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
