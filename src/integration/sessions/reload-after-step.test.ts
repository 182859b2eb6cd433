// A single step stops in the middle of an instant. A reload must keep the events that this instant has had so far.
import { expect, it, vi } from 'vitest';
import type { ClusterLab } from '#simulator/lab/facade/cluster-lab.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { replayJournal } from '../testing/replay-journal';
import { Sessions } from '../testing/sessions';

/** With a fixed latency, several nodes have events at the same instant, and only some of them have been stepped. */
const SETTINGS: Record<string, SettingsInput> = {
  random: {},
  fixed: { link: { latency: { minMs: 5, maxMs: 5 } } },
};

const ENDINGS = {
  reloaded: (sessions: Sessions, lab: ClusterLab) => {
    sessions.crash();
    return sessions.resume(undefined, { created: lab.opened.created, at: lab.resumeAt });
  },
  closed: async (sessions: Sessions, lab: ClusterLab) => {
    await lab.close();
    return sessions.resume();
  },
};

/** With a fixed latency, the put's first disk write is at the instant at which the get's replies reach n1. */
async function sendRequests(lab: ClusterLab): Promise<void> {
  vi.spyOn(console, 'warn').mockReturnValue(); // a paused lab warns about requests that cannot finish
  await lab.pause();
  lab.get('list', { via: 'n1' }).catch(() => undefined); // closing the lab rejects open requests
  await lab.runFor(9);
  lab.put('cart', 'pen').catch(() => undefined);
}

const CASES = Object.keys(SETTINGS).flatMap((latency) => Object.keys(ENDINGS).map((ending) => [latency, ending]));

it.each(CASES)('with %s latency, a lab that is %s after any step keeps every event', async (latency, ending) => {
  let closed = 0;
  for (let steps = 1; closed < 2; steps++) {
    const sessions = new Sessions();
    const lab = await sessions.create(SETTINGS[latency]);
    await sendRequests(lab);
    for (let i = 0; i < steps; i++) await lab.step();
    const shown = lab.events();
    closed = lab.events({ kind: 'RequestClosed' }).length;

    await ENDINGS[ending as keyof typeof ENDINGS](sessions, lab);
    sessions.crash();
    expect(replayJournal(sessions.journal)[0]?.slice(0, shown.length), `after ${steps} steps`).toEqual(shown);
  }
});

it('a reload does not move the clock of a lab that has not entered its current instant', async () => {
  const sessions = new Sessions();
  const lab = await sessions.create();
  await lab.step();
  await lab.runFor(100);
  await lab.kill('n1');

  expect((await ENDINGS.reloaded(sessions, lab)).now()).toBe(lab.now());
});
