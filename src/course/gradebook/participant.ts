// Identifies a file's uploader from its path in a Canvas or Moodle download. Also compares student names.

export interface Participant {
  readonly lms: 'Canvas' | 'Moodle' | 'Gradescope';
  /**
   * Canvas: the gradebook's ID. Moodle: the number in the grading worksheet's Identifier, or a group's id.
   * Gradescope: the number of the account's submission.
   */
  readonly id: string;
  /** The name of a student or a group. */
  readonly name: string;
  readonly isLate: boolean;
  /**
   * The possible uploaders if the path is ambiguous; `id` then lists all their ids. `team_3_102_901_a.json` is from
   * user 102 of group `team_3`, or else from user 3, whose file is called `901_a.json`.
   */
  readonly readings?: readonly Participant[];
}

const MOODLE = /^(.*?)_(\d+)_assignsubmission_/;
const GRADESCOPE_METADATA = /(?<=^|[\\/])submission_metadata\.yml$/;
const CANVAS_ANONYMOUS = /^(LATE_)?anon_([A-Za-z0-9]+)_(?:\d+_|text\.html$|link\.html$)/;
const CANVAS_USER = /(_LATE|_late)?_(\d+)(?=_(?:\d+_.|text\.html$|link\.html$))/g;

/**
 * Reads the uploader from a download path. Uses the outermost segment that matches, because the student controls the
 * segments below it.
 */
export function participantFromPath(path: string): Participant | undefined {
  const parts = path.split(/[\\/]/);
  for (const [i, part] of parts.entries()) {
    const moodle = MOODLE.exec(part);
    const canvas = i === parts.length - 1 ? canvasParticipant(part) : undefined; // Canvas creates no folders
    if (canvas !== undefined && (moodle === null || canvas.name.length < (moodle[1] ?? '').length)) return canvas;
    if (moodle !== null) return { lms: 'Moodle', id: moodle[2] ?? '', name: moodle[1] ?? '', isLate: false };
  }
  return undefined;
}

function canvasParticipant(file: string): Participant | undefined {
  const anonymous = CANVAS_ANONYMOUS.exec(file);
  if (anonymous !== null)
    return { lms: 'Canvas', id: `anon_${anonymous[2]}`, name: '', isLate: anonymous[1] !== undefined };
  const readings = [...file.matchAll(CANVAS_USER)]
    .map(
      ({ index, 1: late, 2: id = '' }) => ({ lms: 'Canvas', id, name: file.slice(0, index), isLate: !!late }) as const,
    )
    .filter(({ name }) => !/[\s.]/.test(name));
  const [first, second] = readings;
  if (first === undefined || second === undefined || first.isLate) return first;
  return { ...first, id: readings.map(({ id }) => id).join(' or '), readings };
}

/** Returns a function that finds a file's account, if `paths` are those of a Gradescope export. */
export function gradescopeAccounts(paths: readonly string[]): (path: string) => Participant | undefined {
  const isMetadata = (path: string) => GRADESCOPE_METADATA.test(path) && participantFromPath(path) === undefined;
  const [metadata] = paths.filter(isMetadata).sort((a, b) => a.length - b.length);
  const root = metadata?.replace(GRADESCOPE_METADATA, '');

  return (path) => {
    if (root === undefined || !path.startsWith(root)) return undefined;
    const id = /^submission_(\d+)[\\/]/.exec(path.slice(root.length))?.[1];
    return id === undefined ? undefined : { lms: 'Gradescope', id, name: '', isLate: false };
  };
}

/** Whether the path alone shows that the course site hides the uploader. */
export const isAnonymousAccount = (participant: Participant | undefined): boolean =>
  participant !== undefined && (participant.id.startsWith('anon_') || participant.name === 'Participant');

/** Cuts a download's path after the account, because students put their names into those of their files. */
export const withoutFileName = (path: string): string =>
  path.replace(/(_\d+_assignsubmission_[a-z]*|(?:^|[\\/])(?:LATE_)?anon_[A-Za-z0-9]+(?=_\d+_)).*/s, '$1');

export const participantKey = ({ lms, id }: Participant): string => `${lms} ${id}`;

export const wordsOf = (name: string): readonly string[] =>
  name
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/** Joins a name's words without separators, as Canvas does in file names. */
export const joinedName = (name: string): string => wordsOf(name).join('');

/** Joins the name's words in every rotation, so that the family name may come first or last. */
export function joinedNameVariants(name: string): readonly string[] {
  const words = wordsOf(name);
  return words.map((_, i) => [...words.slice(i), ...words.slice(0, i)].join(''));
}

export const isSameName = (account: string, name: string): boolean =>
  joinedNameVariants(name).includes(joinedName(account));

/** True if no word of the typed name occurs in the account's name. */
export function sharesNoNameWord(typed: string, account: string): boolean {
  const joined = joinedName(account);
  return joined !== '' && joined !== 'participant' && !wordsOf(typed).some((word) => joined.includes(word));
}

const MULTILANG = /<(span|lang)\s[^>]*\blang=[^>]*>(.*?)<\/\1>|\{mlang\s[^}]*\}(.*?)\{mlang\}/gi;

/**
 * Returns the names that Moodle may give a group in a download, after `format_string` and `clean_filename`. There are
 * several, because the language and the site's settings decide which translation and which tags remain.
 */
export function moodleDownloadNames(group: string): readonly string[] {
  const escaped = group.replace(/&(?![a-z\d#]{1,8};)/gi, '&amp;');
  const languages = new Set([...escaped.matchAll(MULTILANG)].map(([block]) => languageOf(block)));
  const translations = [...languages].map((language) =>
    escaped.replace(MULTILANG, (block, _, tagged, braced) =>
      languageOf(block) === language ? (tagged ?? braced) : '',
    ),
  );
  const escapeBrackets = (text: string): string => text.replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  return [escaped, ...translations]
    .flatMap((name) => [
      escapeBrackets(name.replace(/<(?!\s)[^>]*>?/g, '')), // PHP's strip_tags also drops an unclosed tag
      name.replace(/(<\/?[a-z][^>]*>)|[<>]/gi, (text, tag) => tag ?? escapeBrackets(text)),
    ])
    .map((name) => name.replaceAll('_', ' ').replace(/[\p{Cc}&<>"`|':\\/]/gu, ''));
}

const languageOf = (block: string): string | undefined =>
  /lang[=\s]+["']?([\w-]+)/i.exec(block.replace('<lang', ''))?.[1];
