// Parses a grade sheet exported by Canvas or Moodle. Cells keep their positions in the text, which CSV libraries do not
// report, so that a grade can be replaced without rewriting anything else.
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { type DecodeOptions, decodeText } from '#base/text/decode-text.ts';
import { isZip } from '#base/zip-entries.ts';
import { normalizeStudentId } from '../assignments/student-id';
import type { Participant } from './participant';

export interface Cell {
  /** The cell's text, unquoted and trimmed. */
  readonly value: string;
  readonly start: number;
  readonly end: number;
}

export type Row = readonly Cell[];

export interface SheetStudent {
  readonly cells: Row;
  /** The student's account number in Canvas or Moodle. Like `name` and `group`, it is '' if the sheet lacks it. */
  readonly account: string;
  readonly name: string;
  readonly group: string;
  /** Normalized ids that the student may have typed. */
  readonly ids: readonly string[];
  /** Whether one of them is not just an email address. */
  readonly hasStudentId: boolean;
  readonly label: string;
  /** Whether Moodle's worksheet shows that the student has uploaded work but not submitted it. */
  readonly isDraft: boolean;
  readonly isLate: boolean;
}

export interface Sheet {
  readonly text: string;
  readonly separator: string;
  readonly headings: readonly string[];
  /** The rows below the header. */
  readonly rows: readonly Row[];
  readonly students: readonly SheetStudent[];
  /** The system whose account ids are in the rows. Undefined for a Moodle gradebook export, which has no such ids. */
  readonly lms: Participant['lms'] | undefined;
}

