// The comment that a student reads in Moodle, and what a comment in the sheet says about the previous grading.

import { textDigest } from '../../base/sha256';
import { type Assignment, type Item, roundPoints, sumPoints } from '../../course/assignments/assignment';
import { type ItemGrade, isWithheld, type StudentGrade } from './gradebook';
import { CONTROL_CHARACTERS, reportedText, scoreText } from './reports';

const DIGEST_DIGITS = 8;

/** These match a comment without its white space. A reference has the digests of the graded work and of the text. */
const REFERENCE = /\[Ringsideref\.([\da-f]+)-([\da-f]+)\]/;
const TOTAL = /^([\d.]+)of([\d.]+)points?\./;
const LEGACY_PREFIX = 'Ringside:';
const LEGACY_REFERENCE = /\[ref\.[\da-f]+\]/;

/** HTML's own signs, and those that would start a formula if a spreadsheet split the comment at a comma or semicolon. */
const UNSAFE_SIGNS = /[&<>]|(?<=[&<>,;][\s"=+\-@＝＋－＠]*)[=+\-@＝＋－＠]/g;

/** Moodle's editor and export change the white space, and other programs may decompose accents. */
const withoutSpace = (text: string): string => text.replace(CONTROL_CHARACTERS, '').replace(/\s/g, '').normalize();

const digestOf = (text: string): string => textDigest(withoutSpace(text)).slice(0, DIGEST_DIGITS);

const gradingDigest = ({ items }: StudentGrade): string =>
  digestOf(
    items
      .map(({ key, workHash = '', points, maxPoints }) => `${key},${workHash},${points},${maxPoints}`)
      .sort()
      .join(),
  );

/** Moodle exports a comment as plain text, but imports it as HTML. */
export const commentHtml = (text: string): string =>
  text
    .split(/\r\n?|\n/)
    .map((line) => line.replace(UNSAFE_SIGNS, (sign) => `&#${sign.charCodeAt(0)};`))
    .join(' <br>');

/** Reverses `commentHtml`, for a sheet that Ringside has filled in and that has not been through Moodle. */
export const commentText = (html: string): string =>
  html.replace(/ ?<br>/g, '\n').replace(/&#(\d+);/g, (_, code) => String.fromCharCode(Number(code)));

function itemLine(grade: ItemGrade, item: Item | undefined): string {
  const { status, reason, comment = reason, marked, reported } = grade;
  const parts = [scoreText(grade)];

  if (isWithheld(item, marked) && marked?.counted !== undefined) parts.push('The answers are withheld.');
  else if (status !== 'solved') parts.push(comment);
  if (reported?.reason) parts.push(`You wrote: “${reported.reason}”`);
  else if (reported?.reason === '') parts.push('You gave no reason.');

  // A student's text must not pose as the reference.
  const line = parts.join(' ').replace(CONTROL_CHARACTERS, ' ');
  return REFERENCE.test(withoutSpace(line)) ? line.replaceAll('[', '(') : line;
}

/** Returns the total, one line for each item, and a reference. That is visible, because Moodle exports no tags. */
export function feedbackText(assignment: Assignment, student: StudentGrade): string {
  const maximum = sumPoints(assignment.items);
  const total = `${student.points} of ${maximum} ${maximum === 1 ? 'point' : 'points'}.`;
  const body = [total, ...student.items.map((grade, i) => itemLine(grade, assignment.items[i]))].join('\n');
  return `${body}\n[Ringside ref. ${gradingDigest(student)}-${digestOf(body)}]`;
}

export interface PreviousGrading {
  /** `both` means that the teacher has edited Ringside's comment, or may have. */
  readonly author: 'nobody' | 'Ringside' | 'teacher' | 'both';
  /** Whether the comment shows that the work and its points are as before. */
  readonly isSame: boolean;
  /** The total that the comment states. */
  readonly total?: { readonly points: number; readonly maxPoints: number } | undefined;
}

export function readComment(comment: string, student: StudentGrade): PreviousGrading {
  if (comment === '') return { author: 'nobody', isSame: false };

  const asText = readPlainComment(withoutSpace(comment), student);
  return asText.author === 'Ringside' ? asText : readPlainComment(withoutSpace(commentText(comment)), student);
}

function readPlainComment(text: string, student: StudentGrade): PreviousGrading {
  const reference = REFERENCE.exec(text);
  if (reference === null) return readLegacyComment(text, student);

  const body = text.slice(0, reference.index);
  const isUnedited = text === body + reference[0] && digestOf(body) === reference[2];
  const [, points, maxPoints] = TOTAL.exec(body) ?? [];
  return {
    author: isUnedited ? 'Ringside' : 'both',
    isSame: reference[1] === gradingDigest(student),
    total: points === undefined ? undefined : { points: Number(points), maxPoints: Number(maxPoints) },
  };
}

/** The comments of earlier releases do not identify the work, so only their points for each item can be compared. */
function readLegacyComment(text: string, { items }: StudentGrade): PreviousGrading {
  if (!text.includes(LEGACY_PREFIX) && !LEGACY_REFERENCE.test(text)) return { author: 'teacher', isSame: false };

  // The first releases wrote no checksum, so their comment is known to be unedited only if this work would get the same.
  const withReason = (item: ItemGrade): string =>
    scoreText(item) + (item.reported?.reason === undefined ? '' : reportedText(item));
  const unchecked = [scoreText, withReason].map((textOf) => withoutSpace(LEGACY_PREFIX + items.map(textOf).join('')));
  const body = text.slice(0, text.lastIndexOf('['));
  const author = [`${body}[ref.${digestOf(body)}]`, ...unchecked].includes(text) ? 'Ringside' : 'both';

  const scores: { points: number; maxPoints: number }[] = [];
  let rest = text;
  for (const { title } of items) {
    const label = withoutSpace(`${title}:`);
    rest = rest.split(label).slice(1).join(label);
    const [, points, maxPoints] = /^(\d+(?:\.\d+)?)of(\d+(?:\.\d+)?)\./.exec(rest) ?? [];
    if (points === undefined) return { author, isSame: false };
    scores.push({ points: Number(points), maxPoints: Number(maxPoints) });
  }

  const isSame = items.every(
    ({ points, maxPoints }, i) => points === scores[i]?.points && maxPoints === scores[i]?.maxPoints,
  );
  const maxPoints = roundPoints(scores.reduce((sum, score) => sum + score.maxPoints, 0));
  return { author, isSame, total: { points: sumPoints(scores), maxPoints } };
}
