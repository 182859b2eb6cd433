// Stores, decodes and deletes hints, and enforces the hint limit (rule 26).

import { assert } from '#base/assert.ts';
import { labTime, type NodeId } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { reasonFields } from '#base/reasons.ts';
import { type Core, trace } from '../core';
import type { StorageResult } from '../inputs';
import { type LockedKey, withKeyLock } from '../key-lock';
import { decodeHint, encodeHint, fallbackActorRecordKey, type Hint, hintKey } from '../records';
import { sameDot } from '../versions/clock';
import { assertStorable } from '../versions/invariants';
import { summariseSiblings, type VersionSet } from '../versions/version-set';
import type { HandoffEvent } from './hint-events';
import type { HeldHint } from './hint-index';

/** True if storing this hint would exceed the hint limit. Merging into an existing hint never does. */
export const isAtHintLimit = ({ hints, settings }: Core, owner: NodeId, key: string): boolean =>
  hints.get(owner, key) === undefined && hints.held >= settings.hintLimit;

export function traceHintRejected(core: Core, owner: NodeId, key: string): void {
  probe('hints-full');
  const { held } = core.hints;
  trace(core, { kind: 'HintRefused', key, owner, because: 'full', held, limit: core.settings.hintLimit });
}

/**
 * Prepares to replace a hint's stored versions (`held`) with `set`, and updates the hint index. The caller must write
 * the returned record and emit the returned event.
 */
export function prepareHintWrite(
  core: Core,
  owner: NodeId,
  key: string,
  held: VersionSet,
  set: VersionSet,
): { readonly value: Uint8Array; readonly event: () => HandoffEvent } {
  assert(!isAtHintLimit(core, owner, key), 'a node must not store a new hint beyond hintLimit (rule 26)');
  assertStorable(core, set);

  const known = core.hints.get(owner, key);
  const storedAtMs = Math.floor((known !== undefined && sharesSibling(held, set) ? known.storedAt : core.now) / 1000);
  core.hints.put(owner, key, labTime(storedAtMs * 1000));
  const siblings = summariseSiblings(set.siblings);
  return {
    value: encodeHint({ storedAtMs, set }),
    event: () => ({ kind: 'HintStored', key, owner, siblings, clock: set.clock, held: core.hints.held }),
  };
}

const sharesSibling = (older: VersionSet, newer: VersionSet): boolean =>
  older.siblings.some(({ dot, digest }) =>
    newer.siblings.some((one) => sameDot(one.dot, dot) && one.digest === digest),
  );

/** Returns undefined if the hint is missing or unreadable. Emits RecordUnreadable in the second case. */
export function decodeHintResult(core: Core, key: string, result: StorageResult): Hint | undefined {
  if (result.kind === 'Failed')
    trace(core, { kind: 'RecordUnreadable', key, what: 'hint', ...reasonFields(result.reason) });
  const bytes = result.kind === 'Read' ? result.values[0] : undefined;
  return bytes === undefined ? undefined : decodeHint(bytes);
}

/** Drops an unreadable hint (rule 37), which would otherwise be retried forever. */
export function dropUnreadableHint(core: Core, { owner, key, storedAt }: HeldHint): void {
  const deleteIfUnchanged = (lock: LockedKey): void => {
    if (core.hints.get(owner, key)?.storedAt !== storedAt) return; // the hint was rewritten after the failed read
    probe('hint-lost');
    const emitHintLost = (): void => trace(core, { kind: 'HintLost', key, owner, held: core.hints.held });
    deleteHint(lock, owner, emitHintLost);
  };
  withKeyLock(core, key, deleteIfUnchanged, () => {}); // if the lock queue is full, the next delivery retries
}

/**
 * Deletes a hint. With the key's last hint it also deletes the key's fallback actor record (local-replica.ts). Events
 * from `emit` are held back until the deletion is durable.
 */
export function deleteHint(lock: LockedKey, owner: NodeId, emit: () => void): void {
  const { core, key } = lock;
  core.hints.delete(owner, key);
  const gone = [hintKey(owner, key), ...(core.hints.ownersOf(key).length === 0 ? [fallbackActorRecordKey(key)] : [])];
  lock.write(
    gone.map((record) => ({ key: record, value: undefined })),
    emit,
  );
}