const MAX_SHEET_MIB = 16;
/** Columns that may contain the id that a student typed. */
const STUDENT_ID_HEADING = /^(SIS (User|Login) ID|Integration ID|ID number|Email address|Username)$/i;
const NAME_HEADING = /^(Student|(Full|First|Last) ?name|Surname)$/i;
/** Matches several languages, because Moodle translates the headings of a worksheet. */
const GROUP_HEADING = /^(Group|Groupe|Groep|Grupp[eo]?|Grup[ao]|Ryhmä|Skupina|Группа|グループ|小组)$/i;
/** Matches the start of Moodle's status “Draft (not submitted)” in several languages. */
const DRAFT_STATUS =
  /^(Draft|Entwurf|Brouillon|Borrador|Bozza|Rascunho|Kladwerk|Juodraštis|Черновик|مسودة|下書き|草稿) ?[(（]/i;
/** Matches the start of “Submitted for grading” in the same languages. */
const SUBMITTED_STATUS =
  /^(Submitted for|Zur Bewertung abgegeben|Remis pour|Enviado para (calificar|avaliação)|Submetido para|Consegnato per|Ingestuurd om|Pateikta vertinimui|Отправлено для|مسلمة للتقييم|評定のために提出|已提交)/i;
/** Matches a status such as “Submitted for grading - 1 hour late”, also in German, Dutch and Portuguese. */
const LATE_STATUS = / - '?\d[^-]* (late|später|zu spät|laat|atrasado)( -|$)/i;
/** The English headings of a worksheet, apart from the status and those above. */
const OTHER_HEADING = /^(Identifier|(Maximum )?Grade.*|Last modified.*|Feedback comments)$/i;
/** Matches Moodle's identifier `Participant 123` in any language. */
const MOODLE_IDENTIFIER = /^\p{L}\D*(\d+)$/u;

export const sheetError = (why: string): LabError =>
  new LabError('bad-sheet', `The grade sheet cannot be filled in: ${why}.`);

/** Parses a Canvas or Moodle grade sheet. Throws LabError `bad-sheet` or `bad-encoding`. */
export function parseSheet(bytes: Uint8Array, options: DecodeOptions = {}): Sheet {
  checkSheetSize(bytes.length);
  const text = decodeSheet(bytes, options);
  if (text.trim() === '') throw sheetError('it is empty. Export it again');
  const start = text.slice(0, 4000).replace(/"[^"]*"/g, '');
  const separator = [',', ';', '\t'].reduce((best, next) =>
    start.split(next).length > start.split(best).length ? next : best,
  );
  const rows = splitRows(text, separator).filter((row) => row.filter(({ value }) => value !== '').length > 1);
  for (const [i, header] of rows.slice(0, 10).entries()) {
    const headings = header.map(({ value }) => value);
    const findColumn = (pattern: RegExp): number => headings.findIndex((heading) => pattern.test(heading));
    const sheet = { text, separator, headings, rows: rows.slice(i + 1) };
    const studentRows = (idColumn: number, nameColumn = -1) =>
      sheet.rows.flatMap((row) => readStudentRow(row, headings, idColumn, nameColumn) ?? []);
    if (findColumn(/^(Student|LastName)$/i) >= 0 && findColumn(/^ID$/i) >= 0)
      return { ...sheet, lms: 'Canvas', students: studentRows(findColumn(/^ID$/i)) };
    const isTranslated =
      i === 0 &&
      findColumn(STUDENT_ID_HEADING) < 0 &&
      sheet.rows.length > 0 &&
      sheet.rows.every(([first]) => MOODLE_IDENTIFIER.test(first?.value ?? ''));
    if (findColumn(/^Identifier$/i) >= 0)
      return { ...sheet, lms: 'Moodle', students: studentRows(findColumn(/^Identifier$/i)) };
    if (isTranslated) {
      // With anonymous marking, the status takes the place of the name.
      const hasNames = !sheet.rows.some(([, second]) => SUBMITTED_STATUS.test(second?.value ?? ''));
      return { ...sheet, lms: 'Moodle', students: studentRows(0, hasNames ? 1 : -1) };
    }
    if (findColumn(STUDENT_ID_HEADING) >= 0) return { ...sheet, lms: undefined, students: studentRows(-1) };
  }
  throw sheetError(
    'it has neither the Student and ID columns of Canvas nor the Identifier or ID number column of Moodle',
  );
}

/** Turns `101.0` back into `101`. Data tools add the decimals when a numeric column has empty cells. */
const stripZeroDecimals = (id: string): string => id.replace(/^(\d+)[.,]0+$/, '$1');

/** Reads a student from a row. Returns undefined for a row without an account, such as Canvas's `Points Possible`. */
function readStudentRow(
  cells: Row,
  headings: readonly string[],
  idColumn: number,
  nameColumn: number,
): SheetStudent | undefined {
  const cellsUnder = (heading: RegExp) =>
    cells.flatMap(({ value }, i) => (value !== '' && heading.test(headings[i] ?? '') ? value : []));
  const identifier = cells[idColumn]?.value ?? '';
  if (idColumn >= 0 && identifier === '') return undefined;
  const ids = cellsUnder(STUDENT_ID_HEADING);
  const name = cells[nameColumn]?.value ?? cellsUnder(NAME_HEADING).join(' ');
  const statuses = headings.includes('Status') ? cellsUnder(/^Status$/) : cells.map(({ value }) => value);
  return {
    cells,
    account: stripZeroDecimals(identifier).replace(MOODLE_IDENTIFIER, '$1'),
    name,
    group: cellsUnder(GROUP_HEADING)[0] ?? '',
    ids: ids.flatMap((id) => [stripZeroDecimals(id), id.replace(/@.*/, '')].map(normalizeStudentId)),
    hasStudentId: ids.some((id) => !id.includes('@')),
    label: `${name} (${identifier || (ids[0] ?? 'no id')})`.trim(),
    isDraft: statuses.some((status) => DRAFT_STATUS.test(status)),
    isLate: statuses.some((status) => LATE_STATUS.test(status)),
  };
}

/** Whether the sheet is a Moodle worksheet in a language whose drafts are not recognised. */
export function hasUnknownStatuses({ lms, headings, students }: Sheet): boolean {
  const known = [STUDENT_ID_HEADING, NAME_HEADING, GROUP_HEADING, OTHER_HEADING];
  const mayHaveStatus = headings.some((heading) => !known.some((pattern) => pattern.test(heading)));
  const isRecognised = ({ isDraft, cells }: SheetStudent): boolean =>
    isDraft || cells.some(({ value }) => SUBMITTED_STATUS.test(value));
  return lms === 'Moodle' && mayHaveStatus && !students.some(isRecognised);
}

export function checkSheetSize(sizeBytes: number): void {
  if (sizeBytes > MAX_SHEET_MIB * 1024 * 1024) throw sheetError(`it is larger than ${MAX_SHEET_MIB} MiB`);
}

/** Keeps UTF-8's byte-order mark. Adds one to a sheet in a chosen encoding, so that Excel reads the output as UTF-8. */
function decodeSheet(bytes: Uint8Array, options: DecodeOptions): string {
  if (isZip(bytes)) throw sheetError('it is a workbook or a zip. Export it as CSV');

  const needsMark = (bytes[0] === 0xef && bytes[1] === 0xbb) || options.encoding !== undefined;
  try {
    return (needsMark ? '\ufeff' : '') + decodeText(bytes, options);
  } catch (thrown) {
    const message = `The grade sheet cannot be read: ${thrownMessage(thrown)}. In Excel, the file type is “CSV UTF-8”.`;
    throw new LabError('bad-encoding', message, { cause: thrown });
  }
}

function splitRows(text: string, separator: string): readonly Row[] {
  const field = new RegExp(
    `( *"([^"]*(?:""[^"]*)*)" *|(?! *")[^${separator}\\r\\n]*)(${separator}|\\r\\n?|\\n|$)`,
    'y',
  );
  field.lastIndex = text.startsWith('\ufeff') ? 1 : 0;
  const rows: Cell[][] = [[]];
  for (;;) {
    const start = field.lastIndex;
    const [, raw, quoted, terminator] = field.exec(text) ?? [];
    if (raw === undefined)
      throw sheetError(`line ${text.slice(0, start).split('\n').length} has a misplaced quotation mark`);
    rows.at(-1)?.push({ value: (quoted?.replaceAll('""', '"') ?? raw).trim(), start, end: start + raw.length });
    if (terminator === '') return rows;
    if (terminator !== separator) rows.push([]);
  }
}

interface SheetEdit {
  readonly values: ReadonlyMap<Cell, string>;
  readonly omitted: readonly Row[];
  /** The indexes of the columns to keep. Undefined keeps all. */
  readonly columns: readonly number[] | undefined;
}

/** Returns the sheet's text with new `values`, and without the rows `omitted`. Other cells stay as they were written. */
export function editSheet({ text, separator }: Sheet, { values, omitted, columns }: SheetEdit): string {
  const quoted = (value: string): string =>
    value.includes(separator) || /["\s]/.test(value) ? `"${value.replaceAll('"', '""')}"` : value;
  const edited = new Map([...values].map(([{ start }, value]) => [start, quoted(value)]));
  const omittedStarts = new Set(omitted.map(([first]) => first?.start));

  // `Sheet.rows` lacks the header and nearly empty rows, such as Canvas's posting policies.
  const rows = splitRows(text, separator);
  const lines = rows.map((row, i) => {
    if (omittedStarts.has(row[0]?.start)) return '';

    const kept = row.filter((_, column) => columns?.includes(column) ?? true);
    const cells = kept.map(({ start, end }) => edited.get(start) ?? text.slice(start, end));
    const lineEnd = text.slice(row.at(-1)?.end, rows[i + 1]?.[0]?.start);
    return cells.join(separator) + lineEnd;
  });
  const byteOrderMark = text.slice(0, rows[0]?.[0]?.start);
  return byteOrderMark + lines.join('');
}
