// The Web Locks that give one worker at a time access to a disk.

export const diskLockName = (disk: string): string => `disk of ${disk}`;

/** Resolves once no worker of any tab has a disk open whose name starts with `prefix`. There is no time limit. */
export async function whenDisksReleased(prefix: string): Promise<void> {
  for (;;) {
    const { held = [] } = await navigator.locks.query();
    const name = held.find((lock) => lock.name?.startsWith(diskLockName(prefix)))?.name;
    if (name === undefined) return;

    await navigator.locks.request(name, () => undefined);
  }
}
