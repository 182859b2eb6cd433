// Exports client operations as histories (one EDN map per line) for Jepsen and its checkers Knossos and Elle.

import { type EDNVal, toEDNString, toKeyword } from 'edn-data';
import { zipSync } from 'fflate';
import { firstAttemptOf } from '#base/attempts.ts';
import { utf8 } from '#base/bytes.ts';
import { groupBy } from '#base/collections.ts';
import { LabError } from '#base/lab-error.ts';
import { PREVIEW_CHARACTERS, type ValueSummary } from '#store/protocol/value.ts';
import { dotText } from '#store/protocol/versions/clock.ts';
import type { LabEvent } from '../../trace/events/event';
import { responseValues, type TracedRequest } from '../../trace/events/traced-requests';
import { collectOperations, isUnreceivedPut } from '../../trace/projections/client-operations';

interface Line {
  readonly at: number;
  readonly fields: Readonly<Record<string, EDNVal>>;
}

/** Returns an operation's Jepsen name (`:f`), its value at invocation and its value at completion. */
type Encoder = (traced: TracedRequest) => readonly [f: string, invoked: EDNVal, completed: EDNVal];

const operationsIn = (events: readonly LabEvent[]): readonly TracedRequest[] =>
  collectOperations(events).filter((operation) => !isUnreceivedPut(operation));

/** Exports all keys in one history. Each operation's value is a [key value] pair. */
export const exportJepsen = (events: readonly LabEvent[]): string =>
  historyText(operationsIn(events), (traced) => {
    const [f, invoked, completed] = toRegisterOperation(traced, null);
    return [f, [traced.received.key, invoked], [traced.received.key, completed]];
  });

/** Stands for a missing key, and is each history's first write. nil will not do: Knossos accepts any read of nil. */
const ABSENT = toKeyword('absent');
/** A zip without the Zip64 extension cannot hold more files. */
const MAX_ZIP_FILES = 65_535;

/** A zip with one history per key, because Knossos checks a single register. Throws LabError `not-written`. */
export function exportKnossos(events: readonly LabEvent[]): Uint8Array<ArrayBuffer> {
  const byKey = groupBy(operationsIn(events), ({ received }) => received.key);
  if (byKey.size > MAX_ZIP_FILES)
    throw new LabError('not-written', `A Knossos export holds at most ${MAX_ZIP_FILES} keys. Export a shorter run.`);
  const setup = ['invoke', 'ok'].map((type) => ({
    at: 0,
    fields: { type: toKeyword(type), process: 0, f: toKeyword('write'), value: ABSENT, time: 0 },
  }));
  const files = [...byKey].map(([key, requests], i) => [
    `${i + 1}-${key.replace(/\W+/g, '-').slice(0, 40)}.edn`,
    utf8(
      `; key ${JSON.stringify(key)}\n${historyText(requests, (traced) => toRegisterOperation(traced, ABSENT), setup)}`,
    ),
  ]);
  return new Uint8Array(zipSync(Object.fromEntries(files)));
}

/**
 * Exports transactions for Elle's rw-register checker. Elle requires unique values, so each value is replaced by the
 * number of the request that wrote it, or by its dot if that write is not in the trace.
 */
export function exportElle(events: readonly LabEvent[]): string {
  const requests = operationsIn(events);
  const numbers = new Map(requests.map(({ received }, i) => [received.request, i + 1]));
  const writers = new Map(
    events.flatMap((event) =>
      event.kind === 'VersionMinted'
        ? [[`${dotText(event.dot)} ${event.key}`, numbers.get(firstAttemptOf(event.request))] as const]
        : [],
    ),
  );
  return historyText(requests, ({ received: { op, key, request }, answered }) => {
    const microOperation = (value: EDNVal): EDNVal => [toKeyword(op === 'get' ? 'r' : 'w'), key, value];
    const invoked = [microOperation(op === 'get' ? null : (numbers.get(request) ?? null))];
    const versions = op === 'get' ? (answered?.siblings ?? []) : [];
    const reads = versions.map(({ dot }) => microOperation(writers.get(`${dotText(dot)} ${key}`) ?? dotText(dot)));
    return ['txn', invoked, reads.length === 0 ? invoked : reads];
  });
}

function toRegisterOperation(traced: TracedRequest, absent: EDNVal): ReturnType<Encoder> {
  const { op, value } = traced.received;
  if (op === 'get') return ['read', null, traced.answered?.outcome === 'ok' ? (readResultEdn(traced) ?? absent) : null];
  const written = value === undefined ? absent : valueText(value);
  return ['write', written, written];
}

function historyText(requests: readonly TracedRequest[], encode: Encoder, setup: readonly Line[] = []): string {
  const processes = new Processes();
  const lines = requests.flatMap((traced) => requestLines(traced, encode, processes)).sort((a, b) => a.at - b.at);
  return [...setup, ...lines].map(({ fields }, index) => `${toEdnMap({ index, ...fields })}\n`).join('');
}

const toEdnMap = (fields: Readonly<Record<string, EDNVal>>): string =>
  toEDNString({ map: Object.entries(fields).map(([name, value]): [EDNVal, EDNVal] => [toKeyword(name), value]) });

function requestLines(traced: TracedRequest, encode: Encoder, processes: Processes): readonly Line[] {
  const { received, answered } = traced;
  const { at, client } = received;
  const [f, invoked, completed] = encode(traced);
  const process = processes.allocateProcess(
    client ?? received.request,
    at,
    answered?.outcome === 'unknown' ? undefined : answered?.at,
  );
  const historyLine = (type: string, time: number, value: EDNVal): Line => ({
    at: time,
    fields: { type: toKeyword(type), process, f: toKeyword(f), value, time: time * 1000 },
  });
  const called = historyLine('invoke', at, invoked);
  if (answered === undefined) return [called];
  return [called, historyLine(TYPES[answered.outcome], answered.at, completed)];
}

/** `info` means that the operation may or may not have taken effect. */
const TYPES = { ok: 'ok', failed: 'fail', unknown: 'info' } as const;

/** The trace holds only a prefix of a long value, so the digest is appended to keep values distinct. */
const valueText = ({ preview, digest }: ValueSummary): string =>
  preview.length < PREVIEW_CHARACTERS ? preview : `${preview} ${digest}`;

/** Returns a read's single value, or its siblings as a set. */
function readResultEdn(traced: TracedRequest): EDNVal {
  const values = responseValues(traced).map(valueText);
  return values.length > 1 ? { set: [...values] } : (values[0] ?? null);
}

/** Assigns process ids. A Jepsen process runs one operation at a time and is retired after an indeterminate one. */
class Processes {
  readonly #freeFrom: { readonly client: string; at: number }[] = [];

  allocateProcess(client: string, from: number, to = Number.POSITIVE_INFINITY): number {
    const free = this.#freeFrom.findIndex((slot) => slot.client === client && slot.at <= from);
    if (free === -1) return this.#freeFrom.push({ client, at: to }) - 1;
    Object.assign(this.#freeFrom[free] ?? {}, { at: to });
    return free;
  }
}
