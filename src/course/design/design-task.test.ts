// Design tasks: their limits, their verdict over seeds, and their place in an assignment.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { scenarioToJson, validateScenario } from '#simulator/analysis/comparison/comparison.ts';
import type { Limit } from '#simulator/analysis/comparison/limit-schema.ts';
import { checkLimit } from '#simulator/analysis/comparison/limits.ts';
import { METRICS } from '#simulator/analysis/comparison/metrics.ts';
import { runDesign } from '#simulator/analysis/comparison/run-design.ts';
import { parseRun } from '#simulator/lab/runs/run-file.ts';
import type { Figures } from '#simulator/trace/traffic/figures.ts';
import { assignmentLink, assignmentText, parseAssignment, parseAssignmentLink } from '../assignments/assignment-file';
import { assignmentOf } from '../assignments/testing/simulated-students';
import { verifyAssignment } from '../assignments/verify-assignment';
import { EXERCISES } from '../content/exercises/index';
import { createVariant } from '../exercises/variant';
import { gradeJob } from '../grading/grading-job';
import { parseLesson, validateLesson } from '../lessons/lesson';
import { narrateLesson } from '../lessons/narrate-lesson';
import {
  canComplete,
  countDesigns,
  type DesignTask,
  designJobText,
  designsToTry,
  MAX_TRIED_DESIGNS,
} from './design-task';
import { verdictOf, verdictText } from './design-verdict';
import { judgeDesign } from './judge-design';
import { withDrainedEnd } from './task-scenarios';

const fixture = (name: string) => readFileSync(fixturePath('teaching', name), 'utf8');
const setting = (name: string, ...values: number[]) => ({
  label: name,
  options: values.map((value) => ({ label: String(value), config: { [name]: value } })),
});

const SHORT = { steps: [{ startLoad: { perSecond: 20, durationMs: 500 } }, { kill: 'n5' }, { runFor: 600 }] };
const taskOf = (changes: Partial<DesignTask> = {}): DesignTask => ({
  title: 'Mine',
  brief: '',
  settings: [setting('w', 1, 2, 4)],
  limits: [{ figure: 'p99Ms', max: 200 }],
  seeds: 3,
  scenario: SHORT,
  ...changes,
});
const itemOf = (task: DesignTask) => ({ kind: 'design', name: 'mine', points: 1, task }) as const;

const { figures: measured } = await runDesign(validateScenario(SHORT), {}, 1);
const figuresWith = (changes: Partial<Figures>): Figures => ({ ...measured, unanswered: 0, ...changes });

const runWith = (changes: Partial<Figures>) => ({ figures: figuresWith(changes), datacenters: {}, skipped: [] });

describe('a limit', () => {
  it.each<[Limit, Partial<Figures>, boolean]>([
    [{ figure: 'p99Ms', max: 200 }, { p99Ms: 200 }, true],
    [{ figure: 'p99Ms', max: 200 }, { p99Ms: 200.1 }, false],
    [{ figure: 'p99Ms', max: 200 }, { p99Ms: null }, false],
    [{ figure: 'lostWrites', max: 0 }, { lostWrites: null, writes: 0 }, false],
    [{ figure: 'staleReads', max: 7, percent: true }, { staleReads: 7, reads: 100 }, true],
    [{ figure: 'staleReads', max: 7, percent: true }, { staleReads: 7, reads: 99 }, false],
    [{ figure: 'failed', max: 0 }, { failed: 0 }, true],
    [{ figure: 'failed', max: 0 }, { failed: 0, unanswered: 1 }, false],
    [{ figure: 'failed', max: 10, percent: true }, { failed: 0, requests: 50, unanswered: 20, offered: 70 }, false],
    [{ figure: 'failed', max: 0 }, { failed: 0, requests: 0, offered: 0 }, false],
    [{ figure: 'agreementMs', max: 9000 }, { agreementMs: null, differingKeys: 2 }, false],
  ])('%j with %j is met: %s', (limit, figures, isMet) => {
    expect(checkLimit(limit, runWith(figures)).isMet).toBe(isMet);
  });
});

