// The trace holds only previews of values. A whole value comes from the command log or a node that still stores it.
import { hexOf } from '#base/bytes.ts';
import { digestOf, PREVIEW_CHARACTERS, type Value, type ValueSummary } from '#store/protocol/value.ts';
import type { ObservableLab } from '../api/lab-api';
import type { NodeRecords } from './queries';

export const isPreviewTruncated = ({ preview, type, sizeBytes }: ValueSummary): boolean =>
  type === 'bytes' ? preview.length < 2 * sizeBytes : preview.length === PREVIEW_CHARACTERS && preview.endsWith('…');

const known = new WeakMap<ValueSummary, ValueSummary>();

/** Returns the summary with the whole value as its preview, or undefined if neither the log nor `records` has it. */
export function findWholeValue(
  lab: ObservableLab,
  key: string,
  value: ValueSummary,
  records: readonly NodeRecords[] = [],
): ValueSummary | undefined {
  if (!isPreviewTruncated(value)) return value;
  if (known.has(value)) return known.get(value);
  const whole = loggedValue(lab, key, value.digest) ?? storedValue(records, value.digest);
  if (whole === undefined) return undefined;
  const preview =
    whole.type === 'json' ? JSON.stringify(whole.json) : whole.type === 'string' ? whole.text : hexOf(whole.bytes);
  return known.set(value, { ...value, preview }).get(value);
}

function loggedValue(lab: ObservableLab, key: string, digest: string): Value | undefined {
  for (const { command } of lab.commandLog().toReversed()) {
    if (command.kind !== 'Request' || command.request.op !== 'put' || command.request.key !== key) continue;
    if (digestOf(command.request.value) === digest) return command.request.value;
  }
  return undefined;
}

const storedValue = (records: readonly NodeRecords[], digest: string) =>
  records
    .flatMap(({ replica, hints }) => [...(replica?.siblings ?? []), ...hints.flatMap(({ set }) => set.siblings)])
    .find((sibling) => sibling.digest === digest)?.value;
