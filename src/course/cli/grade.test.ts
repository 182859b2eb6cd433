import { mkdtempSync, readFileSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { zipSync } from 'fflate';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { fixturePath } from '#base/testing/fixtures.ts';
import { commandFolder } from '#simulator/cli/testing/command-folder.ts';
import { assignmentText } from '../assignments/assignment-file';
import { assignmentOf, exerciseItem, solvedSubmission } from '../assignments/testing/simulated-students';
import { readUploads } from './grade-input';
import { grade } from './testing/subcommands';

let folder = '';

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'ringside-results-'));
  vi.spyOn(console, 'error').mockImplementation(() => undefined);
});

afterEach(() => {
  rmSync(folder, { recursive: true });
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

function write(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

async function rowsOf(...args: string[]): Promise<readonly string[]> {
  const table = join(folder, 'grades.csv');
  await grade([...args, '--save', table]);
  return readFileSync(table, 'utf8').trim().split('\n').slice(1);
}

it('the grade command lists every result file in a folder, and fails if none is readable', async () => {
  await expect(grade([folder])).rejects.toThrow(`No results found in ${folder}`);
  const paths = ['ann.JSON', 'bob.json', 'cy.json.txt'].map((name) => write(name, 'nothing'));
  write('notes.txt', 'nothing');
  expect((await rowsOf(folder)).map((row) => row.split(',')[0])).toEqual(paths);
  expect(console.error).toHaveBeenCalledWith(expect.stringMatching(/^ignored: .*notes\.txt/));
  expect(process.exitCode).toBe(1);
});

it('the grade command stops a replay at the time limit and continues with the next file', {
  tags: 'long',
}, async () => {
  const result = JSON.parse(readFileSync(fixturePath('released/b12e556/results/two-truths.json'), 'utf8'));
  write('a.json', JSON.stringify({ ...result, until: 80_000_000_000 }));
  write('b.json', JSON.stringify({ ...result, choice: 7 }));
  expect(await rowsOf(folder, '--jobs', '1', '--timeout', '2')).toEqual([
    expect.stringMatching(/time limit of 2 s|memory limit/),
    expect.stringContaining('no choice 7'),
  ]);
});

it('the grade command grades a Moodle zip on worker threads and fills in the worksheet', { tags: 'long' }, async () => {
  const assignment = assignmentOf(exerciseItem('two-truths'));
  const files = ['7', '8'].map((id) => [
    `Ann_${id}_assignsubmission_file/a.json`,
    utf8(solvedSubmission(assignment, 'Ann', id)),
  ]);
  const sheet = 'Identifier,Grade,Maximum Grade\nParticipant 7,,10\nParticipant 8,,10\n';
  const options = [
    '--assignment',
    write('quorums.json', assignmentText(assignment)),
    '--sheet',
    write('sheet.csv', sheet),
  ];
  expect(await rowsOf(write('all.zip', zipSync(Object.fromEntries(files))), ...options)).toHaveLength(2);
  expect(readFileSync(join(folder, 'sheet-graded.csv'), 'utf8')).toBe(sheet.replaceAll(',,', ',10,'));
});

it('an oversized submission is rejected without being read into memory', async () => {
  const path = write('work.json', '{');
  truncateSync(path, 400 * 2 ** 20);
  const before = process.resourceUsage().maxRSS;
  expect(await readUploads([path], {})).toMatchObject([{ text: { problem: 'It is larger than 8 MiB.' } }]);
  expect(process.resourceUsage().maxRSS - before).toBeLessThan(100_000); // maxRSS is in KiB
});

it('a folder is searched whole, and only * and ? are wildcards', async () => {
  const { path } = commandFolder({ 'hw [1]/a/one.json': '', 'hw [1]/Two (1).JSON': '', 'hw [1]/two 1.json': '' });
  const namesOf = async (pattern: string) =>
    (await readUploads([path(pattern)], {})).map((file) => relative(path('hw [1]'), file.path));

  const all = ['Two (1).JSON', join('a', 'one.json'), 'two 1.json'];
  expect(await namesOf('hw [1]')).toEqual(all);
  expect(await namesOf('hw [?]')).toEqual(all);
  expect(await namesOf('hw [1]/two (*).json')).toEqual(['Two (1).JSON']);
  expect(await namesOf('hw [1]/*.zip')).toEqual(['*.zip']);
});

// On Windows, only an administrator can make symbolic links.
it.skipIf(process.platform === 'win32')('a broken link and a loop in a folder are reported', async () => {
  const { path } = commandFolder({ 'hw [1]/a/one.json': '' });
  symlinkSync(path('missing'), path('hw [1]/broken.json'));
  symlinkSync(path('hw [1]'), path('hw [1]/a/loop'));

  for (const pattern of ['hw [1]', 'hw [?]']) {
    const files = await readUploads([path(pattern)], {});
    expect(files.map((file) => relative(path('hw [1]'), file.path))).toEqual(['a/loop', 'a/one.json', 'broken.json']);
  }
});