describe('a design', () => {
  it('fails if one seed breaks a limit, and has the worst figure of all seeds', () => {
    const judge = (...p99s: number[]) =>
      verdictOf(
        taskOf(),
        { w: '1' },
        p99s.map((p99Ms) => runWith({ p99Ms })),
      );

    expect(judge(1, 300, 400)).toMatchObject({ isPassed: false, failures: [1, 2], limits: [{ value: 400, run: 2 }] });
    expect(judge(1, 3, 2)).toMatchObject({ isPassed: true, limits: [{ isMet: true, value: 3 }] });
  });

  it('runs every seed, also after one has failed', async () => {
    const task = taskOf({ limits: [{ figure: 'p99Ms', max: 1 }] });
    expect(await judgeDesign(task, { w: '2' })).toMatchObject({ failures: [0, 1, 2] });
  });

  it('is graded with the figure of the seed that an appeal opens', async () => {
    const limit: Limit = { figure: 'p99Ms', max: 1 };
    const task = taskOf({ limits: [{ figure: 'lostWrites', max: 0 }, limit] });
    const { reason, seed = 1 } = await gradeJob({ text: designJobText(task, { w: '2' }), isDesign: true });
    const appeal = await runDesign(validateScenario(SHORT), { config: { w: 2 } }, seed);

    expect(seed).toBeGreaterThan(1); // seed 1 fails too, but is not the worst
    expect(reason).toContain(`not met, ${checkLimit(limit, appeal).text} on seed ${seed}.`);
  });

  it('is not offered if it is impossible', () => {
    const task = { settings: [setting('n', 1, 3), setting('r', 1), setting('w', 1, 3)] };
    const scenario = validateScenario(SHORT);

    expect(designsToTry(task, scenario)).toHaveLength(3);
    expect([canComplete(task, scenario, { w: '3' }), canComplete(task, scenario, { n: '1', w: '3' })]).toEqual([
      true,
      false,
    ]);
  });

  it('fails if it is impossible, or avoids a fault by lacking its node', async () => {
    expect(verdictText(await judgeDesign(taskOf(), { w: '4' }))).toMatch(/cannot run.*\bw\b/i);
    const smaller = await judgeDesign(taskOf({ settings: [setting('nodes', 4, 5)] }), { nodes: '4' });
    expect(verdictText(smaller)).toMatch(/skips part of the scenario.*n5/);
  });

  it('is rejected unless it chooses among the options', async () => {
    await expect(judgeDesign(taskOf(), { w: '3' })).rejects.toThrow('options for w');
  });
});

it('every design is tried, or a sample without repeats', () => {
  const few = { settings: [setting('r', 1, 2), setting('w', 1, 2, 3)] };
  const many = {
    settings: ['replicaTimeoutMs', 'requestTimeoutMs'].map((name, i) =>
      setting(name, ...Array.from({ length: 10 }, (_, k) => 100 + 900 * i + k)),
    ),
  };
  const distinct = (task: typeof few) =>
    new Set(designsToTry(task, validateScenario(SHORT)).map((each) => JSON.stringify(each))).size;

  expect([distinct(few), distinct(many), countDesigns(many)]).toEqual([6, MAX_TRIED_DESIGNS, 100]);
});

it('an earlier assignment is written in the newest version, but its scenario keeps the JSON that keys students’ work', () => {
  const scenario = { version: 7, format: 'ringside-run', seed: 1, commands: [] };
  const earlier = { ...assignmentOf(itemOf({ ...taskOf(), scenario })), version: 4 as const };

  for (const written of [parseAssignment(assignmentText(earlier)), parseAssignmentLink(assignmentLink(earlier))]) {
    expect(written.version).toBe(5);
    expect(JSON.stringify(written.items)).toContain(JSON.stringify(scenario));
  }
});

