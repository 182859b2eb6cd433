// @module-tag long
import { expect, it, onTestFinished } from 'vitest';
import { requestId } from '#base/ids.ts';
import type { ObservableLab } from '../../lab/api/lab-api';
import { create, replay } from '../../lab/node-lab';
import type { Answer } from '../../trace/why/answer';
import { whyRequest } from '../../trace/why/why';
import { answerText } from '../../trace/why/why-text';
import { findRemedies } from './find-remedies';
import { type Findings, findingsText } from './findings';
import { type Question, questionOf } from './question';

async function open(config: object): Promise<ObservableLab> {
  const lab = await create({ nodes: 3, ...config }, { seed: 1 });
  onTestFinished(() => lab.close());
  return lab;
}

const ask = async (lab: ObservableLab, request: string) =>
  (await questionOf(lab, whyRequest(lab.trace, requestId(request)) as Answer)) as Question;

const verdictsOf = ({ experiments }: Findings) =>
  Object.fromEntries(experiments.map(({ change, verdict }) => [change, verdict]));

const textOf = async (question: Question, budget?: number) =>
  findingsText(await findRemedies(question, undefined, budget), question.answer);

const helpersOf = ({ experiments }: Findings) =>
  experiments.flatMap(({ change, verdict }) => (verdict === 'helped' || verdict === 'cause' ? change : []));

async function slowPut(): Promise<Question> {
  const lab = await open({ w: 3 });
  await lab.setDisk('n3', { latency: 200 });
  await lab.put('k', 'pen', { via: 'n1' });
  await lab.kill('n1');
  return ask(lab, 'r1');
}

it('a crash that followed a request still follows it when the request takes longer', async () => {
  const { experiments } = await findRemedies(await slowPut());
  const { run, result } = experiments.find(({ change }) => change === 'timeouts 10 times as long') ?? {};
  const lab = await replay(run ?? expect.unreachable());

  expect(result).toBe('succeeds');
  expect(lab.events({ kind: 'NodeKilled' })[0]?.at).toBeGreaterThan(400_000);
  await lab.close();
});

it('says what the budget left untried', async () => {
  const question = await slowPut();
  expect((await textOf(question, 1400)).notes.join()).toMatch(/The budget ran out/);
  expect(await textOf(question, 100)).toMatchObject({
    remedy: expect.stringContaining('slow disk on n3'),
    replayed: 'This was not replayed.',
    notes: [expect.stringMatching(/too long/)],
  });
});

it('says that the usual remedy did not help, and tries no other setting', async () => {
  const question: Question = { ...(await slowPut()), diagnosis: { kind: 'outdated-context' } };
  const findings = await findRemedies(question);

  expect(findings.experiments.map(({ change }) => change)).toEqual(['read before writing', 'no slow disk on n3']);
  expect(findingsText(findings, question.answer)).toMatchObject({
    remedy: 'None of the usual remedies was shown to help.',
    note: expect.stringContaining('read before writing'),
  });
});

it('drops the same message in every replay', async () => {
  const lab = await open({ w: 3 });
  const put = lab.put('k', 'pen', { via: 'n1' });
  await lab.runFor(4);
  const sent = lab.events().find((event) => event.kind === 'MessageSent' && event.type === 'ReplicatePut');
  if (sent?.kind === 'MessageSent') await lab.message(sent.id, 'drop');
  await put;

  const findings = await findRemedies(await ask(lab, 'r1'));
  expect(helpersOf(findings)).toEqual(['W=2', 'no dropped message']);
  expect(findings.seeds).toEqual({ tried: 6, recurred: 6 });
});

it('tries nothing if the unchanged replay ends differently', async () => {
  const { status } = await findRemedies({ ...(await slowPut()), hasSucceeded: true });
  expect(status).toBe('not-reproduced');
});

it('gives a generated request the usual remedies without a replay, and no design in place of an action', async () => {
  const lab = await open({ r: 3, w: 3 });
  await lab.kill('n3');
  await lab.load({ clients: 1, durationMs: 50, via: ['n1'] });

  const [request = ''] = lab.view('requests').recent.keys();
  expect(await textOf(await ask(lab, request))).toMatchObject({
    remedy: 'Restart n3.',
    replayed: 'This was not replayed.',
    alternative: expect.stringMatching(/^Use majorities: [RW]=2 \(not replayed\)/),
    design: undefined,
    notes: [expect.stringContaining('generated traffic')],
  });
});

