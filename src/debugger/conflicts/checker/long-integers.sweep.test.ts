// Integers of 16 to 20 digits keep every digit when a conflict file is read and saved.
import { describe, expect, it } from 'vitest';
import { longIntegers } from '#base/testing/long-integers.ts';
import { sweep } from '#base/testing/sweep.ts';
import { readLiteral } from '#simulator/interop/data/read-literal.ts';
import { parseMergeCheck } from './check-input';
import { conflictFile } from './conflict-link';

const integersIn = (text: string): readonly string[] => [...new Set(text.match(/-?\d{16,}/g))];

const CONFLICT_FILES: Readonly<Record<string, (n: string) => string>> = {
  JSON: (n) => `{"base":{"owner":${n}},"local":[${n}],"remote":${n}}`,
  'a JavaScript literal': (n) => `{ base: { owner: ${n} }, local: new Set([${n}]), remote: ${n}n }`,
};

describe.each(sweep({ whole: 20, sample: 1 }))('every digit survives (seed %i)', (seed) => {
  it.each(Object.entries(CONFLICT_FILES))('a conflict file in %s, and its saved copy', async (_name, fileWith) => {
    for (const n of await longIntegers(seed)) {
      const { asWritten } = parseMergeCheck(readLiteral(fileWith(n), 'the file'));
      expect(integersIn(conflictFile(asWritten))).toEqual([n]);
    }
  });

  it('a double that a program has stored stays a double in a saved conflict', async () => {
    const doubles = (await longIntegers(seed)).map(Number);
    const conflict = { base: doubles, siblings: [doubles, []] };
    expect(readLiteral(conflictFile(conflict), 'the file')).toEqual(conflict);
  });
});
