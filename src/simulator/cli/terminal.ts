// What the commands print for people: text without control characters, and a line of progress during long work.
import { performance } from 'node:perf_hooks';
import { clearInterval, setInterval } from 'node:timers';
import { format } from 'node:util';
import { meterLabTime } from '#base/time-meter.ts';

const QUIET_MS = 3000;
const REFRESH_MS = 1000;
const CLEAR_LINE = '\r\x1b[K';

let isProgressShown = false;

function clearProgress(): void {
  if (isProgressShown) process.stderr.write(CLEAR_LINE);
  isProgressShown = false;
}

/** Keeps a user's text from sending escape sequences to the terminal. */
export const stripControlCharacters = (text: string): string => text.replace(/(?![\n\t])\p{Cc}/gu, ' ');

/** Filters all that the process prints through `console`, except the output of `--json`. CSV is written to the stream. */
export function guardConsole(args: readonly string[]): void {
  for (const method of ['log', 'warn', 'error'] as const) {
    const print = console[method];
    const keepsBytes = method === 'log' && args.includes('--json');

    console[method] = (...parts: unknown[]) => {
      clearProgress();
      print(keepsBytes ? format(...parts) : stripControlCharacters(format(...parts)));
    };
  }
}

export function printWarning(warning: string | undefined): void {
  if (warning !== undefined) console.error(warning);
}

/** Shows progress in a terminal once the work has written nothing to standard error for a few seconds. */
export async function withProgress(work: () => Promise<void>): Promise<void> {
  const { stderr } = process;
  if (!stderr.isTTY) return work();

  const startMs = performance.now();
  let dueMs = startMs + QUIET_MS;
  let written = stderr.bytesWritten;
  let labMs = 0;

  const refresh = (): void => {
    const nowMs = performance.now();
    if (nowMs < dueMs) return;

    const isQuiet = stderr.bytesWritten === written;
    if (isQuiet) {
      const simulated = labMs === 0 ? '' : `, ${(labMs / 1000).toFixed(1)} s of lab time simulated`;
      stderr.write(`${CLEAR_LINE}Working for ${Math.round((nowMs - startMs) / 1000)} s${simulated} (Ctrl+C stops)`);
      isProgressShown = true;
    }
    written = stderr.bytesWritten;
    dueMs = nowMs + (isQuiet ? REFRESH_MS : QUIET_MS);
  };

  const timer = setInterval(refresh, REFRESH_MS).unref();
  const stopMeter = meterLabTime((totalMs) => {
    labMs = totalMs;
    refresh();
  });
  try {
    await work();
  } finally {
    clearInterval(timer);
    stopMeter();
    clearProgress();
  }
}
