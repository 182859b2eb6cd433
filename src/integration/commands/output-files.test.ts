// @module-tag long
// No command writes over an input, a file of another kind or the user's edits, and each can be run twice.
import { linkSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { ASSIGNMENT, submission } from '#course/cli/testing/lesson-homework.ts';
import { commandFolder } from '#simulator/cli/testing/command-folder.ts';
import { programSubcommand } from '../testing/program-subcommand';

const assign = programSubcommand('assign');
const checkMerge = programSubcommand('check-merge');
const grade = programSubcommand('grade');
const lab = programSubcommand('lab');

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

  writeFileSync(path('grades.csv'), read('grades.csv').replace('\n', ';notes\n'));
  await expect(run(grade, line)).rejects.toThrow('grades.csv cannot be written');
});

it('an edited lesson is left alone, and nothing else is written', async () => {
  const { run, read, has, path } = commandFolder(FILES);
  const line = './script.json --lesson ./lesson.json';
  await run(lab, line);
  const draft = read('lesson.json');
  const edited = draft.replace('"My lesson"', '"Quorums"');
  writeFileSync(path('lesson.json'), edited);

  await expect(run(lab, `${line} --save ./run.json`)).rejects.toThrow(/lesson.json .*your edits.*Move or delete it/);
  expect([read('lesson.json'), has('run.json')]).toEqual([edited, false]);

  rmSync(path('lesson.json'));
  await run(lab, line);
  expect(read('lesson.json')).toBe(draft);
});

it.each([
  ['canvas-graded', `${GRADE} --save ./grades.csv --sheet ./canvas.csv`],
  ['grades', `${GRADE} --save ./grades.csv`],
  ['results', './work --save ./results.csv'],
])('an earlier %s.csv is renamed each time that it differs', async (name, line) => {
  const { run, read, path } = commandFolder(FILES);
  await run(grade, line);
  const written = read(`${name}.csv`);

  for (const number of [1, 2]) {
    writeFileSync(path(`${name}.csv`), `${written}edit ${number}`);
    expect((await run(grade, line)).stderr).toContain(`renamed to ${path(`${name}-earlier-${number}.csv`)}`);
  }
  expect((await run(grade, line)).stderr).not.toContain('renamed');

  const files = readdirSync(path('.')).filter((file) => file.startsWith(name));
  expect(files.sort().map(read)).toEqual([`${written}edit 1`, `${written}edit 2`, written]);
});

it('a filled-in sheet to which the teacher has added a column is renamed too', async () => {
  const edited = 'Student,ID,SIS User ID,Week 3 (12),Notes\n';
  const { run, read } = commandFolder({ ...FILES, 'canvas-graded.csv': edited });
  await run(grade, `${GRADE} --save ./grades.csv --sheet ./canvas.csv`);

  expect(read('canvas-graded-earlier-1.csv')).toBe(edited);
  expect(read('canvas-graded.csv')).toContain('Ann Lee,101,a1,5');
});

it.each([...LAB_OPTIONS.map((option) => `--${option} ./out`), '--story', '--data ./stock.csv', '--why r1'])(
  '%s is an error with a history',
  async (option) => {
    const { run } = commandFolder(FILES);
    await expect(run(lab, `./history.edn ${option}`)).rejects.toThrow(
      `${option.split(' ')[0]} applies to a single run, so it cannot be used with a history.`,
    );
  },
);

it.each(['--save ./out', '--files ./out', '--answers ./out', '--sheet ./canvas.csv', './work'])(
  '%s is an error with --gradescope',
  async (option) => {
    const { run, has } = commandFolder({ ...FILES, 'submission/ann.json': FILES['work/ann.json'] });

    await expect(run(grade, `--assignment ./assignment.json --gradescope ./ ${option}`)).rejects.toThrow(
      '--gradescope reads only its folder, and writes only results.json',
    );
    expect(has('results')).toBe(false);
  },
);

it('check-merge says that --save had no counterexample to write', async () => {
  const conflict = { base: { n: 1 }, local: { n: 2 }, remote: { n: 3 }, model: { fields: { n: 'counter' } } };
  const mergeFunction = '(base, siblings) => ({ n: siblings.reduce((sum, { n }) => sum + n - base.n, base.n) })';
  const { run, has } = commandFolder({ 'sum.json': JSON.stringify({ ...conflict, mergeFunction }) });
  const { stderr, code } = await run(checkMerge, './sum.json --save ./run.json');

  expect([code, has('run.json')]).toEqual([0, false]);
  expect(stderr).toContain('run.json was not saved: there is no counterexample.');
});
