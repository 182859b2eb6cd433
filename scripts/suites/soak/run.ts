// Runs one soak test: applies full load under continuous faults, then checks memory growth and the guarantees.
import type { Page } from 'playwright';
import { evaluateGuarantees } from '#simulator/checks/guarantee-status.ts';
import { affectsGuarantees } from '#simulator/checks/relevant-events.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { FaultSchedule, type Step } from './faults';
import { createHeapSampler, type HeapSampler } from './heaps';
import {
  applyLabCalls,
  drainEvents,
  readStatus,
  runFor,
  type SoakStatus,
  startLoads,
  startSoakCluster,
  stopLoadAndPause,
} from './in-page';
import { MemoryMonitor } from './memory';
import { guaranteeFailures } from './verdict';

/** The key prefix of the fully traced clients. Only their keys are checked, because the run has millions of events. */
const WATCHED_PREFIX = 'watched:';

export interface SoakPlan {
  readonly minutes: number;
  readonly nodes: number;
  readonly seed: number;
}

export interface SoakResult {
  readonly failures: readonly string[];
  /** What the run was too short to check. */
  readonly unchecked: readonly string[];
}

// Under full load, a real minute covers only seconds of lab time. These settings make gossip, failure detection, repair
// and flushes occur repeatedly even so.
const FAST_SETTINGS = {
  gossipIntervalMs: 100,
  suspectAfterMs: 500,
  antiEntropyIntervalMs: 100,
  memtableBytes: 16 * 1024,
  cacheBytes: 64 * 1024,
};
const CLIENTS_PER_NODE = 4;
/** A small key space, so that each node's data size soon levels off. */
const KEYS = 1000;
const WATCHED_KEYS = 500;
/** The load duration in lab time; longer than any soak test reaches. */
const HALF_AN_HOUR_MS = 1_800_000;

const LINES = 30;
const POLL_INTERVAL_MS = 250;
/** The test counts as hung if the page does not respond, or no request completes, for this long. */
const HANG_TIMEOUT_MS = 180_000;
/** The lab time allowed for replicas to converge. */
const MAX_REPAIR_MS = 120_000;
const REPAIR_STEP_MS = 10_000;

export class Soak {
  readonly #page: Page;
  readonly #plan: SoakPlan;
  readonly #faults: FaultSchedule;
  readonly #memory: MemoryMonitor;
  /** The events that the guarantee checks need, in trace order from the start of the run. */
  readonly #events: LabEvent[] = [];
  #begun = 0;
  /** The latest count of successful requests, and the time at which it last increased. */
  #progress = { at: 0, operations: 0 };
  /** The trace's `completeFrom` when the page's heap was last sampled. */
  #sampledFrom = 0;

  constructor(page: Page, plan: SoakPlan) {
    this.#page = page;
    this.#plan = plan;
    const nodes = Array.from({ length: plan.nodes }, (_, i) => `n${i + 1}`);
    const lasting = nodes.slice(0, Math.ceil(plan.nodes / 4));
    this.#faults = new FaultSchedule(plan.seed, nodes, lasting);
    this.#memory = new MemoryMonitor(lasting);
  }

  /** Throws if the page hangs. */
  async run(address: string): Promise<SoakResult> {
    const { nodes, seed, minutes } = this.#plan;
    const heaps = await createHeapSampler(this.#page);
    await this.#page.goto(address);
    await this.#page.waitForFunction(() => window.ringside !== undefined);
    await this.#runInPage(startSoakCluster, { config: { nodes, ...FAST_SETTINGS }, seed });
    await this.#runInPage(startLoads, [
      { clients: nodes * CLIENTS_PER_NODE, keys: KEYS, durationMs: HALF_AN_HOUR_MS, trace: 'counts' },
      { clients: nodes, keys: WATCHED_KEYS, durationMs: HALF_AN_HOUR_MS, prefix: WATCHED_PREFIX }, // fully traced
    ]);
    this.#begun = performance.now();
    this.#progress = { at: this.#begun, operations: 0 };
    for (let line = 1; line <= LINES; line++) {
      const at = await this.#injectFaultsUntil(this.#begun + (line / LINES) * minutes * 60_000, heaps);
      this.#printProgress(at, this.#memory.addWorkerSample(await withTimeout(heaps())));
    }
    await this.#applyLabCallsInPage(this.#faults.callsToEndAllFaults());

