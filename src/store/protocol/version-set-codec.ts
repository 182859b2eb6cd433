// The binary encoding of a version set: format byte, clock entries and siblings. With `conflicts: merge`, lineage and
// superseded versions follow.

import type { ByteWriter } from '#base/byte-writer.ts';
import { hexOf, textOf } from '#base/bytes.ts';
import { requestId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { RecordReader } from './record-reader';
import { decodeValue, toTagAndPayload, writeTagAndPayload } from './value';
import type { Clock, ClockPair } from './versions/clock';
import type { Lineage, Sibling, VersionSet } from './versions/version-set';

/**
 * Microseconds per stored timestamp unit, by record format. Format 1 stores no timestamps. All formats can be read;
 * only the newest is written (docs/formats.md).
 */
const TIME_UNIT_US: Readonly<Record<number, number | undefined>> = { 1: 0, 2: 1000, 3: 1 };
const RECORD_FORMAT = 3;
const DIGEST_BYTES = 8;

type Content = Pick<Sibling, 'value' | 'digest'>;

export function writeSet(out: ByteWriter, { clock, siblings, superseded }: VersionSet): void {
  out.byte(RECORD_FORMAT);
  writeClock(out, clock);
  out.varint(siblings.length);
  for (const sibling of siblings) {
    out
      .varint(clock.findIndex((pair) => pair.actor === sibling.dot.actor))
      .varint(sibling.dot.counter)
      .varint(zigzagEncode(sibling.writtenUs));
    writeContent(out, sibling);
  }
  if (superseded === undefined) return;
  for (const { lineage } of siblings) writeLineage(out, lineage);
  out.varint(superseded.length);
  for (const version of superseded) {
    const { dot, writtenUs, lineage } = version;
    out.text(dot.actor).varint(dot.counter).varint(zigzagEncode(writtenUs));
    writeContent(out, version);
    writeLineage(out, lineage);
  }
}

/** REQUIRES: the version set is the last field of the record. */
export function readSet(reader: RecordReader): VersionSet {
  const format = reader.number();
  const unitUs = TIME_UNIT_US[format];
  if (unitUs === undefined) throw new LabError('corrupt-record', `a version set has the unknown format ${format}`);
  const clock = readClock(reader);
  const siblings = readRepeated(reader.number(), (): Sibling => {
    const pair = clock[reader.number()];
    if (pair === undefined)
      throw new LabError('corrupt-record', 'a sibling names an actor that its clock does not have');
    const dot = { actor: pair.actor, counter: reader.number() };
    const writtenUs = unitUs === 0 ? 0 : unitUs * zigzagDecode(reader.number());
    return { dot, writtenUs, ...readContent(reader) };
  });
  if (reader.isAtEnd) return { clock, siblings };
  const withLineage = siblings.map((sibling) => ({ ...sibling, ...readLineage(reader) }));
  const superseded = readRepeated(reader.number(), (): Sibling => {
    const dot = { actor: reader.name(), counter: reader.number() };
    const writtenUs = unitUs * zigzagDecode(reader.number());
    return { dot, writtenUs, ...readContent(reader), ...readLineage(reader) };
  });
  return { clock, siblings: withLineage, superseded };
}

function writeClock(out: ByteWriter, clock: Clock): void {
  out.varint(clock.length);
  for (const { actor, counter, timeMs } of clock) out.text(actor).varint(counter).varint(timeMs);
}

const readClock = (reader: RecordReader): Clock =>
  readRepeated(
    reader.number(),
    (): ClockPair => ({
      actor: reader.name(),
      counter: reader.number(),
      timeMs: reader.number(),
    }),
  );

// Writes 0 for a tombstone. Otherwise writes the encoded size plus one, the digest and the value.
function writeContent(out: ByteWriter, { value, digest }: Content): void {
  if (value === undefined) {
    out.varint(0);
    return;
  }
  const parts = toTagAndPayload(value);
  writeTagAndPayload(out.varint(parts.payloadBytes + 2).hex(digest), parts);
}

function readContent(reader: RecordReader): Content {
  const sizePlusOne = reader.number();
  if (sizePlusOne === 0) return { value: undefined, digest: '' };
  const digest = hexOf(reader.bytes(DIGEST_BYTES));
  return { value: decodeValue(reader.bytes(sizePlusOne - 1)), digest };
}

// Writes a version's ancestry, or a single 0 byte if it is unknown.
function writeLineage(out: ByteWriter, lineage: Lineage | undefined): void {
  if (lineage === undefined) {
    out.byte(0);
    return;
  }
  const { past, timeMs, previous, request } = lineage;
  out.byte(1);
  writeClock(out, past);
  out
    .varint(timeMs)
    .varint(previous)
    .text(request ?? '');
}

function readLineage(reader: RecordReader): { readonly lineage?: Lineage } {
  if (reader.number() === 0) return {};
  const past = readClock(reader);
  const timeMs = reader.number();
  const previous = reader.number();
  const request = textOf(reader.bytes(reader.number()));
  return { lineage: { past, timeMs, previous, request: request === '' ? undefined : requestId(request) } };
}

// Zigzag encoding maps 0, −1, 1, −2, … to 0, 1, 2, 3, …
const zigzagEncode = (value: number): number => (value < 0 ? -2 * value - 1 : 2 * value);
const zigzagDecode = (value: number): number => (value % 2 === 0 ? value / 2 : -(value + 1) / 2);

function readRepeated<T>(count: number, read: () => T): T[] {
  const all: T[] = [];
  for (let left = count; left > 0; left--) all.push(read());
  return all;
}
