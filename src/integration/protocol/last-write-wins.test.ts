// Negative test for `acknowledged-writes-present`: last-write-wins loses an acknowledged write, and the check must
// detect it.
import { describe, expect, it } from 'vitest';
import { checkRun, failedVerdicts } from '#simulator/checks/check-registry.ts';
import type { Verdict } from '#simulator/checks/trace-model/verdict.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { nextMessage } from '../testing/message-faults';
import { extendedPreferenceList } from '../testing/queries';

const verdictOf = (verdicts: readonly Verdict[], name: string): Verdict | undefined =>
  verdicts.find(({ check }) => check === name);

async function updateOnBothSides(conflicts: 'siblings' | 'last-write-wins'): Promise<readonly Verdict[]> {
  const lab = await create({ conflicts, antiEntropyIntervalMs: 500 }, { seed: 5 });
  await lab.partition([['n1', 'n2']]);
  const left = await lab.put('cart:alice', 'left', { via: 'n1' });
  const right = await lab.put('cart:alice', 'right', { via: 'n3' });
  expect([left.outcome, right.outcome]).toEqual(['ok', 'ok']);
  await lab.heal();
  await lab.runFor(20_000);
  await lab.get('cart:alice');
  await lab.whenIdle();
  const verdicts = checkRun(lab.events());
  await lab.close();
  return verdicts;
}

describe('a lost update after writes on both sides of a partition', () => {
  it('is detected under last-write-wins and reported as expected behaviour', async () => {
    const verdicts = await updateOnBothSides('last-write-wins');
    const lost = verdictOf(verdicts, 'acknowledged-writes-present');
    expect(lost).toMatchObject({ ok: false, kind: 'report' });
    expect(lost?.because).toContain('last-write-wins orders writes only by node timestamps');
    expect(lost?.violations[0]?.message).toContain(
      'put r1 of cart:alice (n1:1) was acknowledged, but n1 holds neither that write',
    );
    expect(failedVerdicts(verdicts)).toEqual([]);
  });

  it("does not happen with `conflicts: 'siblings'`", async () => {
    const verdicts = await updateOnBothSides('siblings');
    expect(verdictOf(verdicts, 'acknowledged-writes-present')).toMatchObject({ ok: true, kind: 'must' });
  });
});

describe('under last-write-wins, the later of two sequential writes', () => {
  it('wins although an unresponsive coordinator runs the earlier one afterwards (rule 7)', async () => {
    const lab = await create({ conflicts: 'last-write-wins' }, { seed: 5 });
    const [first, second, , outsider] = extendedPreferenceList(lab, 'k');
    await lab.pauseNode(first);
    expect(await lab.put('k', 'earlier', { via: outsider })).toMatchObject({ outcome: 'ok' });
    expect(await lab.put('k', 'later', { via: second })).toMatchObject({ outcome: 'ok' });
    await lab.resumeNode(first);
    await lab.runFor(3000);
    expect((await lab.get('k')).siblings).toEqual(['later']);
  });

  it('wins although the first coordinator finished the earlier one before the second began (rule 7)', async () => {
    const lab = await create({ conflicts: 'last-write-wins' }, { seed: 5 });
    const [first, second, , outsider] = extendedPreferenceList(lab, 'k');
    await lab.pause();
    const earlier = lab.put('k', 'earlier', { via: outsider });
    await lab.message((await nextMessage(lab, 'AcceptWrite')).id, 'drop');
    await lab.setLink(outsider, second, { latency: { minMs: 90, maxMs: 90 } });
    await lab.message((await nextMessage(lab, 'ReportWrite')).id, { delayMs: 70 });
    await lab.setLink(first, outsider, { latency: { minMs: 80, maxMs: 80 } });
    while (lab.events({ kind: 'RequestAnswered' }).length === 0) await lab.step();
    const later = lab.put('k', 'later', { via: first });
    const read = lab.runFor(3000).then(() => Promise.all([lab.get('k'), lab.runFor(500)]));
    expect(await Promise.all([earlier, later])).toMatchObject([{ outcome: 'ok' }, { outcome: 'ok' }]);
    expect((await read)[0].siblings).toEqual(['later']);
  });

  it('wins on any coordinator, with or without a context, even if the writes are under a millisecond apart', async () => {
    const latency = { minMs: 0.1, maxMs: 0.3 };
    const disk = { minMs: 0.001, maxMs: 0.001 };
    const lab = await create({ conflicts: 'last-write-wins', link: { latency }, disk }, { seed: 5 });
    const keys = Array.from({ length: 60 }, (_, i) => `key:${i}`);
    for (const [i, key] of keys.entries()) {
      const first = await lab.put(key, 'first', { via: `n${5 - (i % 5)}` });
      const context = i % 2 === 0 || first.context === undefined ? {} : { context: first.context };
      const second = await lab.put(key, 'second', { via: `n${(i % 5) + 1}`, ...context });
      expect([first.outcome, second.outcome]).toEqual(['ok', 'ok']);
    }
    await lab.whenIdle();
    const answers = await Promise.all(keys.map((key) => lab.get(key)));
    expect(answers.map(({ siblings }) => siblings)).toEqual(keys.map(() => ['second']));
    await lab.close();
  });
});

describe('a node’s clock', () => {
  it('that runs behind causes a delete to be discarded under last-write-wins, and the response says why', async () => {
    const lab = await create({ conflicts: 'last-write-wins' }, { seed: 3 });
    const { context = '', coordinator: via } = await lab.put('k', 'v');
    await lab.setClock(via, { offsetMs: -60_000 });
    const { outcome, note } = await lab.delete('k', { via, context });
    expect([outcome, note]).toEqual(['ok', expect.stringContaining('its timestamp is later than this delete')]);
    await lab.close();
  });

  it('can be skewed without changing anything in the trace except version timestamps', async () => {
    const traceOf = async (offsetMs: number): Promise<unknown[]> => {
      const lab = await create({}, { seed: 3 });
      await lab.setClock('n1', { offsetMs, driftPpm: offsetMs });
      await lab.put('cart:alice', 'milk', { via: 'n1' });
      await lab.kill('n4');
      await lab.runFor(9000);
      const events = lab.events().filter(({ kind }) => kind !== 'NodeClockSet');
      await lab.close();
      // LogAppended is excluded because a larger timestamp takes more bytes in the log.
      return events.filter(({ kind }) => kind !== 'LogAppended').map((event) => ({ ...event, writtenMs: undefined }));
    };
    expect(await traceOf(-3000)).toEqual(await traceOf(0));
  });
});
