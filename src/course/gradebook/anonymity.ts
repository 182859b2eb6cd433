// Keeps marking anonymous when the course site does. Typed names and ids are still compared, but never shown.

import { type Gradebook, type ItemGrade, type StudentGrade, studentLabel, withFlags } from './gradebook';
import { reconcileWithSheet } from './match-rows';
import { isAnonymousAccount, isSameName, joinedName, sharesNoNameWord, withoutFileName } from './participant';
import { supersededFile } from './roster';
import type { Sheet } from './sheet';

function isAnonymousDownload(students: readonly StudentGrade[], sheet: Sheet | undefined): boolean {
  if (students.some(({ participant }) => isAnonymousAccount(participant))) return true;

  const accounts = students.flatMap(({ participant }) => (participant?.lms === 'Moodle' ? participant : []));
  const [first] = accounts;
  if (first === undefined) return false;

  // A group's folder is named as usual, so only the worksheet shows that its members are hidden.
  const rows = sheet?.lms === 'Moodle' ? sheet.students : [];
  if (rows.some(({ group }) => group !== '') && rows.every(({ name }) => name === '')) return true;

  // In other languages, every account has the translation of “Participant” as its name.
  if (rows.some(({ cells }) => joinedName(cells[0]?.value ?? '') === joinedName(first.name + first.id))) return true;
  return (
    accounts.some(({ id }) => id !== first.id) &&
    accounts.every(({ name }) => name === first.name) &&
    students.some(({ name }) => sharesNoNameWord(name, first.name))
  );
}

/**
 * Whether only the worksheet can show if this download is anonymous. Moodle names a group's folder after the group
 * either way, whereas most students' own folders have the name that they typed.
 */
export function mayBeAnonymousGroups({ students }: Gradebook): boolean {
  const readable = students.filter(({ participant, items }) => participant?.lms === 'Moodle' && items.length > 0);
  const named = readable.filter(({ participant, name }) => isSameName(participant?.name ?? '', name));
  return readable.length > 0 && named.length <= readable.length / 2 && !isAnonymousDownload(students, undefined);
}

export const markAnonymous = (gradebook: Gradebook, sheet: Sheet | undefined): Gradebook =>
  isAnonymousDownload(gradebook.students, sheet) ? asAnonymous(gradebook) : gradebook;

function asAnonymous(gradebook: Gradebook): Gradebook {
  const students = gradebook.students.map((student) => ({
    ...student,
    isAnonymous: student.participant !== undefined,
  }));
  return { ...gradebook, students: withFlags(gradebook.assignment, students) };
}

function withoutFormerIds(item: ItemGrade): ItemGrade {
  const { marked } = item;
  if (marked === undefined) return { ...item, formerIds: [] };

  const tries = marked.tries.map((each) => ({ ...each, formerId: undefined }));
  return {
    ...item,
    formerIds: [],
    marked: { ...marked, tries, counted: tries.find(({ round }) => round === marked.counted?.round) },
  };
}

/** Returns the grades for the screen and the reports: checked against the sheet, and anonymous if the download is. */
export function gradebookToShow(graded: Gradebook, sheet: Sheet | undefined): Gradebook {
  const marked = markAnonymous(graded, sheet);
  const gradebook = sheet === undefined ? marked : reconcileWithSheet(marked, sheet);
  return marked === graded ? gradebook : withoutNames(gradebook);
}

/** Returns the grades to show until it is known whether the download is anonymous. */
export const anonymousGradebook = (graded: Gradebook): Gradebook => withoutNames(asAnonymous(graded));

function withoutNames(gradebook: Gradebook): Gradebook {
  const numbers = new Map(gradebook.files.map(({ path }, i) => [path, i + 1]));
  const hide = (path: string): string => `${withoutFileName(path)} (file ${numbers.get(path)})`;
  const files = gradebook.files.map(({ path, status, note }) =>
    status === 'superseded' ? supersededFile(hide(path), 'Another file') : { path: hide(path), status, note },
  );
  const students = gradebook.students.map((student) => {
    if (!student.isAnonymous) return student;
    const items = student.items.map(withoutFormerIds);
    return { ...student, name: studentLabel(student), id: '', file: hide(student.file), items };
  });
  return { ...gradebook, students, files };
}
