// Random integers of 16 to 20 digits, for the tests of the readers of data.
import * as fc from 'fast-check';

/** For each length and sign: any integer, one with zero low bits, and the digits that JavaScript prints for a double. */
export async function longIntegers(seed: number): Promise<readonly string[]> {
  const integers: string[] = [];
  for (const length of [16n, 17n, 18n, 19n, 20n]) {
    const range = fc.noBias(fc.bigInt({ min: 11n * 10n ** (length - 2n), max: 99n * 10n ** (length - 2n) }));
    for (const integer of await fc.sample(range, { seed, numRuns: 2 }))
      for (const form of [integer, (integer >> 14n) << 14n, Number(integer)]) integers.push(`${form}`, `-${form}`);
  }
  return integers;
}
