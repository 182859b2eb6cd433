// Unpacks downloaded student submissions into a flat list of files. Files are recognised by content, not by extension.
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { decodeText } from '#base/text/decode-text.ts';
import { formatOf } from '#base/text/parse-file.ts';
import { type FileEntry, isZip, zipEntries } from '#base/zip-entries.ts';
import { gradescopeAccounts, type Participant, participantFromPath, participantKey } from './participant';

const MIB = 1024 * 1024;
export const MAX_FILES = 20_000;
const MAX_DOWNLOAD_MIB = 512;
const MAX_TEXT_MIB = 8;
const MAX_ZIP_DEPTH = 4;
/** The size limit for one student's upload. A nested zip with an unknown uploader counts as one upload. */
const MAX_UPLOAD_MIB = 32;
const MAX_UPLOAD_FILES = 2000;

const SYSTEM_FILE = /(^|[\\/])(__MACOSX[\\/]|(\._[^\\/]*|\.DS_Store|Thumbs\.db|desktop\.ini)$)/;
/** Office documents are zips, but are not unpacked because they contain no submissions. */
const OFFICE_FILE = /\.(docx|xlsx|pptx|odt|ods|pages)$/i;
const OTHER_ARCHIVE = /\.(7z|rar|tar|gz|tgz|bz2|xz)$/i;

export interface CollectedFile {
  readonly path: string;
  readonly participant: Participant | undefined;
  /** The file's text, or the reason it is unusable. `isUnrelated` means that it does not look like student work. */
  readonly text: string | { readonly problem: string; readonly isUnrelated?: boolean };
}

interface Usage {
  bytes: number;
  files: number;
}

interface Container {
  readonly prefix: string;
  readonly depth: number;
  readonly participant?: Participant | undefined;
  /** Identifies the upload that these files count towards when size and file limits are checked. */
  readonly owner?: string | undefined;
}

export interface CollectOptions {
  /** The fallback encoding for files that are not in UTF-8 and have no byte-order mark. */
  readonly encoding?: string | undefined;
  /** Set if all entries are one student's upload. */
  readonly uploader?: Participant;
}

/** Rejects with LabError `bad-archive` only if the download as a whole exceeds a limit. */
export async function collectFiles(
  entries: readonly FileEntry[],
  { encoding, uploader }: CollectOptions = {},
): Promise<readonly CollectedFile[]> {
  const files: CollectedFile[] = [];
  const usages = new Map<string | undefined, Usage>();
  let unpackedBytes = 0;
  // A top-level zip holds the whole class's uploads, even if its name (hw_2026_10_01.zip) looks like a single upload.
  const areDownloads = entries.every(({ path }) => /\.zip$/i.test(path) && participantFromPath(path)?.lms !== 'Moodle');

  const openEntry = async (
    entry: FileEntry,
    { depth, owner }: Container,
  ): Promise<CollectedFile['text'] | readonly FileEntry[]> => {
    if (SYSTEM_FILE.test(entry.path)) return { problem: 'It is a system file.', isUnrelated: true };
    const usage = usages.get(owner) ?? { bytes: 0, files: 0 };
    if (owner !== undefined) usages.set(owner, usage);
    const [maxMiB, maxFiles] = owner === undefined ? [MAX_DOWNLOAD_MIB, MAX_FILES] : [MAX_UPLOAD_MIB, MAX_UPLOAD_FILES];
    if (usage.bytes + entry.sizeBytes > maxMiB * MIB)
      return { problem: `It exceeds the limit of ${maxMiB} MiB for one upload.` };
    if (entry.sizeBytes > MAX_TEXT_MIB * MIB && entry.readStart !== undefined && !isZip(await entry.readStart()))
      return tooLargeProblem(entry.path);
    usage.bytes += entry.sizeBytes;
    const bytes = await entry.read();
    const isArchive = isZip(bytes) && !OFFICE_FILE.test(entry.path);
    if (!isArchive || depth > 0) unpackedBytes += bytes.length;
    if (!isArchive) return readEntryText(entry.path, bytes, encoding);
    if (depth >= MAX_ZIP_DEPTH) return { problem: `Zips are nested more than ${MAX_ZIP_DEPTH} deep.` };
    const inner = zipEntries(bytes, maxFiles - usage.files);
    usage.files += inner.length;
    return inner.length === 0 ? { problem: 'The zip is empty.' } : inner;
  };

  const collectEntry = async (entry: FileEntry, outer: Container): Promise<void> => {
    if (unpackedBytes > MAX_DOWNLOAD_MIB * MIB || files.length >= MAX_FILES) throw downloadTooLargeError();
    const path = outer.prefix + entry.path;
    const { depth } = outer;
    const hasNoUploader = SYSTEM_FILE.test(path) || (depth === 0 && areDownloads);
    const participant = outer.participant ?? (hasNoUploader ? undefined : participantFromPath(entry.path));
    const owner =
      participant === undefined ? (outer.owner ?? (depth > 0 ? path : undefined)) : participantKey(participant);
    const content = await openEntry(entry, { ...outer, owner }).catch((thrown: unknown) => ({
      problem: thrownMessage(thrown),
    }));
    if (typeof content === 'string' || 'problem' in content) files.push({ path, participant, text: content });
    else await collectEntries(content, { prefix: `${path}/`, depth: depth + 1, participant, owner });
  };

  const collectEntries = async (siblings: readonly FileEntry[], outer: Container): Promise<void> => {
    const accountOf = gradescopeAccounts(siblings.map(({ path }) => path));
    for (const entry of siblings)
      await collectEntry(entry, { ...outer, participant: outer.participant ?? accountOf(entry.path) });
  };

  await collectEntries(entries, { prefix: '', depth: 0, participant: uploader });
  return files;
}

export const downloadTooLargeError = (): LabError =>
  new LabError(
    'bad-archive',
    `The submissions exceed the limit of ${MAX_FILES} files or ${MAX_DOWNLOAD_MIB} MiB unpacked. Grade them in parts.`,
  );

const looksUnrelated = (path: string): boolean => !/\.(json|zip)\b[^\\/]*$/i.test(path);

const tooLargeProblem = (path: string): CollectedFile['text'] => ({
  problem: `It is larger than ${MAX_TEXT_MIB} MiB.`,
  isUnrelated: looksUnrelated(path),
});

function readEntryText(path: string, bytes: Uint8Array, encoding: string | undefined): CollectedFile['text'] {
  if (OTHER_ARCHIVE.test(path)) return { problem: 'Only zip archives can be read. Unpack this one first.' };
  if (bytes.length > MAX_TEXT_MIB * MIB) return tooLargeProblem(path);
  const isUnrelated = looksUnrelated(path);
  try {
    const text = decodeUpload(bytes, encoding);
    return formatOf(text) === undefined
      ? { problem: 'This file is not an exercise result or a submission.', isUnrelated }
      : text;
  } catch (thrown) {
    return { problem: `The file cannot be read: ${thrownMessage(thrown)}.`, isUnrelated };
  }
}

/** Ringside writes UTF-8, so `encoding` applies only to files that were re-saved in another encoding. */
function decodeUpload(bytes: Uint8Array, encoding: string | undefined): string {
  try {
    return decodeText(bytes);
  } catch {
    return decodeText(bytes, { encoding, option: 'the grade command’s option --encoding' });
  }
}
