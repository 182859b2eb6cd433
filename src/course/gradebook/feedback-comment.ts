// The comment that a student reads in Moodle. It has two parts: the teacher's remark, and then Ringside's block.

import { textDigest } from '#base/sha256.ts';
import { showsAnswersAfter } from '../assignments/assigned-problem';
import { type Assignment, type Item, roundPoints, sumPoints } from '../assignments/assignment';
import type { ItemGrade, StudentGrade } from './gradebook';
import { CONTROL_CHARACTERS, reportedText, scoreText } from './reports';

const DIGEST_DIGITS = 8;

/** A reference ends a block. It has the digests of the graded work and of the block's text. */
const REFERENCE = /\[\s*Ringside\s*ref\.\s*(?<work>[\da-f]+)-\s*(?<digest>[\da-f]+)\s*\]/;
const TOTAL = /(\d{1,6}(?:\.\d\d?)?)\s*of\s*(\d{1,6}(?:\.\d\d?)?)\s*points?\./;
const LEGACY_PREFIX = /Ringside:/;
const LEGACY_REFERENCE = /\[\s*ref\.\s*(?<digest>[\da-f]+)\s*\]/;
/** Release 10f0e110 put its block first, and the comment that it found after this label. */
const NESTING_LABEL = /Earlier\s+comment:\s*/;

/** The formats of a block that has a reference, newest first. */
const BLOCK_FORMATS = [
  { start: TOTAL, reference: REFERENCE },
  { start: LEGACY_PREFIX, reference: LEGACY_REFERENCE },
];

