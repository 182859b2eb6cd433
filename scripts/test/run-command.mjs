// Runs one command and forwards its output. A command may run as long as it keeps printing. One that stays silent for
// too long is considered hung, and is killed with all its descendants.
import { execa } from 'execa';
import { root } from '../install.mjs';
import { killProcessGroup, killProcessTree, OWN_PROCESS_GROUP } from './kill-processes.mjs';

/** How long to wait for remaining output after exit. An orphaned descendant can hold the pipes open forever. */
const DRAIN_MS = 5_000;

/**
 * @typedef {object} Command
 * @property {string} command
 * @property {readonly string[]} args
 * @property {Record<string, string>} [env]
 * @property {number} silenceMs how long the command may print nothing
 * @property {AbortSignal} signal kills the command; the abort reason is appended to the output
 * @property {(part: string) => void} onOutput
 */

/** @type {(options: Command) => Promise<boolean>} resolves to true if the command exited with code 0 */
export async function runCommand({ command, args, env = {}, silenceMs, signal, onOutput }) {
  const subprocess = execa(command, args, {
    cwd: root,
    env,
    stdin: 'ignore',
    buffer: false,
    reject: false,
    ...OWN_PROCESS_GROUP,
  });
  const child = subprocess.nodeChildProcess;
  /** @param {string} reason */
  const stop = (reason) => {
    onOutput(`\nStopped: ${reason}.\n`);
    void killProcessTree(child);
  };
  const onAbort = () => stop(String(signal.reason));
  const silence = setTimeout(() => stop(`no output for ${Math.round(silenceMs / 1000)} s`), silenceMs);
  for (const stream of [subprocess.stdout, subprocess.stderr]) {
    stream.setEncoding('utf8').on('data', (/** @type {string} */ part) => {
      silence.refresh();
      onOutput(part);
    });
    child.once('exit', () => setTimeout(() => stream.destroy(), DRAIN_MS).unref());
  }
  child.once('exit', () => killProcessGroup(child)); // kill any processes that the command left running
  signal.addEventListener('abort', onAbort, { once: true });
  if (signal.aborted) onAbort();

  const { exitCode, shortMessage } = await subprocess;
  clearTimeout(silence);
  signal.removeEventListener('abort', onAbort);
  if (exitCode === undefined) onOutput(`${shortMessage}\n`); // it failed to start or was killed
  return exitCode === 0;
}
