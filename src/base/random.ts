// Seeded random streams. They are the lab's only source of randomness, which makes runs reproducible.
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { assert } from './assert';

export interface RandomStream {
  /** Returns an integer from `low` to `high`, inclusive. */
  integer(low: number, high: number): number;
  /** True with the given probability, 0 to 1, in steps of 2⁻³⁰. */
  chance(probability: number): boolean;
  /** Returns `count` distinct items (or all, if there are fewer) in random order. Does not change `items`. */
  sample<T>(items: readonly T[], count: number): T[];
}

/** Returns the random stream for a seed and a purpose, such as `link n1>n2`. Each purpose has an independent stream. */
export const randomStream = (seed: number, purpose: string): RandomStream =>
  new SeededStream(xoroshiro128plus(hashSeed(seed, purpose)));

export function pick<const T>(random: RandomStream, items: readonly T[]): T {
  assert(items.length > 0, 'cannot pick from an empty list');
  return items[random.integer(0, items.length - 1)] as T;
}

/** Returns a log-uniform integer: 1 to 10 is as likely as 10 to 100. */
export const logUniform = (random: RandomStream, low: number, high: number): number =>
  Math.round(low * (high / low) ** (random.integer(0, 1_000_000) / 1_000_000));

/** A class uses less memory than closures, which matters because every network link has its own stream. */
class SeededStream implements RandomStream {
  readonly #generator: ReturnType<typeof xoroshiro128plus>;

  constructor(generator: ReturnType<typeof xoroshiro128plus>) {
    this.#generator = generator;
  }

  integer(low: number, high: number): number {
    return low >= high ? low : uniformInt(this.#generator, low, high);
  }

  chance(probability: number): boolean {
    return probability > 0 && (probability >= 1 || this.integer(0, 2 ** 30 - 1) < probability * 2 ** 30);
  }

  sample<T>(items: readonly T[], count: number): T[] {
    const pool = [...items];
    const size = Math.min(count, pool.length);
    for (let i = 0; i < size; i++) {
      const j = this.integer(i, pool.length - 1);
      const swapped = pool[i] as (typeof pool)[number];
      pool[i] = pool[j] as (typeof pool)[number];
      pool[j] = swapped;
    }
    return pool.slice(0, size);
  }
}

// Hashes the purpose and seed with FNV-1a. A weak hash is enough, because the generator mixes the bits further.
function hashSeed(seed: number, purpose: string): number {
  let hash = 0x811c9dc5 ^ (seed | 0) ^ Math.floor(seed / 2 ** 32);
  for (let i = 0; i < purpose.length; i++) hash = Math.imul(hash ^ purpose.charCodeAt(i), 0x01000193);
  return Math.imul(hash ^ (hash >>> 16), 0x85ebca6b) | 0;
}
