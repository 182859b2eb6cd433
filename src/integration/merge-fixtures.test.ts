// Pins the checker's report of every conflict in the fixtures, because reports are public.
// @module-tag long
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runMergeCheck } from '../analysis/merging/checker/check-merge';
import { thrownMessage } from '../base/lab-error';
import { fixturePath } from '../base/testing/fixtures';

/** The conflict files that have a function, in the file itself or in a module beside it. */
const FIXTURES = readdirSync(fixturePath('merging'), { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.json'))
  .sort()
  .flatMap((name) => {
    const input = JSON.parse(readFileSync(fixturePath('merging', name), 'utf8'));
    const modulePath = fixturePath('merging', name, '../merge.mjs');
    if (existsSync(modulePath)) return { name, input, modulePath };
    return 'mergeFunction' in input ? { name, input, modulePath: undefined } : [];
  });

it.for(FIXTURES)('$name', async ({ input, modulePath }) => {
  const module = modulePath && (await import(modulePath));
  const text = await runMergeCheck({ ...input, conflicts: 100 }, { module }).then(
    (report) => report.text.replace(/http:\S+/g, 'LINK'),
    thrownMessage,
  );
  expect(text).toMatchSnapshot();
});
