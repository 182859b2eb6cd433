// Finds the rows of a grade sheet that a submission belongs to. A row matches only if the account or group in the
// file's path agrees with the id and name that the student typed.

import { groupBy } from '../../base/collections';
import { normalizeStudentId } from '../../course/assignments/assignment';
import { truncatedNameList } from '../../course/grading/similarity';
import { type Gradebook, type StudentGrade, uploaderMismatchFlag } from './gradebook';
import { isSameName, joinedName, joinedNameVariants, type Participant, wordsOf } from './participant';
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
}

/** The name that the student typed, and the rows that match the typed id and name. */
interface Typed {
  readonly name: string;
  readonly withId: Rows;
  /** The rows with the typed name or, failing that, the rows that share the most words with that name. */
  readonly withName: Rows;
}

const rowLabels = (rows: Rows): string => truncatedNameList(rows.map(({ label }) => label));
const commonRows = (rows: Rows, others: Rows): Rows => rows.filter((row) => others.includes(row));
/** Lets ids match even after Excel has removed their leading zeros. */
const withoutLeadingZeros = (id: string): string => id.replace(/^0+(?=\d+$)/, '');

export function createRowMatcher({ students: all, lms }: Sheet): (student: StudentGrade) => Match {
  const indexRowsBy = (keysOf: (row: SheetStudent) => readonly string[]) => {
    const pairs = all.flatMap((row) => [...new Set(keysOf(row))].map((key) => ({ key, row })));
    const groups = groupBy(pairs, ({ key }) => key || undefined);
    return (key: string): Rows => groups.get(key)?.map(({ row }) => row) ?? [];
  };
  const byAccount = indexRowsBy(({ account }) => [account]);
  const byGroup = indexRowsBy(({ group }) => [joinedName(group)]);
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

  return ({ participant, id, name }) => {
    const typed = { name, withId: byId(withoutLeadingZeros(normalizeStudentId(id))), withName: bestNameMatches(name) };
    const accounts = participant?.readings ?? (participant === undefined ? [] : [participant]);
    for (const account of accounts) {
      const members = byGroup(joinedName(account.name));
      if (members.length > 0) return matchByGroup(account, members, typed);
      // Older versions of Moodle repeat a group's files for each member, in a folder named `<group>-<member>`.
      const [row] = byAccount(account.id);
      if (row?.group && joinedName(row.group + row.name) === joinedName(account.name))
        return { rows: [row], problem: conflictingStudentMatch(byGroup(joinedName(row.group)), typed)?.problem };
    }
    if (participant !== undefined && participant.lms === lms && !participant.id.startsWith('anon_'))
      return matchByAccount(
        accounts.flatMap((account) => byAccount(account.id).map((row) => ({ account, row }))),
        typed,
      );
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
  const named = groups.filter(([first]) => first?.group.replaceAll('_', ' ') === account.name);
  const [rows, second] = groups.length > 1 ? named : groups;
  if (rows === undefined || second !== undefined) return { rows: similar, problem: 'several groups have this name' };
  return conflictingStudentMatch(rows, typed) ?? { rows, account };
}

/**
 * Matches a row by the account number in the file's path. That number may really be a group id or part of a file name,
 * so a name or the typed id must confirm it.
 */
function matchByAccount(candidates: readonly { account: Participant; row: SheetStudent }[], typed: Typed): Match {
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
  if (rows.length === 0) return { rows, problem: 'no row has this id' };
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
  if (withId.length === 0) return { rows: [], problem: 'no row has this id' };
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
 * Uses the sheet to resolve ambiguous uploaders, flag suspect submissions, and unflag name mismatches within a group.
 */
export function reconcileWithSheet(gradebook: Gradebook, sheet: Sheet): Gradebook {
  const match = createRowMatcher(sheet);
  const students = gradebook.students.map((student) => {
    const { rows, problem, isSuspect, account } = match(student);
    const isGroup = account !== undefined && problem === undefined && !isSameName(account.name, rows[0]?.name ?? '');
    const flags = student.flags.filter((flag) => !isGroup || flag !== uploaderMismatchFlag(student));
    return {
      ...student,
      participant: account ?? student.participant,
      flags: isSuspect ? [`In the grade sheet, ${problem}.`, ...flags] : flags,
    };
  });
  return { ...gradebook, students };
}
