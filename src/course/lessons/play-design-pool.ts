// The workers that play a lesson's task under all of its designs. The pool keeps their results.
import { DesignPool } from '#simulator/analysis/design-pool/design-pool.ts';
import type { PlayDesignWorker } from './play-design.worker';

export const playDesignPool = new DesignPool<PlayDesignWorker>(
  () => new Worker(new URL('./play-design.worker.ts', import.meta.url), { type: 'module', name: 'design' }),
);
