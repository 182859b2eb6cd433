// The comment that a student reads in Moodle, and whether the teacher has changed one that is already in the sheet.

import { textDigest } from '../../base/sha256';
import type { Assignment, Item } from '../../course/assignments/assignment';
import { type ItemGrade, isWithheld, type StudentGrade } from './gradebook';
import { CONTROL_CHARACTERS, reportedText, scoreText } from './reports';

const PREFIX = 'Ringside: ';
const CHECKSUM_DIGITS = 8;
const CHECKSUM = /\[ref\.([\da-f]+)\]/;

/** HTML's own signs, and those that would start a formula if a spreadsheet split the comment at a comma or semicolon. */
const UNSAFE_SIGNS = /[&<>]|(?<=[&<>,;][\s"=+\-@＝＋－＠]*)[=+\-@＝＋－＠]/g;

/** Moodle's editor and export change the white space, and other programs may decompose accents. */
const withoutSpace = (text: string): string => text.replace(CONTROL_CHARACTERS, '').replace(/\s/g, '').normalize();

/** It is plain text, because Moodle exports comments without their tags. */
const checksumLine = (text: string): string => `[ref. ${textDigest(withoutSpace(text)).slice(0, CHECKSUM_DIGITS)}]`;

function itemLine(grade: ItemGrade, item: Item | undefined): string {
  const { status, reason, marked, reported } = grade;
  const parts = [scoreText(grade)];

  if (isWithheld(item, marked) && marked?.counted !== undefined) parts.push('The answers are withheld.');
  else if (status !== 'solved') parts.push(reason);
  if (reported?.reason) parts.push(`You wrote: “${reported.reason}”`);
  else if (reported?.reason === '') parts.push('You gave no reason.');
  return parts.join(' ').replace(CONTROL_CHARACTERS, ' ');
}

/** Returns HTML with one line for each item, and a checksum that shows later edits. */
export function feedbackHtml(assignment: Assignment, { items }: StudentGrade): string {
  const lines = [PREFIX.trim(), ...items.map((grade, i) => itemLine(grade, assignment.items[i]))];
  return [...lines, checksumLine(lines.join(''))]
    .map((line) => line.replace(UNSAFE_SIGNS, (sign) => `&#${sign.charCodeAt(0)};`))
    .join(' <br>');
}

/** Earlier releases wrote no checksum, so their comment is known to be unedited only if this work would get the same. */
function earlierComments({ items }: StudentGrade): readonly string[] {
  const withReason = (item: ItemGrade): string =>
    scoreText(item) + (item.reported?.reason === undefined ? '' : reportedText(item));
  return [scoreText, withReason].map((textOf) => withoutSpace(PREFIX + items.map(textOf).join('')));
}

/** `both` means that the teacher has edited Ringside's comment, or may have. */
export function commentAuthor(comment: string, student: StudentGrade): 'nobody' | 'Ringside' | 'teacher' | 'both' {
  if (comment === '') return 'nobody';

  // A sheet from Moodle has plain text, and one that Ringside has filled in has HTML.
  const decoded = comment.replaceAll('<br>', '').replace(/&#(\d+);/g, (_, code) => String.fromCharCode(Number(code)));
  const isUnedited = (text: string): boolean => {
    const body = text.slice(0, text.lastIndexOf('['));
    return text === body + withoutSpace(checksumLine(body)) || earlierComments(student).includes(text);
  };
  if ([comment, decoded].map(withoutSpace).some(isUnedited)) return 'Ringside';
  return comment.includes(PREFIX.trim()) || CHECKSUM.test(withoutSpace(comment)) ? 'both' : 'teacher';
}
