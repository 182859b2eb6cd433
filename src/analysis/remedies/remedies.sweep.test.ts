// @module-tag long
// Replays the run behind every line of the experiments on a new lab, and compares what happens with the line's text.
import { expect, it } from 'vitest';
import { pick, type RandomStream, randomStream } from '../../base/random';
import { sweep } from '../../base/testing/sweep';
import type { ObservableLab } from '../../lab/api/lab-api';
import { create, replay } from '../../lab/node-lab';
import { parseRun, serialiseRun } from '../../lab/runs/run-file';
import { fateOfWrite, isLoss } from '../../trace/facts/write-fate';
import type { RequestView } from '../../trace/views/views';
import { whyRequest } from '../../trace/why/why';
import { findRemedies } from './find-remedies';
import type { Remedy } from './findings';
import { type Question, questionOf } from './question';

const NODES = ['n1', 'n2', 'n3', 'n4'];
const STEPS = 14;

async function randomRun(seed: number, random: RandomStream): Promise<ObservableLab> {
  const mode = pick(random, [{}, {}, { conflicts: 'last-write-wins' }, { consistency: 'cp' }]);
  const quorums = {
    r: pick(random, [1, 1, 2]),
    w: pick(random, [1, 2, 3]),
    hintedHandoff: pick(random, [true, false]),
  };
  const lab = await create({ nodes: NODES.length, ...mode, ...quorums }, { seed });

  for (let i = 0; i < STEPS; i++) {
    const node = pick(random, NODES);
    const client = lab.client(pick(random, ['ann', 'ben']));
    const put = () => client.put('k', `v${i}`, { via: node });
    const get = () => client.get('k', { via: node });
    const faults = [
      () => lab.kill(node),
      () => lab.wipe(node),
      () => lab.partition([[node]]),
      () => lab.setLink('n1', 'n2', { loss: 0.5 }),
    ];
    const others = [() => lab.heal(), () => lab.start(node), () => lab.runFor(500), () => client.delete('k')];
    await pick<() => Promise<unknown>>(random, [
      put,
      put,
      get,
      get,
      pick(random, faults),
      pick(random, faults),
      pick<() => Promise<unknown>>(random, others),
    ])();
  }
  return lab;
}

function expectResult(
  text: string,
  { request, op, key, outcome, siblings = [], merged, missed, wentBack }: RequestView,
  lab: ObservableLab,
): void {
  const verbs = {
    ok: op === 'get' ? 'returns' : 'succeeds',
    failed: 'fails',
    unknown: 'has an unknown',
    running: 'gets no',
  };
  expect(text).toMatch(new RegExp(`^${verbs[outcome]}`));
  if (outcome !== 'ok') return;

  if (op !== 'get') {
    const fate = fateOfWrite(lab.trace.latest(), key, request);
    expect(/is (lost|discarded)/.test(text)).toBe(
      isLoss(fate) || (fate?.kind === 'sibling' && fate.isLosing && lab.config.consistency === 'ap'),
    );
    if (text.includes('no sibling')) expect(siblings.filter(({ value }) => value).length).toBe(op === 'put' ? 1 : 0);
    return;
  }

  const values = (merged ? [merged] : siblings).flatMap(({ value }) => value?.preview.match(/v\d+/) ?? []);
  if (text.includes('siblings')) expect(text).toContain(`${siblings.length} siblings`);
  else expect([...(text.match(/v\d+/g) ?? [])]).toEqual(values);
  if (!text.includes('deleted')) expect(/misses an|goes backwards/.test(text)).toBe((missed ?? wentBack) !== undefined);
}

async function expectLine({ run, result, price, isFault }: Remedy, { request }: Question): Promise<void> {
  const lab = await replay(parseRun(serialiseRun(run)));
  const { recent } = lab.view('requests');
  expectResult(result, recent.get(request) as RequestView, lab);

  if (!isFault) expect(price).not.toBe('');
  for (const [, name] of price.matchAll(/([rv]\d+)”? does not succeed/g)) {
    const other = [...recent.values()].find(
      (each) => each.request === name || each.value?.preview.match(/v\d+/)?.[0] === name,
    );
    expect(other?.outcome).toMatch(/failed|unknown/);
  }
  await lab.close();
}

it('the run behind each line has the printed outcome', async ({ annotate }) => {
  const counts = { anomalies: 0, changed: 0, cured: 0, curedBySetting: 0, lines: 0 };

  for (const seed of sweep({ whole: 200, sample: 10 })) {
    const random = randomStream(seed, 'remedies');
    const lab = await randomRun(seed, random);
    const answers = [...lab.view('requests').recent.keys()].flatMap((request) => whyRequest(lab.trace, request) ?? []);
    const questions = (await Promise.all(answers.map((answer) => questionOf(lab, answer)))).filter(
      (each) => typeof each === 'object',
    );
    await lab.close();
    if (questions.length === 0) continue;

    const question = pick(random, questions);
    const { status, remedies } = await findRemedies(question);
    expect(status, `seed ${seed}`).toBe('finished');
    for (const remedy of remedies)
      await expect(
        expectLine(remedy, question),
        `seed ${seed}: ${remedy.change}: ${remedy.result}`,
      ).resolves.toBeUndefined();

    const cures = remedies.filter(({ isTradeOff }) => !isTradeOff);
    counts.anomalies++;
    counts.lines += remedies.length;
    counts.changed += Number(remedies.length > 0);
    counts.cured += Number(cures.length > 0);
    counts.curedBySetting += Number(cures.some(({ isFault }) => !isFault));
  }

  await annotate(JSON.stringify(counts));
  expect(counts.lines).toBeGreaterThan(0);
}, 600_000);
