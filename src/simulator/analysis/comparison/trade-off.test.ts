// No verdict contradicts the figures from which it is made.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { validateScript } from '../../lab/scripts/script';
import type { Figures } from '../../trace/traffic/figures';
import { comparedValue, figureText, type Metric, rangeText } from './metrics';
import { type DesignSummary, type Summary, summarise } from './report';
import { verdictOf } from './trade-off';
import type { VerdictStatement } from './verdict-statements';

const scenario = validateScript({ steps: [{ load: {} }] });
const rarely = (max: number) => fc.oneof({ arbitrary: fc.constant(0), weight: 3 }, fc.integer({ min: 0, max }));

const someFigures = fc
  .record({
    reads: fc.constantFrom(0, 8, 100, 1000),
    writes: fc.constantFrom(0, 5, 100),
    failed: rarely(400),
    unanswered: rarely(20),
    stale: rarely(8),
    backward: rarely(3),
    lost: rarely(2),
    p50Ms: fc.constantFrom(20, 20, 21, 90),
  })
  .map(({ reads, writes, failed, unanswered, stale, backward, lost, p50Ms }): Figures => {
    const succeeded = reads + writes;
    const requests = succeeded + failed;
    return {
      ...{ offered: requests + unanswered, requests, attempts: requests, unanswered, succeeded, failed, unknown: 0 },
      ...{ reads, staleReads: reads > 0 ? stale : null, backwardReads: reads > 0 ? backward : null },
      ...{ writes, lostWrites: writes > 0 ? lost : null, siblings: succeeded > 0 ? 0 : null },
      ...{ p50Ms: succeeded > 0 ? p50Ms : null, p99Ms: succeeded > 0 ? 100 : null, messagesPerRequest: 4 },
      ...{ repairMessages: 0, agreementMs: null, differingKeys: 0, writtenKeys: writes, keysWithSiblings: 0 },
      ...{ gets: null, unservedReads: null },
    };
  });

/** Most seeds of a design are alike, and some designs are twins. */
const someSummary = fc
  .tuple(
    fc.constantFrom(1, 3, 12),
    fc.integer({ min: 2, max: 4 }),
    fc.array(someFigures, { minLength: 3, maxLength: 3 }),
  )
  .chain(([seeds, count, pool]) => {
    const samples = fc.tuple(fc.constantFrom(...pool), fc.constantFrom(...pool), fc.nat(seeds));
    const result = fc.record({
      samples: samples.map(([usual, other, odd]) =>
        Array.from({ length: seeds }, (_, i) => (i < odd / 2 ? other : usual)),
      ),
      skipped: fc.constant([]),
      violations: rarely(1).map((times) => (times > 0 ? { linearizability: times } : {})),
    });
    return fc.array(result, { minLength: count, maxLength: count });
  })
  .filter((results) => results.some(({ samples }) => samples.some(({ offered }) => offered > 0)))
  .map((results) => summarise({ scenario, designs: results.map((_, i) => ({ name: `D${i}` })) }, results));

const designOf = ({ designs }: Summary, name: string) => designs.find((each) => each.name === name) as DesignSummary;

const seedsWith = ({ samples }: DesignSummary, figure: keyof Figures) => samples.filter((each) => each[figure]).length;

const shownOf = ({ figures, samples }: DesignSummary, metric: Metric) =>
  `${figures && figureText(metric, figures)} ${rangeText(metric, samples)}`;

const differingIn = ({ designs, metrics }: Summary) =>
  metrics.filter((metric) => new Set(designs.map((design) => shownOf(design, metric))).size > 1);

type Check<Kind> = (statement: Extract<VerdictStatement, { kind: Kind }>, summary: Summary) => void;

const CHECKS: { [Kind in VerdictStatement['kind']]: Check<Kind> } = {
  'nothing-measured': (_, { designs }) => expect(designs.filter((design) => seedsWith(design, 'offered'))).toEqual([]),
  'guarantee-violated': ({ name, violations }, summary) =>
    expect(violations).toEqual(designOf(summary, name).violations),
  alarm: ({ metric, affected, clean }, summary) => {
    for (const { name, on } of affected) expect(seedsWith(designOf(summary, name), metric.name)).toBe(on);
    for (const name of clean) expect(seedsWith(designOf(summary, name), metric.name)).toBe(0);
    expect(summary.columns).toContain(metric);
  },
  'trade-off': ({ one, other, gain, cost }, { columns }) => {
    for (const metric of [gain, cost ?? []].flat()) {
      const difference = Number(comparedValue(metric, other.figures)) - Number(comparedValue(metric, one.figures));
      expect(Math.sign(difference)).toBe(metric === gain ? 1 : -1);
      expect(figureText(metric, one.figures)).not.toBe(figureText(metric, other.figures));
      expect(columns).toContain(metric);
    }
  },
  'no-difference': ({ besides }, summary) => expect(besides).toEqual(expect.arrayContaining(differingIn(summary))),
  'small-differences': ({ metrics }, summary) =>
    expect(differingIn(summary)).toEqual(expect.arrayContaining([...metrics])),
};

/** Lost writes, unanswered requests and violated guarantees must be stated, and first. */
function expectAlarmsStated(statements: readonly VerdictStatement[], { designs }: Summary) {
  const alarms = statements.flatMap((each) =>
    each.kind === 'alarm' ? each.affected.map(({ name }) => `${name} ${each.metric.name}`) : [],
  );
  const violators = statements.flatMap((each) => (each.kind === 'guarantee-violated' ? each.name : []));

  for (const design of designs) {
    for (const figure of ['lostWrites', 'unanswered'] as const)
      expect(alarms.includes(`${design.name} ${figure}`)).toBe(seedsWith(design, figure) > 0);
    expect(violators.includes(design.name)).toBe('linearizability' in (design.violations ?? {}));
  }
  expect(statements.slice(0, -1).map(({ kind }) => kind)).not.toContain('trade-off');
}

test('no verdict contradicts its figures', { tags: 'long' }, async () => {
  const seen = new Set<string>();

  await fc.assert(
    fc.property(someSummary, (summary) => {
      const { designs, metrics, tradeOff, noise = '' } = summary;
      const contenders = designs.map(({ violations = {}, ...design }) => ({
        ...design,
        violations,
        seeds: design.samples.length,
      }));
      const { statements, text } = verdictOf(contenders as Parameters<typeof verdictOf>[0], metrics);
      expect(text).toBe(tradeOff);

      for (const statement of statements) {
        (CHECKS[statement.kind] as Check<typeof statement.kind>)(statement, summary);
        seen.add(statement.kind);
      }
      expectAlarmsStated(statements, summary);
      expect(noise).not.toContain('lost writes');
      expect(noise.includes('one run')).toBe(designs[0]?.samples.length === 1);
    }),
    { seed: 1, numRuns: 150 },
  );
  expect(seen.size).toBe(5);
});
