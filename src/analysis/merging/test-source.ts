// Writes a conflict as a test for Node's test runner.
import type { SharedConflict } from './checker/conflict-link';
import { isModelGiven } from './model/model-spec';
import { literalText, tagOf } from './model/tagged';

export function testSource(title: string, work: SharedConflict): string {
  const { base, siblings, expected, model = {}, call, mergeFunction, imports = {} } = work;
  // A plain `undefined` would mean that nothing is expected, so an expected deletion stays tagged.
  const expectedText = tagOf(expected) === 'undefined' ? JSON.stringify(expected) : literalText(expected);

  const properties = [
    `base: ${literalText(base)},`,
    `siblings: [${siblings.map(literalText).join(', ')}],`,
    expected !== undefined && `expected: ${expectedText},`,
    isModelGiven(model) && `model: ${JSON.stringify(model)},`,
    '// To test your own module instead, remove the source and add `module` beside `call`.',
    `mergeFunction: ${JSON.stringify(mergeFunction)},`,
    Object.keys(imports).length > 0 && `imports: ${JSON.stringify(imports)},`,
  ];

  return `import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkMerge } from 'ringside-lab/testing';

test(${JSON.stringify(title)}, async () => {
  const conflict = {
    ${properties.filter(Boolean).join('\n    ')}
  };
  const report = await checkMerge(conflict, { call: ${JSON.stringify(call)} });
  assert.equal(report.verdict, 'passed', report.text);
});
`;
}
