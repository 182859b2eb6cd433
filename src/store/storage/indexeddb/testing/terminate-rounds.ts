// Repeatedly terminates a database's writer at a random moment and checks what its successor recovers.
import { type RandomStream, randomStream } from '#base/random.ts';
import { KillChecker } from './kill-checker';
import type { WriterMessage, WriterSpec } from './kill-writer';
import { startTimer } from './timers';

export interface TerminateSpec {
  readonly database: string;
  readonly seed: number;
  readonly rounds: number;
}

export interface TerminateResult {
  readonly rounds: number;
  /** Rounds in which the writer was terminated before it reported the recovered contents. */
  readonly killedWhileOpening: number;
  /** Totals of acknowledged transactions and of transactions found on disk. */
  readonly acknowledged: number;
  readonly landed: number;
  /** The first violation, if any. */
  readonly wrong: string | undefined;
}

/** Timeout for a hung worker. Generous, because a busy machine can be ten times slower. */
const WORKER_TIMEOUT_MS = 300_000;

/**
 * When to kill a writer: while it opens (in `share` of the rounds), or else after a random number of commits. The kill
 * is delayed by up to `maxMs` more.
 */
const OPENING = { share: 0.15, maxMs: 60 };
const WRITING = { maxAcknowledged: 120, maxMs: 12 };

const pause = (ms: number): Promise<void> => new Promise((resolve) => void startTimer(ms, resolve));

export async function terminateRounds(spec: TerminateSpec): Promise<TerminateResult> {
  const { seed, rounds } = spec;
  const checkers = { disk: new KillChecker(seed, 'disk'), engine: new KillChecker(seed, 'engine') };
  const random = randomStream(seed, 'terminations');
  let killedWhileOpening = 0;
  let round = 0;
  let wrong: string | undefined;
  let next = new Writer(spec, 1, checkers);
  // The final writer does not write: it only checks the result of the last round.
  while (wrong === undefined && round <= rounds) {
    const isLast = round === rounds;
    const writer = next;
    round++;
    writer.open();
    // Load the next worker in advance, so that it opens the database before the terminated one can finish its commits.
    next = new Writer(spec, round + 1, checkers);
    if (!isLast && random.chance(OPENING.share)) {
      await pause(random.integer(0, OPENING.maxMs));
      writer.terminate();
      killedWhileOpening++;
    } else {
      await writer.hasOpened();
      if (!isLast) await writer.writes(random);
      writer.terminate();
    }
    wrong = writer.wrong;
  }
  next.terminate();
  const { disk, engine } = checkers;
  return {
    rounds: round - 1,
    killedWhileOpening,
    acknowledged: disk.tally.acknowledged + engine.tally.acknowledged,
    landed: disk.tally.landed + engine.tally.landed,
    wrong,
  };
}

class Writer {
  wrong: string | undefined;
  readonly #worker: Worker;
  #acknowledged = 0;
  #isOpen = false;
  #isTerminated = false;
  #onMessage = (): void => undefined;

  constructor(
    { database, seed }: TerminateSpec,
    generation: number,
    private readonly checkers: Readonly<Record<'disk' | 'engine', KillChecker>>,
  ) {
    const spec: WriterSpec = { database, seed, generation, durability: generation % 2 === 0 ? 'strict' : 'relaxed' };
    this.#worker = new Worker(new URL('./kill-writer.ts', import.meta.url), {
      type: 'module',
      name: JSON.stringify(spec),
    });
    this.#worker.addEventListener('error', ({ message }) => this.#fail(`the worker failed: ${message}`));
    this.#worker.addEventListener('message', ({ data }: MessageEvent<WriterMessage>) => this.#take(data));
  }

  open(): void {
    this.#worker.postMessage('open');
  }

  hasOpened(): Promise<void> {
    return this.#until(() => this.#isOpen, 'opened its databases');
  }

  /** Lets the worker write for a random time. */
  async writes(random: RandomStream): Promise<void> {
    const enough = random.integer(0, WRITING.maxAcknowledged);
    this.#worker.postMessage('write');
    await this.#until(() => this.#acknowledged >= enough, `acknowledged ${enough} commits`);
    await pause(random.integer(0, WRITING.maxMs));
  }

  /** Kills the worker. Acknowledgements that arrive afterwards are ignored. */
  terminate(): void {
    this.#isTerminated = true;
    this.#worker.terminate();
  }

  #take(message: WriterMessage): void {
    if (this.#isTerminated) return;
    switch (message.kind) {
      case 'Opened':
        this.#isOpen = true;
        for (const target of ['disk', 'engine'] as const) {
          this.#fail(this.checkers[target].opened(message.generation, message.found[target]));
        }
        break;
      case 'Acknowledged':
        this.checkers[message.target].acknowledged(message.generation, message.number);
        this.#acknowledged++;
        break;
      case 'Wrong':
        this.#fail(message.message);
        break;
    }
    this.#onMessage();
  }

  #fail(violation: string | undefined): void {
    this.wrong ??= violation;
    if (violation !== undefined) this.#onMessage();
  }

  #until(isDone: () => boolean, what: string): Promise<void> {
    return new Promise((resolve) => {
      const cancel = startTimer(WORKER_TIMEOUT_MS, () =>
        this.#fail(`a writer had not ${what} after ${WORKER_TIMEOUT_MS} ms`),
      );
      const check = (): void => {
        if (!isDone() && this.wrong === undefined) return;
        cancel();
        resolve();
      };
      this.#onMessage = check;
      check();
    });
  }
}
