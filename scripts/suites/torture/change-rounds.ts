// Kills the browser with SIGKILL during or after a cluster change. After a restart, membership, faults, settings and
// acknowledged writes must be intact, and new writes must persist.

import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { type RandomStream, randomStream } from '#base/random.ts';
import type { BrowserKind } from '../../browsers/plain-browser.mjs';
import { BrowserSession, type Harness } from './harness';
import { BEFORE, CHANGES, type ChangeName, type ClusterSnapshot } from './page/lab-changes';

export interface ChangeSpec {
  readonly kind: BrowserKind;
  readonly seed: number;
  readonly changes: readonly ChangeName[];
  /** Seconds from the end of a change to the kill. 0 kills the browser during the change. */
  readonly delays: readonly number[];
  /** The number of rounds for each combination of change and delay. */
  readonly rounds: number;
  /** The number of concurrent browsers. */
  readonly jobs: number;
  /** Called after each round with its failure message, if any, so that an interrupted run still reports failures. */
  onRound(done: number, of: number, problem: string | undefined): void;
}

interface Round {
  readonly change: ChangeName;
  readonly delay: number;
}

/** The approximate duration of a change. A mid-change kill happens at a random time within this period. */
const CHANGE_MS = 1_500;

/** Returns one message per failed round. */
export async function runChangeRounds(harness: Harness, spec: ChangeSpec): Promise<readonly string[]> {
  const rounds: Round[] = [];
  for (let i = 0; i < spec.rounds; i++) {
    for (const change of spec.changes) for (const delay of spec.delays) rounds.push({ change, delay });
  }
  const random = randomStream(spec.seed, 'changes');
  const failures: string[] = [];
  let next = 0;
  let done = 0;
  const runRounds = async (): Promise<void> => {
    for (let round = rounds[next++]; round !== undefined; round = rounds[next++]) {
      const found = await runRound(harness, spec.kind, round, random);
      const problem = found && `${round.change}, killed after ${round.delay} s: ${found}`;
      if (problem !== undefined) failures.push(problem);
      spec.onRound(++done, rounds.length, problem);
    }
  };
  await Promise.all(Array.from({ length: spec.jobs }, runRounds));
  return failures;
}

async function runRound(
  harness: Harness,
  kind: BrowserKind,
  { change, delay }: Round,
  random: RandomStream,
): Promise<string | undefined> {
  const profile = harness.freshProfile();
  const first = new BrowserSession(harness, kind, profile, { kind: 'ChangeLab', change });
  let last = first;
  try {
    await first.waitForMessage(delay === 0 ? 'LabChanges' : 'LabChanged');
    await sleep(delay === 0 ? random.integer(0, CHANGE_MS) : delay * 1000);
    await first.kill();
    last = new BrowserSession(harness, kind, profile, { kind: 'LookAtLab' });
    const { sight } = await last.waitForMessage('LabSeen');
    return describeDifference(sight, change, first.hasReceived('LabChanged'));
  } catch (thrown) {
    return String(thrown);
  } finally {
    await last.kill();
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
}

// Describes how `seen` differs from the expected state, if it does. An interrupted change must have been applied fully
// or not at all. Each key may hold any of the values that the change writes.
function describeDifference(seen: ClusterSnapshot, change: ChangeName, isOver: boolean): string | undefined {
  const after = CHANGES[change].after(BEFORE);
  const sides = isOver ? [after] : [BEFORE, after];
  const withoutValues = ({ values: _, ...rest }: ClusterSnapshot): Omit<ClusterSnapshot, 'values'> => rest;
  const side = sides.find((one) => isDeepStrictEqual(withoutValues(seen), withoutValues(one)));
  const allowedValues = side === after ? CHANGES[change].writes : ['first'];
  const hasExpectedValues = ([key, siblings]: [string, readonly unknown[]]): boolean =>
    isOver
      ? isDeepStrictEqual(siblings, after.values[key])
      : siblings.length < 2 && allowedValues.includes(`${siblings[0] ?? ''}`);
  if (side !== undefined && Object.entries(seen.values).every(hasExpectedValues)) return undefined;
  return `${JSON.stringify(seen)} instead of ${JSON.stringify(after)}`;
}
