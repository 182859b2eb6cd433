// Counts the practice problems that each student has solved.
import { z } from 'zod';
import { followOwner } from './student-documents';

const MAX_SEEDS = 1000;
const seedsByKind = z.record(z.string(), z.array(z.number()));
type Solved = z.output<typeof seedsByKind>;

function mergeSolved(solved: Solved, more: Solved): Solved {
  const all = { ...solved };
  for (const [kind, seeds] of Object.entries(more))
    all[kind] = [...new Set([...(solved[kind] ?? []), ...seeds])].slice(-MAX_SEEDS);
  return all;
}

export const storedProblems = followOwner<Solved>({
  name: 'problems',
  schema: seedsByKind,
  empty: {},
  merge: mergeSolved,
});

export const solvedCount = (kind: string): number => storedProblems.value[kind]?.length ?? 0;

export const markProblemSolved = (kind: string, seed: number): void =>
  storedProblems.set(mergeSolved(storedProblems.value, { [kind]: [seed] }));