/** HTML's own signs, and those that would start a formula, also if a spreadsheet splits at a comma or semicolon. */
const UNSAFE_SIGNS = /[&<>]|(?<=(?:^|[&<>,;])[\s"=+\-@＝＋－＠]*)[=+\-@＝＋－＠]/g;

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
const commentHtml = (text: string): string =>
  text
    .split(/\r\n?|\n/)
    .map((line) => line.replace(UNSAFE_SIGNS, (sign) => `&#${sign.charCodeAt(0)};`))
    .join(' <br>');

/** Reverses `commentHtml`, for a sheet that Ringside has filled in and that has not been through Moodle. */
export const commentText = (html: string): string =>
  html.replace(/ ?<br>/g, '\n').replace(/&#(\d+);/g, (_, code) => String.fromCharCode(Number(code)));

/** Students can hand in again after they see a comment, so it must not reveal an answer that the page withholds. */
const isWithheld = (item: Item | undefined, marked: ItemGrade['marked']): boolean =>
  item?.kind === 'problem' &&
  marked?.counted !== undefined &&
  !showsAnswersAfter(item, marked.tryCount - 1, marked.score);

function itemLine(grade: ItemGrade, item: Item | undefined): string {
  const { status, reason, comment = reason, marked, reported } = grade;
  const parts = [scoreText(grade)];

  if (isWithheld(item, marked)) parts.push('The answers are withheld.');
  else if (status !== 'solved') parts.push(comment);
  if (reported?.reason) parts.push(`You wrote: “${reported.reason}”`);
  else if (reported?.reason === '') parts.push('You gave no reason.');

  // A student's text must not pose as the reference.
  const line = parts.join(' ').replace(CONTROL_CHARACTERS, ' ');
  return REFERENCE.test(withoutSpace(line)) ? line.replaceAll('[', '(') : line;
}

/** Returns the total, one line for each item, and a reference. That is visible, because Moodle exports no tags. */
function blockText(assignment: Assignment, student: StudentGrade): string {
  const maximum = sumPoints(assignment.items);
  const total = `${student.points} of ${maximum} ${maximum === 1 ? 'point' : 'points'}.`;
  const body = [total, ...student.items.map((grade, i) => itemLine(grade, assignment.items[i]))].join('\n');
  return `${body}\n[Ringside ref. ${gradingDigest(student)}-${digestOf(body)}]`;
}

interface Total {
  readonly points: number;
  readonly maxPoints: number;
}

/** What a comment in the sheet says about the previous grading. */
export interface PreviousGrading {
  /** The comment as plain text. */
  readonly text: string;
  /** All that the teacher wrote or may have written. That includes an edited block, but not its reference. */
  readonly remark: string;
  /** The state of the newest block. */
  readonly block: 'missing' | 'unedited' | 'edited';
  /** Whether that block shows that the work and its points are as before. */
  readonly isSame: boolean;
  /** The total that the block states, if that is known. */
  readonly total?: Total | undefined;
}

/** Returns the comment, as HTML, of a row that gets the computed grade. */
export function nextComment(previous: PreviousGrading, assignment: Assignment, student: StudentGrade): string {
  if (previous.block === 'edited' && previous.isSame) return commentHtml(previous.text);

  return commentHtml([previous.remark, blockText(assignment, student)].filter(Boolean).join('\n\n'));
}

export function readComment(comment: string, student: StudentGrade): PreviousGrading {
  const asText = readPlainComment(comment.normalize(), student);
  if (asText.block === 'unedited') return asText;

  const decoded = commentText(comment);
  const isHtml = /<br>\[(Ringside )?ref\./.test(comment) || commentHtml(decoded) === comment;
  return isHtml ? readPlainComment(decoded.normalize(), student) : asText;
}

/** A reference, and the text since the one before it. */
interface Section {
  /** The text that is not an unedited block. */
  readonly remark: string;
  readonly uneditedBlock: string | undefined;
  /** The digest of the graded work. The references of earlier releases have none. */
  readonly work: string | undefined;
}

/** Splits a text at the references of one format. `rest` follows the last of them. */
function splitAtReferences(text: string, { start, reference }: (typeof BLOCK_FORMATS)[number]) {
  const sections: Section[] = [];
  const withoutLabel = (part: string): string => (sections.length === 0 ? part : part.replace(NESTING_LABEL, ''));
  let rest = text;

  for (let match = reference.exec(rest); match !== null; match = reference.exec(rest)) {
    const { work, digest } = match.groups ?? {};
    const before = rest.slice(0, match.index);
    const starts = [...before.matchAll(new RegExp(`(?=${start.source})`, 'g'))].map(({ index }) => index);
    const at = starts.find((index) => digestOf(before.slice(index)) === digest);
    const uneditedBlock = at === undefined ? undefined : before.slice(at);

    sections.push({ remark: withoutLabel(before.slice(0, at)), uneditedBlock, work });
    rest = rest.slice(match.index + match[0].length);
  }
  return { sections, rest: withoutLabel(rest) };
}

/** Returns the text without its unedited blocks and its references, and the section of its first and newest block. */
function removeBlocks(text: string): { readonly remark: string; readonly newest: Section | undefined } {
  let remark = text;
  let newest: Section | undefined;

  for (const format of BLOCK_FORMATS) {
    const split = splitAtReferences(remark, format);
    remark = joinRemarks([...split.sections.map((section) => section.remark), split.rest]);
    newest ??= split.sections[0];
  }
  return { remark, newest };
}

const joinRemarks = (parts: readonly string[]): string =>
  parts
    .map((part) => part.trim())
    .filter(Boolean)
    .join('\n');

function readPlainComment(text: string, student: StudentGrade): PreviousGrading {
  const { remark, newest } = removeBlocks(text);
  if (newest === undefined) return readUncheckedComment(text, student);

  const { work, uneditedBlock } = newest;
  const block = uneditedBlock === undefined ? 'edited' : 'unedited';
  if (work === undefined) return { text, remark, block, ...compareScores(uneditedBlock ?? newest.remark, student) };

  const [, points, maxPoints] = TOTAL.exec(uneditedBlock ?? newest.remark) ?? [];
  const total = points === undefined ? undefined : { points: Number(points), maxPoints: Number(maxPoints) };
  return { text, remark, block, isSame: work === gradingDigest(student), total };
}

/** The first releases wrote no reference, so their block is known to be unedited only if this work would get the same. */
function readUncheckedComment(text: string, student: StudentGrade): PreviousGrading {
  const start = text.search(LEGACY_PREFIX);
  if (start < 0) return { text, remark: text.trim(), block: 'missing', isSame: false };

  const scores = compareScores(text.slice(start), student);
  const withReason = (item: ItemGrade): string =>
    scoreText(item) + (item.reported?.reason === undefined ? '' : reportedText(item));
  const after = [withReason, scoreText]
    .map((textOf) => textAfter(text.slice(start), LEGACY_PREFIX.source + student.items.map(textOf).join('')))
    .find((rest) => rest !== undefined && !rest.includes('(self-reported)'));
  if (after === undefined) return { text, remark: text.trim(), block: 'edited', ...scores };

  return { text, remark: joinRemarks([text.slice(0, start), after]), block: 'unedited', ...scores };
}

/** Returns what follows `prefix`, or undefined if the text does not begin with it. White space is ignored. */
function textAfter(text: string, prefix: string): string | undefined {
  let end = 0;
  for (const character of withoutSpace(prefix)) {
    const at = text.indexOf(character, end);
    if (at < 0 || withoutSpace(text.slice(end, at)) !== '') return undefined;
    end = at + character.length;
  }
  return text.slice(end);
}

/** The blocks of earlier releases do not identify the work, so only their points for each item can be compared. */
function compareScores(block: string, { items }: StudentGrade): Pick<PreviousGrading, 'isSame' | 'total'> {
  const scores: Total[] = [];
  let rest = withoutSpace(block);
  for (const { title } of items) {
    const label = withoutSpace(`${title}:`);
    rest = rest.split(label).slice(1).join(label);
    const [, points, maxPoints] = /^(\d+(?:\.\d+)?)of(\d+(?:\.\d+)?)\./.exec(rest) ?? [];
    if (points === undefined) return { isSame: false };
    scores.push({ points: Number(points), maxPoints: Number(maxPoints) });
  }

  const isSame = items.every(
    ({ points, maxPoints }, i) => points === scores[i]?.points && maxPoints === scores[i]?.maxPoints,
  );
  const maxPoints = roundPoints(scores.reduce((sum, score) => sum + score.maxPoints, 0));
  return { isSame, total: { points: sumPoints(scores), maxPoints } };
}
