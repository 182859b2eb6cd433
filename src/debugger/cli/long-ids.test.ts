// @module-tag long
// The commands on files with 64-bit ids that a double could hold.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { commandFolder } from '#simulator/cli/testing/command-folder.ts';
import { lab } from '#simulator/cli/testing/plain-lab.ts';
import { subcommand } from '#simulator/cli/testing/subcommand.ts';
import { run as runCheckMerge } from './check-merge';
import { checkMergeCommand } from './command-options';

const checkMerge = subcommand(() => checkMergeCommand().action((file, options) => runCheckMerge(file, options)));

const fixture = (name: string): string => readFileSync(fixturePath('long-ids', name), 'utf8');

it.each(['conflict.json', 'couchdb-export.json'])(
  'a merge that drops the change of an id in %s fails',
  async (name) => {
    const { run } = commandFolder({ [name]: fixture(name), 'merge.mjs': fixture('title-only.mjs') });

    const { stdout, stderr, code } = await run(
      checkMerge,
      `./${name} --module ./merge.mjs --call resolve(local,remote,base) --own`,
    );

    expect(code).toBe(1);
    expect(stdout).toContain('1700000000000000300');
    expect(stderr).toContain('such as 1700000000000000256, are read as text');
  },
);

it('a merge that drops the change of an id inside JSON text does not pass', async () => {
  const version = (owner: string, title: string) => ({ body: `{"owner":${owner}}`, title });
  const conflict = {
    base: version('1700000000000000256', 'a'),
    local: version('1700000000000000256', 'b'),
    remote: version('1700000000000000257', 'a'),
    mergeFunction: "(base, local, remote) => ({ body: JSON.parse(base.body) && base.body, title: 'b' })",
  };
  const { run } = commandFolder({ 'conflict.json': JSON.stringify(conflict) });

  const { stdout, code } = await run(checkMerge, './conflict.json --own');

  expect(stdout).toContain('2 edits, 1 lost');
  expect(code).toBe(1);
});

it('a script is rejected if it would store an id with other digits', async () => {
  const { run } = commandFolder({ 'script.json': '{"steps":[{"put":["id",1700000000000000256]}]}' });

  await expect(run(lab, './script.json')).rejects.toThrow('write it as text, "1700000000000000256"');
});
