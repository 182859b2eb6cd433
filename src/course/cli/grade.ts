// The `grade` subcommand: replays students' work and writes the grades as CSV.

import { LabError } from '#base/lab-error.ts';
import { formatOf } from '#base/text/parse-file.ts';
import { readBytes, readText } from '#simulator/cli/files.ts';
import { type FileKind, filesMatching, type OutputFile, OutputFiles, tablesLike } from '#simulator/cli/output-files.ts';
import type { OptionsOf } from '#simulator/cli/shared-options.ts';
import { stripControlCharacters } from '#simulator/cli/terminal.ts';
import { reportCsv } from '#simulator/interop/exporters/report-csv.ts';
import type { Assignment } from '../assignments/assignment';
import { parseAssignment } from '../assignments/assignment-file';
import { gradebookToShow } from '../gradebook/anonymity';
import { answersText } from '../gradebook/answers-report';
import { differenceText, fillSheet, findGradeColumn, parseMaximum, statesMaximum } from '../gradebook/fill-sheet';
import { type Gradebook, gradeClass, studentLabel } from '../gradebook/gradebook';
import { classSummary, filesCsv, gradesCsv } from '../gradebook/reports';
import { buildRoster } from '../gradebook/roster';
import { parseSheet, type Sheet, sheetError } from '../gradebook/sheet';
import type { JobRunner } from '../grading/grading-job';
import { gradeSubmissions, type Submission, type Verdict } from '../grading/verdicts';
import type { gradeCommand } from './command-options';
import { readUploads } from './grade-input';
import { threadPool } from './grade-threads';
import { gradeForGradescope } from './gradescope';

const COLUMNS: Readonly<Record<keyof Verdict, string>> = {
  file: 'file',
  student: 'student',
  exercise: 'exercise',
  changed: 'changed by the link',
  verdict: 'verdict',
  held: 'held',
  commands: 'commands',
  par: 'par',
  equalTo: 'equal to',
  reason: 'reason',
};

const ASSIGNMENT_OPTIONS = ['sheet', 'column', 'files', 'answers', 'gradescope'] as const;
const OUTPUT_OPTIONS = ['sheet', 'save', 'files', 'answers'] as const;
const NEEDS_ASSIGNMENT = 'It is a submission for an assignment. Grade it with --assignment and the teacher’s file.';

const ANSWER_FILES = filesMatching('a report of answers', /^Assignment: .*\n\n(Student:|Written reasons) /);

/** The command chooses this file's name, so it cannot ask for another. Whatever is there is kept. */
const FILLED_SHEETS: FileKind = { name: 'a grade sheet', matches: () => true, ifDifferent: 'rename' };

/** A teacher may have corrected a grade in such a table. */
const gradeTables = (name: string, sample: string): FileKind => ({
  ...tablesLike(name, sample),
  ifDifferent: 'rename',
});

const SEPARATORS = new Map(Object.entries({ comma: ',', semicolon: ';', tab: '\t' }));

type Options = OptionsOf<typeof gradeCommand>;

interface Arguments {
  readonly positionals: readonly string[];
  readonly values: Options & { readonly separator: string };
}

export async function run(positionals: readonly string[], given: Options, createPool = threadPool): Promise<void> {
  const { separator = given.decimalComma ? ';' : ',' } = given;
  const values = { ...given, separator: SEPARATORS.get(separator.toLowerCase()) ?? separator };
  const parsed = { positionals, values };

  if (positionals.length === 0 && values.gradescope === undefined)
    throw new LabError('usage', 'Name the files, folders or zips to grade. Add --help to see the options.');
  if (![...SEPARATORS.values()].includes(values.separator))
    throw new LabError('usage', '--separator takes a comma, a semicolon or a tab.');
  if (values.maximum !== undefined && parseMaximum(values.maximum) === undefined)
    throw new LabError('usage', '--maximum takes a positive number, such as 100.');
  if (values.sheet === undefined && (values.maximum ?? values.replaceGrades) !== undefined)
    throw new LabError('usage', '--maximum and --replace-grades require --sheet.');
  const hasOtherFiles = positionals.length > 0 || OUTPUT_OPTIONS.some((name) => values[name] !== undefined);
  if (values.gradescope !== undefined && hasOtherFiles)
    throw new LabError(
      'usage',
      '--gradescope reads only its folder, and writes only results.json. Omit other submissions, --sheet, --save, --files and --answers.',
    );

  const pool = createPool(values.jobs, values.timeout);
  if (values.assignment === undefined) {
    const option = ASSIGNMENT_OPTIONS.find((name) => values[name] !== undefined);
    if (option !== undefined) throw new LabError('usage', `--${option} requires --assignment.`);
    return gradeResults(parsed, pool);
  }
  const assignment = parseAssignment(await readText(values.assignment));
  if (values.gradescope === undefined) return gradeAssignment(assignment, parsed, pool);
  const limits = { timeoutSeconds: values.timeout, deadlineSeconds: values.deadline };
  return gradeForGradescope(assignment, values.gradescope, limits);
}

const printError = (line: string): void => console.error(stripControlCharacters(line));

async function writeTable(table: string, output: OutputFile | undefined): Promise<void> {
  if (output === undefined) process.stdout.write(process.stdout.isTTY ? stripControlCharacters(table) : table);
  else await output.write(`\ufeff${table}`); // without a BOM, spreadsheets guess the wrong encoding
}

