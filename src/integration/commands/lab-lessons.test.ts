// The `lab` command plays a lesson from a file or a link.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { encodeLessonLink } from '#simulator/lab/runs/run-link.ts';
import { programSubcommand } from '../testing/program-subcommand';

const lab = programSubcommand('lab');

const folder = mkdtempSync(join(tmpdir(), 'ringside-lesson-'));
const lessonFile = join(folder, 'lesson.json');
const tableFile = join(folder, 'table.csv');

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
  rmSync(folder, { recursive: true, force: true });
});

async function outputOf(confirm: string): Promise<readonly string[]> {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  const ask = {
    question: 'Who has it?',
    answers: [
      { answer: 'nobody', if: 'holders(first.key).count = 0' },
      { answer: 'three nodes', if: 'holders(first.key).count = 3' },
    ],
    because: 'N is 3.',
  };
  const step = { ask, do: [{ put: ['cart', 'pen'], as: 'first' }], say: '{first.value} is there.', confirm: [confirm] };
  const words = { name: 'one', title: 'One', about: 'It', part: 'Mine', minutes: 1, try: 'Go on.' };
  writeFileSync(lessonFile, JSON.stringify({ format: 'ringside-lesson', version: 1, ...words, steps: [step] }));
  await lab([lessonFile, '--save-csv', tableFile]);
  return log.mock.calls.map(([line]) => String(line));
}

test('the lab command prints a lesson’s question and answer, and exits with 1 if a lesson assertion fails', async () => {
  const lines = await outputOf('first.ok');
  expect(lines).toEqual(
    expect.arrayContaining(['One', 'Who has it?', '  ✓ B. three nodes', 'pen is there.', 'Try: Go on.']),
  );
  expect(process.exitCode).toBeUndefined();
  expect(readFileSync(tableFile, 'utf8')).toContain('put,cart,pen');
  rmSync(tableFile);
  expect(await outputOf('not first.ok')).toContain('✗ not first.ok: it is false');
  expect(readFileSync(tableFile, 'utf8')).toContain('put,cart,pen');
  expect(process.exitCode).toBe(1);
});

test('the lab command opens a lesson link, and rejects a link that holds neither a run nor a lesson', async () => {
  mkdirSync(folder, { recursive: true });
  await outputOf('first.ok');
  const link = `http://localhost:4173/#${encodeLessonLink(readFileSync(lessonFile, 'utf8'))}`;
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  log.mockClear();
  await lab([link]);
  expect(log.mock.calls.map(([line]) => line)).toContain('pen is there.');
  await expect(lab(['http://localhost:4173/'])).rejects.toThrow('contains no run');
});
