// The `check-merge` subcommand: checks the merge function in a conflict file, or in a module given with `--module`.

import { isRecord } from '#base/collections.ts';
import { LabError } from '#base/lab-error.ts';
import { countOf } from '#base/text/count-of.ts';
import { type OutputFile, OutputFiles, RUN_FILES } from '#simulator/cli/output-files.ts';
import type { OptionsOf } from '#simulator/cli/shared-options.ts';
import {
  type ConflictExport,
  deletedLeavesText,
  deletesText,
  obstacleOf,
} from '#simulator/interop/data/database-export.ts';
import { isSearchable, parseMergeCheck } from '../conflicts/checker/check-input';
import { runMergeCheck, runOwnCheck } from '../conflicts/checker/check-merge';
import {
  type ConflictGroup,
  findOffers,
  groupVerdicts,
  type ListedVerdict,
  listSummary,
  listWarning,
  type Offer,
  TONE_MARKS,
} from '../conflicts/checker/conflict-list';
import { ownReportText, reportText } from '../conflicts/checker/report';
import { passes } from '../conflicts/checker/verdict';
import { absentPathsText, modelFor } from '../conflicts/model/declarations';
import type { ModelSpec } from '../conflicts/model/model-spec';
import type { checkMergeCommand } from './command-options';
import { conflictFileReader, readModelFile, rejectAddresses, scanWithProgress } from './conflict-source';
import { ModuleThread, requireModuleFile } from './merge-module';
import type { ModuleJob } from './module-jobs';

const EXIT_CODES = { passed: 0, counterexample: 1, inconclusive: 3 } as const;
const OWN_EXIT_CODES = { good: 0, bad: 1, warning: 3, neutral: 3 } as const;
const UNFINISHED_EXIT_CODE = 2;
const LOAD_SECONDS = 120;
const MAX_GROUPS = 30;

/** Rejects with LabError `bad-arguments` on bad input, or if a call exceeds the time limit or ends the thread. */
async function checkModule<Job extends ModuleJob>(path: string, timeoutSeconds: number, job: Job) {
  requireModuleFile(path);
  const thread = new ModuleThread({ path, timeoutSeconds, loadSeconds: LOAD_SECONDS });
  const reply = await thread.run(job);
  thread.close();

  if (reply.warning !== undefined) console.error(`Warning: ${reply.warning}`);
  if ('error' in reply) throw new LabError('bad-arguments', reply.error);
  return reply.value;
}

function listExitCode(verdicts: readonly ListedVerdict[], unfinished: string | undefined): number {
  if (unfinished !== undefined || verdicts.some(({ group }) => group === 'incomplete')) return UNFINISHED_EXIT_CODE;
  if (verdicts.some(({ tone }) => tone === 'bad')) return OWN_EXIT_CODES.bad;
  return verdicts.every(({ group }) => group === 'kept' || group === 'same change')
    ? OWN_EXIT_CODES.good
    : OWN_EXIT_CODES.warning;
}

/** Each group with its example, or with all of its documents. */
function groupLines(groups: readonly ConflictGroup[], all = false): readonly string[] {
  const shown = all ? groups : groups.slice(0, MAX_GROUPS);
  const lines = shown.flatMap(({ tone, title, documents }) => [
    `${TONE_MARKS[tone]} ${title}, ${documents.length.toLocaleString('en')}`,
    ...(all ? documents : documents.slice(0, 1)).map(({ key, text }) => `    ${key}  ${text}`),
  ]);
  return shown.length < groups.length ? [...lines, `${countOf(groups.length - shown.length, 'more group')}.`] : lines;
}

function offerLine({ question, path, types: [yes, no] }: Offer): string {
  const declaration = JSON.stringify({ fields: { [path]: yes } });
  return `${question} If so, declare that in a file for --model: ${declaration}${no ? ` If not, declare it a "${no}".` : ''}`;
}

/** Judges every conflict of a database or its export. Returns the exit code. */
async function checkList(exported: ConflictExport, module: string, options: Options): Promise<number> {
  const { conflicts, unfinished } = exported;
  const { call, signature, model, json, all } = options;
  const job = { kind: 'list', exportName: options.export, call, input: { conflicts, signature, model } } as const;
  const verdicts = await checkModule(module, options.timeout, job);
  const summary = listSummary(verdicts, model);
  const groups = groupVerdicts(verdicts);
  const possibleDeletes = exported.deletes?.keys ?? [];

  const [note] = conflicts.flatMap(({ notes }) => notes);
  if (note !== undefined) console.error(note);

  const warning = listWarning(verdicts) || undefined;
  const calls = [...new Set(verdicts.flatMap((verdict) => verdict.call ?? []))];
  const hasMore =
    possibleDeletes.length > 0 || groups.some(({ documents }, i) => documents.length > 1 || i >= MAX_GROUPS);
  const lines = [
    unfinished,
    summary,
    ...groupLines(groups, all),
    deletesText(exported),
    ...(all ? possibleDeletes.map((key) => `    ${key}`) : []),
    ...findOffers(verdicts, groups).map(offerLine),
    warning,
    ...calls.map((made) => `Called ${made}.`),
    hasMore && !all && 'To list every document, add --all.',
  ];
  // A document's id or field must not send control codes to the terminal.
  const text = lines.flatMap((line) => (line ? line.replace(/\p{Cc}/gu, ' ') : [])).join('\n');
  const listed = verdicts.map(({ outcomes, contested, complexity, absentPaths, ...verdict }) => verdict);
  console.log(
    json
      ? JSON.stringify({ summary, unfinished, warning, groups, conflicts: listed, possibleDeletes }, undefined, 2)
      : text,
  );
  return listExitCode(verdicts, unfinished);
}

