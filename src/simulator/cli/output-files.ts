// Every file that a command writes goes through here, so that none replaces an input, a file of another kind or edits.
import { createReadStream, existsSync } from 'node:fs';
import { readFile, rename, stat, writeFile } from 'node:fs/promises';
import { format, parse, resolve } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { LabError } from '#base/lab-error.ts';
import { fileErrorReason } from './files';

const SAMPLE_BYTES = 64 * 1024;

export interface FileKind {
  /** With its article, such as `a saved run`. */
  readonly name: string;
  /** Whether a file that begins with these bytes is of this kind. */
  readonly matches: (start: Buffer) => boolean;
  /** For files that users edit: what writing does if the file has other content. By default, it replaces that. */
  readonly ifDifferent?: 'refuse' | 'rename';
}

export interface OutputFile {
  /** Rejects with LabError `not-written`. */
  readonly write: (content: string | Uint8Array) => Promise<void>;
}

/** The outputs of one command. Reserve them all before slow work, so that a refusal is quick and nothing is written. */
export class OutputFiles {
  readonly #inputs: readonly string[];
  readonly #reserved = new Set<string>();

  constructor(inputs: readonly (string | undefined)[]) {
    this.#inputs = inputs.filter((path) => path !== undefined);
  }

  /** Rejects with LabError `not-written` if the path is an input, another output, or a file of another kind. */
  async reserve(path: string, kind: FileKind): Promise<OutputFile> {
    const existing = await stat(path).catch(() => undefined);
    // A device or a pipe, such as /dev/stdout, has no content to lose.
    if (existing !== undefined && !existing.isFile())
      return { write: (content) => writeFile(path, content).catch(rejectWrite(path)) };

    const file: OutputFile = { write: (content) => this.#write(path, kind, content) };
    const identity = await identityOf(path);
    if ((await Promise.all(this.#inputs.map(identityOf))).includes(identity))
      throw notWritten(path, 'it is an input of this command. Choose another name for the output');
    if (this.#reserved.has(identity))
      throw notWritten(path, 'it is named for two outputs. Give each a file of its own');
    this.#reserved.add(identity);
    if (existing === undefined || existing.size === 0) return file;

    const start = await buffer(createReadStream(path, { end: SAMPLE_BYTES - 1 })).catch(rejectWrite(path));
    if (kind.matches(start)) return file;
    throw notWritten(path, `it exists, and is not ${kind.name}. Move or delete it, or choose another name`);
  }

  /** Like `reserve`, for an option that may be absent. */
  async reserveIfGiven(path: string | undefined, kind: FileKind): Promise<OutputFile | undefined> {
    return path === undefined ? undefined : this.reserve(path, kind);
  }

  async #write(path: string, { ifDifferent }: FileKind, content: string | Uint8Array): Promise<void> {
    const isDifferent = ifDifferent !== undefined && (await hasOtherContent(path, content));
    if (isDifferent && ifDifferent === 'refuse')
      throw notWritten(
        path,
        'it differs from what this command would write, so it may have your edits. Move or delete it, or choose another name',
      );

    if (isDifferent) {
      const earlier = this.#unusedEarlierPath(path);
      await rename(path, earlier).catch(rejectWrite(path));
      console.error(`The earlier ${path} differs, so it was renamed to ${earlier}.`);
    }
    await writeFile(path, content).catch(rejectWrite(path));
  }

  #unusedEarlierPath(path: string): string {
    const { dir, name, ext } = parse(path);
    for (let number = 1; ; number++) {
      const earlier = format({ dir, name: `${name}-earlier-${number}`, ext });
      if (!existsSync(earlier) && !this.#reserved.has(resolve(earlier))) return earlier;
    }
  }
}

async function hasOtherContent(path: string, content: string | Uint8Array): Promise<boolean> {
  if (!existsSync(path)) return false;

  const present = await readFile(path).catch(rejectWrite(path));
  return present.length > 0 && !present.equals(Buffer.from(content));
}

/** Is equal for all paths of one file, whatever their links or letter case. Some file systems have no inode numbers. */
async function identityOf(path: string): Promise<string> {
  const found = await stat(path, { bigint: true }).catch(() => undefined);
  return found?.ino ? `${found.dev} ${found.ino}` : resolve(path);
}

const notWritten = (path: string, reason: string, cause?: unknown): LabError =>
  new LabError('not-written', `${path} cannot be written: ${reason}.`, { cause });

const rejectWrite =
  (path: string) =>
  (thrown: unknown): never => {
    throw notWritten(path, fileErrorReason(thrown, 'folder'), thrown);
  };

/** The pattern sees one character for each byte, so it can also describe a zip. */
export const filesMatching = (name: string, start: RegExp): FileKind => ({
  name,
  matches: (bytes) => start.test(bytes.toString('latin1')),
});

/** Files that begin with `"format": "ringside-FORMAT"`. */
export const ringsideFiles = (name: string, format: string): FileKind =>
  filesMatching(name, new RegExp(String.raw`^\s*\{\s*"format":\s*"ringside-${format}"`));

export const RUN_FILES = ringsideFiles('a saved run', 'run');

/** CSV files with the header row of `sample`, whatever their separator and quotes. */
export const tablesLike = (name: string, sample: string): FileKind => ({
  name: `${name} with the same header row`,
  matches: (bytes) => headerOf(bytes.toString()) === headerOf(sample),
});

function headerOf(table: string): string {
  const [line = ''] = table.trimStart().split(/[\r\n]/, 1);
  return line.replaceAll('"', '').replace(/[;\t]/g, ',');
}
