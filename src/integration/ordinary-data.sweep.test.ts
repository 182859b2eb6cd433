// Ordinary JSON, JSON Lines and CSV data is never taken for a file of another type, and keeps all of its keys.
import { stringify } from 'csv-stringify/sync';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { FILE_TYPES } from '#app/files/file-types.ts';
import { utf8 } from '#base/bytes.ts';
import { sweep } from '#base/testing/sweep.ts';
import { detectFile } from '#simulator/interop/files/detect-file.ts';

/** Few names, so that they recur inside and outside objects as the hosts of a vector clock do. */
const name = fc.constantFrom('x', 'age', 'views', 'alice', 'host', 'clock', 'event', 'type', 'process', 'remote');
const counts = fc.dictionary(name, fc.nat(50), { minKeys: 1, maxKeys: 3 });
const field = fc.oneof(counts, counts, name, fc.nat(), fc.array(counts), fc.dictionary(name, counts));
const rows = fc.array(fc.record({ from: field, to: field, steps: field }), { minLength: 2, maxLength: 8 });

function filesOf(values: readonly object[]): readonly (readonly [extension: string, text: string])[] {
  const records = values.map((value, i) => ({ id: `k${i}`, ...value }));
  const pairs = values.map((value, i) => [`k${i}`, value] as const);
  const lines = records.map((record) => JSON.stringify(record));

  return [
    ...[records, pairs, Object.fromEntries(pairs), { items: records }].flatMap((json) =>
      [0, 2].map((indent) => ['json', JSON.stringify(json, undefined, indent)] as const),
    ),
    ['json', `[\n${lines.join(',\n')}\n]`],
    ['jsonl', lines.join('\n')],
    ['csv', stringify(records, { header: true })],
    ['csv', stringify(records, { header: true, delimiter: ';' })],
  ];
}

it.each(sweep({ whole: 30, sample: 2 }))('generated data imports with all of its keys (seed %i)', async (seed) => {
  for (const values of await fc.sample(rows, { seed, numRuns: 15 }))
    for (const [extension, text] of filesOf(values))
      for (const fileName of [`data.${extension}`, 'data']) {
        const file = detectFile(fileName, utf8(text), { types: FILE_TYPES });
        const keys = file.is === 'data' ? file.data.read({}).entries.map(({ key }) => key) : file.is;
        expect(keys, text).toEqual(values.map((_, i) => `k${i}`));
      }
});
