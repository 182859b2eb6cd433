// The result of a merge check, as data and as text.

import { groupBy } from '#base/collections.ts';
import { countOf } from '#base/text/count-of.ts';
import type { CallOutput } from '#simulator/sandbox/modules/load-modules.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { absentPathsText } from '../model/declarations';
import { locationText, valueText } from '../model/diff';
import type { EditedPlace } from '../model/edited-place';
import { type Conflict, type Field, textOf } from '../model/field';
import { sideName } from '../model/intended';
import { type ModelSpec, specText } from '../model/model-spec';
import { differenceText } from '../values/differences';
import { type BehaviourRow, isProblem } from './behaviour-table';
import type { Expectation } from './expected';
import type { Law } from './laws';
import { isLoss } from './observations';
import type { OwnCheck } from './own-check';
import { findingsAsGiven, findingText, type MergeOutcome } from './own-conflict';
import { isDoubtful } from './verdict';

export interface MergedConflict extends Conflict {
  readonly merged: OptionalJson;
  /** Why the merge failed, if it did. */
  readonly error: string | undefined;
  /** Each sibling's edits, and whether the result kept, combined or dropped them. */
  readonly places: readonly EditedPlace[];
}

export const outcomeOf = ({ merged, error }: MergedConflict): MergeOutcome =>
  error === undefined ? { value: merged } : { error };

export const outcomeOfRow = ({ outcomes, problem = '', conflict }: BehaviourRow): MergeOutcome =>
  outcomes.length === 0 ? { error: problem } : { value: conflict.merged };

export interface Finding extends MergedConflict {
  readonly law: Law;
  readonly message: string;
}

export interface Counterexample extends Finding {
  /** What the function logged in the sandbox while merging the first two siblings. */
  readonly logs: readonly string[];
  /**
   * A run file that reproduces the conflict on a cluster. Empty for a module, or if there is a `replayObstacle`.
   */
  readonly runFile: string;
  /** A link that opens `runFile`. Undefined if there is no run or the run is too long for a link. */
  readonly link: string | undefined;
  /** Why a cluster cannot run this code or store this data. */
  readonly replayObstacle?: string;
}

/** A model and signature that the checker suggests in place of the user's. */
export interface Suggestion {
  readonly model: ModelSpec;
  readonly signature?: string;
}

export interface MergeReport {
  readonly verdict: 'passed' | 'counterexample' | 'inconclusive';
  readonly call: { readonly name: string; readonly signature: string; readonly isDirect: boolean };
  /** The call that was made: the user's, or else the one that the debugger makes too. */
  readonly callText: string;
  /** The call that a cluster makes without `mergeCall`, if the input has no call and that is another one. */
  readonly callOnNodes: string | undefined;
  /** The comparison with the input's `expected`. If it `isDecisive`, the rest of the report is only observations. */
  readonly expected: (Expectation & { readonly isDecisive: boolean }) | undefined;
  /** For a module: a link that draws the user's conflict and its result. Undefined if it would be too long. */
  readonly conflictLink: string | undefined;
  /** The parameters that the function uses but did not get. */
  readonly omitted: readonly string[];
  /** The errors of the source's top-level statements that failed in the sandbox, and were skipped. */
  readonly skippedStatements: readonly string[];
  /** The calls of ignored imports while merging the user's own conflict. */
  readonly ignored: NonNullable<CallOutput['ignored']>;
  /** What happened to each edit of the user's own conflict, in both argument orders, and the debugger's verdict on it. */
  readonly own: Omit<OwnCheck, 'conflict' | 'results' | 'diverges' | 'expectation' | 'json' | 'places'> & {
    /** What the function returned for the siblings in their given order. Undefined if it failed, or for a deletion. */
    readonly result: OptionalJson;
    readonly hasResult: boolean;
    /** False if the database resolves this conflict without calling the function. */
    readonly isCalled: boolean;
  };
  /** False if the input has no data model, so that the checker guessed which situations can occur. */
  readonly hasModel: boolean;
  /** True if that result depends on the argument order, and nothing declares that the arguments have fixed roles. */
  readonly diverges: boolean;
  /** The user's own conflict, as given in the input. */
  readonly conflict: MergedConflict;
  /** What the function did with small changes to the user's data, losses first. Empty if the model has its own edits. */
  readonly table: readonly BehaviourRow[];
  /** The paths of the fields that the function sets itself, such as a time of saving. */
  readonly selfSet: readonly string[];
  /** If the verdict is inconclusive: what the user must specify to get a definite one. */
  readonly questions: readonly string[];
  /** If the verdict is inconclusive: a model or signature that fits the function's behaviour. */
  readonly suggestion: Suggestion | undefined;
  /** What the suggested model would allow in the user's own conflict, as clauses. */
  readonly excusedBySuggestion: readonly string[];
  /** One finding for each violated law, data loss first. */
  readonly violations: readonly Finding[];
  /**
   * The first violation. If the verdict is inconclusive, it depends on the inferred model and signature being right.
   */
  readonly counterexample: Counterexample | undefined;
  readonly model: readonly Pick<Field, 'path' | 'spec' | 'source'>[];
  readonly laws: readonly string[];
  /** The number of generated conflicts that passed. */
  readonly conflicts: number;
  /** How many of the passing conflicts included each situation, such as `decrement`. */
  readonly situations: Readonly<Record<string, number>>;
  readonly notChecked: readonly string[];
  /** The user's conflict, the verdict, the table and the details in at most 40 lines, as the command line prints them. */
  readonly text: string;
}

