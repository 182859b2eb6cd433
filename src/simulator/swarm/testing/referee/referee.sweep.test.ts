// @module-tag long
import { afterEach, expect, it, vi } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { sweep } from '#base/testing/sweep.ts';
import * as datacenters from '#simulator/trace/facts/datacenters.ts';
import * as overwrite from '#simulator/trace/facts/overwrite.ts';
import * as fates from '#simulator/trace/facts/write-fate.ts';
import type { Answer } from '#simulator/trace/why/answer.ts';
import type { Diagnosis } from '#simulator/trace/why/diagnosis.ts';
import { minimise } from '../../minimise';
import { parsePlan } from '../../plan';
import { checkPlan } from '../../run-seed';
import { savedPlan } from '../saved-plans';
import { generateStoryPlan } from './generate-story-plan';
import { falseClaimsOf as claimsAgainst, hearPlan, refereePlan } from './referee';
import { linksBetween, step } from './story-faults';
import { RETRYING_LOAD } from './story-scenes';

afterEach(() => vi.restoreAllMocks());

const savedStoryPlan = (seed: number) => savedPlan(`story seed ${seed}`);
const missedWriteOf = ({ writes, request }: Answer) =>
  writes.find(({ version }) => version.id === request?.missed?.version.id);
const falseClaimsOf = (seed: number) => refereePlan(savedStoryPlan(seed)).findings.map(({ check }) => check);

it('finds no false statement in random runs', () => {
  const checked = new Set<string>();
  for (const seed of sweep({ whole: 300, sample: 12 })) {
    const ruling = refereePlan(generateStoryPlan(seed));
    expect(ruling.findings, `seed ${seed}`).toEqual([]);
    for (const kind of ruling.checked) checked.add(kind);
  }
  expect(checked.size).toBeGreaterThan(50);
}, 600_000);

// Each of these plans exposed a false statement. It is named after the seed that generated it then.
it.each([
  35, 127, 137, 667, 796, 1024, 2022, 2036, 2140, 2327, 3176, 3362, 3424, 3458, 5254, 5279, 5494, 5806, 6376, 6610,
  10315, 10325, 10477, 10592, 10696, 10802, 10856, 12327, 12510, 12931, 15235, 15407, 15564, 18260, 18788, 19504, 20440,
  21195, 21560, 21668, 21938, 24194, 28855, 30362, 33080, 31210, 34132, 36274, 37670, 37756, 38685, 41239, 42070, 42128,
  44689, 55635, 56774, 57206, 58352, 58384, 62270, 66425, 72187, 75513, 75995, 76646, 7710833, 7710880, 8400136,
  8400503, 8400683, 8600725, 9500065, 9500124, 9500154, 9500189, 9500221, 9500349, 9500600, 9601172, 9602315, 9602725,
  9700130, 9700474, 9700864, 9700974, 9800057, 9801874, 9802555, 9803039, 9804094, 9804170, 9805304, 9806630, 9806689,
  9807337, 9808622, 9808643, 9810086, 9810102, 9811256, 9902334, 9950357, 9950894, 594266378, 594266419, 594266485,
  1047932737, 1047933074, 1138824855, 1138825658,
])('finds no false statement in the saved plan %i', (seed) => {
  expect(falseClaimsOf(seed)).toEqual([]);
});

it.each([
  [5279, 'local-quorums', (answer: Answer) => ({ kind: 'unfinished-write', write: missedWriteOf(answer) })],
  [5254, 'copy-lost', (answer: Answer) => ({ kind: 'copy-lost', write: missedWriteOf(answer), nodes: ['n1'] })],
])('in plan %i, rejects another account of the diagnosis %s', (seed, kind, replace) => {
  const claims = hearPlan(savedStoryPlan(seed)).utterances.flatMap(({ statement, moment }) =>
    statement.kind === 'why' && statement.diagnosis?.kind === kind
      ? [claimsAgainst({ ...statement, diagnosis: replace(statement) as Diagnosis }, moment)]
      : [],
  );
  expect(claims.length).toBeGreaterThan(0);
  expect(claims.filter(({ length }) => length === 0)).toEqual([]);
});

it('rejects “not asked” for a replica that was asked', () => {
  const rulings = hearPlan(savedStoryPlan(9602315)).utterances.flatMap(({ statement, moment }) => {
    if (statement.kind !== 'why' || statement.request?.outcome !== 'ok') return [];

    const rows = statement.rows.map((row) => ({ ...row, reply: { is: 'not-asked' } as const }));
    return [claimsAgainst({ ...statement, rows }, moment).join()];
  });
  expect(rulings).not.toEqual([]);
  for (const claims of rulings) expect(claims).toContain('not-asked');
});

