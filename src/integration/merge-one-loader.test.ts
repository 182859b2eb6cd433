// Conflicts on which the debugger, the checker and a cluster once disagreed, or gave a verdict without evidence.
// @module-tag long
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { runDebugCall } from '#debugger/conflicts/calls/debug-run.ts';
import { runMergeCheck } from '#debugger/conflicts/checker/check-merge.ts';
import { checkOwnConflict } from '#debugger/conflicts/checker/own-check.ts';
import { IGNORED_IMPORT } from '#debugger/conflicts/ignored-import.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';

const readCase = (name: string) => JSON.parse(readFileSync(fixturePath('merging/one-loader', `${name}.json`), 'utf8'));

async function debuggerVerdict(input: ReturnType<typeof readCase>) {
  const { observed, call, doubt } = await runDebugCall(input);
  const run = { ...(observed ?? expect.unreachable()), call, doubt };
  return checkOwnConflict(run, { model: {}, expected: input.expected, readsJson: false }).verdict;
}

it.each([
  ['export-alias', undefined],
  ['unused-import-on-node', undefined],
  ['call-on-node', undefined],
  ['zone-offset', undefined],
  ['locale-compare', undefined],
  ['folder-import-path', undefined],
  ['logger-import-stops-run', { './log': IGNORED_IMPORT }],
])('%s gives the expected result in the debugger, in the checker and on a cluster', async (name, added) => {
  const input = { ...readCase(name), ...(added && { imports: added }), conflicts: 100 };
  expect((await debuggerVerdict(input)).tone).toBe('good');
  expect((await runMergeCheck(input)).verdict).toBe('passed');

  const { mergeFunction, call: mergeCall, imports: mergeImports } = input;
  const lab = await create({ conflicts: 'merge', mergeFunction, mergeCall, mergeImports });
  const { context = '' } = await lab.put('k', input.base);
  for (const sibling of input.siblings) await lab.put('k', sibling, { context });
  expect((await lab.get('k')).siblings).toEqual([input.expected]);
  await lab.close();
});

it.each([
  ['list-becomes-object', 'bad', 'tags was a list, and has become an object'],
  ['nonsense-is-combined', 'bad', 'the result does not look like the data'],
  ['tie-depends-on-order', 'warning', 'Two devices would end up different'],
  ['guess-omits-parameter', 'neutral', 'the guessed call leaves out the parameter { verbose }'],
  ['test-stays-red-after-fix', 'good', '2 edits, none lost'],
])('the debugger finds %s %s', async (name, tone, text) => {
  expect(await debuggerVerdict(readCase(name))).toMatchObject({ tone, text: expect.stringContaining(text) });
});

it('a result that the sandbox only approximates gets no verdict, even against an expected value', async () => {
  const input = {
    ...readCase('locale-compare'),
    siblings: [{ names: ['Я'] }, { names: ['б'] }],
    expected: { names: ['б', 'Я'] },
    conflicts: 100,
  };

  expect(await debuggerVerdict(input)).toMatchObject({
    tone: 'neutral',
    text: expect.stringContaining('localeCompare'),
  });
  expect(await runMergeCheck(input)).toMatchObject({
    verdict: 'inconclusive',
    questions: [expect.stringContaining('localeCompare')],
  });
});

it('a replay merges the siblings in their given order, with the call and the imports', async () => {
  const input = { ...readCase('folder-import-path'), base: 'o', siblings: ['c', 'a', 'b'], call: 'local + remote' };
  const { replay: built } = await runDebugCall(input);
  const lab = await replay(built !== undefined && 'run' in built ? built.run : expect.unreachable());

  expect(lab.config).toMatchObject({ mergeCall: input.call, mergeImports: input.imports });
  expect(lab.events({ kind: 'SiblingsMerged' }).at(-1)).toMatchObject({
    value: { preview: expect.stringContaining('cab') },
  });
  await lab.close();
});