type Findings = Omit<MergeReport, 'text'>;

/** The part of a report that is about the user's own conflict. */
export type OwnReport = Pick<MergeReport, 'own' | 'expected' | 'diverges' | 'ignored' | 'callText'>;

/** A row as the report shows it. `members` are the table's rows that it stands for, the example first. */
export type ShownRow = BehaviourRow & { readonly members: readonly BehaviourRow[] };

/** The table without its notes, which get a line of their own, and with one row per behaviour unless `isFull`. */
export function tableRows({ table }: Pick<Findings, 'table'>, isFull = false): readonly ShownRow[] {
  const rows = table.filter(({ status }) => status !== 'note');
  const keyOf = (row: BehaviourRow) => {
    const { status, excuse } = (row.status === 'clash' && rows.find((one) => one.behaviour === row.behaviour)) || row;
    return isFull || row.behaviour === undefined ? rows.indexOf(row) : [row.behaviour, status, excuse].join();
  };
  return [...groupBy(rows, keyOf).values()].flatMap((members) => {
    const paths = [...new Set(members.flatMap((one) => one.paths.map(locationText)))].join(', ');
    const title = ({ status, behaviour }: BehaviourRow) =>
      `${paths}: ${status === 'failed' ? 'several edits' : behaviour}`;
    return members.slice(0, 1).map((row) => ({ ...row, members, title: members.length > 1 ? title(row) : row.title }));
  });
}

const isCallUncertain = ({ own }: Findings): boolean => own.verdict.kind === 'uncertain-call';

/** The checker's verdict, which also covers the conflicts that it invented. */
export function verdictHeadline(findings: Findings): string {
  const { verdict, conflicts, counterexample, call, expected, hasModel } = findings;
  if (expected?.isDecisive) return expected.headline;
  if (!hasModel) {
    if (verdict === 'passed') return `Passed: no violation in ${conflicts.toLocaleString('en')} invented conflicts.`;
    return verdict === 'inconclusive' ? 'Inconclusive.' : `Counterexample. ${counterexample?.message}.`;
  }

  const rows = tableRows(findings, true);
  const countRows = (status: BehaviourRow['status']) => rows.filter((row) => row.status === status).length;
  const share = (count: number) => `${count} of ${countOf(rows.length, 'situation')}`;
  const lost = countRows('lost');
  const intended = countRows('intended');
  if (verdict === 'passed')
    return `Passed: no violation in ${conflicts.toLocaleString('en')} conflicts under this model${intended > 0 ? `, which excuses a loss in ${share(intended)}` : ''}.`;
  const loss =
    lost > 0 &&
    !isCallUncertain(findings) &&
    `${/^[\w$.]+$/.test(call.name) && call.name !== 'default' ? call.name : 'The function'} ${rows[0]?.outcomes.includes('duplicated') ? 'duplicates or loses' : 'loses'} data in ${share(lost)}`;
  return verdict === 'inconclusive'
    ? `Inconclusive.${loss ? ` ${loss}.` : ''}`
    : `Counterexample. ${loss || counterexample?.message}.`;
}

