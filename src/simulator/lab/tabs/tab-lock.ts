// A Web Lock that gives one tab ownership of a cluster, so that two tabs never write to the same disks. It is released
// when the tab closes, and another tab can steal it.
import { LabError } from '#base/lab-error.ts';

export interface TabLock {
  release(): void;
}

const lockName = (name: string): string => `ringside/${name}/tab`;

export const canLock = (): boolean => 'locks' in navigator && self.origin !== 'null';

const STORAGE_BLOCKED =
  'This browser blocks the page’s storage, so the nodes cannot have disks. Allow cookies and site data for this site.';

function locksUnavailableReason(): string {
  const need = 'Web Locks, which stop two tabs from opening the same disks';
  if (!isSecureContext)
    return `This page was loaded over plain http, so it cannot use ${need}. Open it over https, or from localhost on the machine that serves it.`;
  if (self.origin === 'null')
    return `This page is in a sandboxed frame, so it cannot use ${need}. Open it in a tab of its own, or add allow-same-origin to the frame’s sandbox attribute.`;
  return `This browser does not provide ${need}. Open the page in a current Chromium, Firefox or Safari.`;
}

/** Takes the lock, or resolves to undefined if another tab holds it. Throws LabError `no-locks`. */
export function lockTab(
  name: string,
  { steal, onStolen }: { readonly steal: boolean; readonly onStolen: () => void },
): Promise<TabLock | undefined> {
  if (!canLock()) throw new LabError('no-locks', locksUnavailableReason());
  return new Promise((resolve, reject) => {
    let held = false;
    const holding = navigator.locks.request(lockName(name), steal ? { steal } : { ifAvailable: true }, (lock) => {
      if (lock === null) {
        resolve(undefined);
        return undefined;
      }
      held = true;
      return new Promise<void>((release) => resolve({ release }));
    });
    holding.catch((thrown: unknown) => {
      if (held) onStolen();
      else if (thrown instanceof DOMException && thrown.name === 'SecurityError')
        reject(new LabError('no-locks', STORAGE_BLOCKED, { cause: thrown }));
      else reject(thrown);
    });
  });
}

/** Resolves when no tab holds the cluster, or when `signal` aborts. */
export function whenLockReleased(name: string, signal: AbortSignal): Promise<'gone' | 'aborted'> {
  return navigator.locks
    .request(lockName(name), { mode: 'shared', signal }, () => 'gone' as const)
    .catch(() => 'aborted' as const);
}

export const isTabLockFree = (name: string): Promise<boolean> =>
  navigator.locks.request(lockName(name), { ifAvailable: true }, (lock) => lock !== null);

/** Resolves once the page is visible, including after a return from the back/forward cache. */
export function whenVisible(): Promise<void> {
  return new Promise((resolve) => {
    const resolveIfVisible = (): void => {
      if (document.visibilityState !== 'visible') return;
      document.removeEventListener('visibilitychange', resolveIfVisible);
      window.removeEventListener('pageshow', resolveIfVisible);
      resolve();
    };
    document.addEventListener('visibilitychange', resolveIfVisible);
    window.addEventListener('pageshow', resolveIfVisible);
    resolveIfVisible();
  });
}
