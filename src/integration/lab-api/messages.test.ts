// Tests manual faults on single messages: they are traced, replay exactly, and affect the protocol only through what is
// delivered.
import { describe, expect, it } from 'vitest';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { injectMessageFaults, nextMessage } from '../testing/message-faults';

async function pausedPut(): Promise<Lab> {
  const lab = await create({ antiEntropy: false }, { seed: 5 });
  await lab.pause();
  lab.put('k', 'v', { via: 'n1' }).catch(() => undefined); // the lab may close before the response
  return lab;
}

describe('an in-flight message', () => {
  it('can be dropped, leaving its replica stale until handoff or repair', async () => {
    const lab = await pausedPut();
    const { id, to } = await nextMessage(lab, 'ReplicatePut');
    await lab.message(id, 'drop');
    expect(lab.events({ kind: 'MessageLost' })).toMatchObject([{ id, to, because: 'hand' }]);
    await lab.runFor(50);
    expect(lab.events({ kind: 'MessageDelivered' }).some((event) => 'id' in event && event.id === id)).toBe(false);
    expect(lab.events({ kind: 'VersionStored', node: to })).toEqual([]);
    await lab.close();
  });

  it('can be delivered immediately, delayed or duplicated', async () => {
    const lab = await pausedPut();
    const { id, due } = await nextMessage(lab, 'ReplicatePut');
    const arrivals = (): readonly number[] =>
      lab
        .events({ kind: 'MessageDelivered' })
        .flatMap((event) => ('id' in event && event.id.startsWith(id) ? event.at : []));
    await lab.message(id, { delayMs: 100 });
    await lab.runFor(99);
    expect(arrivals()).toEqual([]);
    await lab.message(id, 'duplicate');
    await lab.message(id, 'deliver');
    const at = lab.now();
    await lab.runFor(200);
    expect(arrivals()).toEqual([at, due + 100_000]);
    await lab.close();
  });

  it('arrives twice, and not in the past, if it is duplicated just after its node has resumed', async () => {
    const lab = await pausedPut();
    const { id, to } = await nextMessage(lab, 'ReplicatePut');
    await lab.pauseNode(to);
    await lab.runFor(500);

    const resumedAt = lab.now();
    await lab.resumeNode(to);
    await lab.message(id, 'duplicate');
    await lab.runFor(50);

    const arrivals = lab
      .events({ kind: 'MessageDelivered' })
      .filter((event) => 'id' in event && event.id.startsWith(id));
    expect(arrivals.map(({ at }) => at)).toEqual([resumedAt, resumedAt]);
    await lab.close();
  });

  it('cannot be changed once it has arrived', async () => {
    const lab = await pausedPut();
    const { id } = await nextMessage(lab, 'ReplicatePut');
    await lab.runFor(1000);
    await expect(lab.message(id, 'drop')).rejects.toMatchObject({ code: 'no-such-message' });
    await expect(lab.message('n1>n2#9999', 'drop')).rejects.toMatchObject({ code: 'no-such-message' });
    await expect(lab.message(id, 'burn' as never)).rejects.toMatchObject({ code: 'bad-message' });
    await lab.close();
  });

  it('to a dead node is lost even if it is delayed until the node restarts', async () => {
    const lab = await create({ antiEntropy: false }, { seed: 5 });
    await lab.pause();
    const [via = '', ...others] = preferenceListOf(lab.config, 'k');
    for (const node of others) await lab.kill(node);
    const put = lab.put('k', 'v', { via });
    const { id, to } = await nextMessage(lab, 'ReplicatePut');
    await lab.start(to);
    await lab.message(id, { delayMs: 40 });
    await lab.message(id, 'duplicate');
    await lab.runFor(2000);
    await put;
    const ended = lab.events({ kind: 'MessageLost' }).filter((event) => 'id' in event && event.id.startsWith(id));
    expect(ended).toMatchObject([{ because: 'dead' }, { because: 'dead' }]);
    expect([...lab.view('messages').inFlight.values()].filter(({ type }) => type === 'ReplicatePut')).toEqual([]);
    await lab.close();
  });

  it('is dropped, delayed or duplicated in the same way on replay', async () => {
    const lab = await create({}, { seed: 5 });
    await injectMessageFaults(lab);
    const again = await replay(parseRun(serialiseRun(await captureRun(lab))));
    expect(await again.traceHash()).toBe(await lab.traceHash());
    await Promise.all([lab.close(), again.close()]);
  });
});
