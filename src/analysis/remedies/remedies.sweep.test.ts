// @module-tag long
// Tests the experiments of random scripts. The run behind each line must have the printed outcome, and a change that
// "prevents it" must also do so in the edited script, with other seeds, slow links and shifted faults.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { requestId } from '../../base/ids';
import { pick, type RandomStream, randomStream } from '../../base/random';
import { fixturePath } from '../../base/testing/fixtures';
import { sweep } from '../../base/testing/sweep';
import type { ObservableLab } from '../../lab/api/lab-api';
import { create, replay } from '../../lab/node-lab';
import { parseRun, type Run, serialiseRun } from '../../lab/runs/run-file';
import { parseScript, runScript, type Script, type ScriptStep, validateScript } from '../../lab/scripts/script';
import { fateOfWrite, isLoss } from '../../trace/facts/write-fate';
import type { RequestView } from '../../trace/views/views';
import { type Answer, fatedWrites } from '../../trace/why/answer';
import { whyRequest } from '../../trace/why/why';
import { findRemedies } from './find-remedies';
import { type Experiment, hasHelped } from './findings';
import { type Question, questionOf } from './question';

const STEPS = 14;
const VARIANTS = 8;

/** Random steps hardly ever lose a write or undo a delete, so some seeds have the steps that can do so among them. */
const RARE_ANOMALIES = [
  {
    problem: 'lost',
    config: { w: 1, consistency: 'ap' },
    steps: (via: string) => [{ partition: [[via]] }, { put: ['k', 'v99'], via }, { wipe: via }, { heal: [] }],
  },
  {
    problem: 'resurrected',
    config: { w: 2, tombstoneReap: 'grace-only', tombstoneGraceMs: 1000 },
    steps: (via: string) => [
      { put: ['k', 'v99'], client: 'ann' },
      { kill: via },
      { delete: 'k', client: 'ann' },
      { runFor: 5000 },
      { start: via },
      { get: 'k', via, r: 'all' },
    ],
  },
];

function randomScript(seed: number, random: RandomStream, rare?: (typeof RARE_ANOMALIES)[number]): Script {
  const nodes = pick(random, [
    ['n1', 'n2', 'n3'],
    ['n1', 'n2', 'n3', 'n4'],
    ['n1', 'n2', 'n3', 'n4', 'n5'],
  ]);
  const config = {
    nodes: nodes.length,
    r: pick(random, [1, 1, 2]),
    w: pick(random, [1, 2, 3]),
    hintedHandoff: pick(random, [true, false]),
    antiEntropy: pick(random, [true, false]),
    ...pick<object>(random, [{}, {}, { conflicts: 'last-write-wins' }, { consistency: 'cp' }]),
    ...pick<object>(random, [{}, { tombstoneGraceMs: 1000 }, { tombstoneReap: 'grace-only', tombstoneGraceMs: 1000 }]),
    ...rare?.config,
  };

  const names: string[] = [];
  const steps = Array.from({ length: STEPS }, (_, i): object[] => {
    const via = pick(random, nodes);
    const sender = { via, client: pick(random, ['ann', 'ben']), as: `s${i}` };
    const context = names.length > 0 && pick(random, [{}, { context: pick(random, names) }]);
    const put = [{ put: ['k', `v${i}`], ...sender, ...context }];
    const get = [{ get: 'k', ...sender }];
    const faults = [{ kill: via }, { wipe: via }, { partition: [[via]] }, { setLink: ['n1', 'n2', { loss: 0.5 }] }];
    const missedDelete = [{ kill: via }, { delete: 'k', client: sender.client }, { runFor: 3000 }, { start: via }];
    const others = [{ heal: [] }, { start: via }, { runFor: 500 }];

    const chosen = pick<object[]>(random, [
      put,
      put,
      get,
      get,
      [pick(random, faults)],
      pick<object[]>(random, [missedDelete, [{ kill: via }]]),
      [pick(random, others)],
    ]);
    if (chosen === put || chosen === get) names.push(sender.as);
    return chosen;
  });
  if (rare) steps.splice(pick(random, [0, 1, 3, 6]), 0, rare.steps(pick(random, nodes)));
  return validateScript({ config, seed, steps: steps.flat() });
}