/** Grades exercise result files that belong to no assignment, one table row per file. */
async function gradeResults({ positionals, values }: Arguments, pool: JobRunner): Promise<void> {
  const kind = gradeTables('a table of results', Object.values(COLUMNS).join());
  const output = await new OutputFiles(positionals).reserveIfGiven(values.save, kind);

  const files: Submission[] = [];
  for (const { path, text, participant } of await readUploads(positionals, values)) {
    if (typeof text === 'string')
      files.push({ file: path, text: formatOf(text) === 'submission' ? { problem: NEEDS_ASSIGNMENT } : text });
    else if (text.isUnrelated && participant === undefined && !positionals.includes(path))
      printError(`ignored: ${path}: ${text.problem}`);
    else files.push({ file: path, text });
  }
  if (files.length === 0) throw new LabError('usage', `No results found in ${positionals.join(', ')}.`);
  const verdicts = await gradeSubmissions(files, pool);
  const table = reportCsv(verdicts, { columns: COLUMNS, delimiter: values.separator });
  await writeTable(table, output);
  if (verdicts.some(({ exercise }) => exercise !== '')) return;
  printError(`No file could be graded. ${verdicts[0]?.file}: ${verdicts[0]?.reason}`);
  process.exitCode = 1;
}

async function gradeAssignment(
  assignment: Assignment,
  { positionals, values }: Arguments,
  pool: JobRunner,
): Promise<void> {
  // Check the sheet and the outputs first, so that a mistake is reported before the slow replays.
  const files = new OutputFiles([...positionals, values.assignment, values.sheet]);
  const target = values.sheet === undefined ? undefined : await openSheet(values.sheet, assignment, values, files);
  const empty = { assignment, students: [], files: [] };
  const gradesFile = await files.reserveIfGiven(values.save, gradeTables('a table of grades', gradesCsv(empty)));
  const filesFile = await files.reserveIfGiven(values.files, tablesLike('a table of files', filesCsv(empty)));
  const answersFile = await files.reserveIfGiven(values.answers, ANSWER_FILES);

  const roster = buildRoster(assignment, await readUploads(positionals, values));
  const graded = await gradeClass(assignment, roster, pool, values.allSeeds);
  const gradebook = gradebookToShow(graded, target?.sheet);

  await writeTable(gradesCsv(gradebook, values.separator, values.decimalComma ? ',' : '.'), gradesFile);
  if (filesFile !== undefined) await writeTable(filesCsv(gradebook, values.separator), filesFile);
  await answersFile?.write(answersText(gradebook));
  printGradingSummary(gradebook);
  if (target !== undefined) await writeSheet(target, graded, values);
}

/** A grade sheet, its column for this assignment, and the file for the filled-in copy. */
interface SheetTarget {
  readonly sheet: Sheet;
  readonly column: number;
  readonly path: string;
  readonly output: OutputFile;
}

async function openSheet(
  source: string,
  { title }: Assignment,
  values: Options,
  files: OutputFiles,
): Promise<SheetTarget> {
  const sheet = parseSheet(await readBytes(source), { encoding: values.encoding, option: '--encoding' });
  const column = findGradeColumn(sheet, title, values.column);

  const path = `${source.replace(/\.csv$/i, '')}-graded.csv`;
  return { sheet, column, path, output: await files.reserve(path, FILLED_SHEETS) };
}

async function writeSheet(
  { sheet, column, path, output }: SheetTarget,
  graded: Gradebook,
  values: Options,
): Promise<void> {
  const maximum = parseMaximum(values.maximum ?? '');
  const keepsGrade = values.replaceGrades ? undefined : () => true;
  const { text, filled, unchanged, differences, notes } = fillSheet(sheet, column, graded, { maximum, keepsGrade });

  const isStated = statesMaximum(sheet, column);
  if (filled + unchanged > 0 && !isStated && maximum === undefined)
    throw sheetError(
      'it states no maximum grade. Give the one on your course site with --maximum (Moodle’s default is 100)',
    );

  for (const note of [...notes, ...differences.map(differenceText)]) printError(note);
  if (differences.some(({ isKept }) => isKept))
    printError(
      'To replace a grade that was kept, choose it on the grading page, or enter the computed grade on your course site. The next grading then updates its feedback.',
    );
  if (keepsGrade !== undefined && differences.some(({ cause }) => cause !== 'adjusted'))
    printError('--replace-grades replaces every grade that the sheet’s comment does not show to be yours.');
  if (filled + unchanged === 0) throw sheetError('no row gets a grade, for the reasons above');

  // The file is written even without a change, so that an earlier run's cannot be uploaded by mistake.
  await output.write(text);
  if (filled === 0) printError('Nothing to change, so you need not upload the sheet.');
  else printError(`Filled in ${filled} of ${sheet.students.length} rows: ${path}`);
  if (isStated && maximum !== undefined) printError('--maximum was not used, because the sheet states its own.');
}

function printGradingSummary(gradebook: Gradebook): void {
  const { files, students } = gradebook;
  const skipped = files.filter(({ status }) => status !== 'graded');
  printError(`Graded ${files.length - skipped.length} of ${files.length} files.`);
  for (const { path, status, note } of skipped) printError(`${status}: ${path}: ${note}`);
  for (const student of students) {
    if (student.points === undefined) printError(`needs review: ${studentLabel(student)}`);
    if (student.flags.length > 0) printError(`flagged: ${studentLabel(student)}: ${student.flags.join(' ')}`);
  }
  for (const { title, text } of classSummary(gradebook)) printError(`${title}: ${text}`);
}
