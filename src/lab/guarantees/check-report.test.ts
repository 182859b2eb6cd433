// Tests the report printed by `npm run lab -- script.json --check`.
import { describe, expect, it } from 'vitest';
import { create } from '../node-lab';
import { checkLab, formatCheckReport } from './check-report';

describe('checkLab', () => {
  it('passes a correct run and marks linearizability as not guaranteed in ap mode', async () => {
    const lab = await create({}, { seed: 1 });
    await lab.put('k', 'left');
    await lab.put('k', 'right');
    await lab.get('k');
    await lab.whenIdle();
    const report = checkLab(lab);
    expect(report.passed).toBe(true);
    expect(formatCheckReport(report)).toContain(
      'quorum-accounting (rules 16, 17, 20, 38, 39, 40, 44, 45): holds; examined 3 responses',
    );
    expect(formatCheckReport(report)).toContain('ring-agreement (rule 33): not checked');
    const text = formatCheckReport(report).join('\n');
    expect(text).toContain(
      "linearizability (rule 18): does not hold (not guaranteed: 'ap' does not guarantee it); examined 1 read\n",
    );
    expect(text).toContain('get r3 of k through n1, which returned “left”, “right”: these are siblings');
    await lab.close();
  });

  it('fails a trace that violates a guarantee', async () => {
    const lab = await create({}, { seed: 1 });
    await lab.put('k', 'v');
    await lab.whenIdle();
    const without = lab.events().filter(({ kind, node }) => kind !== 'VersionStored' || node === 'n1');
    const report = checkLab({ events: () => without });
    expect(report.passed).toBe(false);
    expect(formatCheckReport(report).join('\n')).toContain(
      'quorum-accounting (rules 16, 17, 20, 38, 39, 40, 44, 45): BROKEN; examined 1 response\n',
    );
    await lab.close();
  });
});
