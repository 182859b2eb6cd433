import { expect, it } from 'vitest';
import { scripts } from '../../../package.json';
import { npmScriptOf, STAGES } from '../../test/stages.mjs';
import { COMMANDS } from './table';

it('the nightly tier starts every script of package.json', () => {
  const started = [...Object.keys(COMMANDS), ...STAGES.map(npmScriptOf)];
  const unlisted = Object.keys(scripts).filter((name) => !started.includes(name));

  expect(unlisted, 'Add new scripts to scripts/suites/commands/table.ts').toEqual([
    'test',
    'test:full',
    'test:nightly',
  ]);
});
