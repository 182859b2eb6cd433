// IndexedDB disk errors, each with a stable code and a message that says what to do.
import { LabError } from '#base/lab-error.ts';
import { DISK_FULL } from '../disk/disk';

const MESSAGES = {
  'disk-unavailable':
    'IndexedDB or Web Locks are unavailable on this page. Open it from https or localhost, outside private browsing.',
  'disk-locked':
    "Another worker or tab still has this node's disk. Close other tabs with this lab, then start the node again.",
  'disk-blocked':
    'An older connection to this database is still open. Close other tabs with this lab, then start the node again.',
  'disk-not-opened':
    'The browser could not open the database. Chromium discards a damaged database, for example after a crash. Start the node again; its disk may be empty.',
  'disk-open-timeout': 'The browser did not open the database in time. Reload the page, then start the node again.',
  'disk-superseded':
    "Another worker or tab has taken over this node's disk. Stop this node; its committed writes are safe.",
  'disk-lost': 'The browser closed the database, perhaps because site data was cleared. Start the node again.',
  [DISK_FULL]: 'The storage of this site is full. Delete old labs or free disk space.',
  'disk-failed': 'An IndexedDB transaction failed. Start the node again; if it happens again, wipe its disk.',
  'disk-closed': 'This disk session is closed. Open the disk again.',
} as const;

export type DiskErrorCode = keyof typeof MESSAGES;

export const diskError = (code: DiskErrorCode, cause?: unknown): LabError =>
  new LabError(code, MESSAGES[code], { cause });

/** Converts a failed open or delete to a LabError. Some browsers expose IndexedDB but do not allow opening it. */
export function toOpenError(thrown: unknown): LabError {
  const name = thrown instanceof Error ? thrown.name : undefined;
  if (name === 'SecurityError' || name === 'InvalidStateError') return diskError('disk-unavailable', thrown);
  return name === 'UnknownError' ? diskError('disk-not-opened', thrown) : toDiskError(thrown);
}

/** Converts a failed request or transaction to a LabError. */
export function toDiskError(thrown: unknown): LabError {
  if (thrown instanceof LabError) return thrown;
  return diskError(isQuotaError(thrown) ? DISK_FULL : 'disk-failed', thrown);
}

export const isQuotaError = (thrown: unknown): boolean =>
  thrown instanceof Error && thrown.name === 'QuotaExceededError';
