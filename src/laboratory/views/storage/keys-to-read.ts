// Chooses the keys whose reads the Storage view offers.
import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { simulateRead } from '#simulator/trace/headlines/read-steps.ts';
import { clientKeyOfRecord } from '#simulator/trace/headlines/record-text.ts';
import { entriesOf, type StoragePicture } from './storage-picture';

/** Picks a non-deleted key of a table. It prefers one whose read first asks the Bloom filters of many newer tables. */
export function pickKeyToRead({ levels }: StoragePicture): string | undefined {
  const tables = levels.flatMap((level) => level.tables);
  const current = tables.flatMap((table, i) =>
    entriesOf(table)
      .filter(({ isShadowed, value }) => !isShadowed && value !== undefined)
      .map(({ key }) => ({
        key,
        filters: tables.slice(0, i).filter(({ smallest, largest }) => smallest <= key && key <= largest).length,
      })),
  );

  const ranked = current.toSorted((a, b) => b.filters - a.filters).map(({ key }) => key);
  return [...ranked, ...tables.map(({ smallest }) => smallest)].map(clientKeyOfRecord).find((key) => key !== undefined);
}

const MAX_TRIED_KEYS = 100_000;
const MAX_INSPECTED_KEYS = 8;

/**
 * Returns a key of `node` for which a Bloom filter says “absent”: a stored key if possible, or else a missing one within
 * a table's range. Rejects with LabError `unreadable` if it finds none.
 */
export async function findFilteredKey(lab: ObservableLab, node: NodeId, picture: StoragePicture): Promise<string> {
  const tables = picture.levels.flatMap((level) => level.tables);
  const [first = 'key'] = tables.flatMap(({ smallest }) => clientKeyOfRecord(smallest) ?? []);
  const candidates = [pickKeyToRead(picture) ?? first];
  for (let i = 2; i < MAX_TRIED_KEYS && candidates.length < MAX_INSPECTED_KEYS; i++)
    if (preferenceListOf(lab.config, `${first}${i}`, lab.view('ring').changes).includes(node))
      candidates.push(`${first}${i}`);

  for (const key of candidates) {
    const { result } = await lab.inspect({ kind: 'Engine', node, key: `d/${key}` });
    if (result && simulateRead(result, undefined)?.steps.some(({ outcome }) => outcome === 'filtered')) return key;
  }
  throw new LabError(
    'unreadable',
    `No Bloom filter of ${node} rules out a key in its range. Write until ${node} flushes again.`,
  );
}
