// Kills a child process together with the processes it started, on Linux, macOS and Windows.
import { execaSync } from 'execa';
import { pidtree } from 'pidtree';

/** @typedef {Pick<import('node:child_process').ChildProcess, 'pid' | 'exitCode' | 'signalCode'>} Child */

const isWindows = process.platform === 'win32';

/** Spawn options that the functions below require. Windows has no process groups; `detached` would open a console. */
export const OWN_PROCESS_GROUP = { detached: !isWindows };

/**
 * Kills the child's process group (on Windows, its process tree). Synchronous, so it works in an `exit` listener.
 * @param {Child} child
 */
export function killProcessGroup(child) {
  if (child.pid === undefined) return;
  if (!isWindows) kill(-child.pid);
  else if (isRunning(child)) {
    const { failed } = execaSync('taskkill', ['/pid', String(child.pid), '/t', '/f'], { reject: false });
    if (failed) kill(child.pid); // otherwise the caller would wait for the child forever
  }
}

/**
 * Kills the child's process group, and also descendants that have their own groups, such as browsers.
 * @param {Child} child
 */
export async function killProcessTree(child) {
  // The lookup fails if the child has just exited or `ps` is missing. The group can still be killed.
  const descendants = child.pid !== undefined && isRunning(child) ? await pidtree(child.pid).catch(() => []) : [];
  killProcessGroup(child);
  for (const pid of descendants) kill(pid);
}

/**
 * Check this before using a child's process id: after the child exits, an unrelated process may reuse the id.
 * @param {Child} child
 */
const isRunning = (child) => child.exitCode === null && child.signalCode === null;

/** @param {number} pid */
function kill(pid) {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // already exited
  }
}
