// Stops the clock while a function runs outside the sandbox, so that all calls of one judgement see one time.
// biome-ignore-all lint/style/noRestrictedGlobals: replaces the clock and does not read it

import { LOCAL_TIME } from '#simulator/sandbox/built-ins/date-script.ts';

export interface FrozenClock {
  /** The first time without a zone that any code has parsed. */
  localTime?: string;
  /** True if any code has read the time. */
  isRead: boolean;
  /** Lets the clock run again, unless another call is still in progress. */
  release(): void;
}

/** The calls in progress. Asynchronous ones may overlap and end in any order. The newest sets the time. */
const holders = new Map<FrozenClock, number>();
let RealDate = Date;

function now(): number {
  for (const clock of holders.keys()) clock.isRead = true;
  // Code may have kept a reference to this function.
  return [...holders.values()].at(-1) ?? RealDate.now();
}

function install(date: DateConstructor): void {
  globalThis.Date = date;
  RealDate.prototype.constructor = date;
}

function noteLocalTime(text: unknown): void {
  if (typeof text !== 'string' || !LOCAL_TIME.test(text)) return;
  for (const clock of holders.keys()) clock.localTime ??= text;
}

function parse(text: string): number {
  noteLocalTime(text);
  return RealDate.parse(text);
}

const FROZEN: ProxyHandler<DateConstructor> = {
  construct(target, args, subclass) {
    noteLocalTime(args[0]);
    return Reflect.construct(target, args.length > 0 ? args : [now()], subclass);
  },
  apply: (target) => new target(now()).toString(),
  get: (target, name) => (name === 'now' || name === 'parse' ? { now, parse }[name] : Reflect.get(target, name)),
};

export function freezeClock(nowMs: number): FrozenClock {
  if (holders.size === 0) {
    RealDate = Date; // a test runner may have replaced it since the last call
    install(new Proxy(RealDate, FROZEN));
  }

  const clock: FrozenClock = {
    isRead: false,
    release() {
      if (holders.delete(clock) && holders.size === 0) install(RealDate);
    },
  };
  holders.set(clock, nowMs);
  return clock;
}
