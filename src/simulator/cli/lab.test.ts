import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { assert } from '#base/assert.ts';
import * as invariants from '#store/protocol/versions/invariants.ts';
import { lab } from './testing/plain-lab';

const folder = mkdtempSync(join(tmpdir(), 'ringside-lab-'));

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
  rmSync(folder, { recursive: true, force: true });
});

test('the lab command reports the path and the reason when a file cannot be written', async () => {
  vi.spyOn(console, 'log').mockImplementation(() => undefined);
  mkdirSync(folder, { recursive: true });
  const script = join(folder, 'script.json');
  writeFileSync(script, '{"steps":[]}');
  const nowhere = join(folder, 'none', 'run.json');
  await expect(lab([script, '--save', nowhere])).rejects.toThrow(
    `${nowhere} cannot be written: there is no such folder.`,
  );
});

test('the lab command imports data before running the script, and exports the stored keys', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  mkdirSync(folder, { recursive: true });
  const [script, people, out] = ['script.json', 'people.csv', 'out.json'].map((name) => join(folder, name));
  writeFileSync(script ?? '', '{"steps":[{"put":["u1","x"],"client":"import"}]}');
  writeFileSync(people ?? '', 'name;ID;Ort\nZoë;u1;\nJo;u2;Köln\n;;\nAl;;Ulm\n');
  await lab([script ?? '', '--data', people ?? '', '--key-column', 'id', '--keys-json', out ?? '']);
  const { keys } = JSON.parse(readFileSync(out ?? '', 'utf8'));
  expect(keys).toEqual([
    { key: 'u1', value: 'x' },
    { key: 'u2', value: { name: 'Jo', Ort: 'Köln' } },
  ]);
  const lines = log.mock.calls.map(([line]) => String(line));
  expect(lines.slice(0, 2)).toEqual(['people.csv: 2 keys put, 1 skipped', '  row 5: it has no key']);
  writeFileSync(script ?? '', '{"cart:1":["pen"]}');
  await expect(lab([script ?? ''])).rejects.toThrow(`For keys and values: --data ${script}`);
  await expect(lab([people ?? '', '--key-column', 'Id-Nr'])).rejects.toThrow('it has no column “Id-Nr”');
});

test('the lab command prints the beats of a run with --story, as text and as JSON', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  await lab(['examples/hinted-handoff.json', '--story']);
  const lines = log.mock.calls.map(([line]) => String(line));
  expect(lines).toContainEqual(
    expect.stringMatching(/^ +[\d.]+ s {2}n\d has acknowledged the hint, so n\d deletes it\.$/),
  );
  await lab(['examples/hinted-handoff.json', '--story', '--json']);
  const { story } = JSON.parse(String(log.mock.lastCall?.[0]));
  expect(
    story.flatMap(({ text, detail = [] }: { text: string; detail?: string | string[] }) => [text, detail].flat()),
  ).toEqual(lines.slice(0, -2).map((line) => line.slice(12)));
});

test('a failed assertion of a node fails the lab command, with the seed and a link that replays it', async () => {
  vi.spyOn(invariants, 'assertStorable').mockImplementation(() => assert(false, 'planted'));
  vi.spyOn(console, 'log').mockReturnValue();
  const error = vi.spyOn(console, 'error').mockReturnValue();
  const script = join(folder, 'script.json');
  mkdirSync(folder, { recursive: true });
  writeFileSync(script, '{ "seed": 41, "steps": [{ "put": ["cart", "pen"] }] }');

  await lab([script]);
  expect(process.exitCode).toBe(1);

  const report = /has stopped: .*“planted”.*seed 41.*\nReplay this run: (\S+)$/;
  const [, link = ''] = report.exec(error.mock.lastCall?.[0]) ?? [];
  await lab([link]);
  expect(error.mock.calls).toEqual([[expect.stringMatching(report)], [expect.stringMatching(report)]]);
});
