// Finds the rows of a grade sheet that a submission belongs to. A row matches only if the account or group in the
// file's path agrees with the id and name that the student typed.

import { groupBy } from '#base/collections.ts';
import { normalizeStudentId } from '../assignments/student-id';
import { truncatedNameList } from '../grading/similarity';
import { type Gradebook, type StudentGrade, uploaderMismatchFlag } from './gradebook';
import {
  isSameName,
  joinedName,
  joinedNameVariants,
  moodleDownloadNames,
  type Participant,
  wordsOf,
} from './participant';
import type { Sheet, SheetStudent } from './sheet';

type Rows = readonly SheetStudent[];

interface Match {
  /** The matching rows (several for a group). If there is a `problem`, they are only candidates. */
  readonly rows: Rows;
  readonly problem?: string | undefined;
  /** Whether the problem suggests that the work is another student's. */
  readonly isSuspect?: boolean;
  /** The uploader that the sheet confirms. A file path alone can be ambiguous. */
  readonly account?: Participant;
  /** Set if the file is a group's although its `account` is unknown. */
  readonly isGroup?: boolean;
  /** Tells the teacher which members of a group get no grade. */
  readonly note?: string | undefined;
}

/** The name that the student typed, and the rows that match the typed id and name. */
interface Typed {
  readonly name: string;
  readonly withId: Rows;
  /** The rows with the typed name or, failing that, the rows that share the most words with that name. */
  readonly withName: Rows;
}

export const UNKNOWN_ACCOUNT = 'no row has this account number';
export const UNKNOWN_ID = 'no row has the id that the student typed';

const rowLabels = (rows: Rows): string => truncatedNameList(rows.map(({ label }) => label));
const commonRows = (rows: Rows, others: Rows): Rows => rows.filter((row) => others.includes(row));
/** Lets ids match even after Excel has removed their leading zeros. */
const withoutLeadingZeros = (id: string): string => id.replace(/^0+(?=\d+$)/, '');

/** A reading of a file's path, and the row with its account number. */
interface Candidate {
  readonly account: Participant;
  readonly row: SheetStudent;
}

const GROUP_COLUMN_NOTE =
  'Canvas’s download and gradebook do not list a group’s members. To grade the others, add a column “Group” with each student’s group name to the sheet, and delete it before you import the result.';

/** Identifies a group name that has no letters or digits, such as an emoji, by its exact text. */
const groupKey = (name: string): string => joinedName(name) || name.trim();

/** `submissions` is the whole class, because a student who has a file of their own is not a member of another's group. */
export function createRowMatcher(
  { students: all, lms }: Sheet,
  submissions: readonly StudentGrade[],
): (student: StudentGrade) => Match {
  const indexRowsBy = (keysOf: (row: SheetStudent) => readonly string[]) => {
    const pairs = all.flatMap((row) => [...new Set(keysOf(row))].map((key) => ({ key, row })));
    const groups = groupBy(pairs, ({ key }) => key || undefined);
    return (key: string): Rows => groups.get(key)?.map(({ row }) => row) ?? [];
  };
  const byAccount = indexRowsBy(({ account }) => [account]);
  const byGroup = indexRowsBy(({ group }) => [group, ...moodleDownloadNames(group)].map(groupKey));
  const byId = indexRowsBy(({ ids }) => ids.map(withoutLeadingZeros));
  const byName = indexRowsBy(({ name }) => joinedNameVariants(name));
  const byWord = indexRowsBy(({ name }) => wordsOf(name));
  const bestNameMatches = (name: string): Rows => {
    const exact = byName(joinedName(name));
    if (exact.length > 0) return exact;
    const hits = groupBy([...new Set(wordsOf(name))].flatMap(byWord), (row) => `${row.cells[0]?.start}`);
    const most = Math.max(...[...hits.values()].map(({ length }) => length));
    return [...hits.values()].flatMap((same) => (same.length === most ? same.slice(0, 1) : []));
  };

  const withTypedId = ({ id }: StudentGrade): Rows => byId(withoutLeadingZeros(normalizeStudentId(id)));
  const hasOtherFile = (row: SheetStudent, { participant }: StudentGrade): boolean =>
    submissions.some(
      (other) =>
        other.participant?.id !== participant?.id &&
        (other.participant?.id === row.account ||
          (isSameName(other.name, row.name) && withTypedId(other).includes(row))),
    );

  return (student) => {
    const { participant, id, name } = student;
    const typed = { name, withId: withTypedId(student), withName: bestNameMatches(name) };
    const accounts = participant?.readings ?? (participant === undefined ? [] : [participant]);
    for (const account of accounts) {
      const members = byGroup(groupKey(account.name));
      if (members.length > 0) return matchByGroup(account, members, typed);
      // Older versions of Moodle repeat a group's files for each member, in a folder named `<group>-<member>`.
      const [row] = byAccount(account.id);
      const groupNames = row?.group ? [row.group, ...moodleDownloadNames(row.group)] : [];
      if (row !== undefined && groupNames.some((group) => joinedName(group + row.name) === joinedName(account.name)))
        return { rows: [row], problem: conflictingStudentMatch(byGroup(groupKey(row.group)), typed)?.problem };
    }
    if (participant !== undefined && participant.lms === lms && !participant.id.startsWith('anon_')) {
      const candidates = accounts.flatMap((account) => byAccount(account.id).map((row) => ({ account, row })));
      const group =
        lms === 'Canvas' ? matchCanvasGroup(candidates, typed, (row) => hasOtherFile(row, student)) : undefined;
      return group ?? matchByAccount(candidates, typed);
    }
    const uploaders = accounts.flatMap((account) => byName(joinedName(account.name)));
    return matchByTypedId(normalizeStudentId(id), uploaders, typed);
  };
}