async function play(script: Script): Promise<ObservableLab> {
  const lab = await create(script.config, { seed: script.seed ?? 1 });
  await runScript(lab, script);
  return lab;
}

const isRequest = (step: ScriptStep | undefined) => ['get', 'put', 'delete'].some((op) => step && op in step);

/** Gives the script the settings of an experiment's run, and the quorums of its requests. */
function edited(script: Script, { settings, commands }: Run): Script {
  const quorums = commands.flatMap(({ command }) => (command.kind === 'Request' ? [command.request.quorum] : []));
  const steps = script.steps.map((step) => (isRequest(step) ? { ...step, ...quorums.shift() } : step));
  return { ...script, config: settings, steps };
}

/** What is wrong with a request, the most serious first. It does not use the experiments' own judgement. */
function problemsOf(answer: Answer | undefined): readonly string[] {
  const { outcome, missed, hasSiblings } = answer?.request ?? {};
  if (answer === undefined || outcome !== 'ok') return ['unsuccessful'];

  const fates = fatedWrites(answer).flatMap(({ fate }) => fate ?? []);
  return [
    ...fates.filter((fate) => fate === 'resurrected'),
    ...(missed && !missed.isRight ? [missed.earlier ? 'backward' : 'stale'] : []),
    ...fates.toReversed(),
    ...(answer.restored ? ['restored-item'] : []),
    ...(hasSiblings ? ['siblings'] : []),
  ];
}

/**
 * Slows links, adds waits and moves faults. A fault stays on its side of the key's first write and of the request,
 * because the rules count lost disks between those. Availability is promised only for the same crashes and timely links.
 */
function disturbed(script: Script, request: string, problem: string, random: RandomStream): Script {
  const steps = [...script.steps];
  const asked = steps.filter(isRequest)[Number(request.slice(1)) - 1];
  const fixed = [asked, steps.find((step) => 'put' in step || 'delete' in step)];
  const isTimely = problem === 'unsuccessful';

  for (let i = 1; i < steps.length; i++) {
    const pair = steps.slice(i - 1, i + 1);
    const isMovable = pair.filter(isRequest).length === 1 && !pair.some((step) => fixed.includes(step));
    if (isMovable && pick(random, [true, false])) steps.splice(i - 1, 2, ...pair.reverse());
  }

  const slowLinks = [
    ['n1', 'n2'],
    ['n1', 'n3'],
    ['n2', 'n3'],
  ].map(([a, b]) => {
    const ms = pick(random, isTimely ? [5, 20, 40] : [5, 5, 40, 40, 300]);
    return { setLink: [a, b, { latency: { minMs: ms, maxMs: ms } }] };
  });
  const waits = steps.flatMap((step) => [step, ...pick(random, [[], [], [], [{ runFor: 300 }], [{ runFor: 2500 }]])]);
  return validateScript({
    ...script,
    seed: pick(random, [1, 2, 3, 4, 5, 6]) + (script.seed ?? 0),
    steps: [...slowLinks, ...waits],
  });
}

