// File formats for exporting all keys and values.
import type { Lab } from '../../lab/api/lab-api';

export const KEY_EXPORT_FORMATS = {
  csv: { title: 'All keys and values (CSV)', type: 'text/csv' },
  json: { title: 'All keys and values (JSON)', type: 'application/json' },
} as const;

export type KeyExportFormat = keyof typeof KEY_EXPORT_FORMATS;

/** Exports every node's disk, including those of dead nodes. */
export const exportAllDisks = (lab: Lab): Promise<readonly Uint8Array[]> =>
  Promise.all([...lab.view('nodes').keys()].map((node) => lab.exportDisk(node)));
