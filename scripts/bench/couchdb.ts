// `npm run bench:couchdb`: compares the scan of a real CouchDB with reading the same data directly, and times the verdicts.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { openDatabase } from '#debugger/cli/couchdb-client.ts';
import { scanDatabase } from '#debugger/cli/couchdb-scan.ts';
import { listSummary } from '#debugger/conflicts/checker/conflict-list.ts';
import { bundleModule } from '#simulator/cli/testing/bundle-module.ts';
import { startCouchDb } from '../suites/databases/couchdb-server';
import { BUG, FIX } from '../suites/databases/guide';

const count = (value: number) => ({ type: 'string', default: String(value) }) as const;
const { values } = parseArgs({ options: { documents: count(100_000), conflicts: count(1000), rounds: count(3) } });
const documentCount = Number(values.documents);
const conflictCount = Number(values.conflicts);
const BATCH_SIZE = 5000;

const couch = await startCouchDb();
const bundle = await bundleModule('src/debugger/cli/merge-module.ts');
const read = openDatabase(couch.addressWithLogin('lists'));

/** Stores a revision with this history in each document, as replication does. */
async function store(from: number, to: number, ids: readonly string[], body: object): Promise<void> {
  const revision = { _rev: `${ids.length}-${ids[0]}`, _revisions: { start: ids.length, ids }, ...body };
  for (let start = from; start < to; start += BATCH_SIZE) {
    const docs = Array.from({ length: Math.min(BATCH_SIZE, to - start) }, (_, i) => ({
      _id: `list:${start + i}`,
      ...revision,
    }));
    await couch.send('POST', 'lists/_bulk_docs', { docs, new_edits: false });
  }
}

async function readDirectly(): Promise<void> {
  const { results } = await couch.send<{ results: { id: string; changes: { rev: string }[] }[] }>(
    'GET',
    'lists/_changes?style=all_docs',
  );
  const docs = results.flatMap(({ id, changes }) =>
    changes.length > 1 ? [...changes, { rev: '1-a' }].map(({ rev }) => ({ id, rev })) : [],
  );
  await couch.send('POST', 'lists/_bulk_get?revs=true', { docs });
}

async function secondsOf(act: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await act();
  return (performance.now() - startMs) / 1000;
}

function liveHeapBytes(): number {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed;
}

async function scanAndPrintHeap(documents: number) {
  const before = liveHeapBytes();
  const samples: number[] = [];
  const scanned = await scanDatabase(read, { onProgress: () => samples.push(liveHeapBytes()) });
  console.log(
    `peak live heap of the scan, ${documents} documents: ${((Math.max(...samples) - before) / 2 ** 20).toFixed(1)} MiB`,
  );
  return scanned;
}

try {
  const list = { title: 'Shopping', items: ['jam', 'tea'] };
  const fewer = Math.max(conflictCount, Math.floor(documentCount / 10));
  await couch.send('PUT', 'lists');
  await store(0, fewer, ['a'], list);
  await store(0, conflictCount, ['b', 'a'], { ...list, items: ['jam', 'tea', 'oil'] });
  await store(0, conflictCount, ['c', 'a'], { title: 'Weekend', items: ['jam'] });
  await scanAndPrintHeap(fewer);
  await store(fewer, documentCount, ['a'], list);
  const { conflicts } = await scanAndPrintHeap(documentCount);

  const { ModuleThread }: typeof import('#debugger/cli/merge-module.ts') = await import(
    pathToFileURL(bundle.file).href
  );
  for (let round = 0; round < Number(values.rounds); round++) {
    const direct = await secondsOf(readDirectly);
    const scan = await secondsOf(() => scanDatabase(read));
    console.log(`scan / direct reading: ${(scan / direct).toFixed(2)} (${scan.toFixed(1)} s / ${direct.toFixed(1)} s)`);

    // As after a save, a new thread loads the module.
    for (const source of [BUG, FIX]) {
      const path = join(bundle.folder, 'sync.mjs');
      writeFileSync(path, source);
      const cpuBefore = process.cpuUsage();
      const thread = new ModuleThread({ path, timeoutSeconds: 10, loadSeconds: 60 });
      const judging = thread.run({ kind: 'list', input: { conflicts } });
      const seconds = await secondsOf(() => judging);
      const reply = await judging;
      thread.close();
      if ('error' in reply) throw new Error(reply.error);
      const { user, system } = process.cpuUsage(cpuBefore);
      console.log(
        `  judged in ${seconds.toFixed(1)} s, with ${((user + system) / 1e6).toFixed(1)} CPU seconds. ${listSummary(reply.value)}`,
      );
    }
  }
} finally {
  bundle.remove();
  await couch.stop();
}
