// Generates backups and restores (rule 31) for nodes that may lose their disks. Uses a separate random stream.

import { pick } from '#base/random.ts';
import type { GeneratorContext } from './generate-faults';
import type { PlanStep } from './plan';

const PROBABILITY = 0.2;
const MAX_BACKUPS = 3;

export function generateBackups({ random, mayLose, endUs }: GeneratorContext): PlanStep[] {
  if (mayLose.length === 0 || !random.chance(PROBABILITY)) return [];
  return Array.from({ length: random.integer(1, MAX_BACKUPS) }).flatMap((): PlanStep[] => {
    const node = pick(random, mayLose);
    const taken = random.integer(0, endUs);
    return [
      { at: taken, node, backup: 'take' },
      { at: random.integer(taken, endUs), node, backup: 'put back' },
    ];
  });
}
