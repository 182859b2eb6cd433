// The command line of `npm test`, `npm run test:full` and `npm run test:nightly`.
import { randomInt } from 'node:crypto';
import { parseArgs } from 'node:util';
import { STAGES, selectStages, TIERS } from './stages.mjs';

/** New seeds begin above those that the other tiers use, and stay within 31 bits. */
const MIN_NEW_SEED = 1_000_000;
const MAX_SEED = 2_000_000_000;

const MAX_SHARDS = 100; // the smallest stage of the swarm has as many seeds

export const USAGE = `Usage: npm test -- [--tier ${TIERS.join('|')}] [--only STAGE[,STAGE]] [--results FOLDER] [--shard 1/4]
       npm run test:nightly -- [--seed FIRST] [the same options]
Stages: ${STAGES.map(({ name }) => name).join(', ')}.`;

/**
 * Throws if an argument is invalid. `seed` is defined in the nightly tier only.
 * @param {string[]} args
 */
export function parseOptions(args) {
  const { values } = parseArgs({
    args,
    options: {
      tier: { type: 'string' },
      full: { type: 'boolean' },
      only: { type: 'string', multiple: true },
      results: { type: 'string' },
      seed: { type: 'string' },
      shard: { type: 'string' },
    },
  });

  const tierName = values.tier ?? (values.full ? 'full' : 'quick');
  const tier = TIERS.find((name) => name === tierName);
  if (tier === undefined) throw new Error(`Unknown tier "${tierName}".`);
  if (tier !== 'nightly' && values.seed !== undefined) throw new Error('Only the nightly tier takes a seed.');

  const seed = tier === 'nightly' ? parseSeed(values.seed) : undefined;
  const shard = values.shard === undefined ? undefined : parseShard(values.shard);
  const stages = selectStages({ tier, only: values.only, shard });
  if (stages.length === 0) throw new Error('None of these stages can be divided, so only shard 1 runs them.');

  return { tier, stages, seed, shard, resultsFolder: values.results };
}

/** @param {string | undefined} text */
function parseSeed(text) {
  if (text === undefined) return randomInt(MIN_NEW_SEED, MAX_SEED);

  const seed = Number(text);
  if (!Number.isInteger(seed) || seed < 1 || seed > MAX_SEED)
    throw new Error(`--seed must be a whole number from 1 to ${MAX_SEED}.`);
  return seed;
}

/** @param {string} text */
function parseShard(text) {
  const [index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? [];
  if (index < 1 || index > count || count > MAX_SHARDS)
    throw new Error(`--shard must name one of at most ${MAX_SHARDS} parts, such as 1/4.`);
  return { index, count };
}
