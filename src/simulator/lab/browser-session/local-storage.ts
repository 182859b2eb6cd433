// Stores the lab time at which the cluster resumes in localStorage, which is synchronous and so works while the page
// unloads. The conductor's journal stores all other state.

import { labTime } from '#base/ids.ts';
import type { ResumeOptions } from '../../cluster/conductor/conductor-api';
import type { ClusterLab } from '../facade/cluster-lab';
import { parseLegacyRecord } from './legacy-record';

const legacyRecordKey = (name: string): string => `ringside/${name}`;
const clockKey = (name: string): string => `ringside/${name}/clock`;

/** Returns the locally stored state that the conductor needs to resume the cluster. */
export function loadResumeState(name: string): ResumeOptions {
  const [created, at] = (readItem(clockKey(name)) ?? '').split(' ').map(Number);
  const isSeen = Number.isSafeInteger(created) && Number.isSafeInteger(at);
  const seen = isSeen ? { created: created as number, at: labTime(at as number) } : undefined;
  const record = readItem(legacyRecordKey(name));
  if (record === undefined) return { seen, earlier: undefined, isUnreadable: false };
  try {
    return { seen, earlier: parseLegacyRecord(record), isUnreadable: false };
  } catch {
    return { seen, earlier: undefined, isUnreadable: true };
  }
}

/** Removes the legacy record once the conductor has migrated it. */
export function removeLegacyRecord(name: string): void {
  try {
    localStorage.removeItem(legacyRecordKey(name));
  } catch {
    // if storage is inaccessible, the record cannot be read again either
  }
}

export function saveClock(name: string, lab: ClusterLab): void {
  try {
    localStorage.setItem(clockKey(name), `${lab.opened.created} ${lab.resumeAt}`);
  } catch {
    // the clock then resumes from the last journal entry
  }
}

function readItem(item: string): string | undefined {
  try {
    return localStorage.getItem(item) ?? undefined;
  } catch {
    return undefined;
  }
}