/** Returns a match marked `isSuspect` if the id or name typed in the file belongs to a student outside `rows`. */
function conflictingStudentMatch(rows: Rows, { name, withId, withName }: Typed): Match | undefined {
  const [what, others] =
    withId.length > 0 ? ['id', withId] : ['name', withName.filter((row) => isSameName(row.name, name))];
  if (others.length === 0 || commonRows(rows, withId.length > 0 ? withId : withName).length > 0) return undefined;
  return { rows, problem: `the ${what} in the file belongs to ${rowLabels(others)}`, isSuspect: true };
}

function matchByGroup(account: Participant, similar: Rows, typed: Typed): Match {
  // Download paths omit punctuation, so the groups “Team 1.1” and “Team 11” can look alike.
  const groups = [...groupBy(similar, ({ group }) => group).values()];
  const named = groups.filter((rows) =>
    rows.some((row) =>
      account.lms === 'Canvas' ? row.account === account.id : moodleDownloadNames(row.group).includes(account.name),
    ),
  );
  const [rows, second] = groups.length > 1 ? named : groups;
  if (rows === undefined || second !== undefined) return { rows: similar, problem: 'several groups have this name' };
  return conflictingStudentMatch(rows, typed) ?? { rows, account };
}

/** Whether a name in a Canvas path could be this student's, even if part of the name has changed since. */
function resemblesName({ account, row }: Candidate): boolean {
  const joined = joinedName(account.name);
  return wordsOf(row.name).some((word) => word.length > 1 && (joined.startsWith(word) || joined.endsWith(word)));
}

/**
 * Matches a Canvas group's file when the sheet has no Group column. The path has the group's name and the account of a
 * representative, whom Canvas picks regardless of who uploaded the file (`representatives` in its assignment model).
 * The file may name another member. Returns undefined if the file is not clearly a group's.
 */
function matchCanvasGroup(
  candidates: readonly Candidate[],
  { name, withId, withName }: Typed,
  hasOtherFile: (row: SheetStudent) => boolean,
): Match | undefined {
  const [first, second] = candidates;
  if (
    first === undefined ||
    candidates.some(({ account, row }) => row.group !== '' || isSameName(account.name, row.name))
  )
    return undefined;
  const isGroupName = candidates.some(({ account }) => joinedName(account.name) === joinedName(name));
  const byName = withName.filter((row) => (withId.length > 0 ? withId.includes(row) : isSameName(row.name, name)));
  const [member, namesake] = isGroupName ? withId : byName;
  if (member === undefined || namesake !== undefined) return undefined;
  const own = candidates.find(({ row }) => row === member);
  if (own !== undefined)
    return { rows: [member], account: own.account, note: resemblesName(own) ? undefined : GROUP_COLUMN_NOTE };
  if (hasOtherFile(member)) return undefined;
  const { account, row } = first;
  const namesMember = wordsOf(member.name).some((word) => joinedName(account.name).includes(word));
  const mayBeIndividual = resemblesName(first) && !namesMember;
  if (second === undefined && !mayBeIndividual) return { rows: [row, member], account, note: GROUP_COLUMN_NOTE };
  const doubt = second === undefined ? `may be the own upload of ${row.label}` : 'has several possible account numbers';
  return {
    rows: [member],
    isGroup: !mayBeIndividual,
    note: `The file of “${account.name}” ${doubt}, so only ${member.label}, who is named in it, gets its grade. ${GROUP_COLUMN_NOTE}`,
  };
}

