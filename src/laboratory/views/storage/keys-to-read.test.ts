// @module-tag long
import { assert, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { tracedReadToSteps } from '#simulator/trace/headlines/read-steps.ts';
import { writeUntil } from '../../actions/sample-data';
import { findFilteredKey } from './keys-to-read';
import { withoutHiddenParts } from './shown-storage';
import { buildStoragePicture, entriesOf, entryCount } from './storage-picture';

const node = nodeId('n1');

it.each([1, 2])('after %i flushes, cards count what they list, and a Bloom filter rules out a key', async (flushes) => {
  const lab = await create();
  for (let i = 0; i < flushes; i++) await writeUntil(lab, node, 'flush');
  const { result } = await lab.inspect({ kind: 'Engine', node, key: 'd/' });
  const storage = lab.view('storage').get(node);
  assert(storage);
  const picture = withoutHiddenParts(buildStoragePicture(storage, result, 'nothing'), ['metadata']);
  const tables = picture.levels.flatMap((level) => level.tables);
  expect(tables.map(entryCount)).toEqual(tables.map((table) => entriesOf(table).length));

  await lab.get(await findFilteredKey(lab, node, picture), { via: node });
  const read = lab.view('storage').get(node)?.lastRead;
  assert(read);
  expect(tracedReadToSteps(read).steps.map(({ outcome }) => outcome)).toContain('filtered');
  await lab.close();
});