/** The word for what happened to one side's edit. */
export const outcomeText = ({ outcomes, overruled }: BehaviourRow, side: number): string =>
  overruled[side] ? 'overruled' : (outcomes[side] ?? '');

export function rowRemark(row: BehaviourRow): string {
  const remarks = [row.isErratic && 'two devices end up different', statusRemark(row), row.sideEffect];
  return remarks.filter(Boolean).join('; ');
}

function statusRemark({ status, excuse, problem, outcomes }: BehaviourRow): string {
  if (status === 'clash') return excuse ?? 'one edit must lose';
  const failure = outcomes.length === 0 ? 'fails' : 'wrong result';
  if (excuse === undefined)
    return status === 'failed' ? `${failure}: ${problem}` : status === 'declined' ? 'left unresolved' : '';
  return `${outcomes.some(isLoss) ? '' : `${failure}; `}${status === 'intended' ? 'intended:' : 'intended only if'} ${excuse}`;
}

/** Names every loss that the suggestion would excuse, or that a pass excuses and `shown` lacks. One line per reason. */
export function excusedLines(findings: Findings, shown: readonly ShownRow[]): readonly string[] {
  const { verdict, suggestion, own } = findings;
  if (findings.expected?.isDecisive) return [];

  const isPass = verdict === 'passed';
  const rows = tableRows(findings).filter(
    (row) =>
      row.excuse !== undefined &&
      (isPass
        ? !shown.some(({ members }) => members[0] === row.members[0])
        : suggestion !== undefined && row.status !== 'intended'),
  );
  const lines = [...new Set(rows.map(({ excuse }) => excuse))].map((excuse) => {
    const losses = rows.filter((row) => row.excuse === excuse).map(({ title }) => title);
    return `${isPass ? 'Also excused' : 'The suggested model would allow'}: ${losses.join('; ')} (reason: ${excuse}).`;
  });
  const inOwn = isPass ? own.findings.map(findingText) : findings.excusedBySuggestion;
  const yours = `${isPass ? 'The model allows' : 'The suggested model would allow'} this in your own conflict: ${inOwn.join('; ')}.`;
  return inOwn.length > 0 ? [yours, ...lines] : lines;
}

export function ignoredCallsText(ignored: NonNullable<CallOutput['ignored']>): string {
  const calls = ignored.map(({ path, name }) => `${name === '' ? 'the default export' : `${name}()`} of ${path}`);
  return `Ignored imports were called, and did nothing: ${calls.join(', ')}.`;
}

export function noteLines(findings: Findings): readonly string[] {
  const { table, selfSet, model, skippedStatements, ignored, callText, callOnNodes } = findings;
  // A type that the user gave to such a field is still checked.
  const skipped = model.flatMap(({ path, spec }) =>
    selfSet.includes(path) && /version|ignore/.test(spec.type) ? path : [],
  );
  const records = [
    ...new Set(table.flatMap(({ status, paths }) => (status === 'note' ? paths.map(locationText) : []))),
  ];
  return [
    ...(callOnNodes === undefined || isCallUncertain(findings)
      ? []
      : [`In a cluster, set mergeCall to ${callText}. Without it, the nodes call ${callOnNodes}.`]),
    ...(ignored.length === 0 ? [] : [ignoredCallsText(ignored)]),
    ...(skippedStatements.length === 0 ? [] : [`Skipped while loading: ${skippedStatements.join('; ')}.`]),
    ...(records.length === 0
      ? []
      : [`Note: a new key in ${records.join(', ')} can be dropped, which matters only if the keys are not fixed.`]),
    ...(skipped.length === 0
      ? []
      : [`Not compared: ${skipped.map(locationText).join(', ')}, which the function sets itself.`]),
  ];
}

