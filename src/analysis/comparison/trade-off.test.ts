// No verdict contradicts the figures from which it is made.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { validateScript } from '../../lab/scripts/script';
import type { Figures } from '../../trace/traffic/figures';
import { comparedValue, figureText, rangeText } from './metrics';
import { type DesignSummary, type Summary, summarise } from './report';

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

function expectAlarmsStated({ designs, columns, tradeOff = '', noise = '' }: Summary) {
  for (const { name, samples, violations = {} } of designs) {
    const losing = samples.filter(({ lostWrites }) => lostWrites).length;
    const loss = samples.length === 1 ? `${samples[0]?.lostWrites} of` : `acknowledged writes on ${losing} of`;
    expect(tradeOff.includes(`“${name}” lost ${loss}`)).toBe(losing > 0);
    if (losing > 0) expect(columns.map((metric) => metric.name)).toContain('lostWrites');

    expect(new RegExp(`“${name}” left (?!none)`).test(tradeOff)).toBe(samples.some(({ unanswered }) => unanswered));
    expect(tradeOff.includes(`“${name}” violated`)).toBe('linearizability' in violations);
  }

  expect(tradeOff).not.toMatch(/latency.*(lost|violated)/);
  expect(noise).not.toContain('lost writes');
}

function expectClaimsHold({ designs, metrics, columns, tradeOff = '' }: Summary) {
  const [, first, gain = '', second, cost] =
    /“(D\d)” had (.+?) than “(D\d)” \(.*?\)(?:, but (.+?) \()?/.exec(tradeOff) ?? [];
  const [one, other] = [first, second].map((wanted) => designs.find(({ name }) => name === wanted)?.figures);
  if (one === undefined || other === undefined) return;

  for (const metric of metrics.filter(({ less, more }) => less === gain || more === cost)) {
    const difference = Number(comparedValue(metric, other)) - Number(comparedValue(metric, one));
    expect(Math.sign(difference)).toBe(metric.less === gain ? 1 : -1);
    expect(figureText(metric, one)).not.toBe(figureText(metric, other));
    expect(columns).toContain(metric);
  }
  expect(metrics.some(({ less }) => less === gain)).toBe(true);
}

test('no verdict contradicts its figures', { tags: 'long' }, () => {
  const seen = new Set<string>();

  fc.assert(
    fc.property(someSummary, (summary) => {
      const { designs, metrics, tradeOff = '', noise = '' } = summary;
      expectAlarmsStated(summary);
      expectClaimsHold(summary);

      const shown = ({ figures, samples }: DesignSummary) =>
        metrics.map((metric) => [figures && figureText(metric, figures), rangeText(metric, samples)]).join();
      if (tradeOff.includes('No figure differs')) expect(new Set(designs.map(shown)).size).toBe(1);
      expect(noise.includes('one run')).toBe(designs[0]?.samples.length === 1);

      for (const kind of ['No figure', 'too small', 'but', 'lost none', 'violated'])
        if (tradeOff.includes(kind)) seen.add(kind);
    }),
    { seed: 1, numRuns: 150 },
  );
  expect(seen.size).toBe(5);
});
