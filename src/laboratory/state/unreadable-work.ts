// Tells the user of stored work that this release cannot read, and offers it as a download.
import { saveJson } from '../browser/download';
import { readDatabase, type StoredRecord } from '../browser/lazy-database';
import { toast, withErrorToast } from '../browser/toast';

const LASTING = { duration: Number.POSITIVE_INFINITY, closeButton: true };

const downloadAction = (read: () => unknown) => ({
  label: 'Download',
  onClick: () =>
    void withErrorToast(async () => saveJson(JSON.stringify(await read(), undefined, 2), 'ringside-saved-work.json')),
});

/** By document name. There is at most one entry for each document that this page has opened. */
const unreadable = new Map<string, readonly StoredRecord[]>();

/** Shows the notice once for each document. */
export function reportUnreadableRecords(name: string, records: readonly StoredRecord[]): void {
  if (records.length === 0) return;

  const isKnown = unreadable.has(name);
  unreadable.set(name, records);
  if (isKnown) return;

  const kinds = new Set([...unreadable.keys()].map((each) => each.replace(/[/@].*/s, '').replaceAll('-', ' ')));
  toast.error(`Ringside cannot read some of your saved work (${[...kinds].join(', ')}).`, {
    ...LASTING,
    id: 'unreadable-work',
    description:
      'It is damaged, or was saved by a newer version. It is kept as it is, and new work is saved separately.',
    action: downloadAction(() => ({ documents: [...unreadable.values()].flat() })),
  });
}

let hasReportedDatabase = false;

/** Shows the notice once. */
export function reportNewerDatabase(name: string): void {
  if (hasReportedDatabase) return;

  hasReportedDatabase = true;
  toast.error('Your work was saved by a newer version of Ringside. Reload the page to update.', {
    ...LASTING,
    description: 'This version cannot read that work. It is kept as it is, and new work is saved separately.',
    action: downloadAction(() => readDatabase(name)),
  });
}
