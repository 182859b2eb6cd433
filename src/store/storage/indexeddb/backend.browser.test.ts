// Inspects the browser profile to confirm which IndexedDB backend this test run uses.
import { expect, it } from 'vitest';
import { commands } from 'vitest/browser';
import { indexedDbDisk } from './indexeddb-disk';
import { startTimer } from './testing/timers';

declare module 'vitest/browser' {
  interface BrowserCommands {
    storedIn(): Promise<string | undefined>;
  }
}

it('the browser uses the IndexedDB backend that this test run was configured for', async () => {
  const disk = indexedDbDisk({ name: 'backend', startTimer, onError: () => undefined });
  const session = await disk.open();
  await session.commit([{ kind: 'PutMeta', name: 'm', value: Uint8Array.of(1) }]);
  expect(await commands.storedIn()).toBe(import.meta.env.EXPECTED_BACKEND);
  await disk.destroy();
});
