// The commands in the guides must work in a fresh clone, on every Node version that package.json admits.
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { satisfies, subset } from 'semver';
import { expect, onTestFinished, test } from 'vitest';
import { engines, scripts } from '../../package.json';
import { packages } from '../../package-lock.json';
import { isSupportedNode, root } from '../install.mjs';

test('every required dependency supports all Node versions listed in package.json’s `engines`', () => {
  const narrower = Object.entries<{ version: string; optional?: boolean; engines?: { node?: string } }>(packages)
    .filter(([, entry]) => !entry.optional && !subset(engines.node, entry.engines?.node ?? '*'))
    .map(([path]) => path);
  expect(narrower).toEqual([]);
});

test('the start-up check accepts exactly the Node versions in package.json’s engines', () => {
  const versions = ['20.19.0', '24.0.0', '25.9.0', '26.0.0', '26.15.1', '27.0.0', '100.0.0'];
  expect(versions.filter(isSupportedNode)).toEqual(versions.filter((version) => satisfies(version, engines.node)));
});

function freshClone(name = 'ringside fresh clone '): string {
  const clone = mkdtempSync(join(tmpdir(), name));
  onTestFinished(() => rmSync(clone, { recursive: true }));
  for (const path of ['package.json', 'scripts', 'src/simulator/cli', 'src/app/cli', 'e2e'])
    cpSync(join(root, path), join(clone, path), { recursive: true });
  return clone;
}

test('the start and test scripts load without node_modules, in a path with spaces', { tags: 'long' }, async () => {
  const clone = freshClone();
  for (const script of ['scripts/start.mjs', 'scripts/test.mjs']) {
    const { stderr } = await execa(process.execPath, [script, '--unknown'], { cwd: clone, reject: false });
    expect(stderr).toContain('Usage: npm');
  }
});

/** Runs a shell command with an npm that prints its arguments and fails, and expects an attempt to install. */
async function expectInstallation(clone: string, command: string): Promise<void> {
  const npm = join(clone, 'npm.js');
  writeFileSync(npm, 'console.log("called with", ...process.argv.slice(2)); process.exit(1);');
  const env = { npm_execpath: npm, npm_command: 'pack' };

  const { stdout, stderr, exitCode } = await execa(command, { cwd: clone, env, shell: true, reject: false });
  expect(stderr, command).toMatch(/called with ci .*\nnpm ci failed/);
  expect({ stdout, exitCode }, command).toEqual({ stdout: '', exitCode: 1 });
}

test('the commands in the guides install packages before they need them', { tags: 'long' }, async () => {
  const clone = freshClone();
  const names = ['prepare', 'lab', 'grade', 'check-merge', 'assign', 'swarm', 'example', 'unit', 'torture'] as const;
  for (const name of names) await expectInstallation(clone, scripts[name]);
});

test('packages that were installed for another system are installed again', { tags: 'long' }, async () => {
  const clone = freshClone();
  const others = Object.entries(packages).filter(([path]) => !path.includes(process.platform));
  mkdirSync(join(clone, 'node_modules'));
  cpSync(join(root, 'package-lock.json'), join(clone, 'package-lock.json'));
  writeFileSync(
    join(clone, 'node_modules/.package-lock.json'),
    JSON.stringify({ packages: Object.fromEntries(others) }),
  );
  await expectInstallation(clone, scripts.lab);
});

test('in a folder with # in its name, npm start stops before it installs', { tags: 'long' }, async () => {
  const result = await execa(scripts.start, { cwd: freshClone('C# course '), shell: true, reject: false });
  expect(result).toMatchObject({ exitCode: 1, stderr: expect.stringMatching(/^The build .*"#".*C# course.*$/) });
});

test('the build script runs when it is called through a symbolic link', { tags: 'long' }, async () => {
  const clone = freshClone();
  symlinkSync(join(clone, 'scripts'), join(clone, 'link'), 'junction');
  await expectInstallation(clone, 'node link/build.mjs');
});

test('a command whose options npm consumed stops, and suggests one that works', { tags: 'long' }, async () => {
  // The environment in which npm 10 and 11 run `npm run lab FILE --check`. npm 12 rejects that command itself.
  const env = {
    npm_package_name: 'ringside-lab',
    npm_lifecycle_event: 'lab',
    npm_lifecycle_script: scripts.lab,
    npm_config_check: 'true',
  };
  const shell = execa({ cwd: root, shell: true, reject: false });

  const stopped = await shell(`${scripts.lab} examples/siblings.json`, { env });
  expect(stopped).toMatchObject({ exitCode: 1, stdout: '', stderr: expect.stringContaining('not pass on --check') });

  const repeated = await shell(`${stopped.stderr.split('\n').at(-1)} --check --help`);
  expect(repeated).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('Usage: npm run lab') });
});
