import { expect, it } from 'vitest';
import { shellWord, withShellNote } from './shell-word';

it.each([
  ['src/sync.ts', 'debug src/sync.ts'],
  ['src\\my sync.ts', 'debug "src\\my sync.ts"'],
  ["merge(a, b, 'id')", `debug "merge(a, b, 'id')"`],
  ['$merge(a, b)', "debug '$merge(a, b)' # in bash"],
  ['merge(a, "id")', `debug 'merge(a, "id")' # in bash`],
])('a command with the word %s works in every shell, or names its shell', (word, command) => {
  expect(withShellNote(`debug ${shellWord(word)}`)).toBe(command);
});