it('does not credit a longer timeout for making the script wait for a slow replica', async () => {
  const lab = await open({ r: 1, antiEntropy: false });
  await lab.setLink('n1', 'n3', { latency: { minMs: 900, maxMs: 900 } });
  await lab.put('k', 'pen', { via: 'n1' });
  await lab.get('k', { via: 'n3' });

  const question = await ask(lab, 'r2');
  const findings = await findRemedies({ ...question, diagnosis: { kind: 'slow-replicas', nodes: [] } });
  expect(verdictsOf(findings)).toMatchObject({ 'timeouts 10 times as long': 'no-help' });
});

it('does not credit a conflict policy that still returns the deleted value', async () => {
  const lab = await open({ conflicts: 'last-write-wins', tombstoneGraceMs: 500, tombstoneReap: 'grace-only' });
  await lab.put('k', 'pen');
  await lab.kill('n3');
  await lab.delete('k');
  await lab.runFor(4000);
  await lab.start('n3');
  await lab.get('k', { via: 'n3' });

  const question = await ask(lab, 'r3');
  const [write = expect.unreachable()] = question.answer.writes;
  const diagnosis = { kind: 'concurrent-writes', write, other: write, base: undefined, loser: write } as const;
  expect(verdictsOf(await findRemedies({ ...question, diagnosis }))).toMatchObject({ 'keep siblings': 'no-help' });
});

it.each([
  ['put', (lab: ObservableLab) => lab.put('k', 'ink', { via: 'n1' })],
  ['delete', (lab: ObservableLab) => lab.delete('k', { via: 'n1' })],
])('a quorum that makes the store reject the missed %s helps', async (_, write) => {
  const lab = await open({ w: 1, conflicts: 'last-write-wins', hintedHandoff: false });
  await lab.put('k', 'pen', { w: 3 });
  await lab.partition([['n1']]);
  await write(lab);
  await lab.get('k', { via: 'n2' });

  expect(await textOf(await ask(lab, 'r3'))).toMatchObject({
    remedy: 'Use majorities for reads and writes: W=2.',
    replayed: 'In the replay, the get returns “pen”, and the missing write was never acknowledged.',
    design: { config: { w: 2 }, quorum: 'cluster' },
  });
});

it('says that a write needs more copies to survive a lost disk', async () => {
  const lab = await open({ w: 1, antiEntropy: false });
  await lab.partition([['n1']]);
  await lab.put('k', 'pen', { via: 'n1' });
  await lab.wipe('n1');

  expect(await textOf(await ask(lab, 'r1'))).toMatchObject({
    remedy: 'Use W=2.',
    rule: { reason: 'a write waits for more copies' },
  });
});

it('judges no change whose result depends on which response a program took a context from', async () => {
  const lab = await open({ nodes: 5 });
  const { context = '' } = await lab.put('k', 'pen');
  await lab.partition([['n1', 'n2']]);
  await lab.put('k', 'ink', { via: 'n1', context });
  await lab.get('k', { via: 'n4' });
  await lab.put('k', 'cup', { via: 'n4', context });
  await lab.heal();
  await lab.runFor(10_000);
  await lab.get('k');

  const verdicts = verdictsOf(await findRemedies(await ask(lab, 'r5')));
  expect(verdicts).toMatchObject({ 'no partition': 'not-judged' });
});

/** n3 misses a write, and is read after five quiet minutes. */
async function readAfterPause(config: object, between: (lab: ObservableLab) => Promise<unknown>): Promise<Findings> {
  const lab = await open({ r: 1, antiEntropy: false, ...config });
  const { context = '' } = await lab.put('k', 'pen');
  await lab.kill('n3');
  await lab.delete('k', { context });
  await between(lab);
  await lab.runFor(300_000);
  const { request } = await lab.get('k', { via: 'n3' });
  return findRemedies(await ask(lab, request));
}

it('skips a quiet stretch in the replay of a remedy', async () => {
  const findings = await readAfterPause({}, (lab) => lab.start('n3'));
  const { run, result } = findings.experiments.find(({ change }) => change === 'R=2') ?? {};

  expect(result).toBe('returns no value');
  expect(run?.until).toBeLessThan(200_000_000);
});

it('skips a stretch in which only a paused node has work', async () => {
  const findings = await readAfterPause({}, async (lab) => {
    await lab.start('n3');
    await lab.pauseNode('n2');
    await lab.put('other', 'ink', { via: 'n1' });
  });
  expect(findings.isShortened).toBe(true);
});

it('does not skip the time that a purge needs', async () => {
  const config = { tombstoneReap: 'grace-only', tombstoneGraceMs: 120_000 };
  const findings = await readAfterPause(config, (lab) => lab.start('n3'));
  const lab = await replay(findings.remedies[0]?.experiment?.run ?? expect.unreachable());

  expect(findings.isShortened).toBe(true);
  expect(lab.events({ kind: 'TombstoneReaped' }).length).toBeGreaterThan(0);
  await lab.close();
});

