// @module-tag long
// Tests the remedies of random scripts. The run behind each must have the printed outcome.
import { expect, it } from 'vitest';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import { sweep } from '#base/testing/sweep.ts';
import type { ObservableLab } from '../../lab/api/lab-api';
import { create, replay } from '../../lab/node-lab';
import { parseRun, serialiseRun } from '../../lab/runs/run-file';
import { runScript, type Script, validateScript } from '../../lab/scripts/script';
import { fateOfWrite, isLoss } from '../../trace/facts/write-fate';
import type { RequestView } from '../../trace/views/views';
import { type Answer, fatedWrites } from '../../trace/why/answer';
import { whyRequest } from '../../trace/why/why';
import { findRemedies } from './find-remedies';
import type { Experiment } from './findings';
import { type Question, questionOf } from './question';

const STEPS = 14;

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
  const nodes = Array.from({ length: pick(random, [3, 4, 5, 6, 8]) }, (_, i) => `n${i + 1}`);
  const regions = nodes.length > 5 && {
    nodes: nodes.map((id, i) => ({ id, dc: i % 2 ? 'west' : 'east' })),
    replicasPerDc: { east: 3, west: 3 },
  };
  const config = {
    nodes: nodes.length,
    ...regions,
    r: pick(random, [1, 1, 2]),
    w: pick(random, [1, 2, 3]),
    hintedHandoff: pick(random, [true, false]),
    antiEntropy: pick(random, [true, false]),
    ...pick<object>(random, [{}, {}, { conflicts: 'last-write-wins' }, { consistency: 'cp' }]),
    ...pick<object>(random, [{}, { tombstoneGraceMs: 1000 }, { tombstoneReap: 'grace-only', tombstoneGraceMs: 1000 }]),
    ...rare?.config,
  };

  const level = regions && !('consistency' in config) && { w: pick(random, ['local_quorum', 'each_quorum']) };
  const names: string[] = [];
  const steps = Array.from({ length: STEPS }, (_, i): object[] => {
    const via = pick(random, nodes);
    const sender = { via, client: pick(random, ['ann', 'ben']), as: `s${i}` };
    const context = names.length > 0 && pick(random, [{}, { context: pick(random, names) }]);
    const put = [{ put: ['k', `v${i}`], ...sender, ...context, ...level }];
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

/** What is wrong with a request, the most serious first. It does not use the experiments' own judgement. */
function problemsOf(answer: Answer | undefined): readonly string[] {
  const { outcome, missed, hasSiblings } = answer?.request ?? {};
  if (answer === undefined || outcome !== 'ok') return ['unsuccessful'];

  const fates = fatedWrites(answer).flatMap(
    ({ fate, acknowledgedBy }) => ((acknowledgedBy || fate === 'resurrected') && fate) || [],
  );
  return [
    ...fates.filter((fate) => fate === 'resurrected'),
    ...(missed && !missed.isRight ? [missed.earlier ? 'backward' : 'stale'] : []),
    ...fates.toReversed(),
    ...(answer.restored ? ['restored-item'] : []),
    ...(hasSiblings ? ['siblings'] : []),
  ];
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
  if (/\d siblings/.test(text)) expect(text).toContain(`${siblings.length} siblings`);
  else expect([...(text.match(/v\d+/g) ?? [])]).toEqual(values);

  // A get that finds no value after a delete has the right answer, whether or not it saw the tombstone.
  const wasDeleted = [...lab.view('requests').recent.values()].some((each) => each.op === 'delete' && each.key === key);
  if (!text.includes('deleted') && !(wasDeleted && text.includes('no value')))
    expect(/misses an|goes backwards/.test(text)).toBe((missed ?? wentBack) !== undefined);
}

async function expectLine({ run, result, price }: Experiment, { request }: Question): Promise<void> {
  const lab = await replay(parseRun(serialiseRun(run ?? expect.unreachable())));
  const { recent } = lab.view('requests');
  const replayed = recent.get(request) as RequestView;
  expectResult(result, replayed, lab);

  for (const [, name] of price.matchAll(/(v\d+)” does not succeed/g)) {
    const other = [...recent.values()].find((each) => each.value?.preview.match(/v\d+/)?.[0] === name);
    expect(other?.outcome).toMatch(/failed|unknown/);
  }
  await lab.close();
}

const FORMER_FAILURES = [1138824761, 1138824792];

it.for([...sweep({ whole: 200, sample: 2 }), ...FORMER_FAILURES])(
  'each remedy of seed %i has the printed outcome',
  { timeout: 120_000 },
  async (seed, { annotate }) => {
    const random = randomStream(seed, 'remedies');
    const { question, problem } = await randomAnomaly(seed, random);
    const { status, experiments } = await findRemedies({ ...question, namesContexts: true });
    expect(status).toBe('finished');

    const helped = experiments.filter(({ verdict }) => verdict === 'helped');
    for (const line of helped)
      await expect(expectLine(line, question), `${line.change}: ${line.result}`).resolves.toBeUndefined();
    await annotate(`${problem}: ${helped.length} remedies helped`);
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
    return { question, problem };
  }
}