type GivenOptions = OptionsOf<typeof checkMergeCommand>;

type Options = Omit<GivenOptions, 'model' | 'own'> & {
  readonly own?: boolean;
  readonly path: string;
  readonly model: ModelSpec | undefined;
  readonly output: OutputFile | undefined;
};

function rejectBadCombinations(path: string, values: GivenOptions): void {
  const rejectArguments = (message: string): never => {
    throw new LabError('bad-arguments', message);
  };
  const { module, call, signature, save, couchdb } = values;
  rejectAddresses([path]);
  if (couchdb === undefined && path === '') rejectArguments('Name one file to check.');
  if (couchdb !== undefined && (path !== '' || module === undefined || values.accept))
    rejectArguments('--couchdb needs --module, and takes neither a file nor --accept.');
  if (module === undefined && values.export !== undefined) rejectArguments('--export needs --module.');
  if (module !== undefined && save !== undefined)
    rejectArguments('--save needs mergeFunction, because nodes cannot load a module.');
  if (call !== undefined && (signature ?? values.export) !== undefined)
    rejectArguments('--call names the function and its arguments, so omit --export and --signature.');
  if (values.own && (values.accept || save !== undefined))
    rejectArguments('--own judges only your conflict, so omit --accept and --save.');
}

/** Checks the content of a conflict file. Returns the exit code. */
async function checkConflict(value: unknown, values: Options): Promise<number> {
  const { module, call, signature, model, save, page, timeout: timeoutSeconds } = values;
  const inputWith = (changes: object) =>
    isRecord(value)
      ? {
          ...value,
          ...(model && { model }),
          ...(signature !== undefined && { signature, call: undefined }),
          ...changes,
        }
      : value;
  const job = { exportName: values.export, call, page };
  if (values.own) {
    const input = inputWith({});
    const checking =
      module === undefined
        ? runOwnCheck(input, { call, page })
        : checkModule(module, timeoutSeconds, { ...job, kind: 'own', input });
    const report = await checking;
    console.log(values.json ? JSON.stringify(report, undefined, 2) : ownReportText(report, values.all));
    const { verdict } = report.own;
    return OWN_EXIT_CODES[passes(verdict) ? 'good' : verdict.tone];
  }

  const checkWith = (changes: object) =>
    module === undefined
      ? runMergeCheck(inputWith(changes), { call, page })
      : checkModule(module, timeoutSeconds, { ...job, kind: 'check', input: inputWith(changes) });
  const first = await checkWith({});
  const accepted = values.accept ? first.suggestion : undefined;
  const result = accepted === undefined ? first : await checkWith(accepted);
  const { text, ...report } = result;
  const excused = first.excusedBySuggestion.join('; ');
  const warning = excused && `The suggestion allows this in your own conflict: ${excused}. `;
  const acceptance = accepted === undefined ? '' : `\n${warning}Accepted the suggestion: ${JSON.stringify(accepted)}`;
  console.log(
    values.json
      ? JSON.stringify({ ...report, accepted }, undefined, 2)
      : (values.all ? reportText(report, true) : text) + acceptance,
  );
  const { runFile, replayObstacle = 'there is no counterexample' } = report.counterexample ?? {};
  if (runFile) await values.output?.write(runFile);
  else if (save !== undefined) console.error(`${save} was not saved: ${replayObstacle}.`);
  return EXIT_CODES[report.verdict];
}

async function checkExport(exported: ConflictExport, options: Options): Promise<number> {
  const { module, couchdb, path } = options;
  if (module === undefined)
    throw new LabError('bad-arguments', `${path} is a database’s export, so name your function’s file with --module.`);

  const [conflict, another] = exported.conflicts;
  if (conflict === undefined || another !== undefined || couchdb !== undefined)
    return checkList(exported, module, options);

  for (const note of [...conflict.notes, deletedLeavesText(conflict), deletesText(exported)])
    if (note !== '') console.error(note);
  const obstacle = obstacleOf(conflict);
  if (obstacle !== undefined) throw new LabError('bad-data', obstacle);

  const input = { base: conflict.base, siblings: conflict.siblings };
  const check = parseMergeCheck(input);
  const hasBase = check.base !== undefined;
  // Without a base, the search would invent conflicts from edits that nobody may have made.
  const own = options.own || !hasBase || !isSearchable(check);
  // The search rejects a path that its conflict lacks, but one model serves all kinds of document in a database.
  const model = own ? options.model : options.model && modelFor(check, options.model);
  const dropped = Object.keys(options.model?.fields ?? {}).filter((path) => !(path in (model?.fields ?? {})));
  if (dropped.length > 0) console.error(absentPathsText(dropped));
  const code = await checkConflict(input, { ...options, model, own });
  return code === OWN_EXIT_CODES.good && !hasBase ? OWN_EXIT_CODES.warning : code;
}

export async function run(file: string | undefined, given: GivenOptions): Promise<void> {
  const path = file ?? '';
  rejectBadCombinations(path, given);

  const output = await new OutputFiles([path, given.model]).reserveIfGiven(given.save, RUN_FILES);
  const options = { ...given, path, output, model: await readModelFile(given.model, given.encoding) };
  const { couchdb, module = '', encoding } = options;
  if (couchdb !== undefined) requireModuleFile(module);

  const source =
    couchdb === undefined ? await conflictFileReader(path, encoding)() : { exported: await scanWithProgress(couchdb) };
  process.exitCode = await ('file' in source
    ? checkConflict(source.file, options)
    : checkExport(source.exported, options));
}
