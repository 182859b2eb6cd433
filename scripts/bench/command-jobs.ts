// The main jobs of the command `lab`, each with an input of any size. A measurement is a whole process.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withFolder } from '../browsers/automation.mjs';
import { measureNode } from './replay';

interface CommandJob {
  readonly title: (size: string) => string;
  /** The usual size. */
  readonly size: number;
  readonly input: (size: number) => { readonly name: string; readonly text: string };
  /** Its output files go into `folder`. */
  readonly options?: (folder: string) => readonly string[];
}

/** Six clients read and update 40 keys, and the middle third of the requests meets a partition. */
function script(requests: number) {
  const steps: object[] = Array.from({ length: requests }, (_, i) => {
    const update = Math.floor(i / 2);
    const key = `order:${(update * 11) % 40}`;
    const route = { client: `client${update % 6}`, via: `n${1 + (update % 5)}` };
    return i % 2 === 0 ? { get: key, ...route } : { put: [key, { update, state: 'paid' }], ...route };
  });
  steps.splice(Math.floor((2 * requests) / 3), 0, { heal: [] });
  steps.splice(Math.floor(requests / 3), 0, { partition: [['n1', 'n2']] });
  return { name: 'script.json', text: JSON.stringify({ steps }) };
}

/** A tenth of the writes miss n5. Then n2 flushes, compacts and repairs n5. */
function maintenance(keys: number) {
  const steps: object[] = Array.from({ length: keys }, (_, i) => ({
    put: [`isbn/${i}`, { stock: i % 41 }],
    via: 'n1',
  }));
  steps.splice(0.9 * keys, 0, { flush: 'n2' }, { partition: [['n5']] });
  steps.push({ heal: [] }, { flush: 'n2' }, { compact: 'n2' }, { repair: ['n2', 'n5'] });
  return { name: 'script.json', text: JSON.stringify({ config: { antiEntropy: false, hintedHandoff: false }, steps }) };
}

function table(rows: number) {
  const lines = Array.from({ length: rows }, (_, i) => `sku-${i},"Part ${i}, boxed",${i % 500},${i % 90}.95`);
  return { name: 'stock.csv', text: ['sku,name,count,price', ...lines].join('\n') };
}

/** A linearizable history of one register, in which each write overlaps a read. */
function history(operations: number) {
  const lines = Array.from({ length: operations / 2 }, (_, i) => [
    `{:type :invoke, :process ${i % 3}, :f :write, :value ${i % 5}}`,
    `{:type :invoke, :process 3, :f :read, :value nil}`,
    `{:type :ok, :process 3, :f :read, :value ${i % 5}}`,
    `{:type :ok, :process ${i % 3}, :f :write, :value ${i % 5}}`,
  ]);
  return { name: 'history.edn', text: lines.flat().join('\n') };
}

const EXPORTS = { '--save': 'run.json', '--save-csv': 'requests.csv', '--perfetto': 'trace.json', '--jepsen': 'h.edn' };

export const COMMAND_JOBS: readonly CommandJob[] = [
  { title: (size) => `A script of ${size} requests`, size: 500, input: script },
  { title: (size) => `--check, ${size} requests`, size: 500, input: script, options: () => ['--check'] },
  { title: (size) => `--story, ${size} requests`, size: 500, input: script, options: () => ['--story'] },
  { title: (size) => `Two designs, ${size} requests`, size: 500, input: script, options: () => ['--vary', 'w=1,2'] },
  {
    title: (size) => `A run file and three exports, ${size} requests`,
    size: 500,
    input: script,
    options: (folder) => Object.entries(EXPORTS).flatMap(([option, name]) => [option, join(folder, name)]),
  },
  { title: (size) => `${size} puts, a flush, a compaction and a repair`, size: 1000, input: maintenance },
  { title: (size) => `An import of ${size} rows`, size: 5000, input: table },
  { title: (size) => `A history of ${size} operations`, size: 5000, input: history },
];

export const measureCommand = (checkout: string, { input, options }: CommandJob, size: number) =>
  withFolder((folder) => {
    const { name, text } = input(size);
    const file = join(folder, name);
    writeFileSync(file, text);
    return measureNode(join(checkout, 'lib', 'ringside-lab.js'), 'lab', file, ...(options?.(folder) ?? []));
  });