    const failures: string[] = [];
    const unchecked: string[] = [];
    for (const { state, message } of this.#memory.verdicts()) {
      if (state === 'grows') failures.push(message);
      else if (state === 'inconclusive') unchecked.push(message);
      else console.log(message);
    }
    return { failures: [...failures, ...(await this.#findViolatedGuarantees())], unchecked };
  }

  /** Injects faults until the wall-clock time `until`. Those that are due are injected even if that time has passed. */
  async #injectFaultsUntil(until: number, heaps: HeapSampler): Promise<SoakStatus> {
    for (;;) {
      const now = await this.#pollStatus();
      await this.#samplePageAfterDrop(now, heaps);
      await this.#applyLabCallsInPage(this.#faults.faultCallsDueAt(now.labMs));
      if (performance.now() >= until) return now;
      await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
    }
  }

  async #samplePageAfterDrop({ completeFrom }: SoakStatus, heaps: HeapSampler): Promise<void> {
    if (completeFrom === this.#sampledFrom) return;
    this.#sampledFrom = completeFrom;
    this.#memory.addPageSample(await withTimeout(heaps()));
  }

  async #pollStatus(): Promise<SoakStatus> {
    await this.#collectEvents();
    const now = await this.#runInPage(readStatus, undefined);
    const at = performance.now();
    if (now.operations > this.#progress.operations) this.#progress = { at, operations: now.operations };
    if (at - this.#progress.at > HANG_TIMEOUT_MS) {
      const why = now.problem === undefined ? '' : `; lab error: ${now.problem}`;
      throw new Error(`no request was answered for ${HANG_TIMEOUT_MS / 1000} s${why}`);
    }
    return now;
  }

  async #collectEvents(): Promise<void> {
    const events = JSON.parse(await this.#runInPage(drainEvents, undefined)) as LabEvent[];
    for (const event of events) if (affectsGuarantees(event) && isCheckedEvent(event)) this.#events.push(event);
  }

  /** Waits for repair to finish, then returns a message for each guarantee that fails the run. */
  async #findViolatedGuarantees(): Promise<readonly string[]> {
    await this.#runInPage(stopLoadAndPause, undefined);
    for (let passedMs = 0; ; passedMs += REPAIR_STEP_MS) {
      await this.#runInPage(runFor, REPAIR_STEP_MS);
      await this.#collectEvents();
      const guarantees = evaluateGuarantees(this.#events);
      const open = guarantees.filter(({ state }) => state === 'not-yet');
      if (open.length > 0 && passedMs < MAX_REPAIR_MS) continue;

      for (const { name, state, because } of guarantees)
        console.log(`${name}: ${state}${because === undefined ? '' : ` (${because})`}`);
      return guaranteeFailures(this.#events, guarantees);
    }
  }

  #applyLabCallsInPage(steps: readonly Step[]): Promise<void> {
    return steps.length === 0 ? Promise.resolve() : this.#runInPage(applyLabCalls, steps);
  }

  #printProgress({ operations, labMs, events }: SoakStatus, memory: string): void {
    const minutes = (performance.now() - this.#begun) / 60_000;
    const counts = `${operations} operations, ${this.#faults.count} faults, ${events} events`;
    console.log(`${minutes.toFixed(1)} min  ${(labMs / 1000).toFixed(1)} s of lab time, ${counts}; MiB: ${memory}`);
  }

  #runInPage<Given, Answer>(work: (given: Given) => Answer | Promise<Answer>, given: Given): Promise<Answer> {
    return withTimeout(this.#page.evaluate(work as (given: unknown) => Answer | Promise<Answer>, given));
  }
}

async function withTimeout<Answer>(answer: Promise<Answer>): Promise<Answer> {
  let timer: NodeJS.Timeout | undefined;
  const hanging = new Promise<never>((_, reject) => {
    const message = `the page has not answered for ${HANG_TIMEOUT_MS / 1000} s`;
    timer = setTimeout(() => reject(new Error(message)), HANG_TIMEOUT_MS);
  });
  try {
    return await Promise.race([answer, hanging]);
  } finally {
    clearTimeout(timer);
  }
}

/** False for events of the metrics-only load, whose mere presence would make the guarantee checks inconclusive. */
function isCheckedEvent(event: LabEvent): boolean {
  if (event.kind === 'LoadStarted') return event.trace === 'all';
  return !('key' in event) || event.key === undefined || event.key.startsWith(WATCHED_PREFIX);
}
