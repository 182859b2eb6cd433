import { expect, it } from 'vitest';
import { scripts } from '../../package.json';
import { COMMANDS, STAGE_SCRIPTS } from './table';

it('the nightly tier starts every script of package.json', () => {
  const unlisted = Object.keys(scripts).filter((name) => !(name in COMMANDS) && !STAGE_SCRIPTS.includes(name));

  expect(unlisted, 'Add these scripts to scripts/commands/table.ts').toEqual([]);
});
