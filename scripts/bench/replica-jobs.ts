// Flushes, compacts and repairs the replicas of a catalogue, from a program in Node and from one in the page. It also
// opens the views, and presses their buttons.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import type { create } from '#simulator/lab/node-lab.ts';
import { clickFigures, timeClick } from './clicks';
import { type Figures, SETTLE_MS, withBenchPage } from './page-scenes';
import { openPage } from './page-startup';

/** Scheduled repairs are an hour apart, and the memtables hold all keys until they are flushed. */
const CONFIG = { antiEntropyIntervalMs: 3_600_000, hintedHandoff: false, memtableBytes: 8 << 20 };

/** May run in the page. Leaves n1 and n2 with an SSTable and a memtable each, and n5 without a tenth of the writes. */
async function writeCatalogue(lab: Lab, keys: number): Promise<void> {
  for (const [edition, step] of [1, 10].entries()) {
    for (let first = 0; first < keys; first += 250 * step) {
      const numbers = Array.from({ length: 250 }, (_, i) => first + i * step).filter((number) => number < keys);
      const entry = (number: number) => ({ edition, title: 'Volume '.repeat(1 + (number % 23)), stock: number % 41 });
      await Promise.all(numbers.map((number) => lab.put(`isbn/${(number * 7919) % 1_000_003}`, entry(number))));
    }
    if (edition > 0) break;

    await Promise.all([lab.flush('n1'), lab.flush('n2')]);
    await lab.partition([['n5']]);
  }

  await lab.runFor(5000);
  await lab.heal();
  await lab.runFor(5000);
}

/** May run in the page. */
async function timeCalls(lab: Lab): Promise<Figures> {
  const calls = {
    flush: () => lab.flush('n2'),
    compact: () => lab.compact('n2'),
    repair: () => lab.repair('n2', 'n5'),
  };
  const figures: Record<string, number> = {};
  for (const [name, call] of Object.entries(calls)) {
    const begunMs = performance.now();
    const { outcome } = await call();
    if (outcome !== 'ok') throw new Error(`The ${name} ended with ${outcome}.`);
    figures[`ms to ${name} by a call`] = performance.now() - begunMs;
  }
  return figures;
}

export async function measureReplicaJobsInNode(checkout: string, keys: number): Promise<Figures> {
  const library: { create: typeof create } = await import(pathToFileURL(join(checkout, 'lib', 'index.js')).href);
  await using lab = await library.create(CONFIG, { seed: 1 });
  await writeCatalogue(lab, keys);
  return await timeCalls(lab);
}

const loadedView = (name: string) => `[data-view=${name}]:not(:has([aria-busy=true]))`;

export const measureReplicaJobsInPage = (checkout: string, keys: number): Promise<Figures> =>
  withBenchPage(checkout, async (bench) => {
    const { page, address } = bench;
    await openPage(page, address);
    await page.evaluate(async (config) => void (await window.ringside?.create(config, { seed: 1 })), CONFIG);
    const lab = await page.evaluateHandle<Lab>('window.ringside');
    await lab.evaluate(writeCatalogue, keys);
    const calls = await lab.evaluate(timeCalls);
    await page.waitForTimeout(SETTLE_MS);

    const compact = async (node: string) => {
      await timeClick(bench, 'button', `Show ${node}`, `${loadedView('storage')}:not(:has([data-table]))`);
      const flush = await timeClick(bench, 'button', 'Flush now', `${loadedView('storage')} [data-table]`);
      return { flush, compact: await timeClick(bench, 'button', 'Compact now', '[data-fate]') };
    };

    const gossip = await timeClick(bench, 'radio', 'Gossip', loadedView('gossip'));
    const storage = await timeClick(bench, 'radio', 'Storage', loadedView('storage'));
    await page.getByRole('button', { name: 'Show n1' }).click();
    await page.locator('[data-table]').first().waitFor();
    const [first, second] = [await compact('n3'), await compact('n4')];
    const merkle = await timeClick(bench, 'radio', 'Merkle', loadedView('merkle'));
    const repair = await timeClick(
      bench,
      'button',
      'Repair now',
      `body:has([data-caption^=merkle-]) ${loadedView('merkle')}`,
    );

    return {
      ...calls,
      ...clickFigures({
        'open Gossip': gossip,
        'open Storage': storage,
        'open Merkle': merkle,
        'Flush now': first.flush,
        'Compact now': first.compact,
        'Compact now again': second.compact,
        'Repair now': repair,
      }),
    };
  });
