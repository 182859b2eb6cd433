// Tests NodeStorage after its storage engine has failed.
import { expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { labTime } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import { faultyDisk } from '#store/storage/disk/faulty-disk.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import { type Engine, openEngine } from '#store/storage/engine/engine.ts';
import { expectSync } from '../testing/scripts';
import { NodeStorage } from './node-storage';

it('a write is never committed if its append fails because of a compaction error (rule 34)', () => {
  const disk = faultyDisk(memoryDisk());
  const kinds: string[] = [];
  const open = (): Engine =>
    expectSync(openEngine(disk, { memtableBytes: 512, onEvent: ({ kind }) => kinds.push(kind) }));
  const storage = new NodeStorage(open(), { minMs: 1, maxMs: 1 }, randomStream(1, 'disk'), labTime(0), () =>
    utf8('mark'),
  );
  let number = 0;
  const append = (): void =>
    expectSync(storage.append([{ key: `key ${number++ % 20}`, value: utf8(`${number} ${'x'.repeat(80)}`) }]));
  const appendAll = (): void => {
    for (;;) {
      if (kinds.includes('TableWritten')) disk.inject({ kind: 'FailRead' }); // makes the next compaction fail
      append();
      expectSync(storage.commit());
    }
  };
  expect(appendAll).toThrow('could not be read');
  const lost = number - 1; // the last write attempted
  expect(() => expectSync(storage.commit())).toThrow('could not be read');
  const found = expectSync(open().get(utf8(`key ${lost % 20}`)));
  expect(found === undefined || !new TextDecoder().decode(found).startsWith(`${number} `)).toBe(true);
});
