// Runs the storage benchmark (bench-page.ts) in Chromium.
import { withModuleSite, withProfile } from '../../browsers/automation.mjs';

export const WRITES = 'engine: durable writes, 1,000 in flight';

/**
 * Returns the measurements of each round, by name.
 * @param {number} keys
 * @param {number} rounds
 */
export const measureStorage = (keys, rounds) =>
  withModuleSite('scripts/bench/storage/bench-page.ts', (address) =>
    withProfile(async (page) => {
      page.on('pageerror', (error) => console.error(error));
      await page.goto(address);
      await page.waitForFunction('window.measure !== undefined');
      /** @type {ReadonlyMap<string, number>[]} */
      const measured = [];
      for (let round = 0; round < rounds; round++) {
        /** @type {{ name: string, value: number }[]} */
        const values = await page.evaluate(`measure(${keys}, ${round})`);
        measured.push(new Map(values.map(({ name, value }) => [name, value])));
      }
      return measured;
    }),
  );

/** @param {readonly number[]} values */
export function median(values) {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;
}
