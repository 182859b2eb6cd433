// `npm run soak`: runs many workers in a real browser under full load and faults for 30 minutes. Fails on memory
// growth, a hang or a violated guarantee. A run that is too short to judge the memory is inconclusive.
import { parseArgs } from 'node:util';
import { thrownMessage } from '#base/lab-error.ts';
import { withProfile, withSite } from '../../browsers/automation.mjs';
import { dist, ensureBuild } from '../../build.mjs';
import { Soak, type SoakPlan } from './run';

const plan = planFromArguments();
if (!ensureBuild()) process.exit(1);
const runSoak = (address: string) => withProfile((page) => new Soak(page, plan).run(address));
const { failures, unchecked } = await withSite(dist, runSoak).catch((thrown: unknown) => ({
  failures: [thrownMessage(thrown)],
  unchecked: [],
}));

for (const message of unchecked) console.error(`INCONCLUSIVE: ${message}. Run for more minutes.`);
for (const message of failures) console.error(`FAILED: ${message}`);
if (failures.length > 0) process.exitCode = 1;
else if (unchecked.length > 0) process.exitCode = 3;
else console.log('Passed.');

function planFromArguments(): SoakPlan {
  try {
    const { values } = parseArgs({
      options: {
        minutes: { type: 'string', default: '30' },
        nodes: { type: 'string', default: '32' },
        seed: { type: 'string', default: '1' },
      },
    });
    const given = { minutes: Number(values.minutes), nodes: Number(values.nodes), seed: Number(values.seed) };
    const isValid =
      given.minutes > 0 && Number.isSafeInteger(given.seed) && given.nodes >= 4 && Number.isSafeInteger(given.nodes);
    if (isValid) return given;
  } catch {
    // unknown option: print the usage below
  }
  console.error('Usage: npm run soak -- [--minutes 30] [--nodes 32, at least 4] [--seed 1]');
  process.exit(2);
}
