// The result of a merge check, as data and as text.

import { countOf } from '../../../base/text/count-of';
import type { OptionalJson } from '../../../protocol/versions/three-way';
import { locationText, valueText } from '../model/diff';
import type { EditedPlace } from '../model/edit-outcomes';
import { type Conflict, type Field, textOf } from '../model/field';
import { SIDES } from '../model/intended';
import { type ModelSpec, specText } from '../model/model-spec';
import { type BehaviourRow, isProblem } from './behaviour-table';
import type { Law } from './laws';
import { isLoss } from './observations';

export interface MergedConflict extends Conflict {
  readonly merged: OptionalJson;
  /** Why the merge failed, if it did. */
  readonly error: string | undefined;
  /** Each sibling's edits, and whether the result kept, combined or dropped them. */
  readonly places: readonly EditedPlace[];
}

export interface Finding extends MergedConflict {
  readonly law: Law;
  readonly message: string;
}

export interface Counterexample extends Finding {
  /** What the function logged in the sandbox while merging the first two siblings. */
  readonly logs: readonly string[];
  /**
   * A run file that reproduces the conflict on a cluster. Empty if the function is in a module: nodes cannot load one.
   */
  readonly runFile: string;
  /** A link that opens `runFile`. Undefined if there is no run or the run is too long for a link. */
  readonly link: string | undefined;
}

/** A model and signature that the checker suggests in place of the user's. */
export interface Suggestion {
  readonly model: ModelSpec;
  readonly signature?: string;
}

export interface MergeReport {
  readonly verdict: 'passed' | 'counterexample' | 'inconclusive';
  readonly call: { readonly name: string; readonly signature: string; readonly isDirect: boolean };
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
  /** The verdict, the table and the details in at most 40 lines, as the command line prints them. */
  readonly text: string;
}

type Findings = Omit<MergeReport, 'text'>;

/** The table without its notes, which get a line of their own. */
export const tableRows = ({ table }: Findings): readonly BehaviourRow[] =>
  table.filter(({ status }) => status !== 'note');

export function verdictHeadline(findings: Findings): string {
  const { verdict, conflicts, counterexample, call } = findings;
  const rows = tableRows(findings);
  const countRows = (status: BehaviourRow['status']) => rows.filter((row) => row.status === status).length;
  const share = (count: number) => `${count} of ${countOf(rows.length, 'situation')}`;
  const [lost, intended] = [countRows('lost'), countRows('intended')];
  if (verdict === 'passed')
    return `Passed: no violation in ${conflicts.toLocaleString('en')} conflicts under this model${intended > 0 ? `, which excuses a loss in ${share(intended)}` : ''}.`;
  const loss =
    lost > 0 &&
    `${/^[\w$.]+$/.test(call.name) && call.name !== 'default' ? call.name : 'The function'} loses data in ${share(lost)}`;
  return verdict === 'inconclusive'
    ? `Inconclusive.${loss ? ` ${loss}.` : ''}`
    : `Counterexample. ${loss || counterexample?.message}.`;
}

/** The word for what happened to one side's edit. */
export function outcomeText({ status, outcomes }: BehaviourRow, side: number): string {
  if (status === 'clash') return outcomes[side] === 'kept' ? 'wins' : 'loses';
  return outcomes[side] ?? '';
}

export function rowRemark({ status, excuse, problem, outcomes }: BehaviourRow): string {
  if (status === 'clash') return excuse ?? 'one edit must lose';
  const failure = outcomes.length === 0 ? 'fails' : 'wrong result';
  if (excuse === undefined)
    return status === 'failed' ? `${failure}: ${problem}` : status === 'declined' ? 'left unresolved' : '';
  return `${outcomes.some(isLoss) ? '' : `${failure}; `}${status === 'intended' ? 'intended:' : 'intended only if'} ${excuse}`;
}

/** Names every loss that the suggestion would excuse, or that a pass excuses and `shown` lacks. One line per reason. */
export function excusedLines(
  { table, verdict, suggestion }: Findings,
  shown: readonly BehaviourRow[],
): readonly string[] {
  const isPass = verdict === 'passed';
  const rows = table.filter(
    (row) =>
      row.excuse !== undefined &&
      (isPass ? !shown.includes(row) : suggestion !== undefined && row.status !== 'intended'),
  );
  return [...new Set(rows.map(({ excuse }) => excuse))].map((excuse) => {
    const losses = rows.filter((row) => row.excuse === excuse).map(({ situation }) => situation);
    return `${isPass ? `Also excused because ${excuse}` : `Accepting that ${excuse} excuses these losses`}: ${losses.join('; ')}.`;
  });
}

