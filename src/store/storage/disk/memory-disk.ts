// A synchronous in-memory disk. It outlives its engine, so a killed node can restart from its committed data.

import { assertUnreachable } from '#base/assert.ts';
import { getOrInsert } from '#base/collections.ts';
import { LabError } from '#base/lab-error.ts';
import {
  assertChunkSizes,
  type Disk,
  type DiskSession,
  type DiskWrite,
  type FileStore,
  type StoredFile,
  standaloneBytes,
} from './disk';

type Chunks = Map<number, Uint8Array>;

interface Contents {
  meta: Map<string, Uint8Array>;
  files: Record<FileStore, Map<number, Chunks>>;
}

const emptyContents = (): Contents => ({
  meta: new Map(),
  files: { manifest: new Map(), wal: new Map(), sst: new Map() },
});

// Chunks are immutable, so the copy can share them.
const copyContents = ({ meta, files }: Contents): Contents => {
  const copyStore = (store: FileStore): Map<number, Chunks> =>
    new Map(Array.from(files[store], ([file, chunks]) => [file, new Map(chunks)]));
  return {
    meta: new Map(meta),
    files: { manifest: copyStore('manifest'), wal: copyStore('wal'), sst: copyStore('sst') },
  };
};

export interface CopyableDisk extends Disk {
  /** Returns an independent disk with the current contents. */
  copy(): CopyableDisk;
}

/** Creates an empty disk. Each `open` fences off the previous session. */
export const memoryDisk = (): Disk => copyableDisk();

export function copyableDisk(first = emptyContents()): CopyableDisk {
  let contents = first;
  let liveSession: DiskSession | undefined;
  return {
    copy: () => copyableDisk(copyContents(contents)),
    open() {
      const session: DiskSession = new MemorySession(contents, () => liveSession === session);
      liveSession = session;
      return session;
    },
    destroy() {
      contents = emptyContents();
      liveSession = undefined;
    },
  };
}

class MemorySession implements DiskSession {
  private closed = false;

  constructor(
    private readonly contents: Contents,
    private readonly isLive: () => boolean,
  ) {}

  readMeta(name: string): Uint8Array | undefined {
    this.assertLive();
    return this.contents.meta.get(name);
  }

  readChunks(store: FileStore, file: number, first: number, last: number): Uint8Array[] {
    this.assertLive();
    const chunks = this.contents.files[store].get(file);
    const found: Uint8Array[] = [];
    for (let chunk = first; chunks && chunk <= last; chunk++) {
      const value = chunks.get(chunk);
      if (value) found.push(value);
    }
    return found;
  }

  listFiles(store: FileStore): StoredFile[] {
    this.assertLive();
    const files = Array.from(this.contents.files[store], ([file, chunks]) => {
      let last = 0;
      for (const chunk of chunks.keys()) last = Math.max(last, chunk);
      return { file, chunks: chunks.size, nextChunk: last + 1 };
    });
    return files.sort((a, b) => a.file - b.file);
  }

  commit(writes: readonly DiskWrite[]): void {
    this.assertLive();
    assertChunkSizes(writes);
    for (const write of writes) applyWrite(this.contents, write);
  }

  close(): void {
    this.closed = true;
  }

  private assertLive(): void {
    if (this.closed) throw new LabError('disk-closed', 'This disk session is closed. Open the disk again.');
    if (!this.isLive())
      throw new LabError('disk-superseded', 'Another session has taken over this disk. Stop this node.');
  }
}

function applyWrite({ meta, files }: Contents, write: DiskWrite): void {
  switch (write.kind) {
    case 'PutMeta':
      meta.set(write.name, standaloneBytes(write.value));
      return;
    case 'PutChunk':
      getOrInsert(files[write.store], write.file, () => new Map()).set(write.chunk, standaloneBytes(write.value));
      return;
    case 'DeleteFile':
      files[write.store].delete(write.file);
      return;
    default:
      assertUnreachable(write);
  }
}