export const callLine = ({ call: { isDirect }, callText, omitted }: Findings): string =>
  `Called ${callText}, ${isDirect ? 'directly in Node' : 'in the sandbox'}${omitted.length > 0 ? `, without ${omitted.join(', ')}` : ''}.`;

export const otherViolationLines = ({ violations }: Findings): readonly string[] =>
  violations.slice(1).map(({ message }) => `Also: ${message}.`);

const isUserConflict = ({ conflict }: Findings, { base, siblings }: Conflict): boolean =>
  [base, ...siblings].map(textOf).join('\n') === [conflict.base, ...conflict.siblings].map(textOf).join('\n');

export function coverageLines({ laws, situations, notChecked, verdict, conflicts }: Findings): readonly string[] {
  if (verdict === 'counterexample' || conflicts === 0) return [`Checked: ${laws.join(', ')}.`];
  const exercised = Object.entries(situations)
    .sort(([, a], [, b]) => b - a)
    .map(([name, count]) => `${name} (${count})`);
  return [
    `Checked: ${laws.join(', ')}.`,
    `Exercised: ${exercised.join(', ') || 'nothing'}.`,
    ...(notChecked.length === 0 ? [] : [`Not checked: ${notChecked.join('; ')}.`]),
  ];
}

const MAX_LINES = 40;
const MAX_TITLE_WIDTH = 72;

/** Formats a conflict and its result. Long values are cut to the part that differs from the base. */
function exampleLines({ base, siblings, merged }: BehaviourRow['conflict'], remark = ''): readonly string[] {
  const edited = siblings.find((one) => textOf(one) !== textOf(base));
  const format = (value: OptionalJson, absent: string) =>
    value === undefined ? absent : valueText(value, textOf(value) === textOf(base) ? edited : base);
  return [
    ['base', format(base, '(none)')],
    ...siblings.slice(0, 3).map((one, i) => [sideName(i), format(one, '(deleted)')]),
    ['result', `${format(merged, '(none)')}${remark && `  ← ${remark}`}`],
  ].map(([name = '', text]) => `      ${name.padEnd(6)}  ${text}`);
}

function tableLines(rows: readonly BehaviourRow[], examples: number): readonly string[] {
  const width = Math.min(MAX_TITLE_WIDTH, Math.max(...rows.map(({ title }) => title.length)));
  const line = (title: string, local: string, remote: string, remark = '') =>
    `${title.padEnd(width + 2)}  ${local.padEnd(12)}  ${remote.padEnd(12)}  ${remark}`.trimEnd();
  const lines = rows.flatMap((row, i) => [
    line(`  ${row.title}`, outcomeText(row, 0), outcomeText(row, 1), rowRemark(row)),
    ...(i < examples && isProblem(row) ? exampleLines(row.conflict, row.status === 'lost' ? row.problem : '') : []),
  ]);
  return rows.length === 0 ? [] : ['', line('Also tried', 'Local edit', 'Remote edit'), ...lines];
}

/** Joins the lines beyond `limit` into the last one. */
const fold = (lines: readonly string[], limit: number): readonly string[] =>
  lines.length > limit ? [...lines.slice(0, limit - 1), lines.slice(limit - 1).join(' ')] : lines;

const FIXED_ROLES_ADVICE =
  'If the arguments are never swapped, add "waive": ["commutativity", "associativity"] to the conflict file’s "model".';

const COUNTER_ADVICE = 'To answer, give the field the type "counter" or "register" in the data model.';

