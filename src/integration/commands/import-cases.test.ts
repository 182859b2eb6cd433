// Runs the regression cases for histories, logs and data files through the `lab` subcommand.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { commandFolder } from '#simulator/cli/testing/command-folder.ts';
import { programSubcommand } from '../testing/program-subcommand';

const run = programSubcommand('lab');

interface Case {
  readonly file: string;
  readonly args?: readonly string[];
  readonly exit?: number;
  readonly output?: string;
  readonly keyNames?: readonly string[];
  readonly keys?: unknown;
  readonly siblings?: number;
}

const folder = mkdtempSync(join(tmpdir(), 'ringside-import-'));
const OUT = join(folder, 'keys.json');
afterAll(() => rmSync(folder, { recursive: true }));

const casePath = (name: string): string => fixturePath('imports', name);
const CASES: Case[] = JSON.parse(readFileSync(casePath('expected.json'), 'utf8'));

async function runLab(...args: readonly string[]) {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  try {
    await run(args.map((arg) => (arg === 'OUT' ? OUT : arg.includes('.') ? casePath(arg) : arg)));
    return { exit: process.exitCode ?? 0, output: log.mock.calls.join('\n') };
  } finally {
    log.mockRestore();
    process.exitCode = undefined;
  }
}

it.each(CASES)(
  'the lab command detects the format of $file and gives the expected result',
  async ({ args = [], ...expected }) => {
    const { exit, output } = await runLab(...args);
    expect(output).toMatch(/^Format: /m);
    if (expected.exit !== undefined) expect(exit).toBe(expected.exit);
    // The cases were recorded on a release that printed "judged" where this one prints "checked".
    if (expected.output !== undefined) expect(output).toMatch(new RegExp(expected.output.replace('judged', 'checked')));
    if (!args.includes('OUT')) return;
    const stored: { key: string; value: unknown; siblings: unknown }[] = JSON.parse(readFileSync(OUT, 'utf8')).keys;
    if (expected.keyNames !== undefined) expect(stored.map(({ key }) => key)).toEqual(expected.keyNames);
    if (expected.siblings !== undefined) expect(stored[0]?.siblings).toHaveLength(expected.siblings);
    if (expected.keys !== undefined)
      expect(Object.fromEntries(stored.map(({ key, value }) => [key, value]))).toEqual(expected.keys);
  },
);

it.each([
  ['no-header.csv', 'Format: CSV with commas. Header: none. Key: “column A”.'],
  ['dynamodb-scan.json', 'Format: DynamoDB JSON. Key: “id”.'],
  ['one-bad-cell.csv', 'The column “price” is imported as text, because “n/a” in row 2 is not a number.'],
  ['history.json --format json', 'Format: JSON. Key: “index”.'],
  ['empty-script.json --data couch-leaves.json --format json', 'Format: JSON. Key: “_rev”.'],
  ['initial-value.edn', 'Not linearizable if the initial value is nil.'],
  ['initial-value.edn --initial 0', 'Linearizable: checked 3 operations'],
  ['run-jepsen.log --budget 0', 'Minimisation ran out of time. Only the first invalid operation is marked.'],
])('`lab %s` prints “%s”', async (command, text) => {
  expect((await runLab(...command.split(' '))).output).toContain(text);
});

it.each([
  ['dynamodb-scan.json --format json', 'Nothing was imported from dynamodb-scan.json:\n  item 1: it has no key'],
  ['fenced.csv --format riak', 'it is not a multipart/mixed response'],
  ['fenced.csv --format xml', '--format must be one of csv, json'],
  ['history.json --initial [', 'the initial value must be one EDN value'],
])('`lab %s` fails with an explanation', async (command, message) => {
  await expect(runLab(...command.split(' '))).rejects.toThrow(message);
});

it('`lab --json` prints a history’s verdict and counterexample as one JSON document', async () => {
  const report = JSON.parse((await runLab('history.json', '--json')).output);
  expect(report).toMatchObject({
    linearizable: false,
    message: expect.stringContaining('read 1'),
    events: 6,
    hosts: ['0', '1'],
  });
  expect(report.contradiction.at(-1)).toEqual({ event: 6, process: '1', text: 'read 1 ✓' });
});

it('a cas that is written as [key expected new] is checked', async () => {
  expect(await runLab('flat-cas.edn')).toEqual({
    exit: 1,
    output: expect.stringContaining('Not linearizable. Process 0 read "shut" at key door'),
  });
});

it.each([
  ['no-f.edn', 3],
  ['no-f.edn --check', 3],
  ['initial-value.edn --check', 1],
  ['initial-value.edn --initial 0 --check', 0],
])('`lab %s` exits with %i', async (command, exit) => {
  expect((await runLab(...command.split(' '))).exit).toBe(exit);
});

it('a nested multipart response is rejected instead of being stored as text', async () => {
  await expect(runLab('nested-multipart.txt')).rejects.toThrow('part 1 is itself a multipart response');
});

it('64-bit ids keep their digits as keys and as values, also those that a double could hold', async () => {
  const { output } = await runLab('long-ids.jsonl', '--keys-json', 'OUT');

  expect(output).toContain('such as 1700000000000000256, are read as text');
  expect(JSON.parse(readFileSync(OUT, 'utf8')).keys).toEqual([
    { key: '1700000000000000256', value: { replyTo: '1700000000000000512', text: 'first' } },
    { key: '1700000000000000257', value: { replyTo: '1700000000000000513', text: 'second' } },
  ]);
});

it('an object whose steps are not those of a script is imported with --data, as the error suggests', async () => {
  const folder = commandFolder({ 'recipe.json': '{"name":"Pancakes","steps":["mix","fry"]}' });

  await expect(folder.run(run, './recipe.json')).rejects.toThrow('For keys and values: --data');
  expect((await folder.run(run, '--data ./recipe.json')).stdout).toContain('2 keys put');
});
