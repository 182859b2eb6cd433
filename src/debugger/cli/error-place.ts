// Finds the file and line of an error in the user's module or its imports.
import { readFileSync } from 'node:fs';
import { Session } from 'node:inspector';
import { isAbsolute, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';

export interface Place {
  /** An absolute path. */
  readonly file: string;
  readonly line: number | undefined;
}

export const isInPackage = (file: string): boolean => /[\\/]node_modules[\\/]/.test(file);

/** Matches a stack frame, an error of esbuild, or the heading that Node puts above a syntax error. */
const POSITION = /^\s*(?:at (?:async )?(?:.*? \()?)?(.+?):(\d+)(?::\d+)?(?:\)?$|: ERROR)/gm;

/** Returns the innermost place in one of `files`. The user's own files come before those of packages. */
export function placeInStack(stack: string, files: ReadonlySet<string>): Place | undefined {
  const places = [...stripVTControlCharacters(stack).matchAll(POSITION)]
    .map(([, path = '', line]) => ({ file: path.startsWith('file:') ? fileURLToPath(path) : path, line: Number(line) }))
    .filter(({ file }) => files.has(file));
  return places.find(({ file }) => !isInPackage(file)) ?? places[0];
}

/** The stack of an ES module's failed import has no frame in that module, but the message names it. */
export function placeOfImport(message: string): Place | undefined {
  const [, missing = '', file] = /^Cannot find \w+ '(.+)' imported from (.+)/.exec(message) ?? [];
  if (file === undefined || !isAbsolute(file)) return undefined;

  const isMissing = (specifier: string) =>
    specifier.startsWith(missing) || resolve(file, '..', specifier) === resolve(missing);
  const lines = readFileSync(file, 'utf8').split('\n');
  const index = lines.findIndex((line) =>
    [...line.matchAll(/['"](.+?)['"]/g)].some(([, path = '']) => isMissing(path)),
  );
  return { file, line: index < 0 ? undefined : index + 1 };
}

export function placeText({ file, line }: Place): string {
  const path = relative('.', file);
  return `${path.startsWith('..') ? file : path}${line === undefined ? '' : `, line ${line}`}`;
}

/** A thread that waits in native code cannot be interrupted. */
const INTERRUPT_MS = 5000;

/** Interrupts the busy thread with this name, and returns its stack. Returns '' if it does not respond. */
export function stackOfThread(name: string): Promise<string> {
  const session = new Session();
  const message = JSON.stringify({ id: 1, method: 'Runtime.evaluate', params: { expression: 'new Error().stack' } });

  return new Promise<string>((succeed) => {
    setTimeout(succeed, INTERRUPT_MS, '').unref();
    session.on('NodeWorker.attachedToWorker', ({ params: { sessionId, workerInfo } }) => {
      if (workerInfo.title.includes(name)) session.post('NodeWorker.sendMessageToWorker', { sessionId, message });
    });
    session.on('NodeWorker.receivedMessageFromWorker', ({ params }) =>
      succeed(String(JSON.parse(params.message).result?.result?.value)),
    );
    session.connect();
    session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
  }).finally(() => session.disconnect());
}
