// Keeps untraced load requests out of the trace, with their messages and their effects on replicas and disks.
import type { RequestId } from '#base/ids.ts';
import { isMetricsOnly } from '#base/load-request-ids.ts';
import type { Message } from '#store/protocol/messages.ts';
import { MESSAGE_CLASS, requestOf } from '../wire/envelope';
import type { EventBody } from '../wire/lab-event';

/** Events that are caused by a request but carry no request ID. */
const REQUEST_SIDE_EFFECTS: ReadonlySet<EventBody['kind']> = new Set([
  'VersionStored',
  'WriteOverruled',
  'ClockTruncated',
  'ReadServed',
  'LogAppended',
]);

/** For untraced writes, one LogAppended event is still emitted each time the memtable grows by 1/16 of its limit. */
const MEMTABLE_PARTS = 16;

export class TraceFilter {
  #hasSeenUntraced = false;
  /** Whether the event that the node is handling was caused by an untraced request. */
  #inUntracedRequest = false;
  #lastTracedPart = 0;

  get inUntracedRequest(): boolean {
    return this.#inUntracedRequest;
  }

  set inUntracedRequest(isUntracedRequest: boolean) {
    this.#inUntracedRequest = isUntracedRequest;
    if (isUntracedRequest) this.#hasSeenUntraced = true;
  }

  /**
   * True if the message belongs to an untraced request. Client traffic without a request ID belongs to the request
   * being handled. Hint deliveries are always traced, because a hint may come from any client's write.
   */
  hidesMessage(message: Message): boolean {
    if (!this.#hasSeenUntraced || message.kind === 'DeliverHint' || message.kind === 'AcknowledgeHint') return false;
    const request = requestOf(message);
    return request === undefined
      ? this.#inUntracedRequest && MESSAGE_CLASS[message.kind] === 'request'
      : isMetricsOnly(request);
  }

  hidesEvent(event: EventBody): boolean {
    if (!this.#hasSeenUntraced) return false;
    const { request } = event as { readonly request?: RequestId };
    if (request !== undefined) return isMetricsOnly(request);
    if (!this.#inUntracedRequest || !REQUEST_SIDE_EFFECTS.has(event.kind)) return false;
    return event.kind !== 'LogAppended' || !this.#crossesMemtableThreshold(event);
  }

  #crossesMemtableThreshold({
    memtableBytes,
    memtableLimitBytes,
  }: Extract<EventBody, { readonly kind: 'LogAppended' }>): boolean {
    const part = Math.floor((MEMTABLE_PARTS * memtableBytes) / memtableLimitBytes);
    const hasChanged = part !== this.#lastTracedPart;
    this.#lastTracedPart = part;
    return hasChanged;
  }
}
