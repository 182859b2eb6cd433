// The tab that owns the cluster relays its trace to read-only tabs over a BroadcastChannel.
import { z } from 'zod';
import type { LabEvent } from '../../trace/events/event';
import type { LabStatus, ObservableLab } from '../api/lab-api';

export const channelName = (name: string): string => `ringside/${name}/watch`;
/** Identifies the build, because the bundler puts a content hash in this module's file name. */
export const VERSION = import.meta.url.split('/').at(-1);

// Messages between tabs. Only the common fields of each event are validated.
const eventSchema = z.custom<LabEvent>(
  (given) =>
    z.looseObject({ at: z.number(), node: z.string(), seq: z.number(), kind: z.string() }).safeParse(given).success,
);
const statusSchema = z.custom<LabStatus>(
  (given) =>
    z.looseObject({ phase: z.string(), transport: z.string(), pace: z.number(), now: z.number() }).safeParse(given)
      .success,
);
export const relaySchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('hello') }),
  z.object({ kind: z.literal('visible') }),
  z.object({
    kind: z.literal('snapshot'),
    version: z.string().optional(),
    settings: z.unknown(),
    seed: z.number(),
    executor: z.enum(['workers', 'in-process']),
    first: z.number(),
    events: z.array(eventSchema),
    status: statusSchema,
  }),
  z.object({ kind: z.literal('more'), first: z.number(), events: z.array(eventSchema), status: statusSchema }),
  z.object({ kind: z.literal('gone') }),
  z.object({ kind: z.literal('rewound') }),
]);
export type Relay = z.input<typeof relaySchema>;

let watchListener: ((lab: ObservableLab) => void) | undefined;

/** Sets the only listener. It is called again and again while a visible tab watches the lab. */
export function onWatchedElsewhere(listener: (lab: ObservableLab) => void): void {
  watchListener = listener;
}

/** Asks the watching tabs to connect again. REQUIRES: the new lab is being relayed. */
export function announceRewind(name: string): void {
  const channel = new BroadcastChannel(channelName(name));
  channel.postMessage({ kind: 'rewound' } satisfies Relay);
  channel.close();
}

/**
 * Relays the lab's events once a watching tab sends `hello`. Returns a function that stops relaying. If that is because
 * the lab `isRewound`, call `announceRewind` afterwards.
 */
export function relayLab(name: string, lab: ObservableLab): (isRewound?: boolean) => void {
  const channel = new BroadcastChannel(channelName(name));
  let watched = false;
  const post = (relay: Relay): void => channel.postMessage(relay);
  channel.onmessage = ({ data }) => {
    const relay = relaySchema.safeParse(data);
    if (relay.data?.kind === 'visible') watchListener?.(lab);
    if (relay.data?.kind !== 'hello') return;

    watched = true;
    const { config: settings, seed, executor, trace } = lab;
    // A version's name depends on the writes before the last reload, so the earlier sessions go too, if they are whole.
    const isWhole = trace.completeFrom <= trace.sessionStart && trace.eventAt(trace.firstIndex)?.kind === 'LabOpened';
    const events = trace.events(isWhole ? { from: 0 } : {});
    post({
      kind: 'snapshot',
      version: VERSION,
      settings,
      seed,
      executor,
      first: trace.length - events.length,
      events: [...events],
      status: lab.status(),
    });
  };
  const relayEvents = (events: readonly LabEvent[]): void => {
    if (watched)
      post({ kind: 'more', first: lab.trace.length - events.length, events: [...events], status: lab.status() });
  };
  const offEvents = lab.on('events', relayEvents);
  const offStatus = lab.on('status', () => relayEvents([]));
  return (isRewound = false) => {
    offEvents();
    offStatus();
    if (watched && !isRewound) post({ kind: 'gone' });
    channel.close();
  };
}
