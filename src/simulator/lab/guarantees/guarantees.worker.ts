// Worker that checks the guarantees. Each check scans the whole run, which is too slow for the main thread.
import { append } from '#base/collections.ts';
import { evaluateGuarantees, type GuaranteeState } from '../../checks/guarantee-status';
import type { LabEvent } from '../../trace/events/event';
import { serveWorker } from '../workers/worker-rpc';

const events: LabEvent[] = [];

const api = {
  take: (fresh: readonly LabEvent[]): void => append(events, fresh),
  /** Evaluates the guarantees on the first `count` events. REQUIRES: the first event is `LabOpened`. */
  check: (count: number): readonly GuaranteeState[] => evaluateGuarantees(events.slice(0, count)),
};

export type GuaranteesWorker = typeof api;

serveWorker(api);