export function noteLines({ table, selfSet, model }: Findings): readonly string[] {
  // A type that the user gave to such a field is still checked.
  const skipped = model.flatMap(({ path, spec }) =>
    selfSet.includes(path) && /version|ignore/.test(spec.type) ? path : [],
  );
  const records = [
    ...new Set(table.flatMap(({ status, paths }) => (status === 'note' ? paths.map(locationText) : []))),
  ];
  return [
    ...(records.length === 0
      ? []
      : [`Note: a new key in ${records.join(', ')} can be dropped, which matters only if the keys are not fixed.`]),
    ...(skipped.length === 0 ? [] : [`Not compared: ${skipped.join(', ')}, which the function sets itself.`]),
  ];
}

export const callLine = ({ call: { name, signature, isDirect } }: Findings): string =>
  `Called ${name === '' ? 'the function' : name} as ${signature}, ${isDirect ? 'directly in Node' : 'in the sandbox'}.`;

export const otherViolationLines = ({ violations }: Findings): readonly string[] =>
  violations.slice(1).map(({ message }) => `Also: ${message}.`);

/** Labels a sibling. If the signature has sides, the first sibling is local and the second is remote. */
export function siblingName(index: number, signature = ''): string {
  const side = /local|remote|ours|rxdb|watermelondb/.test(signature) ? [' (local)', ' (remote)'][index] : '';
  return `sibling ${index + 1}${side ?? ''}`;
}

export const inputRows = ({ base, siblings }: Conflict, signature: string): readonly (readonly [string, string])[] => [
  ['base', JSON.stringify(base) ?? '(none)'],
  ...siblings.map((sibling, i) => [siblingName(i, signature), JSON.stringify(sibling) ?? '(deleted)'] as const),
];

export const isUserConflict = ({ conflict }: Findings, { base, siblings }: Conflict): boolean =>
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

export const modelRows = ({ model }: Findings): readonly (readonly [string, string])[] =>
  model.map(({ path, spec, source }) => [path, `${specText(spec)}, ${source}`]);

const MAX_LINES = 40;
const MAX_TITLE_WIDTH = 72;

/** Formats a conflict and its result. Long values are cut to the part that differs from the base. */
function exampleLines(
  { base, siblings, merged }: BehaviourRow['example'],
  names: readonly string[],
  remark = '',
): readonly string[] {
  const edited = siblings.find((one) => textOf(one) !== textOf(base));
  const format = (value: OptionalJson, absent: string) =>
    value === undefined ? absent : valueText(value, textOf(value) === textOf(base) ? edited : base);
  const rows = [
    ['base', format(base, '(none)')],
    ...siblings.slice(0, 3).map((one, i) => [names[i], format(one, '(deleted)')]),
    ['merged', `${format(merged, '(none)')}${remark && `  ← ${remark}`}`],
  ];
  const width = Math.max(...names.map((name) => name.length), 'merged'.length);
  return rows.map(([name = '', text]) => `      ${name.padEnd(width)}  ${text}`);
}

function tableLines(rows: readonly BehaviourRow[], examples: number): readonly string[] {
  const width = Math.min(MAX_TITLE_WIDTH, Math.max(...rows.map(({ situation }) => situation.length)));
  const line = (title: string, local: string, remote: string, remark = '') =>
    `  ${title.padEnd(width)}  ${local.padEnd(12)}  ${remote.padEnd(12)}  ${remark}`.trimEnd();
  const lines = rows.flatMap((row, i) => {
    const isRepeat = row.status === 'failed' && rows.slice(0, i).some((one) => rowRemark(one) === rowRemark(row));
    return [
      line(row.situation, outcomeText(row, 0), outcomeText(row, 1), isRepeat ? 'fails likewise' : rowRemark(row)),
      ...(i < examples && isProblem(row)
        ? exampleLines(row.example, SIDES, row.status === 'lost' ? row.problem : '')
        : []),
    ];
  });
  return rows.length === 0 ? [] : ['', line('Situation', 'Local edit', 'Remote edit'), ...lines];
}

