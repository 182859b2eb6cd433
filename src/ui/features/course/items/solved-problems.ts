// Counts the practice problems that were solved in this browser.
import { z } from 'zod';
import { readStored, writeStored } from '../../../browser/local-storage';

const STORAGE_KEY = 'ringside.problems';
const MAX_SEEDS = 1000;
const seedsByKind = z.record(z.string(), z.array(z.number()));

export const solvedCount = (kind: string): number => readStored(STORAGE_KEY, seedsByKind)?.[kind]?.length ?? 0;

export function markProblemSolved(kind: string, seed: number): void {
  const solved = readStored(STORAGE_KEY, seedsByKind) ?? {};
  writeStored(STORAGE_KEY, { ...solved, [kind]: [...new Set([...(solved[kind] ?? []), seed])].slice(-MAX_SEEDS) });
}
