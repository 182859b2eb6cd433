// Repeatedly kills a browser's process tree with SIGKILL at random times, and verifies its data after each restart. A
// write counts as acknowledged once this process has received the acknowledgement. The OS page cache survives the kill,
// so this does not test power loss.

import { appendFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { type RandomStream, randomStream } from '#base/random.ts';
import { KillChecker } from '#store/storage/indexeddb/testing/kill-checker.ts';
import { detectStorageBackend } from '../../browsers/browser-kinds.mjs';
import type { BrowserKind } from '../../browsers/plain-browser.mjs';
import type { Harness } from './harness';
import type { PageMessage } from './page/task';

/** LevelDB's log format (doc/log_format.md): 32 KiB blocks, and record headers with checksum, length and type. */
const BLOCK_BYTES = 32 * 1024;
const HEADER_BYTES = 7;
const FULL_RECORD = 1;

export interface SigkillSpec {
  readonly kind: BrowserKind;
  readonly profile: string;
  readonly seed: number;
  readonly rounds: number;
  onRound(round: number): void;
}

export interface SigkillResult {
  readonly killedBeforeWriting: number;
  /** `acknowledged` counts the transactions acknowledged before a kill, and `landed` those found on disk after it. */
  readonly acknowledged: number;
  readonly landed: number;
}

/** This timeout only catches hangs; a busy machine can be ten times slower. */
const RESPONSE_TIMEOUT_MS = 600_000;
const EARLY = { share: 0.15, maxMs: 2_500 };
const WRITING_MS = 1_500;
/** After one kill in this many, the test appends a torn record to Chromium's LevelDB log. */
const TEAR_EVERY = 3;
// After a torn record, the relaunched browser makes a few writes and then idles. Those writes survive the next kill
// only if the browser repaired its log on recovery.
const AFTER_TEAR = { most: 5, restMs: 1_000 };

/** Throws on the first failure. */
export async function runSigkillRounds(harness: Harness, spec: SigkillSpec): Promise<SigkillResult> {
  const { seed, rounds } = spec;
  const checkers = { disk: new KillChecker(seed, 'disk'), engine: new KillChecker(seed, 'engine') };
  const random = randomStream(seed, 'sigkills');
  let killedBeforeWriting = 0;
  let isTorn = false;
  for (let killed = 0, generation = 1; ; generation++) {
    const isLast = killed === rounds && !isTorn;
    const wroteBefore = await runRound(harness, spec, { generation, isLast, isTorn, checkers, random });
    if (isLast) break;
    if (isTorn) {
      isTorn = false; // a torn-log round does not count towards the requested rounds
      continue;
    }
    killed++;
    if (!wroteBefore) killedBeforeWriting++;
    isTorn = killed % TEAR_EVERY === 1 && detectStorageBackend(spec.profile) === 'LevelDB';
    if (isTorn) appendTornLogRecord(spec.profile);
    spec.onRound(killed);
  }
  const { disk, engine } = checkers;
  return {
    killedBeforeWriting,
    acknowledged: disk.tally.acknowledged + engine.tally.acknowledged,
    landed: disk.tally.landed + engine.tally.landed,
  };
}

interface Round {
  readonly generation: number;
  /** The final round only verifies the data. */
  readonly isLast: boolean;
  /** Whether the round starts with a torn log record. */
  readonly isTorn: boolean;
  readonly checkers: Readonly<Record<'disk' | 'engine', KillChecker>>;
  readonly random: RandomStream;
}

/** Launches the browser, checks its stored data and kills it. Returns true if a write was acknowledged first. */
async function runRound(harness: Harness, spec: SigkillSpec, round: Round): Promise<boolean> {
  const { generation, isLast, isTorn, checkers, random } = round;
  const { kind, profile, seed } = spec;
  let failure: string | undefined;
  let acknowledged = 0;
  let isOpen = false;
  let isDying = false;
  let checkCondition = (): void => undefined;

  const onMessage = (message: PageMessage): void => {
    // Browser processes do not die simultaneously, so the page may still report that its storage process is gone.
    if (message.kind === 'Wrong') failure ??= isDying ? undefined : message.message;
    else if (message.kind === 'Opened') {
      isOpen = true;
      for (const target of ['disk', 'engine'] as const)
        failure ??= checkers[target].opened(generation, message.found[target]);
    } else if (message.kind === 'Acknowledged') {
      checkers[message.target].acknowledged(message.generation, message.number);
      acknowledged++;
    }
    checkCondition();
  };

  const durability = generation % 2 === 0 ? 'strict' : 'relaxed';
  const little = isTorn ? { most: AFTER_TEAR.most } : {};
  const task = { kind: 'Write', spec: { database: 'killed', seed, generation, durability, ...little } } as const;
  const browser = harness.launchBrowser(kind, profile, task, onMessage);

  const waitUntil = (condition: () => boolean, limitMs: number): Promise<boolean> =>
    new Promise((resolve) => {
      const timer = setTimeout(() => resolve(false), limitMs);
      checkCondition = () => {
        if (!condition() && failure === undefined) return;
        clearTimeout(timer);
        resolve(true);
      };
      checkCondition();
    });

  try {
    if (!isLast && !isTorn && random.chance(EARLY.share)) {
      await waitUntil(() => false, random.integer(0, EARLY.maxMs));
    } else if (!(await waitUntil(() => (isLast ? isOpen : acknowledged > 0), RESPONSE_TIMEOUT_MS))) {
      failure = `generation ${generation} has not ${isLast ? 'opened' : 'written'} within ${RESPONSE_TIMEOUT_MS / 1000} s`;
    } else if (!isLast) {
      await waitUntil(() => false, isTorn ? AFTER_TEAR.restMs : random.integer(0, WRITING_MS));
    }
  } finally {
    isDying = true;
    await browser.kill();
  }

  if (failure !== undefined) throw new Error(failure);
  return acknowledged > 0;
}

/**
 * Reproduces the torn write that SIGKILL sometimes causes: Chromium's LevelDB writes a log record in several pieces,
 * and a kill can fall between them. Appends a record header without a body to the profile's newest IndexedDB log,
 * unless the current block has no room for it.
 */
function appendTornLogRecord(profile: string): void {
  const databases = join(profile, 'Default', 'IndexedDB');
  for (const folder of readdirSync(databases).filter((name) => name.endsWith('.indexeddb.leveldb'))) {
    const logs = readdirSync(join(databases, folder)).filter((name) => name.endsWith('.log'));
    const newest = logs.sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10)).at(-1);
    if (newest === undefined) continue;
    const path = join(databases, folder, newest);
    const room = BLOCK_BYTES - (statSync(path).size % BLOCK_BYTES) - HEADER_BYTES;
    if (room <= 0) continue;
    const header = Buffer.alloc(HEADER_BYTES);
    header.writeUInt16LE(Math.min(500, room), 4);
    header.writeUInt8(FULL_RECORD, 6);
    appendFileSync(path, header);
  }
}
