// Tests `check-merge`, and scripts whose merge functions use TypeScript, globals or another signature.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { runSubcommand } from '#app/cli/subcommands.ts';
import { fixturePath } from '#base/testing/fixtures.ts';
import { runOwnCheck } from '#debugger/conflicts/checker/check-merge.ts';
import { ownReportText } from '#debugger/conflicts/checker/report.ts';
import { bundleModule } from '#simulator/cli/testing/bundle-module.ts';
import * as thread from '#simulator/cli/thread.ts';

const casePath = (file: string) => fixturePath('merging', file);

let bundledThread: string | undefined;

async function bundleThread() {
  const { file, remove } = await bundleModule('src/debugger/cli/merge-module.ts');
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
  await runSubcommand([name, isAbsolute(file) ? file : casePath(file), ...options]);
  return { exit: process.exitCode ?? 0, output: lines.join('\n') };
}

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

test.each([
  ['thousand-boolean.json', ['--all'], 0, /^\d edits?, none lost\.\n.*\nPassed.*\nExercised: /s],
  ['thousand-decrement.json', [], 1, /Minimised run: http:\/\/localhost:4173\/#\S+$/m],
  ['thousand-decrement.json', ['--jsno'], 2, /Did you mean --json/],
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
    [
      'accept-passes-lossy',
      1,
      /books\["b3"\] is missing.*\nCan this happen in your program\?\n.*\n +local +\{"books":\[\]\}/,
    ],
    ['event-log-convicted', 0, /removals are undone +brought back +intended: .*only grows/],
    ['harmless-example-shown', 1, /\nCounterexample(?!.*savedAt is).*local +\{"stops":\[\].*Not compared: savedAt/s],
    [
      'id-map-as-record',
      3,
      /the value: only remote adds a key\. Then the result lacks the remote edit/,
      /only remote adds a key +lost +intended/,
    ],
    ['mostly-declined-pass', 1, /^(?!.*winner).*contains "mop" more than once/s],
    [
      'no-suggestion',
      3,
      /"plants":\{"type":"map","tombstones":"removed"\},"plants.\*":\{"type":"lww"/,
      /height in plants: the later side wins/,
    ],
    ['path-alias', 0, /Called mergeStock/],
    ['pouchdb-without-rev', 1, /^Counterexample.*_rev/m],
    ['repeats-convicted', 3, /"repeats":true/, /duplicated +intended/],
    ['rxdb-is-equal', 1, /^Counterexample.*isEqual/m],
    ['watermelondb-synced', 1, /^Counterexample.*_status/m],
    [
      'winner-wrong-side',
      3,
      /\{"model":\{"winner":"local"\}\}/,
      /both change it +kept +overruled +conflicts are won by local/,
    ],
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
    ['duplicate-called-lost', 1, /^.* duplicated.*: item "ink" appears 2 times/, / lost {2}|missing/],
    ['impossible-edit-convicted', 3, /none lost[\s\S]*Do clients change day/, /^ {2}day|another field/m],
    [
      'lost-move-has-no-row',
      3,
      /moves an item\. Then the result lacks[\s\S]*would allow this in your own conflict: local set the order/,
      /"waive"/,
      [0, /^3 edits, none lost[\s\S]*moves an item +lost +intended/],
    ],
    ['measurement-summed', 1, /^.*1 lost: local set oak.density to 0.7/, /wrong result/],
    ['optional-argument-omitted', 3, /leaves out localSetAt, remoteSetAt/, /--accept/],
    [
      'own-loss-buried',
      1,
      /^.*lost: local set stamps[\s\S]*program\? stamps.*\n.*program\? shop\.name/,
      /later[\s\S]*later/,
    ],
    ['reset-field-convicted', 3, /Should localSeq be ignored[\s\S]*"localSeq":"ignore"/, /should be/, [0, /^Passed/m]],
    ['rxdb-async-is-equal', 1, /^Counterexample.*isEqual must not be async/m, /_deleted/],
    ['rxdb-ignores-deleted', 1, /^Counterexample.*isEqual ignores _deleted/m, /async/],
    [
      'waiver-hides-divergence',
      3,
      /without a tie[\s\S]*local changes another field, remote sets it\. Then the result lacks/,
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

describe('the user’s own conflict', { tags: 'long' }, () => {
  beforeAll(bundleThread);

  const check = (name: string, module: string, ...options: string[]) => {
    const path = (file: string) => fixturePath('merging/own-conflict', name, file);
    return run('check-merge', path('conflict.json'), '--module', path(module), ...options);
  };

  test.each([
    ['candidates', 'doc.mjs', 0, /^1 edit, none lost\./],
    [
      'clock-in-result',
      'sync.mjs',
      0,
      /^2 edits, none lost\. No side asked for this: syncedAt is set to the current time/,
    ],
    ['conflict-markers', 'buggy.mjs', 3, /^2 edits, 2 left unresolved: the value has conflict markers/],
    ['now-beats-expected', 'merge.mjs', 1, /^Not as expected: createdAt.*"stamped":true/],
    ['options-object-guess', 'merge.mjs', 0, /Called merge\(\{ remote, base, local \}\)/],
    ['class-advice', 'merge.mjs', 2, /--call "new Joiner\(…\)\.merge\(base, local, remote\)"/],
  ])('--own judges %s with %s, and exits with %i', async (name, module, exit, output) => {
    expect(await check(name, module, '--own')).toEqual({ exit, output: expect.stringMatching(output) });
  });

  // These call what the command's thread calls, because starting that thread takes longer than a verdict.
  test.each([
    ['conflict-markers', 'fixed.mjs', 'good', /^2 edits, none lost\./],
    ['correct-merge-loses-data', 'buggy.mjs', 'bad', /^4 edits, 2 lost/],
    ['correct-merge-loses-data', 'rows.mjs', 'good', /^4 edits, none lost\./],
    ['expected-undefined', 'dish.mjs', 'good', /^As expected, except /],
    ['local-remote-keys', 'prefs.mjs', 'good', /^2 edits, none lost\./],
    ['lost-text-unjudged', 'note.mjs', 'bad', /^2 edits, 1 lost: remote added "ripe" in line 2/],
    ['null-default', 'task.mjs', 'good', /^2 edits, none lost\.\n {2}note +due is null instead of absent/],
    ['test-checks-only-symmetry', 'worse.mjs', 'bad', /^2 edits, 2 lost/],
    ['now-beats-expected', 'fixed.mjs', 'good', /^As expected\.\n/],
    ['now-fills-empty-field', 'merge.mjs', 'good', /^2 edits, none lost.*completedAt is set to the current time/],
    ['conflict-copy', 'merge.mjs', 'warning', /^2 edits, 1 left unresolved: otherVersion holds a copy/],
    ['conflict-copy', 'lossy.mjs', 'bad', /^2 edits, 1 lost/],
    ['sorted-steps', 'merge.mjs', 'good', /^2 edits, none lost.*steps is sorted/],
    ['equal-increments', 'merge.mjs', 'bad', /likes is 6, but as a counter it must be 7/],
    ['equal-increments', 'fixed.mjs', 'good', /^2 edits, none lost/],
    ['expected-stays-amber', 'merge.mjs', 'warning', /^As expected\. Two devices.*"waive": \["commutativity"/s],
    ['same-insert-twice', 'merge.mjs', 'bad', /^3 edits, 1 duplicated: both sides inserted "new" at one place/],
    ['same-insert-before-stop', 'merge.mjs', 'bad', /^3 edits, 1 duplicated: both sides inserted "today"/],
    ['expected-time-replaced', 'merge.mjs', 'bad', /^Not as expected: messages\[1\]\.timestamp/],
    [
      'moved-to-two-lists',
      'merge.mjs',
      'warning',
      /to doing and remote moved todo\["a"\] to done, but the result has both/,
    ],
    [
      'move-against-delete',
      'merge.mjs',
      'warning',
      /^3 edits, 1 overruled: local moved todo\["k1"\] to done and remote removed/,
    ],
    ['summed-identifier', 'merge.mjs', 'good', /^2 edits, none lost\. The changes to assigneeId were added up\./],
    ['words-without-spaces', 'merge.mjs', 'good', /^2 edits, none lost\./],
  ])('the verdict on %s with %s is %s', async (name, file, tone, output) => {
    const path = (one: string) => fixturePath('merging/own-conflict', name, one);
    const conflict = JSON.parse(readFileSync(path('conflict.json'), 'utf8'));
    const report = await runOwnCheck(conflict, { module: await import(path(file)) });

    expect([report.own.verdict.tone, ownReportText(report, false)]).toEqual([tone, expect.stringMatching(output)]);
  });

  test.each([
    ['clock-in-result', 'sync.mjs', 0],
    ['conflict-markers', 'fixed.mjs', 3],
    ['correct-merge-loses-data', 'rows.mjs', 3],
    ['null-default', 'task.mjs', 0],
  ])('the whole report on %s blames no correct merge for invented situations', async (name, module, exit) => {
    const result = await check(name, module);
    expect(result).toEqual({ exit, output: expect.stringMatching(/^\d edits, none lost\./) });
    expect(result.output).not.toContain('loses data');
    expect(result.output.match(/^(Can this happen|Specify)/gm)?.length ?? 0).toBeLessThanOrEqual(3);
  });

  test.each([
    ['mergePref(base, local, remote)', "did you mean 'mergePrefs'"],
    ['mergePrefs(base, local, remot)', "did you mean 'remote'"],
  ])('the misspelt call %s is bad input', async (call, hint) => {
    const result = await check('misspelt-call', 'prefs.mjs', '--call', call);
    expect(result).toEqual({ exit: 2, output: expect.stringContaining(hint) });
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

  test('a tsconfig.json that extends a missing package is only a warning', async () => {
    mkdirSync(join(folder, 'app'));
    write('app/tsconfig.json', '{ "extends": "some-framework/tsconfig.base" }');
    const module = write('app/votes.ts', 'export default (a, b, base) => ({ votes: a.votes + b.votes - base.votes });');

    expect(await run('check-merge', data, '--module', module, '--own')).toEqual({
      exit: 0,
      output: expect.stringMatching(/^Warning: .*some-framework.*\n2 edits, none lost\./),
    });
  });

  test('a package that has only types is named, with a way to substitute a stub', async () => {
    mkdirSync(join(folder, 'node_modules/host'), { recursive: true });
    write('node_modules/host/package.json', '{ "name": "host", "main": "", "types": "api.d.ts" }');
    write('node_modules/host/api.d.ts', 'export function add(a: number, b: number): number;');
    const source =
      "import { add } from 'host'; export default (a, b, base) => ({ votes: add(a.votes, b.votes) - base.votes });";
    const args = [data, '--module', write('plugin.ts', source), '--own'] as const;

    const { exit, output } = await run('check-merge', ...args);
    expect([exit, output]).toEqual([2, expect.stringContaining('the package host has only types')]);

    write('stub.ts', 'export const add = (a, b) => a + b;');
    vi.stubEnv('TSX_TSCONFIG_PATH', write('tsconfig.stub.json', /\{.*\}/.exec(output)?.[0] ?? ''));
    onTestFinished(() => void vi.unstubAllEnvs());
    expect((await run('check-merge', ...args)).exit).toBe(0);
  });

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
      /Called new Polls\(\).resolve\(local, remote, base\), directly in Node/,
    ],
    ['loop.cjs', 'module.exports = (a, b) => { for (;;); };', 2, /did not return within 0.5 s/],
    ['pending.mjs', 'export default (a, b) => new Promise(() => {});', 2, /did not return within 0.5 s/],
    ['exit.mjs', 'export default (a, b) => process.exit(0);', 2, /called process.exit\(0\)/],
    [
      'env.mjs',
      'console.error("DATABASE_URL is not set"); process.exit(1);',
      2,
      /exit\(1\).*\nDATABASE_URL is not set/,
    ],
    ['broken.mjs', 'import "./missing.mjs";', 2, /broken.mjs cannot be loaded.*missing.mjs/],
  ])('gives the expected exit code and message for %s', async (name, source, exit, output) => {
    const limit = source.includes('for (;;)') || source.includes('new Promise') ? ['--timeout', '0.5'] : [];
    expect(await run('check-merge', data, '--module', write(name, source), ...limit)).toEqual({
      exit,
      output: expect.stringMatching(output),
    });
  });
});
