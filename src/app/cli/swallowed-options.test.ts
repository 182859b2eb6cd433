import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import { createProgram, optionNames } from './subcommands';
import { swallowedOptionsMessage } from './swallowed-options.mjs';

const messageFor = (env: Record<string, string>, args = ['results']) =>
  swallowedOptionsMessage('grade', ['--all-seeds', '--sheet', '--save', '--timeout'], args, {
    npm_package_name: 'ringside-lab',
    npm_lifecycle_event: 'grade',
    ...env,
  });

it('names the options that npm consumed, with or without a value', () => {
  const env = { npm_config_all_seeds: 'true', npm_config_sheet: 'canvas.csv', npm_config_timeout: 'true' };
  expect(messageFor(env)).toContain('did not pass on --all-seeds, --sheet, --timeout.');
});

it('ignores settings from .npmrc', () => {
  expect(messageFor({ npm_config_timeout: '60000', npm_config_save: '' })).toBeUndefined();
});

it('accepts a command whose options arrived, and the scripts of other packages', () => {
  expect(messageFor({ npm_config_sheet: 'true' }, ['results', '--all-seeds'])).toBeUndefined();
  expect(messageFor({ npm_config_sheet: 'true', npm_package_name: 'my-course' })).toBeUndefined();
});

it('detects every option that the installed npm consumes', { tags: 'long' }, async () => {
  const withoutTrace = ['--save', '--format', '--plan'];
  const readAsShortFlags = ['--why']; // npm takes it for -w -h -y, and fails without starting the script
  const program = createProgram();
  const options = [...new Set(program.commands.flatMap((command) => optionNames(program, command.name())))].filter(
    (option) => ![...withoutTrace, ...readAsShortFlags].includes(option),
  );

  const cwd = mkdtempSync(join(tmpdir(), 'ringside-options-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, 'package.json'), '{ "name": "ringside-lab", "scripts": { "lab": "node lab.mjs" } }');
  writeFileSync(
    join(cwd, 'lab.mjs'),
    `import { rejectSwallowedOptions } from ${JSON.stringify(new URL('swallowed-options.mjs', import.meta.url))};
    rejectSwallowedOptions('lab', ${JSON.stringify(options)});`,
  );

  const args = ['run', 'lab', '--no-update-notifier', ...options.flatMap((option) => [option, 'x'])];
  const { stderr, failed } = await execa('npm', args, { cwd, reject: false });

  expect(failed).toBe(true);
  // An npm that rejects unknown options itself never starts the script.
  expect(stderr).toMatch(new RegExp(`did not pass on ${options.join(', ')}\\.|npm error.*unknown`, 'i'));

  for (const option of readAsShortFlags) {
    const run = await execa('npm', ['run', 'lab', '--no-update-notifier', option, 'x'], { cwd, reject: false });
    expect(run.failed).toBe(true);
  }
});
