// The checks of `npm test` that need no browser, and the main commands, with Node for Windows under Wine.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execaNode } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { shellWord } from '#base/text/shell-word.ts';
import { COMMANDS } from '../commands/table';
import { windowsCheckout } from './windows-checkout';

const folder = mkdtempSync(join(tmpdir(), 'ringside-wine-'));
const windows = windowsCheckout(folder);

beforeAll(windows.install);
afterAll(async () => {
  await windows.stop();
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

async function outputOf(line: string): Promise<string> {
  const { exitCode, output } = await windows.run(line);
  expect(exitCode, output).toBe(0);
  return output;
}

test('Node for Windows gets a quoted call from Command Prompt as one word', async () => {
  const call = "merge(local, remote, { key: 'id' })";
  const output = await outputOf(`node -p "[process.platform, process.argv[1]].join()" ${shellWord(call)}`);
  expect(output.trim()).toBe(`win32,${call}`);
});

test('a run has the same trace hash as on this system', async () => {
  const { stdout } = await execaNode('scripts/run.mjs', ['lab', 'examples/crash-and-partition.json', '--json']);
  const output = await outputOf('npm run --silent lab -- examples\\crash-and-partition.json --json');

  const { traceHash } = JSON.parse(output);
  expect(traceHash).toMatch(/^[0-9a-f]{64}$/);
  expect(traceHash).toBe(JSON.parse(stdout).traceHash);
});

test.each(['lab', 'check-merge', 'assign', 'grade'])('npm run %s works', async (name) => {
  const { args = [], prints } = COMMANDS[name] ?? {};
  expect(await outputOf(`npm run ${name} -- ${args.map(shellWord).join(' ')}`)).toMatch(prints as RegExp);
});

test.each(['types', 'lint'])('npm run %s starts its program, and passes on its failure', async (name) => {
  const { exitCode, output } = await windows.run(`npm run --silent ${name} -- --no-such-option`);
  expect(exitCode, output).not.toBe(0);
  expect(output).toMatch(/Unknown build option|not expected in this context/);
});

test.each(['build', 'types', 'lint:quick', 'unit:quick,rules'])('npm test passes %s', async (stages) => {
  expect(await outputOf(`npm test -- --only "${stages}"`)).toMatch(/^[1-9]\d* passed, 0 failed\s*$/m);
});
