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
  await runSubcommand(['swarm', '--help'], (name) => `npm run ${name} --`);
  expect(output).toHaveLength(1);
  expect(output[0]).toMatch(/^log: Usage: npm run swarm -- \[options\]/);
  expect(output[0]).toMatch(/^ {2}--jobs <n> +worker threads \(default: one per processor\)/m);
});

test.each([
  ['labs', /unknown command 'labs'\s+\(Did you mean .*lab/, 1],
  ['toString', /unknown command 'toString'/, 1],
  ['lab --sede 7', /unknown option '--sede'\s+\(Did you mean --seed\?/, 1],
  ['lab a.json --csv a.csv', /unknown option '--csv'/, 1],
  ['lab a.json --seed 1.5', /--seed <n>.*takes a whole number/, 1],
  ['lab a.json --save --check', /'--save <file>' argument missing/, 1],
  ['lab a.json b.json', /too many arguments/, 1],
  ['lab', /Name a script/, 1],
  ['page --port 65536', /0 \(any free port\) to 65535/, 1],
  ['swarm --statements --tokens', /'--statements' cannot be used with option '--tokens'/, 1],
  ['check-merge a.json --timeout 0', /positive number of seconds/, 2],
  ['check-merge --couchbd=http://ann:secret@localhost/db', /^(?!.*secret).*unknown option '--couchbd'/s, 2],
  ['debug', /missing required argument 'module'/, 2],
])('%s is explained without a stack trace', async (line, message, exitCode) => {
  await runSubcommand(line.split(' '));
  expect(output[0]).toMatch(message);
  expect(output.join('\n')).not.toMatch(/^log:|^\s+at /m);
  expect(output.at(-1)).toBe(`exit ${exitCode}`);
});