/** Begins with the debugger's headline, which has the first finding or difference. */
function ownConflictLines({ own, expected, diverges }: OwnReport, limit: number): readonly string[] {
  const { verdict, result, hasResult, notes } = own;
  const line = (label: string, text: string) => `  ${label.padEnd(12)}  ${text}`;
  const found = expected
    ? expected.differences.map((one) => ['unexpected', differenceText(one)] as const)
    : findingsAsGiven(own).map(({ fate, text }) => [fate, text] as const);
  const others = [...(isDoubtful(verdict) ? [] : found), ...notes.map((text) => ['note', text] as const)].filter(
    ([, text]) => !verdict.text.includes(text),
  );

  const isSwappedShown = own.divergence !== undefined || own.findings.some(({ order }) => order === 'swapped');
  return [
    verdict.text,
    ...others.slice(0, limit).map(([label, text]) => line(label, text)),
    ...(others.length > limit ? [`  ${others.length - limit} more; --all lists them.`] : []),
    ...(expected ? [line('edits', own.summary)] : []),
    ...(isSwappedShown ? [line('swapped', own.swapped ?? '')] : []),
    ...(hasResult ? [line('result', result === undefined ? '(deleted)' : valueText(result))] : []),
    ...(diverges && verdict.tone === 'warning' ? [FIXED_ROLES_ADVICE] : []),
    ...(verdict.kind === 'same-change' ? [COUNTER_ADVICE] : []),
    ...(own.absentPaths.length > 0 ? [absentPathsText(own.absentPaths)] : []),
  ];
}

const MAX_OWN_FINDINGS = 5;
const joinLines = (lines: readonly string[]): string => lines.map((line) => line.replace(/[\r\n]+/g, ' ')).join('\n');

/** The report of `check-merge --own`. */
export function ownReportText(report: OwnReport, isFull = false): string {
  const { own, ignored, callText } = report;
  return joinLines([
    ...ownConflictLines(report, isFull ? Infinity : MAX_OWN_FINDINGS),
    ...(own.verdict.question === undefined ? [] : [own.verdict.question]),
    ...(ignored.length === 0 ? [] : [ignoredCallsText(ignored)]),
    own.isCalled ? `Called ${callText}.` : `The call ${callText} was not made.`,
  ]);
}

/** Without a data model, the checker asks at most this many questions about the situations that it invented. */
export const MAX_QUESTIONS = 3;

/** Without a data model, an `intended` row is one that only a guessed type excuses. */
export const raisesQuestion = (row: BehaviourRow): boolean => isProblem(row) || row.status === 'intended';

/** Words a row as a question, because only the user knows whether their program ever gets there. */
function rowQuestion({ title, problem, outcomes }: BehaviourRow): string {
  const question = `Can this happen in your program? ${title}.`;
  if (outcomes.length === 0) return `${question} Then the function fails: ${problem}.`;
  if (!outcomes.some(isLoss) || outcomes.includes('duplicated')) return `${question} Then ${problem}.`;

  const losers = outcomes.flatMap((fate, i) => (isLoss(fate) ? sideName(i) : []));
  return `${question} Then the result lacks ${losers.length > 1 ? 'both edits' : `the ${losers.join()} edit`}.`;
}

/** The questions in place of the table. `shown` is the counterexample, if the report has printed one. */
function questionLines(rows: readonly ShownRow[], count: number, shown: Conflict | undefined): readonly string[] {
  const isShown = ({ conflict }: BehaviourRow) => JSON.stringify(conflict.siblings) === JSON.stringify(shown?.siblings);
  const problems = rows
    .flatMap(({ members }) => members.slice(0, 1))
    .filter((row) => raisesQuestion(row) && !isShown(row));
  const lines = problems
    .slice(0, count)
    .flatMap((row, i) => [rowQuestion(row), ...(i === 0 && shown === undefined ? exampleLines(row.conflict) : [])]);
  return lines.length === 0 ? [] : [...lines, 'To see every invented situation, add --all.'];
}

/** True if the counterexample only shows that the first guess of the model was wrong. */
export const isExplainedBySuggestion = ({ suggestion, counterexample, table }: Findings): boolean =>
  suggestion !== undefined && (counterexample?.law === 'model' || table[0]?.status === 'lost');

