// Tests `check-merge`, and scripts whose merge functions use TypeScript, globals or another signature.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { fixturePath } from '../base/testing/fixtures';
import { runSubcommand } from './subcommands';
import { bundleModule } from './testing/bundle-module';
import * as thread from './thread';

const casePath = (file: string) => fixturePath('merging', file);

let bundledThread: string | undefined;

async function bundleThread() {
  const { file, remove } = await bundleModule('merge-module');
  bundledThread = pathToFileURL(file).href;
  return () => {
    bundledThread = undefined;
    remove();
  };
}

const { spawnThread } = thread;

async function run(name: string, file: string, ...options: string[]) {
  const lines: string[] = [];
  for (const method of ['log', 'warn', 'error'] as const)
    vi.spyOn(console, method).mockImplementation((line) => void lines.push(String(line)));
  vi.spyOn(process, 'exit').mockImplementation((code) => {
    process.exitCode = code;
    return undefined as never;
  });
  vi.spyOn(thread, 'spawnThread').mockImplementation((url, given) => spawnThread(bundledThread ?? url, given));
  await runSubcommand(name, [isAbsolute(file) ? file : casePath(file), ...options], name);
  return { exit: process.exitCode ?? 0, output: lines.join('\n') };
}

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

test.each([
  [
    'thousand-boolean.json',
    [],
    0,
    /^Passed[^\n]*\nYour conflict: \d edits?, none lost.*\n {2}mail.*: only local sets it.* kept\n/s,
  ],
  ['thousand-boolean.json', ['--all'], 0, /\nExercised: /],
  ['thousand-decrement.json', [], 1, /Minimised run: http:\/\/localhost:4173\/#\S+$/m],
  ['thousand-decrement.json', ['--jsno'], 2, /Usage/],
  ['cart-template.json', [], 2, /^Invalid mergeFunction/],
  ['missing.json', [], 2, /missing\.json/],
  ['thousand-decimals.json', ['--json'], 3, /"verdict": "inconclusive"/],
])('check-merge %s %j exits with %i', { tags: 'long' }, async (file, options, exit, output) => {
  expect(await run('check-merge', file, ...options)).toEqual({ exit, output: expect.stringMatching(output) });
});

const cases: { file: string; output: string }[] = JSON.parse(readFileSync(casePath('expected-scripts.json'), 'utf8'));

test.each(cases)(
  'the lab command runs the merge function in $file and prints the expected output',
  async ({ file, output }) => {
    expect(await run('lab', file)).toEqual({ exit: 0, output: expect.stringMatching(new RegExp(output)) });
  },
);

describe('regression cases', { tags: 'nightly' }, () => {
  const path = (file: string) => fixturePath('merging', file);
  const reported: { file: string; command: string; exit: number | number[]; output?: string }[] = JSON.parse(
    readFileSync(path('expected.json'), 'utf8'),
  );
  /** The expected exit code of a rerun with `--accept`, by file. Unlisted files must exit with 0. */
  const ACCEPTED: Record<string, number> = {
    'pass-mixed-offsets.json': 1,
    'hidden-by-commutativity.json': 1,
  };

  test.each(reported)(
    '$command gives the expected exit code and output for $file',
    async ({ file, command, exit, output = '' }) => {
      const result = await run(command, path(file));
      expect([exit].flat(), result.output).toContain(result.exit);
      expect(result.output).toMatch(new RegExp(output));
      const accepted = result.exit === 3 ? await run(command, path(file), '--accept') : result;
      expect(accepted.exit, accepted.output).toBe(ACCEPTED[file] ?? 0);
    },
  );
});

describe('the behaviour table of a module', { tags: 'nightly' }, () => {
  beforeAll(bundleThread);

  /** Each case has the exit code and output of a first run, and for an inconclusive one those of `--accept`. */
  test.each<[string, number, RegExp, RegExp?]>([
    ['accept-passes-lossy', 1, /Remote edit\n {2}books: local empties it, remote adds an item.* kept +lost\n/],
    ['event-log-convicted', 0, /removals are undone +brought back +intended: .*only grows/],
    ['harmless-example-shown', 1, /Remote edit\n {2}stops: local empties it(?!.*savedAt is).*Not compared: savedAt/s],
    [
      'id-map-as-record',
      3,
      /Remote edit\n {2}the value: only remote adds a key +lost/,
      /only remote adds a key +lost +intended/,
    ],
    ['mostly-declined-pass', 1, /^(?!.*winner).*both add the same item +duplicated/s],
    [
      'no-suggestion',
      3,
      /"plants":\{"type":"map","tombstones":"removed"\},"plants.\*":\{"type":"lww"/,
      /height in plants: the later side wins/,
    ],
    ['path-alias', 0, /Called mergeStock/],
    ['pouchdb-without-rev', 1, /^Counterexample.*_rev/],
    ['repeats-convicted', 3, /"repeats":true/, /duplicated +intended/],
    ['rxdb-is-equal', 1, /^Counterexample.*isEqual/],
    ['watermelondb-synced', 1, /^Counterexample.*_status/],
    ['winner-wrong-side', 3, /\{"model":\{"winner":"local"\}\}/, /both change it +wins +loses +the winner is local/],
  ])('%s exits with %i', async (name, exit, output, accepted) => {
    const path = (file: string) => fixturePath('merging/modules', name, file);
    const args = [
      path('conflict.json'),
      '--module',
      path(name === 'path-alias' ? 'src/merge.ts' : 'merge.mjs'),
    ] as const;

    const first = await run('check-merge', ...args);
    expect(first).toEqual({ exit, output: expect.stringMatching(output) });
    expect(first.output.split('\n').length).toBeLessThanOrEqual(40);
    if (accepted !== undefined)
      expect(await run('check-merge', ...args, '--accept')).toEqual({
        exit: 0,
        output: expect.stringMatching(accepted),
      });
  });
});

describe('a report that starts from the user’s conflict', { tags: 'nightly' }, () => {
  beforeAll(bundleThread);

  /** Each case has its exit code, what its output must and must not say, and the same for `--accept`. */
  test.each<[string, number, RegExp, RegExp, [number, RegExp]?]>([
    ['duplicate-called-lost', 1, /^.*\n.*\n {2}duplicated +item "ink" appears 2 times/, / lost {2}|missing/],
    ['impossible-edit-convicted', 3, /none lost[\s\S]*Do clients change day/, /^ {2}day|another field/m],
    [
      'lost-move-has-no-row',
      3,
      /moves an item +lost[\s\S]*excuses, in your own conflict: local set the order/,
      /"waive"/,
      [0, /moves an item +lost[\s\S]*excuses, in your own conflict: local set the order/],
    ],
    ['measurement-summed', 1, /lost +local set oak.density to 0.7/, /wrong result/],
    ['optional-argument-omitted', 3, /leaves out localSetAt, remoteSetAt/, /--accept/],
    [
      'own-loss-buried',
      1,
      /^.*\n.*\n {2}lost +local set stamps[\s\S]*Remote edit\n {2}stamps[\s\S]*the later side wins/,
      /later[\s\S]*later/,
    ],
    ['reset-field-convicted', 3, /Should localSeq be ignored[\s\S]*"localSeq":"ignore"/, /should be/, [0, /^Passed/]],
    ['rxdb-async-is-equal', 1, /^Counterexample.*isEqual must not be async/, /_deleted/],
    ['rxdb-ignores-deleted', 1, /^Counterexample.*isEqual ignores _deleted/, /async/],
    [
      'waiver-hides-divergence',
      3,
      /without a tie[\s\S]*local changes another field, remote sets it +lost/,
      /"waive"/,
      [3, /without a tie/],
    ],
  ])('%s exits with %i', async (name, exit, said, unsaid, accepted) => {
    const path = (file: string) => fixturePath('merging/modules', name, file);
    const args = [path('conflict.json'), '--module', path('merge.mjs')] as const;

    const first = await run('check-merge', ...args);
    expect(first).toEqual({ exit, output: expect.stringMatching(said) });
    expect(first.output).not.toMatch(unsaid);
    expect(first.output.replace(/^Suggestion.*/m, '')).not.toMatch(/\$|\[\]\.|register|lww|sibling \d/i);
    if (accepted !== undefined)
      expect(await run('check-merge', ...args, '--accept')).toEqual({
        exit: accepted[0],
        output: expect.stringMatching(accepted[1]),
      });
  });
});

describe('check-merge --module', { tags: 'long' }, () => {
  beforeAll(bundleThread);

  const folder = mkdtempSync(join(tmpdir(), 'merge-module-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const write = (name: string, text: string) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const data = write('votes.json', '{ "base": { "votes": 3 }, "siblings": [{ "votes": 4 }, { "votes": 6 }] }');
  write('sum.ts', 'export const sum = (a: number, b: number) => a + b;');

  test('makes the call of --call, marks a difference from the expected value, and links to the conflict', async () => {
    const file = write(
      'set.json',
      '{ siblings: [{ ids: new Set([1]) }, { ids: Set(1) { 2 } }], expected: { ids: Set { 1, 2 } } }',
    );
    const module = write(
      'ids.mjs',
      'export class Ids { add({ ids }) { ids.forEach((id) => this.ids.add(id)); return this; } }',
    );
    const callWith = (side: string) =>
      run('check-merge', file, '--module', module, '--call', `Object.assign(new Ids(), local).add(${side})`);

    expect(await callWith('remote')).toEqual({ exit: 0, output: expect.stringMatching(/^As expected/) });
    expect(await callWith('local')).toEqual({
      exit: 1,
      output: expect.stringMatching(/^Not as expected: ids\[2\] is missing.*#debug-conflict&conflict=/s),
    });
  });

  test.each([
    [
      'class.ts',
      `import { sum } from './sum';
      type Poll = { votes: number };
      export class Polls { async resolve(local: Poll, remote: Poll, base: Poll) { return { votes: sum(local.votes, remote.votes) - base.votes }; } }`,
      0,
      /Called Polls.resolve as \(local, remote, base\), directly in Node/,
    ],
    ['loop.cjs', 'module.exports = (a, b) => { for (;;); };', 2, /did not return within 0.5 s/],
    ['pending.mjs', 'export default (a, b) => new Promise(() => {});', 2, /did not return within 0.5 s/],
    ['exit.mjs', 'export default (a, b) => process.exit(0);', 2, /called process.exit\(0\)/],
    ['broken.mjs', 'import "./missing.mjs";', 2, /broken.mjs cannot be loaded.*missing.mjs/],
  ])('gives the expected exit code and message for %s', async (name, source, exit, output) => {
    const limit = source.includes('for (;;)') || source.includes('new Promise') ? ['--timeout', '0.5'] : [];
    expect(await run('check-merge', data, '--module', write(name, source), ...limit)).toEqual({
      exit,
      output: expect.stringMatching(output),
    });
  });
});
