import { performance } from 'node:perf_hooks';
import { afterEach, expect, it, vi } from 'vitest';
import { create } from '../lab/node-lab';
import { guardConsole, printWarning, withProgress } from './terminal';

const { isTTY } = process.stderr;

afterEach(() => {
  process.stderr.isTTY = isTTY;
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it.each([
  [[], 'a [2J \n\tb'],
  [['--json'], 'a\x1b[2J\x9b\n\tb'],
])('with the options %j, replaces control characters only in text for people', (args, expected) => {
  const printed = { log: vi.fn(), warn: vi.fn(), error: vi.fn() };
  vi.stubGlobal('console', { ...printed });
  guardConsole(args);

  console.log('a\x1b[2J\x9b\n\tb');
  console.error('a\rb');
  expect(printed.log).toHaveBeenCalledWith(expected);
  expect(printed.error).toHaveBeenCalledWith('a b');
});

it('prints a warning although standard error is redirected', () => {
  const error = vi.spyOn(console, 'error').mockImplementation(() => {});
  process.stderr.isTTY = false;

  printWarning('That can take hours or longer.');
  expect(error).toHaveBeenCalledWith('That can take hours or longer.');
});

it('shows progress while the nodes start', async () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  process.stderr.isTTY = true;

  await withProgress(async () => {
    now.mockReturnValue(5000);
    await (await create({ nodes: 3 })).close();
  });
  expect(write.mock.calls.join('')).toContain('Working for 5 s (Ctrl+C stops)');
});

it.each([
  ['long work in a terminal', true, 5000, /Working for 5 s, [\d.]+ s of lab time simulated.*\r.\[K$/],
  ['short work', true, 2000, /^$/],
  ['a pipe', false, 5000, /^$/],
])('shows progress as suits %s', async (_, isTerminal, elapsedMs, expected) => {
  const lab = await create({ nodes: 3 });
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  process.stderr.isTTY = isTerminal;

  await withProgress(async () => {
    await lab.runFor(1000);
    now.mockReturnValue(elapsedMs);
    await lab.runFor(1000);
  });
  await lab.close();
  expect(write.mock.calls.join('')).toMatch(expected);
});