it('accepts “takes over the key” only for the new owner', () => {
  const rulings = hearPlan(savedStoryPlan(8600725)).utterances.flatMap(({ statement, moment }) => {
    if (statement.kind !== 'why' || statement.diagnosis?.kind !== 'new-owner-down') return [];

    const clause = statement.rows.flatMap(({ clauses }) => clauses).find(({ kind }) => kind === 'new-owner');
    return statement.rows.flatMap((row) => {
      const rows = statement.rows.map((each) => (each === row ? { ...row, clauses: [clause ?? []].flat() } : each));
      return claimsAgainst({ ...statement, rows }, moment).some((claim) => claim.includes('new-owner')) ? row.node : [];
    });
  });
  expect(rulings.sort()).toEqual(['n1', 'n2', 'n3', 'n4']);
});

it('rejects “not read since the last fault” while a key has been', () => {
  const { end } = hearPlan(savedStoryPlan(9801874));
  const statement = { kind: 'key-unread', key: 'k1' } as const;
  expect(claimsAgainst(statement, end.with({ at: 3_500_000 }))).toEqual(['isUnread']);
  expect(claimsAgainst(statement, end)).toEqual([]); // a full disk has had room again since
});

it('rejects “outside the key range” for an SSTable whose range has the key', () => {
  const { utterances } = hearPlan(savedStoryPlan(594266485));
  const { statement, moment } =
    utterances.find((each) => each.statement.kind === 'tables-out-of-range') ?? expect.unreachable();
  expect(claimsAgainst(statement, moment)).toEqual([]);

  for (const table of moment.events('TableWritten', 0)) Object.assign(table, { smallest: 'd/', largest: 'd/z' });
  expect(claimsAgainst(statement, moment)).toEqual(['areOutOfRange']);
});

it('rejects “has seen” for a version that no attempt returned to the client', () => {
  const rulings = hearPlan(savedStoryPlan(2022)).utterances.flatMap(({ statement, moment }) =>
    statement.kind === 'write-replaces' ? [claimsAgainst({ ...statement, replaced: [statement.value] }, moment)] : [],
  );
  expect(rulings).not.toEqual([]);
  for (const claims of rulings) expect(claims).toContain('hasSeenThem');
});

it('rejects a period that does not count its stale reads', () => {
  const claims = hearPlan(savedStoryPlan(20440)).utterances.flatMap(({ statement, moment }) => {
    if (statement.kind !== 'traffic-period') return [];

    const period = { ...statement.period, counts: { ...statement.period.counts, stale: 0 } };
    return claimsAgainst({ ...statement, period }, moment);
  });
  expect(claims).toContain('stale');
});

it('rejects a period that leaves out a retry whose request was due before the period', () => {
  const node = nodeId('n1');
  const pausedAt = 210_000; // the first attempt fails at 207 ms, and the client retries 10 ms later
  const steps = [
    step(1, { kind: 'Cut', links: linksBetween([node], ['n2', 'n3'].map(nodeId)) }),
    step(1000, { kind: 'Load', plan: { ...RETRYING_LOAD, timeoutMs: 900, via: [node], durationMs: 250 } }),
    step(pausedAt, { kind: 'PauseNode', node }),
    step(900_000, { kind: 'ResumeNode', node }),
  ];
  const plan = { seed: 1, config: { nodes: 3 }, mayLose: [], gone: [], isRefereed: true, steps, healAt: 3_000_000 };

  const rulings = hearPlan(plan).utterances.flatMap(({ statement, moment }) => {
    if (statement.kind !== 'period-counts' || statement.period.from !== pausedAt) return [];

    const period = { ...statement.period, postponed: 0, counts: { ...statement.period.counts, unanswered: 0 } };
    return { original: claimsAgainst(statement, moment), altered: claimsAgainst({ ...statement, period }, moment) };
  });
  expect(rulings).toEqual([{ original: [], altered: expect.arrayContaining(['unanswered']) }]);
});

it('finds a region that is falsely said to be behind, and minimises the plan', () => {
  vi.spyOn(datacenters, 'lacksWrites').mockReturnValue(true);
  const plan = savedStoryPlan(39);
  const fails = (smaller: typeof plan) =>
    checkPlan(smaller).findings.some(({ check }) => check === 'datacenter-behind: lacksThoseKeys');
  expect(fails(plan)).toBe(true);

  const smallest = minimise(plan, { fails, shouldContinue: ({ steps }) => steps.length === plan.steps.length });
  expect(smallest.steps.length).toBeLessThan(plan.steps.length);
  expect(fails(parsePlan(JSON.parse(JSON.stringify(smallest))))).toBe(true);
}, 60_000);

it('notices that a write which a late attempt replaced is not stated', () => {
  vi.spyOn(overwrite, 'isLateRepeatOver').mockReturnValue(false);
  expect(falseClaimsOf(165)).toContain('silence: statesBackwardReads');
});

it('notices that the summary of a register leaves out a lost write', () => {
  vi.spyOn(fates, 'lostWrites').mockReturnValue([]);
  expect(falseClaimsOf(21195)).toContain('silence: statesLostWrites');
});