it.each([
  ['clock drift', (lab: ObservableLab) => lab.setClock('n1', { driftPpm: 100 })],
  ['load', (lab: ObservableLab) => lab.startLoad({ perSecond: 0.1, durationMs: 300_000, prefix: 'k' })],
])('skips nothing under %s', { tags: 'nightly' }, async (_, begin) => {
  const findings = await readAfterPause({}, (lab) => Promise.all([lab.start('n3'), begin(lab)]));
  expect(findings).toMatchObject({ status: 'finished', isShortened: false });
});

it('reports progress from the first replay, and the remedy before any other change is tried', async () => {
  const reports: Findings[] = [];
  await findRemedies(await slowPut(), (_, findings) => reports.push(findings));

  expect(reports[0]?.experiments).toEqual([]);
  expect(reports.find(({ remedies }) => remedies.length > 0)?.experiments).toHaveLength(1);
});

it('does not judge a retry that failed in its replay', async () => {
  const lab = await open({ r: 1, w: 3, antiEntropy: false, readRepair: false });
  await lab.partition([['n1']]);
  await lab.put('k', 'pen', { via: 'n1' });
  await lab.get('k', { via: 'n1' });
  await lab.get('k', { via: 'n2' });

  const findings = await findRemedies(await ask(lab, 'r3'));
  expect(verdictsOf(findings)).toMatchObject({ 'retry the write until it succeeds': 'not-judged' });
});

it('repairs only the slow disk that it names', async () => {
  const lab = await open({});
  await lab.setDisk('n2', { latency: 2000 });
  await lab.setDisk('n3', { latency: 2000 });
  await lab.put('k', 'pen', { via: 'n2' });

  const { remedy, experiment } = await textOf(await ask(lab, 'r1'));
  expect(remedy).toBe('Repair or replace the slow disk on n2.');
  expect(experiment?.run?.commands.map(({ command }) => command)).toMatchObject([{ node: 'n3' }, { kind: 'Request' }]);
});

it.each([
  ['load:', {}, true],
  ['k', {}, undefined],
  ['load:', { nodes: 4, hintLimit: 2, w: 3 }, undefined],
])('with traffic on %s and %j, whether the replays leave it out is %s', async (prefix, config, omitsTraffic) => {
  const lab = await open({ w: 3, ...config });
  await lab.kill('n1');
  await lab.load({ clients: 1, durationMs: 3000, prefix, reads: 0, via: ['n2'] });
  const question = await ask(lab, (await lab.put('k', 'pen', { via: 'n2' })).request);

  const findings = await findRemedies(question);
  expect(findings.status).toBe('finished');
  expect(findings.omitsTraffic).toBe(omitsTraffic);
  expect(findingsText(findings, question.answer).notes.join().includes('traffic on other keys')).toBe(!!omitsTraffic);
});

it.each([{}, { nodes: 4, hintLimit: 20 }])(
  'with %j, finds the fault after many requests for other keys, and replays the remedy with them',
  async (config) => {
    const lab = await open({ w: 3, ...config });
    await lab.kill('n1');
    for (let i = 0; i < 200; i++) await lab.put(`other${i}`, i, { via: 'n2', w: 2 });
    const { request } = await lab.put('k', 'pen', { via: 'n2' });

    const { faults, experiment } = await textOf(await ask(lab, request));
    expect(faults).toContain('the crash of n1');
    expect(experiment?.run?.commands.length).toBeGreaterThan(200);
  },
);

it('does not say that a partitioned write also fails without any fault, if it is then rejected for its context', async () => {
  const lab = await open({ consistency: 'cp' });
  await lab.client('ann').put('k', 'pen');
  await lab.put('k', 'ink');
  await lab.partition([['n3']]);
  await lab.client('ann').put('k', 'cup', { via: 'n3' });

  const findings = await findRemedies(await ask(lab, 'r3'));
  expect(verdictsOf(findings)).toMatchObject({ 'no partition': 'not-judged' });
  expect(findings.needsNoFault).toBe(false);
});

it('says that the acknowledgements for a crashed coordinator were lost', async () => {
  const lab = await open({});
  const put = lab.put('k', 'pen', { via: 'n1' });
  await lab.runFor(4);
  await lab.kill('n1');
  await Promise.all([put, lab.runFor(100)]);

  const { rows } = answerText(whyRequest(lab.trace, requestId('r1')) as Answer);
  expect(JSON.stringify(rows)).toMatch(/"n2","n3".*The acknowledgement was lost/);
  expect(rows.map(({ reply }) => reply)).not.toContain('not awaited');
});