/** Joins the lines beyond `limit` into the last one. */
const fold = (lines: readonly string[], limit: number): readonly string[] =>
  lines.length > limit ? [...lines.slice(0, limit - 1), lines.slice(limit - 1).join(' ')] : lines;

function ownConflictLine({ conflict: { places, error } }: Findings): string {
  const edits = places.flatMap(({ at, edits }) => edits.map((edit) => ({ ...edit, at })));
  const lost = edits
    .filter(({ outcome }) => outcome === 'dropped')
    .map(({ at, sibling }) => `${locationText(at)} of ${siblingName(sibling)}`);
  const listed = lost.length > 5 ? [...lost.slice(0, 5), '…'] : lost;
  return `Your own conflict: ${error === undefined ? `${countOf(edits.length, 'edit')}, ${lost.length} dropped${lost.length > 0 ? ` (${listed.join(', ')})` : ''}` : `no result (${error})`}.`;
}

/** True if the counterexample only shows that the first guess of the model was wrong. */
export const isExplainedBySuggestion = ({ suggestion, counterexample, table }: Findings): boolean =>
  suggestion !== undefined && (counterexample?.law === 'model' || table[0]?.status === 'lost');

function counterexampleLines(findings: Findings): readonly string[] {
  const { counterexample, verdict, call, table } = findings;
  if (counterexample === undefined || isExplainedBySuggestion(findings)) return [];
  const { message, siblings, logs, runFile, link } = counterexample;
  const names = siblings.map((_, i) => siblingName(i, call.signature));
  const isInTable = isProblem(table[0]) && JSON.stringify(table[0]?.conflict.siblings) === JSON.stringify(siblings);
  return [
    `${verdict === 'inconclusive' ? 'Possible counterexample. ' : ''}${message}${isInTable ? '.' : isUserConflict(findings, counterexample) ? ', in your own conflict:' : ', in this conflict:'}`,
    ...(isInTable ? [] : exampleLines(counterexample, names)),
    ...(logs.length === 0 ? [] : [logs.map((line) => `      console  ${line}`).join(' ')]),
    ...fold(otherViolationLines(findings), 2),
    ...(runFile ? [`Minimised run: ${link ?? 'too long for a link; save it with --save FILE'}`] : []),
  ];
}

/** `isFull` lifts the limit of 40 lines: it prints every row, an example of every loss, and the coverage. */
export function reportText(findings: Findings, isFull = false): string {
  const { questions, suggestion, verdict } = findings;
  const rows = tableRows(findings);
  const details = (shown: readonly BehaviourRow[]) => [
    '',
    ...fold(questions, isFull ? Infinity : 3),
    ...fold(excusedLines(findings, shown), isFull ? Infinity : 3),
    ...(suggestion
      ? [`Suggestion (add it to the input, or run again with --accept): ${JSON.stringify(suggestion)}`]
      : []),
    ...(rows[0]?.status === 'lost' ? ['If a loss is intended, add its situation to the list model.intended.'] : []),
    ...counterexampleLines(findings),
    ...noteLines(findings),
    ownConflictLine(findings),
    callLine(findings),
    `Model: ${modelRows(findings)
      .map(([path, type]) => `${path}: ${type}`)
      .join('; ')}.`,
    ...fold(coverageLines(findings), isFull ? Infinity : verdict === 'passed' ? 3 : 1),
  ];
  // One line each is for the verdict, the rows left out and the command's --accept; six are for the header and example.
  const shown = isFull ? rows : rows.slice(0, Math.min(12, MAX_LINES - 9 - details([]).length));
  const rest = rows.slice(shown.length);
  const lossy = rest.filter(({ status }) => ['lost', 'failed', 'intended'].includes(status)).length;
  return [
    verdictHeadline(findings),
    ...tableLines(shown, isFull ? Infinity : 1),
    ...(rest.length === 0
      ? []
      : [`  ${countOf(rest.length, 'more situation')}, ${lossy || 'none'} with an avoidable loss; --all lists them.`]),
    ...details(shown),
  ]
    .map((line) => line.replace(/[\r\n]+/g, ' '))
    .join('\n');
}
