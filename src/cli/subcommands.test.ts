// Tests subcommand lookup, help and usage errors. Each subcommand has its own tests.
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { runSubcommand } from './subcommands';

const output: string[] = [];

beforeEach(() => {
  for (const way of ['log', 'error'] as const)
    vi.spyOn(console, way).mockImplementation((words: unknown) => void output.push(`${way}: ${String(words)}`));
  vi.spyOn(process, 'exit').mockImplementation((code) => {
    output.push(`exit ${code}`);
    return undefined as never;
  });
});

afterEach(() => {
  vi.restoreAllMocks();
  output.length = 0;
  process.exitCode = undefined;
});

test('--help shows the usage with the command name that was typed', async () => {
  await runSubcommand('swarm', ['--help'], 'npm run swarm --');
  expect(output).toHaveLength(1);
  expect(output[0]).toMatch(/^log: Usage: npm run swarm -- \[--seeds A\.\.B\]/);
  expect(output[0]).toMatch(/^ {2}--jobs J +worker threads, default/m);
});

test.each(['labs', 'toString', ''])('an unknown subcommand (%j) lists the available ones', async (name) => {
  await runSubcommand(name, [], 'any');
  expect(output).toEqual([
    expect.stringMatching(/^error: There is no subcommand .*There are: page, lab, .*swarm, assign, class\./),
  ]);
  expect(process.exitCode).toBe(1);
});

test('a misspelt option or missing argument prints the usage instead of a stack trace', async () => {
  const usage =
    'Usage: any lab <script.json, lesson.json, run.json, link or data> [--data FILE] [--seed N] [--vary NAME=A,B …] [--json] [--check] [--encoding NAME] [--save FILE] [--lesson FILE] [--save-csv FILE …]';
  await runSubcommand('lab', ['--sede', '7'], 'any lab');
  expect(output).toEqual([
    expect.stringMatching(/^error: There is no option --sede \(did you mean '--seed'\?\)/),
    'exit 1',
  ]);
  expect(output[0]?.split('\n').at(-1)).toBe(usage);
  output.length = 0;
  await runSubcommand('lab', ['--seed', '-7'], 'any lab');
  expect(output[0]).toMatch(/^error: Option '--seed' argument is ambiguous/);
  output.length = 0;
  await runSubcommand('lab', [], 'any lab');
  expect(output).toEqual([`error: ${usage}`, 'exit 1']);
});
