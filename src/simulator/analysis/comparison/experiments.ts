// The ready experiments, and the links that name a comparison.
import { LabError } from '#base/lab-error.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import { decodeLinkParameter } from '../../lab/runs/run-link';
import { LINK_PARAMETER } from './comparison';
import backwardReads from './experiments/backward-reads.json' with { type: 'json' };
import concurrentUpdates from './experiments/concurrent-updates.json' with { type: 'json' };
import overload from './experiments/overload.json' with { type: 'json' };
import partition from './experiments/partition.json' with { type: 'json' };
import regions from './experiments/regions.json' with { type: 'json' };
import repair from './experiments/repair.json' with { type: 'json' };
import slowDisk from './experiments/slow-disk.json' with { type: 'json' };

/** Comparison files, by the name in their address. */
export const EXPERIMENTS: ReadonlyMap<string, { readonly title: string }> = new Map(
  Object.entries({
    partition,
    'backward-reads': backwardReads,
    repair,
    'slow-disk': slowDisk,
    'concurrent-updates': concurrentUpdates,
    overload,
    regions,
  }),
);

/** Returns the file that `#compare/NAME` or `#compare=…` stands for, or undefined. Throws LabError `bad-link`. */
export function linkedComparisonText(address: string): string | undefined {
  const name = /#compare\/([\w-]+)/.exec(address)?.[1]?.toLowerCase();
  if (name === undefined) return decodeLinkParameter(LINK_PARAMETER, address);

  if (!EXPERIMENTS.has(name))
    throw new LabError('bad-link', `There is no experiment '${name}'${didYouMean(name, [...EXPERIMENTS.keys()])}.`);
  return JSON.stringify(EXPERIMENTS.get(name));
}