/**
 * Matches a row by the account number in the file's path. That number may really be a group id or part of a file name,
 * so a name or the typed id must confirm it.
 */
function matchByAccount(candidates: readonly Candidate[], typed: Typed): Match {
  const { name, withId, withName } = typed;
  const named = candidates.filter(
    ({ account, row }) =>
      isSameName(account.name, row.name) ||
      joinedName(account.name) === joinedName(row.cells[0]?.value.replace(/\d+$/, '') ?? ''), // blind marking
  );
  const typedWords = wordsOf(name);
  const confirmed = candidates.filter(({ account, row }) => {
    // If neither the typed name nor the typed id is in the sheet, trust the account number only if the path contains
    // part of the typed name.
    const isPerson =
      row.group === '' && wordsOf(account.name).some((word) => word.length > 1 && typedWords.includes(word));
    if (withName.length === 0) return withId.length === 0 ? isPerson : withId.includes(row);
    const authors = withId.length === 0 ? withName : commonRows(withId, withName);
    return authors.length === 1 && authors[0] === row;
  });
  const [only, ...others] = named.length > 0 ? named : confirmed;
  const rows = [...new Set(candidates.map(({ row }) => row))];
  if (rows.length === 0) return { rows, problem: UNKNOWN_ACCOUNT };
  if (others.some(({ row }) => row !== only?.row)) return { rows, problem: 'several rows have this id' };
  if (only === undefined)
    return {
      rows,
      problem: `the number in the file’s path points to ${rowLabels(rows)}, but no name or id confirms it`,
    };
  return { rows: [only.row], account: only.account, ...conflictingStudentMatch([only.row], typed) };
}

/** Matches a row by the id that the student typed. The name must match too, in case the id is mistyped. */
function matchByTypedId(id: string, uploaders: Rows, typed: Typed): Match {
  const { withId, withName } = typed;
  if (withId.length === 0) return { rows: [], problem: UNKNOWN_ID };
  const borrowed = uploaders.length > 0 ? conflictingStudentMatch(uploaders, typed) : undefined;
  if (borrowed !== undefined) return borrowed;
  const certain = withName.filter((row) => withName.length === 1 || isSameName(row.name, typed.name));
  const named = withId.filter((row) => row.name === '' || certain.includes(row));
  if (named.length === 0)
    return { rows: [], problem: `the id belongs to ${rowLabels(withId)}, but the name does not match` };
  const rows = named.length > 1 ? named.filter(({ ids }) => ids.includes(id)) : named;
  return rows.length === 1 ? { rows } : { rows: named, problem: 'several rows have this id' };
}

/**
 * Uses the sheet to resolve ambiguous uploaders, find late work, flag suspect submissions and drafts, and unflag name
 * mismatches within a group.
 */
export function reconcileWithSheet(gradebook: Gradebook, sheet: Sheet): Gradebook {
  const match = createRowMatcher(sheet, gradebook.students);
  const students = gradebook.students.map((student) => {
    const { rows, problem, isSuspect, account, ...found } = match(student);
    const isGroup =
      found.isGroup ??
      (account !== undefined && problem === undefined && !isSameName(account.name, rows[0]?.name ?? ''));
    const flags = student.flags.filter((flag) => !isGroup || flag !== uploaderMismatchFlag(student));
    if (problem === undefined && rows.some(({ isDraft }) => isDraft))
      flags.push('In the grade sheet, this is a draft that was not submitted.');
    const participant = account ?? student.participant;
    const isLate = problem === undefined && rows.some((row) => row.isLate);
    return {
      ...student,
      participant: participant && isLate ? { ...participant, isLate } : participant,
      flags: isSuspect ? [`In the grade sheet, ${problem}.`, ...flags] : flags,
    };
  });
  return { ...gradebook, students };
}
