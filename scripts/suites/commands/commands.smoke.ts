// `npm run commands`: starts each npm script in its smallest form, so that a rarely used one cannot break unnoticed.
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { root } from '../../install.mjs';
import { killProcessTree, OWN_PROCESS_GROUP } from '../../test/kill-processes.mjs';
import { COMMANDS } from './table';

/** An address counts only once its end has been printed. */
const ADDRESS = /http:\/\/(?:localhost|127\.0\.0\.1):\d+\S*(?=\s)/;

// With Vitest's NODE_ENV, the page would be built with React's development version.
const inherited = Object.entries(process.env).filter(([name]) => !/^(npm_|VITEST|NODE_ENV$)/.test(name));
const env = { ...Object.fromEntries(inherited), NO_COLOR: '1', FORCE_COLOR: undefined };

async function uncommittedChanges(): Promise<readonly string[]> {
  const git = async (...args: string[]) => (await execa('git', args, { cwd: root })).stdout;
  return [await git('status', '--porcelain', '--untracked-files=all'), await git('diff', '--binary')];
}

/** Resolves when the script has ended, or a server has printed its address. A server runs until the test ends. */
function startScript(name: string, args: readonly string[], input: string | undefined, isServer: boolean) {
  const child = execa('npm', ['run', '--silent', name, '--', ...args], {
    cwd: root,
    env,
    extendEnv: false,
    ...(input !== undefined && { input }),
    all: true,
    reject: false,
    ...OWN_PROCESS_GROUP,
  });
  onTestFinished(() => killProcessTree(child.nodeChildProcess));

  return new Promise<string>((onOutput, onFailure) => {
    let output = '';
    child.all.on('data', (part) => {
      output += part;
      if (isServer && ADDRESS.test(output)) onOutput(output);
    });
    void child.then(({ failed, all, message }) => {
      if (failed) onFailure(new Error(message));
      else if (isServer) onFailure(new Error(`The server ended without printing an address:\n${all}`));
      else onOutput(all);
    });
  });
}

for (const [name, { args, input, prints, writes, serves }] of Object.entries(COMMANDS))
  test(`npm run ${name}`, async () => {
    const folder = mkdtempSync(join(tmpdir(), 'ringside-command-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const withFolder = (word: string) => word.replace('{folder}', folder);
    const changesBefore = await uncommittedChanges();
    const startedMs = Date.now();

    const output = await startScript(name, args.map(withFolder), input, serves !== undefined);

    if (prints !== undefined) expect(output).toMatch(prints);
    if (writes !== undefined) expect(statSync(resolve(root, withFolder(writes))).mtimeMs).toBeGreaterThan(startedMs);
    if (serves !== undefined) {
      const response = await fetch(ADDRESS.exec(output)?.[0] ?? '');
      expect(await response.text()).toMatch(serves);
    }
    expect(await uncommittedChanges()).toEqual(changesBefore);
  });