/** Returns a variant of the edited script in which the request has its problem again. */
async function findRelapse(
  script: Script,
  { run }: Experiment,
  request: string,
  problem: string,
  random: RandomStream,
) {
  const changed = edited(script, run ?? expect.unreachable());
  for (let i = 0; i <= VARIANTS; i++) {
    const variant = i === 0 ? changed : disturbed(changed, request, problem, random);
    const lab = await play(variant);
    const problems = problemsOf(whyRequest(lab.trace, requestId(request)));
    await lab.close();
    if (problems.includes(problem)) return JSON.stringify({ problem, request, variant });
  }
  return undefined;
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
    expect(/is (lost|discarded)/.test(text)).toBe(isLoss(fate));
    if (text.includes('no sibling')) expect(siblings.filter(({ value }) => value).length).toBe(op === 'put' ? 1 : 0);
    return;
  }

  const values = (merged ? [merged] : siblings).flatMap(({ value }) => value?.preview.match(/v\d+/) ?? []);
  if (text.includes('siblings')) expect(text).toContain(`${siblings.length} siblings`);
  else expect([...(text.match(/v\d+/g) ?? [])]).toEqual(values);

  // A get that finds no value after a delete has the right answer, whether or not it saw the tombstone.
  const wasDeleted = [...lab.view('requests').recent.values()].some((each) => each.op === 'delete' && each.key === key);
  if (!text.includes('deleted') && !(wasDeleted && text.includes('no value')))
    expect(/misses an|goes backwards/.test(text)).toBe((missed ?? wentBack) !== undefined);
}

async function expectLine({ run, result, price, isFault }: Experiment, { request }: Question): Promise<void> {
  const lab = await replay(parseRun(serialiseRun(run ?? expect.unreachable())));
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

it.each([
  ['quorum-without-overlap', 'r2', 'W=2', 'helped'],
  ['quorum-without-overlap', 'r2', 'W=3', 'prevents'],
  ['regions-without-overlap', 'r2', 'W=each_quorum', 'prevents'],
  ['repair-slower-than-grace', 'r3', 'purges wait for confirmation', 'prevents'],
  ['merge-restores-removed-item', 'r5', 'the built-in merge', 'prevents'],
])('in %s, the sweep agrees for %s that %s is in the group “%s” (rule 21)', async (name, id, change, verdict) => {
  const { script } = parseScript(readFileSync(fixturePath('why', `${name}.json`), 'utf8'));
  const lab = await play(script);
  const answer = whyRequest(lab.trace, requestId(id)) as Answer;
  const question = (await questionOf(lab, answer)) as Question;
  await lab.close();

  const { experiments } = await findRemedies(question);
  const experiment = experiments.find((each) => each.change === change) ?? expect.unreachable();
  const relapse = await findRelapse(script, experiment, id, problemsOf(answer)[0] ?? '', randomStream(1, 'remedies'));
  expect([experiment.verdict, relapse !== undefined]).toEqual([verdict, verdict === 'helped']);
});

it.for(sweep({ whole: 200, sample: 6 }))(
  'each line of seed %i has the printed outcome, and no prevented anomaly returns',
  { timeout: 120_000 },
  async (seed, { annotate }) => {
    const random = randomStream(seed, 'remedies');
    const { script, question, problem } = await randomAnomaly(seed, random);
    const { status, experiments } = await findRemedies({ ...question, namesContexts: true });
    expect(status).toBe('finished');

    for (const line of experiments.filter(hasHelped))
      await expect(expectLine(line, question), `${line.change}: ${line.result}`).resolves.toBeUndefined();

    const promised = experiments.filter(({ verdict }) => verdict === 'prevents');
    for (const line of promised)
      expect(await findRelapse(script, line, question.request, problem, random), line.change).toBeUndefined();
    await annotate(`${problem}: ${promised.length} promised`);
  },
);

/** Draws scripts until one has an anomaly. Two seeds in five need a rare one; the others choose among the script's. */
async function randomAnomaly(seed: number, random: RandomStream) {
  const rare = RARE_ANOMALIES[seed % 5];
  for (;;) {
    const script = randomScript(seed, random, rare);
    const lab = await play(script);
    const found = new Map<string, Question>();
    for (const request of lab.view('requests').recent.keys()) {
      const answer = whyRequest(lab.trace, request);
      const question = answer && (await questionOf(lab, answer));
      if (typeof question === 'object') found.set(problemsOf(answer)[0] ?? '', question);
    }
    await lab.close();
    const wanted = [...found].filter(([problem]) => rare === undefined || problem === rare.problem);
    if (wanted.length === 0) continue;

    const [problem, question] = pick(random, wanted);
    return { script, question, problem };
  }
}
