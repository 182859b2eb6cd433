// The trace holds only previews of values. A whole value comes from the command log or a node that still stores it.
import { useMemo } from 'react';
import { hexOf } from '../../base/bytes';
import type { ObservableLab } from '../../lab/api/lab-api';
import type { NodeRecords } from '../../lab/inspection/queries';
import { ringOf } from '../../lab/settings/ring-queries';
import { digestOf, PREVIEW_CHARACTERS, type Value } from '../../protocol/value';
import type { ValueSummary } from '../../trace/events/event';
import { useLab, useViewSelector } from './lab-context';
import { useInspection } from './use-inspection';

const MAX_INSPECTED_NODES = 64;

export const isPreviewTruncated = ({ preview, type, sizeBytes }: ValueSummary): boolean =>
  type === 'bytes' ? preview.length < 2 * sizeBytes : preview.length === PREVIEW_CHARACTERS && preview.endsWith('…');

/** Reads the key's records from the nodes at the displayed time, if `isWanted`. */
export function useKeyRecords(key: string, isWanted: boolean) {
  const { config } = useLab();
  const changes = useViewSelector(({ view }) => view.ring.changes);
  const nodes = useMemo(() => {
    const ring = ringOf(config, changes);
    return ring.walk(ring.tokenOf(key)).slice(0, MAX_INSPECTED_NODES);
  }, [config, changes, key]);
  return useInspection(isWanted ? { kind: 'Records', key, nodes } : undefined);
}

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
