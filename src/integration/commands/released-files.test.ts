// Runs, links, lessons and exercise results saved by earlier releases must work in every later release.

import { readdirSync, readFileSync } from 'node:fs';
import Papa from 'papaparse';
import { afterEach, expect, test, vi } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { PROTOCOL_REVISION, parseRun } from '#simulator/lab/runs/run-file.ts';
import { decodeRunLink, encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { programSubcommand } from '../testing/program-subcommand';

const checkMerge = programSubcommand('check-merge');
const grade = programSubcommand('grade');
const lab = programSubcommand('lab');

const released = (...path: string[]) => fixturePath('released', ...path);
const links = readFileSync(released('b12e556/links.txt'), 'utf8').trim().split('\n');
const WITH_LESSON = ['b12e556', '00dde93', '3992a629', 'ada1fe61', 'cf2f4f18', 'f3726980', 'ece28458', '75c538af'];
const runs = [...WITH_LESSON, '45c0b4f1', 'd6ebba60', '490dd679', '10f0e110'].flatMap((release) =>
  readdirSync(released(release, 'runs')).map((name) => `${release}/runs/${name}`),
);

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

/**
 * Plays a file or link with the `lab` command and returns its JSON output. Asserts that the command succeeded, which
 * means that the trace hash matched and no lesson claim was false.
 */
async function play(fileOrLink: string): Promise<{ traceHash: string; steps: { wrong: string[] }[] }> {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  await lab([fileOrLink, '--json']);
  expect(process.exitCode).toBeUndefined();
  return JSON.parse(log.mock.lastCall?.[0]);
}

test.each(runs)(
  'the run %s from an earlier release replays to its recorded trace hash',
  { tags: 'long' },
  async (name) => {
    const path = released(name);
    expect((await play(path)).traceHash).toBe(JSON.parse(readFileSync(path, 'utf8')).trace);
  },
);

test.each([0, 1])('link %i from an earlier release replays to its recorded trace hash', async (index) => {
  const link = links[index] ?? '';
  expect((await play(link)).traceHash.slice(0, 12)).toBe(decodeRunLink(link)?.trace);
});

test.each([
  ...WITH_LESSON.map((release, i): [string, string] => [`file in format ${i + 1}`, released(release, 'lesson.json')]),
  ['link', links[2] ?? ''],
])('a lesson %s from an earlier release plays, and its claims hold', { tags: 'long' }, async (_, source) => {
  const { steps } = await play(source);
  expect(steps.length).toBeGreaterThan(0);
  expect(steps.flatMap(({ wrong }) => wrong)).toEqual([]);
});

test('--vary keeps the recorded times of a run, and so its figures', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  const args = [released('d6ebba60/runs/named-context.json'), '--vary', 'consistency=ap,cp', '--json'];
  await lab(args);

  const { designs } = JSON.parse(readFileSync(released('d6ebba60/comparison.json'), 'utf8'));
  expect(JSON.parse(log.mock.lastCall?.[0]).designs).toEqual(designs);
});

test('the link to a comparison of a hand-made run keeps its figures', { tags: 'long' }, async () => {
  const [link = ''] = readFileSync(released('490dd679/comparison-link.txt'), 'utf8').split('\n');
  expect(await play(link)).toMatchObject({
    designs: [
      { failed: 0, staleReads: 1 },
      { failed: 2, staleReads: 0 },
      { failed: 1, staleReads: 1 },
    ],
  });
});

test('a comparison in format 1 runs both of its designs', { tags: 'long' }, async () => {
  expect(await play(released('f3726980/comparison.json'))).toMatchObject({
    designs: [{ failed: 0 }, { staleReads: 0 }],
  });
});

test('a saved conflict is merged with its own call, and gives its expected result', { tags: 'long' }, async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  await checkMerge([released('f3726980/conflict.json')]);

  expect(log.mock.calls.join('\n')).toMatch(/As expected.*Called join\(local, remote\)\.value/s);
  expect(process.exitCode ?? 0).toBe(0);
});

test('all 18 exercise results from release b12e556 are still graded as solved', { tags: 'long' }, async () => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  await grade([released('b12e556/results')]);
  const { data } = Papa.parse<{ verdict: string }>(String(write.mock.lastCall?.[0]).trim(), { header: true });
  expect(data).toHaveLength(18);
  expect(data.filter(({ verdict }) => verdict !== 'solved')).toEqual([]);
});

test.each([
  [undefined, 'saved before a protocol fix'],
  [PROTOCOL_REVISION, 'The run was edited'],
  [PROTOCOL_REVISION + 1, 'Update Ringside'],
])(
  'a run with a mismatched trace hash and protocol revision %s plays to its end and reports “%s”',
  async (protocol, text) => {
    const run = parseRun(readFileSync(released('00dde93/runs/rejections.json'), 'utf8'));
    const link = `#${encodeRunLink({ ...run, protocol, trace: '0'.repeat(12) })}`;
    const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
    const error = vi.spyOn(console, 'error').mockImplementation(() => undefined);
    await lab([`http://localhost/${link}`, '--json']);
    expect(JSON.parse(log.mock.lastCall?.[0]).traceHash).toBe(run.trace);
    expect(error.mock.lastCall?.[0]).toContain(text);
    expect(process.exitCode).toBe(1);
  },
);
