// @module-tag long
// No command writes over an input or a file of another kind, and each can be run twice.
import { linkSync, readFileSync, writeFileSync } from 'node:fs';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { utf8 } from '../base/bytes';
import { commandFolder } from './testing/command-folder';
import { ASSIGNMENT, submission } from './testing/lesson-homework';
import { subcommand } from './testing/subcommand';

const assign = subcommand('assign');
const checkMerge = subcommand('check-merge');
const grade = subcommand('grade');
const lab = subcommand('lab');

const FILES = {
  'script.json': '{ "config": { "nodes": 3 }, "steps": [{ "put": ["a", "b"] }] }',
  'empty.json': '{ "config": { "nodes": 3 }, "steps": [] }',
  'stock.csv': 'sku,name\np1,Pen\n',
  'history.edn': '{:index 0, :time 5, :type :invoke, :process 0, :f :write, :value 1}\n',
  'class.zip': zipSync({ 'ann.json': utf8(submission('Ann Lee', 'a1', 2)) }),
  'conflict.json': '{"base":{"n":1},"local":{"n":2},"remote":{"n":3},"mergeFunction":"(base, [local]) => local"}',
  'assignment.json': ASSIGNMENT,
  'work/ann.json': submission('Ann Lee', 'a1', 2),
  'canvas.csv': 'Student,ID,SIS User ID,Week 3 (12)\nPoints Possible,,,5\nAnn Lee,101,a1,\n',
};
const GRADE = './work --assignment ./assignment.json';
const LAB_OPTIONS =
  'save lesson keys-csv keys-json save-csv decimal-comma-csv perfetto shiviz jepsen knossos elle otlp'.split(' ');
const OUTPUTS = [
  ...LAB_OPTIONS.map((option) => [`./script.json --${option}`, lab] as const),
  ['./script.json --vary w=1,2 --save-csv', lab],
  ['./work --save', grade],
  [`${GRADE} --save`, grade],
  ...['files', 'answers'].map((option) => [`${GRADE} --save ./grades.csv --${option}`, grade] as const),
] as const;

it.each([...OUTPUTS, ['./conflict.json --save', checkMerge], ['./assignment.json --gradescope', assign]] as const)(
  '%s leaves a file of another kind alone',
  async (line, command) => {
    const { run, path } = commandFolder(FILES);
    for (const name of ['stock.csv', 'history.edn', 'class.zip', 'work/ann.json'] as const) {
      await expect(run(command, `${line} ./${name}`)).rejects.toThrow(/cannot be written: it exists, and is not a/);
      expect(readFileSync(path(name))).toEqual(Buffer.from(FILES[name]));
    }
  },
);

it.each(OUTPUTS)('%s fills an empty file, and then replaces its own output', async (line, command) => {
  const { run, read } = commandFolder({ ...FILES, 'work/out': '' });
  await run(command, `${line} ./work/out`);
  expect(read('work/out')).not.toBe('');
  await run(command, `${line} ./work/out`);
});

it('the exports of a run without requests can be repeated', async () => {
  const { run } = commandFolder(FILES);
  const line = './empty.json --knossos ./a --jepsen ./b --save-csv ./c --keys-csv ./d';
  await run(lab, line);
  expect(await run(lab, line)).toMatchObject({ code: 0 });
});

it('an input is not replaced, even by a file of its own kind or through a link', async () => {
  const { run, read, path } = commandFolder(FILES);
  await run(lab, './script.json --save ./run.json --keys-csv ./keys.csv');
  linkSync(path('keys.csv'), path('link.csv'));

  for (const [command, line] of [
    [lab, './run.json --save ./run.json'],
    [lab, './empty.json --data ./keys.csv --keys-csv ./link.csv'],
    [grade, `${GRADE} --answers ./assignment.json`],
    [grade, `${GRADE} --sheet ./canvas.csv --save ./canvas.csv`],
    [checkMerge, './conflict.json --save ./conflict.json'],
  ] as const)
    await expect(run(command, line)).rejects.toThrow('it is an input of this command');
  expect(read('assignment.json')).toBe(ASSIGNMENT);
});

it('a refusal comes before any file is written', async () => {
  const { run, has } = commandFolder(FILES);
  await expect(run(lab, './script.json --save ./out --otlp ./stock.csv')).rejects.toThrow('is not an OTLP export');
  await expect(run(lab, './script.json --jepsen ./out --elle ./out')).rejects.toThrow('named for two outputs');
  expect(has('out')).toBe(false);
});

it('a table is replaced in another dialect, but not once the teacher has added a column', async () => {
  const { run, read, path } = commandFolder(FILES);
  const line = `${GRADE} --save ./grades.csv --sheet ./canvas.csv`;
  await run(grade, line);
  await run(grade, `${line} --decimal-comma`);

  for (const name of ['grades.csv', 'canvas-graded.csv']) {
    writeFileSync(path(name), read(name).replace('\n', ';notes\n'));
    await expect(run(grade, line)).rejects.toThrow(`${name} cannot be written`);
  }
});