/** Without a table, the lines follow the checker's verdict, which has the message. */
function counterexampleLines(findings: Findings, showsTable: boolean): readonly string[] {
  const { counterexample, verdict, table } = findings;
  if (counterexample === undefined || isExplainedBySuggestion(findings)) return [];
  if (findings.expected?.isDecisive || isCallUncertain(findings)) return [];

  const { message, siblings, logs, runFile, link, replayObstacle } = counterexample;
  const isOwn = isUserConflict(findings, counterexample);
  const isInTable =
    showsTable && isProblem(table[0]) && JSON.stringify(table[0]?.conflict.siblings) === JSON.stringify(siblings);
  const where = isOwn ? ', in your own conflict.' : isInTable ? '.' : ', in this conflict:';
  const question = isOwn ? 'This is your own conflict.' : 'Can this happen in your program?';
  return [
    showsTable ? `${verdict === 'inconclusive' ? 'Possible counterexample. ' : ''}${message}${where}` : question,
    ...(isOwn || isInTable ? [] : exampleLines(counterexample)),
    ...(logs.length === 0 ? [] : [logs.map((line) => `      console  ${line}`).join(' ')]),
    ...fold(otherViolationLines(findings), 2),
    ...(replayObstacle ? [`No run: ${replayObstacle}.`] : []),
    ...(runFile ? [`Minimised run: ${link ?? 'too long for a link; save it with --save FILE'}`] : []),
  ];
}

/** The table in at most `room` rows, and a line for the rest. */
function shortTable(rows: readonly ShownRow[], room: number) {
  const shown = rows.slice(0, Math.max(1, Math.min(12, room)));
  const rest = rows.slice(shown.length);
  const lossy = rest.filter(({ status }) => ['lost', 'failed', 'intended'].includes(status)).length;
  const more = `  ${countOf(rest.length, 'more situation')}, ${lossy || 'none'} with an avoidable loss; --all lists them.`;
  return { shown, lines: [...tableLines(shown, 1), ...(rest.length === 0 ? [] : [more])] };
}

/** `isFull` lifts the limit of 40 lines: it prints every row, an example of every loss, the model and the coverage. */
export function reportText(findings: Findings, isFull = false): string {
  const { questions, suggestion, verdict, model, hasModel, expected, own } = findings;
  const rows = tableRows(findings, isFull);
  const showsTable = hasModel || isFull;
  const asked = questions.slice(0, 1).filter((question) => question !== own.verdict.text);
  const example = showsTable || verdict === 'counterexample' ? counterexampleLines(findings, showsTable) : [];

  const top = [
    ...ownConflictLines(findings, isFull ? Infinity : MAX_OWN_FINDINGS),
    ...(expected?.isDecisive ? [] : ['', verdictHeadline(findings), ...asked]),
  ];
  const details = (shown: readonly ShownRow[]) => [
    '',
    ...fold(excusedLines(findings, shown), isFull ? Infinity : 3),
    ...(suggestion
      ? [`Suggestion (add it to the input, or run again with --accept): ${JSON.stringify(suggestion)}`]
      : []),
    ...(showsTable && rows[0]?.status === 'lost'
      ? ['If a loss is intended, copy its row from --all to model.intended.']
      : []),
    ...(showsTable ? example : []),
    ...noteLines(findings),
    callLine(findings),
    ...(findings.call.isDirect
      ? [`Draw your conflict: ${findings.conflictLink ?? 'the data is too long for a link'}`]
      : []),
    ...(isFull ? ['Model:', ...model.map(({ path, spec, source }) => `  ${path}: ${specText(spec)}, ${source}`)] : []),
    ...fold(coverageLines(findings), isFull ? Infinity : verdict === 'passed' ? 3 : 1),
  ];

  if (isFull) return joinLines([...top, ...tableLines(rows, Infinity), ...details(rows)]);
  if (!hasModel) {
    const count = MAX_QUESTIONS - asked.length - Math.min(1, example.length);
    const invented = isDoubtful(own.verdict)
      ? []
      : questionLines(rows, count, example.length > 0 ? findings.counterexample : undefined);
    const gap = invented.length > 0 && (expected?.isDecisive || example.length > 0) ? [''] : [];
    return joinLines([...top, ...example, ...gap, ...invented, ...details([])]);
  }

  // One line each is for the rows left out and the command's --accept; six are for the header and the example.
  const { shown, lines } = shortTable(rows, MAX_LINES - 8 - top.length - details([]).length);
  return joinLines([...top, ...lines, ...details(shown)]);
}
