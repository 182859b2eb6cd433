// Every command of a run with the lab time at which it took effect, plus the commands still to be replayed.
import { assert } from '#base/assert.ts';
import type { LabTime } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { Command, LoggedCommand } from './command';
import { LinkInterner } from './link-interner';

/** Commands beyond this limit are rejected, because the whole log is kept in memory. */
const MAX_LOGGED_COMMANDS = 1_000_000;

export class CommandLog {
  readonly #past: LoggedCommand[] = [];
  #upcoming: readonly LoggedCommand[];
  #taken = 0;
  readonly #links = new LinkInterner();

  /** Throws LabError `bad-log` if the commands to replay are not in time order, or `log-full` if there are too many. */
  constructor(upcoming: readonly LoggedCommand[], startAt: LabTime) {
    let last: number = startAt;
    for (const { at } of upcoming) {
      if (at < last) throw new LabError('bad-log', `Invalid command log: ${at} µs comes after ${last} µs.`);
      last = at;
    }
    this.#upcoming = upcoming;
    this.checkCommandLimit(0);
  }

  /** The lab time of the next command to replay; Infinity if there is none. */
  get nextAt(): number {
    return this.#upcoming[this.#taken]?.at ?? Number.POSITIVE_INFINITY;
  }

  get past(): readonly LoggedCommand[] {
    return this.#past;
  }

  /** Throws LabError `log-full` if `count` more commands would exceed the limit. */
  checkCommandLimit(count: number): void {
    const upcoming = this.#upcoming.length - this.#taken;
    if (this.#past.length + upcoming + count <= MAX_LOGGED_COMMANDS) return;
    throw new LabError(
      'log-full',
      `This run has ${MAX_LOGGED_COMMANDS} commands, which is the limit. Create a new lab.`,
    );
  }

  /** REQUIRES: the commands are in time order, and follow all others. */
  addUpcoming(commands: readonly LoggedCommand[]): void {
    this.#upcoming = [...this.#upcoming, ...commands];
  }

  append(at: LabTime, command: Command): LoggedCommand {
    const logged = { at, command: this.#links.intern(command) };
    this.#past.push(logged);
    return logged;
  }

  /** Returns the next command to replay and moves it to the past commands. REQUIRES: there is one. */
  takeNext(): LoggedCommand {
    const next = this.#upcoming[this.#taken++];
    assert(next !== undefined, 'the replay must have a next command');
    this.#past.push(next);
    return next;
  }
}
