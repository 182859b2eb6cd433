// Test helpers that drop, delay, duplicate and deliver individual messages during writes.

import type { Lab } from '#simulator/lab/api/lab-api.ts';
import type { MessageKind } from '#simulator/trace/events/event.ts';
import type { MessageView } from '#simulator/trace/views/views.ts';

/** Steps the lab until a message of this kind is in flight. */
export async function nextMessage(lab: Lab, type: MessageKind): Promise<MessageView> {
  for (let i = 0; i < 1000; i++) {
    const message = [...lab.view('messages').inFlight.values()].find((one) => one.type === type);
    if (message !== undefined) return message;
    await lab.step();
  }
  throw new Error(`no ${type} was sent`);
}

export async function injectMessageFaults(lab: Lab): Promise<void> {
  await lab.pause();
  const writes: Promise<unknown>[] = [];
  for (const fate of ['duplicate', 'drop', { delayMs: 30 }, 'duplicate', 'deliver'] as const) {
    writes.push(lab.put('k', JSON.stringify(fate), { via: 'n1' }));
    const { id } = await nextMessage(lab, 'ReplicatePut');
    await lab.message(id, fate);
    await lab.runFor(3);
  }
  await lab.runFor(3000);
  await Promise.all(writes);
}