it('an assignment’s file has the solution of a design task, and its link has none', () => {
  const assignment = parseAssignment(assignmentText(assignmentOf({ ...itemOf(taskOf()), solution: { w: '1' } })));
  expect(assignment).toMatchObject({ items: [{ solution: { w: '1' } }] });
  expect(parseAssignmentLink(assignmentLink(assignment)).items).toEqual([itemOf(taskOf())]);
});

it.each<[Partial<DesignTask>, RegExp]>([
  [{ limits: [{ figure: 'p99', max: 1 }] }, /no figure 'p99'.*p99Ms/],
  [{ limits: [{ figure: 'p99Ms', max: 1, percent: true }] }, /cannot be a percentage/],
  [{ settings: [setting('replicaTimeout', 1, 2)] }, /no setting 'replicaTimeout'.*replicaTimeoutMs/],
  [{ limits: [{ figure: 'failed', max: 0, regions: ['asia'] }] }, /no region 'asia'/],
  [{ settings: [setting('w', 1, 1)] }, /two options of w/],
  [{ scenario: { steps: [{ kil: 'n1' }] } }, /kil/],
])('a task with %j is rejected', (changes, message) => {
  expect(() => parseAssignment(assignmentText(assignmentOf(itemOf(taskOf(changes)))))).toThrow(message);
});

it('a task that no design solves cannot be assigned', { tags: 'long' }, async () => {
  await verifyAssignment(assignmentOf(itemOf(taskOf())));
  const impossible = taskOf({ limits: [{ figure: 'p99Ms', max: 1 }] });
  await expect(verifyAssignment(assignmentOf(itemOf(impossible)))).rejects.toThrow('None of its 2 designs');
});

it('a run that ends in the middle of its traffic leaves no request unanswered', { tags: 'long' }, async () => {
  const file = JSON.parse(fixture('traffic-run.json'));
  const cutShort = validateScenario({ ...file, until: 5_300_000, commands: file.commands.slice(0, 4) });
  const task = taskOf({ limits: [{ figure: 'failed', max: 0 }], seeds: 1 });
  const judge = (scenario: unknown) => judgeDesign({ ...task, scenario: Object(scenario) }, { w: '2' });

  expect((await judge(scenarioToJson(withDrainedEnd(cutShort)))).isPassed).toBe(true);
});

describe('traffic in a formula', { tags: 'long' }, () => {
  it('has the p99 with which a task’s solution meets its goal', async () => {
    const { steps } = await narrateLesson(parseLesson(fixture('p99-goal.json')).lesson);
    expect(steps).toMatchObject([{ wrong: [], say: expect.stringMatching(/^Tail \d+ ms, 0 failed, 0 lost\.$/) }]);
  });

  it('has every figure of a comparison, with the same value', async () => {
    const names = METRICS.map(({ name }) => name).filter((name) => measured[name] !== null);
    const play = (confirm: string[]) =>
      narrateLesson(
        validateLesson({ ...JSON.parse(fixture('p99-goal.json')), steps: [{ do: SHORT.steps, say: '.', confirm }] }),
      );
    const { figures } = await runDesign((await play([])).run, {}, 1);
    const claims = [...names.map((name) => `traffic.${name} = ${figures[name]}`), 'traffic.agreementMs < 1'];

    expect(names.length).toBeGreaterThan(6);
    expect((await play(claims)).steps[0]?.wrong).toEqual([
      'traffic.agreementMs < 1: this run has not measured traffic.agreementMs',
    ]);
  });
});

it('a cluster with chosen tokens is told why it cannot have variants', () => {
  const { settings } = parseRun(fixture('chosen-tokens-run.json'));
  for (const exercise of EXERCISES.filter(({ variation }) => variation !== undefined))
    expect(() => createVariant(exercise, settings, 'a')).toThrow('A cluster with chosen tokens');
});
