// Parses and validates the journal's stored records. Loaded lazily, because only resuming a cluster needs it.
import { z } from 'zod';
import { textOf } from '#base/bytes.ts';
import { LabError } from '#base/lab-error.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import type { ClusterSnapshot } from './cluster-snapshot';
import { type ClusterPage, FORMAT, type JournalHead } from './journal';
import { INITIAL_HEAD, type StoredPages } from './journal-pages';

export interface JournalPages {
  readonly first: ClusterPage;
  readonly now: JournalHead;
  /**
   * Undefined if this cluster never saved a snapshot. The nodes' disks may then still hold the previous cluster's data.
   */
  readonly standing: ClusterSnapshot | undefined;
}

/** Throws if the records are invalid. */
export function parseJournal({ first: firstPage, now: storedHead, standing }: StoredPages): JournalPages {
  const { format, executor, seed, settings, created } = JSON.parse(textOf(firstPage));
  if (format !== FORMAT)
    throw new LabError('unreadable', `Its journal has format ${format}, but this version reads only ${FORMAT}.`);
  const first = { settings: settingsFrom(settings, executor), seed, executor, created };
  const now: JournalHead = storedHead === undefined ? INITIAL_HEAD : JSON.parse(textOf(storedHead));
  if (standing === undefined) return { first, now, standing: undefined };
  const snapshot = { ...JSON.parse(textOf(standing.subarray(0, now.standingBytes))), at: now.at };
  snapshotSchema.parse(snapshot); // checks only the main fields, because only the lab writes snapshots
  return { first, now, standing: snapshot };
}

const count = z.number().int().min(0);
const snapshotSchema = z.object({
  session: count,
  at: count,
  hosts: z.array(z.object({ node: z.string(), state: z.enum(['up', 'paused', 'down', 'left']), incarnation: count })),
  links: z.array(z.object({ from: z.string(), to: z.string(), state: z.object({}) })),
  asked: z.array(z.unknown()),
  flips: count,
});
