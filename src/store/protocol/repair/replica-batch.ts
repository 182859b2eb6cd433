// Reads the local replicas of several keys and splits them into message-sized batches.
import { type Core, read } from '../core';
import { dataKey, decodeSet } from '../records';
import { entryBytes } from './message-size';
import { purgeRecordOf } from './purged-keys';
import type { ReplicaEntry } from './repair-messages';
import { treatUnreadableAsAbsent } from './unreadable-records';

/** The size limit of a batch. A single key may exceed it. */
const MAX_BYTES = 256 * 1024;

/** Reads each key separately. An entry has no `set` if its `read` is false or its key is missing or unreadable. */
export function readReplicaBatch(
  core: Core,
  wanted: readonly { readonly key: string; readonly read: boolean }[],
  then: (entries: readonly ReplicaEntry[]) => void,
): void {
  const entries: ReplicaEntry[] = wanted.map(({ key }) => ({ key, set: undefined }));
  let outstanding = 1;
  const onReadDone = (): void => {
    outstanding -= 1;
    if (outstanding === 0) then(entries);
  };
  wanted.forEach(({ key, read: toRead }, i) => {
    if (!toRead) return;
    outstanding += 1;
    read(core, [dataKey(key)], (result) => {
      if (result.kind === 'Read') {
        const [bytes] = result.values;
        if (bytes !== undefined) entries[i] = { key, set: decodeSet(bytes), purged: purgeRecordOf(core, key) };
      } else {
        treatUnreadableAsAbsent(core, key, result);
      }
      onReadDone();
    });
  });
  onReadDone();
}

/** Splits off as many entries as fit in one message, and at least one. */
export function splitBatch(entries: readonly ReplicaEntry[]): {
  readonly fitting: readonly ReplicaEntry[];
  readonly rest: readonly ReplicaEntry[];
} {
  let bytes = 0;
  const tooMany = entries.findIndex((entry, i) => {
    bytes += entryBytes(entry);
    return i > 0 && bytes > MAX_BYTES;
  });
  return tooMany < 0
    ? { fitting: entries, rest: [] }
    : { fitting: entries.slice(0, tooMany), rest: entries.slice(tooMany) };
}
