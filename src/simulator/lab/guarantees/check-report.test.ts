// Tests the report printed by `npm run lab -- script.json --check`.
import { describe, expect, it } from 'vitest';
import { evaluateGuarantees } from '../../checks/guarantee-status';
import type { ObservableLab } from '../api/lab-api';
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
    expect(text).not.toContain('these are siblings');
    expect(JSON.stringify(report.verdicts)).toContain('which returned “left”, “right”: these are siblings');
    await lab.close();
  });

  it('fails a trace that violates a guarantee', async () => {
    const lab = await create({}, { seed: 1 });
    await lab.put('k', 'v');
    await lab.whenIdle();
    const without = lab.events().filter(({ kind, node }) => kind !== 'VersionStored' || node === 'n1');
    const report = checkLab({ events: () => without });
    expect(report.passed).toBe(false);
    expect(report.summary).toContain('Violated: quorum-accounting.');
    expect(formatCheckReport(report).join('\n')).toContain(
      'quorum-accounting (rules 16, 17, 20, 38, 39, 40, 44, 45): BROKEN; examined 1 response\n',
    );
    await lab.close();
  });
});

describe('the report gives the reason that applied', () => {
  async function reportOf(lab: ObservableLab): Promise<string> {
    await lab.whenIdle();
    const report = checkLab(lab);
    await lab.close();

    expect(report.passed).toBe(true);
    return formatCheckReport(report).join('\n');
  }

  it.each(['ap', 'cp'] as const)('for a resurrected value in %s, even once it is overwritten', async (consistency) => {
    const lab = await create({ nodes: 3, consistency, tombstoneGraceMs: 2000, tombstoneReap: 'grace-only' });
    const client = lab.client('phone');
    await client.put('k', 'v');
    await lab.whenIdle();
    await lab.kill('n3');
    await client.delete('k');
    await lab.runFor(15_000);
    await lab.start('n3');
    await lab.runFor(15_000);
    await client.get('k', { via: 'n3' });
    await client.put('k', 'new');

    const states = evaluateGuarantees(lab.events()).map(({ state }) => state);
    expect(states).toContain('exempt');
    expect(states).not.toContain('lost');

    const text = await reportOf(lab);
    expect(text).toContain("resurrection (rule 28): does not hold (not guaranteed: tombstoneReap 'grace-only'");
    expect(text).toContain("linearizability (rule 18): does not hold (not guaranteed: tombstoneReap 'grace-only'");
    expect(text).toContain('Resurrected: a deleted value of k came back');
  });

  it('for a write that its own client cannot read, because an older one has the timestamp of a fast clock', async () => {
    const lab = await create({ nodes: 3, conflicts: 'last-write-wins' });
    await lab.setClock('n1', { offsetMs: 5000 });
    await lab.put('k', 'old', { via: 'n1' });
    await lab.whenIdle();
    await lab.put('k', 'new', { via: 'n2' });
    await lab.get('k', { via: 'n2' });

    expect(await reportOf(lab)).toContain('read-your-writes (rule 18): does not hold');
  });

  it.each(['siblings', 'last-write-wins'] as const)('for three wiped disks with %s', async (conflicts) => {
    const lab = await create({ nodes: 3, conflicts });
    await lab.put('k', 'v', { w: 2 });
    await lab.whenIdle();
    for (const node of ['n1', 'n2', 'n3']) await lab.wipe(node);

    const text = await reportOf(lab);
    expect(text).toContain('kept (rules 10, 34): does not hold (not guaranteed: 3 disks were lost or damaged');
    expect(text).toContain('Lost: k: “v” is lost: no node in the ring has a copy.');
  });

  it('for rejected requests and stale reads, in its last lines', async () => {
    const lab = await create({ nodes: 3, r: 1 });
    await lab.partition([['n3']]);
    await lab.put('k', 'v', { via: 'n1' });
    await lab.get('k', { via: 'n3' });
    await lab.put('other', 'v', { via: 'n3' });
    await lab.get('other', { via: 'n3', r: 2 });

    expect((await reportOf(lab)).split('\n').slice(-5)).toEqual([
      'Unknown: put r3 of other: 1 of 2 required replicas acknowledged. It took effect, and is stored on n3.',
      'Failed: get r4 of other: R=2: 1 of 2 required replicas answered.',
      'Stale: get r2 of k missed the acknowledged write r1.',
      'To see what happened at each replica, add --why r3.',
      'No guarantee that applies to these settings and faults was violated.',
    ]);
  });
});
