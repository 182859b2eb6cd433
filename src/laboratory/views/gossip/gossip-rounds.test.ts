// Checks the messages that the gossip view draws against real clusters.
import { describe, expect, it } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { countersOf, recentRounds, roundToShow, suspectsOf } from './gossip-rounds';

function stateOf(lab: ObservableLab) {
  const view = lab.trace.latest();
  return { view, at: lab.now(), nodes: [...view.nodes.keys()], settings: lab.config };
}

describe('rounds of gossip', () => {
  it('carry the sender’s table as it was when they were sent', async () => {
    const lab = await create({ antiEntropy: false, link: { latency: { minMs: 5, maxMs: 45 } } }, { seed: 2 });
    let changes = 0;
    for (let step = 0; step < 60; step++) {
      if (step === 8) await lab.kill('n3');
      if (step === 48) await lab.start('n3');
      await lab.runFor(250);
      for (const round of recentRounds(lab.trace, lab.trace.length).slice(-4)) {
        if (round.kind !== 'gossip') continue;
        const counters = countersOf(lab.trace, stateOf(lab), round);
        const table = [...(lab.trace.atIndex(round.index).membership.get(round.sender) ?? [])];
        expect(counters).toEqual(
          new Map(table.map(([node, row]) => [node, row.status === 'down' ? 'down' : row.heartbeat])),
        );
        for (const [node, counter] of round.flights.flatMap(({ changed }) => [...changed])) {
          expect(counters.get(node)).toBe(counter);
          changes++;
        }
      }
    }
    expect(changes).toBeGreaterThan(100);
    await lab.close();
  });

  it('do not repeat old news beside a node that has just restarted', async () => {
    const lab = await create({ antiEntropy: false }, { seed: 1 });
    const rounds = () => recentRounds(lab.trace, lab.trace.length);
    await lab.kill('n3');
    await lab.runFor(10_000);
    const isInFlight = () => rounds().some(({ flights }) => flights.some(({ end }) => end === undefined));
    while (!isInFlight()) await lab.runFor(2);

    await lab.start('n3');
    expect(rounds()).toEqual([]);
    await lab.close();
  });

  it('give way to confirmation requests, which stay until the decision has spread', async () => {
    const lab = await create({ antiEntropy: false }, { seed: 1 });
    await lab.runFor(3000);
    await lab.kill('n3');
    await lab.runFor(20_000);
    const [decision] = lab.events({ kind: 'NodeDeclaredDown' });
    const [learned] = lab.events({ kind: 'VerdictLearned' });
    if (decision?.kind !== 'NodeDeclaredDown' || learned === undefined) throw new Error('the crash was not detected');
    const roundsAt = (at: number) => recentRounds(lab.trace, lab.trace.indexAfter(at));
    const asking = roundToShow(roundsAt(decision.at), []);
    expect(asking).toMatchObject({ kind: 'confirmation', sender: decision.node });
    expect(asking && suspectsOf(stateOf(lab), asking)).toEqual(['n3']);
    const confirmers = asking?.flights.filter(({ confirms }) => confirms).map(({ from }) => from);
    expect(confirmers?.sort()).toEqual(decision.confirmers.toSorted());
    const announcement = roundsAt(decision.at).at(-1)?.flights ?? [];
    expect(announcement[0]?.type).toBe('Gossip');
    expect(
      roundToShow(
        roundsAt(decision.at),
        announcement.map(({ id }) => id),
      ),
    ).toEqual(asking);
    const later = roundsAt(learned.at + 20_000);
    expect(roundToShow(later, [])?.kind).toBe('gossip');
    expect(roundToShow(later, asking?.flights.map(({ id }) => id) ?? [])?.kind).toBe('confirmation');
    await lab.close();
  });
});
