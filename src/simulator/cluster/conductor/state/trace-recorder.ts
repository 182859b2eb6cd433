// Records the trace: buffers events until they are collected, numbers the conductor's own, and computes the trace hash.

import { assert } from '#base/assert.ts';
import { hashedText } from '#base/frozen-reasons.ts';
import type { LabTime } from '#base/ids.ts';
import { type TextHasher, textHasher } from '#base/text-hasher.ts';
import { hashedSettings } from '#store/protocol/added-settings.ts';
import { type EventBody, LAB, type LabEvent, type NetworkEvent, stampEvent } from '../../wire/lab-event';

/** Hashing a thousand lines at once takes half as long as hashing them one by one. */
const HASH_BATCH = 1000;

/** For each event kind that carries a reason, the field with the reason's user-facing text. */
const REASON_FIELDS: Partial<Record<LabEvent['kind'], string>> = {
  RequestAnswered: 'reason',
  RingChangeRefused: 'reason',
  RingChangeWaits: 'reason',
  NodeCrashed: 'reason',
  DiskFull: 'reason',
  RecordUnreadable: 'reason',
  CopiesLeftBehind: 'reason',
  RangeStreamEnded: 'unreadable',
  DiskKept: 'damage',
  DiskPutAside: 'damage',
  CorruptionFound: 'detail',
  SiblingsMerged: 'problem',
  CustomFunctionCalled: 'error',
};

/**
 * Replaces the event's user-facing reason text with a fixed text, so that rewording does not change the hash.
 * Omits the fields and the unused settings that earlier releases did not trace.
 */
function hashedFormOf(event: LabEvent): object {
  if (event.kind === 'LabOpened') return { ...event, settings: hashedSettings(event.settings) };
  if (event.kind === 'RingAdopted') return { ...event, extras: undefined };
  if (event.kind === 'HintStored') return { ...event, clock: undefined };
  if (event.kind === 'RequestReceived' && event.via !== undefined) return { ...event, via: undefined };
  if (event.kind === 'LoadCounted')
    return { ...event, nodes: event.nodes.map((count) => ({ ...count, details: undefined })) };

  const field = REASON_FIELDS[event.kind];
  if (field === undefined) return event;
  const reason = 'reasonData' in event ? event.reasonData : undefined;
  return { ...event, [field]: reason && hashedText(reason), reasonData: undefined };
}

export class TraceRecorder {
  #buffered: LabEvent[] = [];
  /** Events that are recorded but not yet hashed; fewer than `maxUnhashed`. */
  #unhashed: LabEvent[] = [];
  #labSeq = 0;
  #foreignSeq = 0;
  #derivedSeq = 0;
  /** Undefined if hashing is off. */
  readonly #sha: TextHasher | undefined;

  constructor(
    hashing: boolean,
    private readonly maxUnhashed = HASH_BATCH,
  ) {
    this.#sha = hashing ? textHasher() : undefined;
  }

  record(event: LabEvent): void {
    this.#buffered.push(event);
    if (this.#sha === undefined || event.kind === 'ForeignMessageIgnored') return;
    this.#unhashed.push(event);
    if (this.#unhashed.length >= this.maxUnhashed) this.#hashPendingEvents(this.#sha);
  }

  /** Records an event from the conductor itself. */
  recordLabEvent(at: LabTime, event: EventBody): void {
    this.record(stampEvent(event, at, LAB, this.#labSeq++));
  }

  /** Records that a message from outside the lab was ignored. The event is numbered separately and is not hashed. */
  recordForeignTraffic(at: LabTime, event: Extract<NetworkEvent, { kind: 'ForeignMessageIgnored' }>): void {
    this.record(stampEvent(event, at, LAB, --this.#foreignSeq));
  }

  /** Records an event that follows from the hashed ones, with the node and time of `source`. It is not hashed. */
  recordDerivedEvent(source: Pick<LabEvent, 'at' | 'node'>, event: EventBody): void {
    this.#buffered.push(stampEvent(event, source.at, source.node, --this.#derivedSeq));
  }

  get untakenEvents(): readonly LabEvent[] {
    return this.#buffered;
  }

  /** Returns the events recorded since the last call. */
  takeEvents(): LabEvent[] {
    const taken = this.#buffered;
    this.#buffered = [];
    return taken;
  }

  /** Returns the hex SHA-256 of the trace so far, as one JSON line per event. REQUIRES: hashing is enabled. */
  hash(): string {
    assert(this.#sha !== undefined, 'trace hashing must be enabled');
    this.#hashPendingEvents(this.#sha);
    return this.#sha.hex();
  }

  #hashPendingEvents(sha: TextHasher): void {
    for (let start = 0; start < this.#unhashed.length; start += HASH_BATCH) {
      let lines = '';
      for (const event of this.#unhashed.slice(start, start + HASH_BATCH))
        lines += `${JSON.stringify(hashedFormOf(event))}\n`;
      sha.update(lines);
    }
    this.#unhashed = [];
  }
}
