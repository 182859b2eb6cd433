// A slow command keeps running, but a hung one is killed with all its descendants.
import { afterEach, expect, test, vi } from 'vitest';
import { runCommand } from './run-command.mjs';

const LONG_MS = 600_000;
const isWindows = process.platform === 'win32';

afterEach(() => void vi.useRealTimers());

/** Runs a line of JavaScript in Node and collects its output. */
async function run(line: string, silenceMs = LONG_MS, onOutput = (_: string, __: AbortController): void => undefined) {
  const stop = new AbortController();
  let said = '';
  const succeeded = await runCommand({
    command: process.execPath,
    args: ['-e', line],
    silenceMs,
    signal: stop.signal,
    onOutput: (part) => {
      said += part;
      onOutput(said, stop);
    },
  });
  return { succeeded, said };
}

test('runCommand forwards stdout and stderr and reports the exit status', async () => {
  expect(await run('console.log("out"); console.error("err")')).toEqual({
    succeeded: true,
    said: expect.stringMatching(/^(out\nerr|err\nout)\n$/),
  });
  expect(await run('process.exit(3)')).toEqual({ succeeded: false, said: '' });
});

test('runCommand fails for a missing command and names it in the output', async () => {
  const onOutput = vi.fn();
  const { signal } = new AbortController();
  expect(await runCommand({ command: 'no-such-command', args: [], silenceMs: LONG_MS, signal, onOutput })).toBe(false);
  expect(onOutput.mock.calls.join('')).toContain('no-such-command');
});

test('runCommand kills a command that stays silent too long and reports why', async () => {
  const { succeeded, said } = await run('setInterval(() => undefined, 1000)', 200);
  expect(succeeded).toBe(false);
  expect(said).toContain('no output for');
});

test.runIf(!isWindows)('runCommand does not kill a slow command that keeps printing', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const line = `let left = 5;
    process.on("SIGHUP", () => (console.log(--left), left === 0 && process.exit()));
    console.log(process.pid);
    setInterval(() => undefined, 1000);`;
  let passedMs = 0;
  const { succeeded } = await run(line, 1_000, (said) => {
    vi.advanceTimersByTime(900);
    passedMs += 900;
    if (!said.endsWith('\n0\n')) process.kill(Number.parseInt(said, 10), 'SIGHUP');
  });
  expect({ succeeded, passedMs }).toEqual({ succeeded: true, passedMs: 5_400 });
});

test('runCommand kills a command’s descendants, including those in other process groups', {
  tags: 'long',
}, async () => {
  const child =
    'require("child_process").spawn(process.execPath, ["-e", "setInterval(() => {}, 1000)"], { detached: true })';
  const { succeeded, said } = await run(
    `console.log(${child}.pid); setInterval(() => {}, 1000)`,
    LONG_MS,
    (text, stop) => {
      if (text.endsWith('\n')) stop.abort('enough');
    },
  );
  expect(succeeded).toBe(false);
  expect(said).toContain('Stopped: enough.');
  const pid = Number.parseInt(said, 10);
  await expect.poll(() => isAlive(pid), { timeout: LONG_MS }).toBe(false);
});

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
