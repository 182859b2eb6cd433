// `npm run torture`: checks durability when workers and browsers are killed at random times. The seed fixes all random
// choices, but what a kill interrupts depends on browser timing.

import { parseArgs } from 'node:util';
import { lackOfKind } from '../../browsers/backend-probe.mjs';
import { findBrowserOfKind, KINDS, type KindName } from '../../browsers/browser-kinds.mjs';
import {
  type Plan,
  runClusterChangeChecks,
  runRevisitChecks,
  runSigkillChecks,
  runWorkerTerminationChecks,
} from './durability-checks';
import { Harness } from './harness';
import { CHANGES, type ChangeName } from './page/lab-changes';
import { checkWriteMemoryGrowth } from './write-memory';

const USAGE = `Usage: npm run torture -- [--terminate N] [--sigkill N] [--visit] [--changes N [--of joined,left,…] [--delays 0.5,2,30] [--jobs J]] [--writes N] [--browsers chromium,sqlite,firefox] [--seed S]
  --terminate N   N rounds in which a worker with many commits in flight is terminated
  --sigkill N     N rounds in which the whole browser is killed
  --visit         the built page: put, get, kill, start, reload, then the browser killed and started again
  --changes N     the built page: N rounds of each change of the cluster (${Object.keys(CHANGES).join(', ')}) with each delay: that many
                  seconds after it the browser is killed, with 0 in the middle of it; the cluster must then be restored. J browsers at a time
  --writes N      no browser: N writes to one engine in process, whose memory must not grow
Without any of them: a small sample of --visit, --sigkill and --changes. Terminated writers are also tested by "npm run browser".`;

/** One change from each category: a membership change, a new actor ID and a replaced cluster. */
const SAMPLED_CHANGES = ['joined', 'wiped', 'replaced'];

const plan = planFromArguments();
let failures = 0;
if (plan.writes > 0) {
  await runCheck('memory', async () => {
    await checkWriteMemoryGrowth(plan.writes, plan.seed);
    console.log(`Memory stayed stable over ${plan.writes} in-process writes.`);
  });
}
if (plan.terminate + plan.sigkill + plan.changes.rounds > 0 || plan.visit) await runBrowserChecks();
process.exitCode = failures > 0 ? 1 : 0;

async function runBrowserChecks(): Promise<void> {
  const harness = await Harness.start();
  try {
    for (const name of plan.browsers) {
      const skipReason = await lackOfKind(name);
      const kind = findBrowserOfKind(name);
      if (skipReason !== undefined || kind === undefined) {
        console.log(`SKIPPED: ${skipReason}`);
        continue;
      }
      for (const check of [runRevisitChecks, runWorkerTerminationChecks, runSigkillChecks, runClusterChangeChecks]) {
        await runCheck(KINDS[name].title, () => check(harness, plan, { name, kind }));
      }
    }
  } finally {
    harness.close();
  }
}

async function runCheck(what: string, check: () => Promise<void>): Promise<void> {
  try {
    await check();
  } catch (thrown) {
    failures++;
    console.error(`FAILED, ${what}: ${thrown instanceof Error ? thrown.message : thrown}`);
  }
}

function planFromArguments(): Plan {
  try {
    const { values } = parseArgs({
      options: {
        terminate: { type: 'string' },
        sigkill: { type: 'string' },
        visit: { type: 'boolean' },
        changes: { type: 'string' },
        of: { type: 'string' },
        delays: { type: 'string', default: '0.5,2,30' },
        jobs: { type: 'string', default: '2' },
        writes: { type: 'string' },
        browsers: { type: 'string', default: Object.keys(KINDS).join(',') },
        seed: { type: 'string', default: '1' },
      },
    });

    const { terminate, sigkill, visit, writes, changes } = values;
    const isSample = [terminate, sigkill, visit, writes, changes].every((value) => value === undefined);
    const named = values.browsers.split(',');
    const browsers = named.filter((name): name is KindName => name in KINDS);
    const delays = (isSample ? '0.5' : values.delays).split(',').map(Number);
    const kinds = values.of?.split(',') ?? (isSample ? SAMPLED_CHANGES : Object.keys(CHANGES));
    const known = kinds.filter((name): name is ChangeName => name in CHANGES);

    const numbers = {
      terminate: Number(terminate ?? 0),
      sigkill: Number(sigkill ?? (isSample ? 4 : 0)),
      writes: Number(writes ?? 0),
      rounds: Number(changes ?? (isSample ? 1 : 0)),
      jobs: Number(values.jobs),
      seed: Number(values.seed),
    };

    const isValid =
      browsers.length === named.length &&
      known.length === kinds.length &&
      delays.every((delay) => delay >= 0) &&
      Object.values(numbers).every((n) => Number.isSafeInteger(n) && n >= 0);
    const { rounds, jobs, ...others } = numbers;
    if (isValid) {
      const plannedChanges = { changes: known, delays, rounds, jobs };
      return { browsers, ...others, visit: visit ?? isSample, changes: plannedChanges, inShell: isSample };
    }
  } catch {
    // unknown option: print the usage below
  }

  console.error(USAGE);
  process.exit(2);
}
