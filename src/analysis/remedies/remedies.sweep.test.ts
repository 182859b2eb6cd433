// @module-tag long
// Tests the experiments of random scripts. The run behind each line must have the printed outcome, and each
// rule must hold within its conditions, with other coordinators, partitions, crashes, lost disks and delays.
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
import type { Settings } from '../../protocol/settings';
import { covers, versionId } from '../../trace/events/causality';
import { homeReplicasOf } from '../../trace/facts/home-replicas';
import { fateOfWrite, isLoss } from '../../trace/facts/write-fate';
import type { RequestView } from '../../trace/views/views';
import { type Answer, fatedWrites } from '../../trace/why/answer';
import { whyRequest } from '../../trace/why/why';
import { findRemedies } from './find-remedies';
import { type Experiment, hasHelped } from './findings';
import { type Question, questionOf } from './question';
import type { Conditions } from './rules';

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

const isRequest = (step: ScriptStep | undefined) => ['get', 'put', 'delete'].some((op) => step && op in step);

/** Gives the script the settings of an experiment's run, and the quorums of its requests. */
function edited(script: Script, { settings, commands }: Run): Script {
  const quorums = commands.flatMap(({ command }) => (command.kind === 'Request' ? [command.request.quorum] : []));
  const steps = script.steps.map((step) =>
    isRequest(step) ? { ...step, ...('w' in step && { w: undefined }), ...quorums.shift() } : step,
  );
  return { ...script, config: settings, steps };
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

const someOf = <Item>(random: RandomStream, items: readonly Item[]) => items.filter(() => pick(random, [true, false]));

/** Changes coordinators, delays and faults, as far as the conditions allow. */
function disturbed(script: Script, conditions: Conditions, random: RandomStream): Script {
  const { nodes } = script.config as Settings;
  const ids = nodes.map(({ id }) => id);
  const region = conditions.dc;
  const entries = nodes.flatMap(({ id, dc }) => (dc === (region ?? dc) ? id : []));

  const steps = script.steps.flatMap((step): object[] => {
    const node = pick(random, ids);
    const side = [
      node,
      ...someOf(
        random,
        ids.slice(2).filter((id) => id !== node),
      ),
    ];
    const ms = pick(random, [5, 40, 300]);
    const slowLink = { setLink: ['n1', pick(random, ids.slice(1)), { latency: { minMs: ms, maxMs: ms } }] };
    const extras = [{ partition: [side] }, { heal: [] }, { kill: node }, { start: node }, { runFor: 2500 }, slowLink];
    const own =
      isRequest(step) && pick(random, [true, region !== undefined]) ? { ...step, via: pick(random, entries) } : step;
    return [...pick(random, [[], [], [pick(random, extras)]]), ...('wipe' in step ? [] : [own])];
  });
  for (let disks = conditions.lostDisks ?? 0; disks > 0; disks--)
    steps.splice(pick(random, [...steps.keys()]), 0, { wipe: pick(random, ids) });
  if (!conditions.clocksAgree) steps.unshift({ setClock: [ids[steps.length % ids.length], { offsetMs: 9000 }] });

  return validateScript({ ...script, seed: pick(random, [1, 2, 3, 4, 5, 6]) + (script.seed ?? 0), steps });
}

/** Undefined if the variant does not test the rule, because the request fails or the conditions exclude it. */
async function holdsIn(
  variant: Script,
  request: string,
  problem: string,
  conditions: Conditions,
): Promise<boolean | undefined> {
  const lab = await play(variant);
  const problems = problemsOf(whyRequest(lab.trace, requestId(request)));
  const isPurgedEarly = lab
    .events()
    .some((event) => event.kind === 'TombstoneReaped' && event.because === 'grace-only');
  const { siblings = [], key = '' } = lab.view('requests').recent.get(requestId(request)) ?? {};
  const versions = siblings.flatMap(({ dot }) => lab.view('versions').get(key)?.versions.get(versionId(dot)) ?? []);
  await lab.close();

  if (problems.includes('unsuccessful') || (isPurgedEarly && conditions.noEarlyPurge)) return undefined;
  if (problem === 'lost' && problems.includes('discarded')) return conditions.isNotDiscarded ? undefined : false;
  if (problem !== 'siblings') return !problems.includes(problem);
  return versions.every(({ context }) => versions.every(({ dot }) => !covers(context, dot)));
}

/** Leaves only the nodes that the rule asks for on the request's side, and waits out the exceptions of rule 46. */
async function barelyReachable(
  script: Script,
  request: string,
  { reaches = [] }: Conditions,
  random: RandomStream,
): Promise<Script> {
  const { nodes, suspectAfterMs } = script.config as Settings;
  const { context: _, ...asked } = script.steps.filter(isRequest)[Number(request.slice(1)) - 1] as {
    put?: [string];
    context?: string;
  };
  const lab = await play({ ...script, steps: [] });
  const home = homeReplicasOf(lab.trace.latest(), asked.put?.[0] ?? 'k');
  await lab.close();

  const side = new Set<string>();
  for (const { needed, dc: region, orFallbacks: fallbacks } of reaches.toReversed()) {
    // A fallback stands in only for a replica of its own datacenter (rule 42).
    const spare = pick(random, [1, 2, 3, 4, 5, 6, 7]);
    const ids = [...nodes.slice(spare), ...nodes.slice(0, spare)]
      .filter(({ id, dc }) => dc === (region ?? dc) && (fallbacks || home.includes(id)))
      .flatMap(({ id, dc }, i, all) => (dc && all.slice(0, i).filter((each) => each.dc === dc).length > 2 ? [] : id));
    while (ids.filter((id) => side.has(id)).length < needed) side.add(pick(random, ids));
  }

  const others = nodes.filter(({ id }) => !side.has(id));
  const faults =
    others.length > 0 ? [{ partition: [[...side]] }, ...someOf(random, others).map(({ id }) => ({ kill: id }))] : [];
  const sent = { ...asked, via: pick(random, [...side]) };
  return validateScript({ ...script, steps: [...faults, { runFor: 3 * suspectAfterMs }, sent] });
}

/** Tries variants of the edited script. Returns one that refutes the rule, or else the number that tested it. */
async function refute(
  script: Script,
  { run, reason, conditions = {} }: Experiment,
  request: string,
  problem: string,
  random: RandomStream,
  variants = VARIANTS,
) {
  const changed = edited(script, run ?? expect.unreachable());
  let tested = 0;
  for (let i = 0; i < variants; i++) {
    const isAvailability = problem === 'unsuccessful';
    const variant = isAvailability
      ? await barelyReachable(changed, request, conditions, random)
      : disturbed(changed, conditions, random);
    const holds = await holdsIn(variant, isAvailability ? 'r1' : request, problem, conditions);
    if (isAvailability ? !holds : holds === false) return JSON.stringify({ reason, conditions, request, variant });
    if (holds) tested++;
  }
  return tested;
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

async function expectLine({ run, result, price }: Experiment, { request, digests }: Question): Promise<void> {
  const lab = await replay(parseRun(serialiseRun(run ?? expect.unreachable())));
  const { recent } = lab.view('requests');
  const replayed = recent.get(request) as RequestView;
  const repeatsValue = replayed.siblings?.some(({ value }) => value && digests.includes(value.digest));
  expectResult(repeatsValue ? result.replace(/^still /, '') : result, replayed, lab);

  for (const [, name] of price.matchAll(/(v\d+)” does not succeed/g)) {
    const other = [...recent.values()].find((each) => each.value?.preview.match(/v\d+/)?.[0] === name);
    expect(other?.outcome).toMatch(/failed|unknown/);
  }
  await lab.close();
}

it.each<[string, string, string, Conditions?]>([
  ['other-region', 'r2', 'R=local_quorum', { dc: undefined }],
  ['early-wipe', 'r2', 'R=2', { lostDisks: 2 }],
  ['local-quorum', 'r1', 'W=local_quorum', { reaches: [{ needed: 2, dc: undefined, orFallbacks: false }] }],
  ['sibling-explosion', 'r8', 'dotted version vectors'],
  ['merge-restores-removed-item', 'r5', 'the built-in merge'],
  ['read-all', 'r4', 'R=3'],
])(
  'in %s, the rule for %s with %s holds, but not with a weaker condition (rule 21)',
  async (name, id, change, weaker) => {
    const { script } = parseScript(readFileSync(fixturePath('why', `${name}.json`), 'utf8'));
    const lab = await play(script);
    const answer = whyRequest(lab.trace, requestId(id)) as Answer;
    const question = (await questionOf(lab, answer)) as Question;
    await lab.close();

    const { experiments } = await findRemedies(question);
    const experiment = experiments.find((each) => each.change === change) ?? expect.unreachable();
    const attempt = (conditions: Conditions, variants: number) =>
      refute(
        script,
        { ...experiment, conditions },
        id,
        problemsOf(answer)[0] ?? '',
        randomStream(1, 'remedies'),
        variants,
      );
    expect(await attempt({ ...experiment.conditions }, 3 * VARIANTS)).toBeGreaterThan(0);
    if (weaker) expect(await attempt({ ...experiment.conditions, ...weaker }, 100)).toBeTypeOf('string');
  },
);

const FORMER_FAILURES = [1138824761, 1138824792];

it.for([...sweep({ whole: 200, sample: 2 }), ...FORMER_FAILURES])(
  'each line of seed %i has the printed outcome, and no rule is refuted',
  { timeout: 120_000 },
  async (seed, { annotate }) => {
    const random = randomStream(seed, 'remedies');
    const { script, question, problem } = await randomAnomaly(seed, random);
    const { status, experiments } = await findRemedies({ ...question, namesContexts: true });
    expect(status).toBe('finished');

    for (const line of experiments.filter(hasHelped))
      await expect(expectLine(line, question), `${line.change}: ${line.result}`).resolves.toBeUndefined();

    const results: (string | number)[] = [];
    for (const line of experiments.filter(({ section }) => section))
      results.push(await refute(script, line, question.request, problem, random));
    expect(results.filter((result) => typeof result === 'string')).toEqual([]);
    await annotate(`${problem}: variants that tested each rule: [${results}]`);
  },
);

it('rejects “still returns” for a value that the original get did not return', async () => {
  const { question } = await randomAnomaly(1138824792, randomStream(1138824792, 'remedies'));
  const { experiments } = await findRemedies({ ...question, namesContexts: true });
  const line = experiments.find(hasHelped) ?? expect.unreachable();

  await expect(expectLine(line, { ...question, digests: [] })).rejects.toThrow('still returns');
});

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
