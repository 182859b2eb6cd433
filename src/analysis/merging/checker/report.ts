// The result of a merge check, as data and as text.
import type { OptionalJson } from '../../../protocol/versions/three-way';
import { locationText, valueText } from '../model/diff';
import { type EditedPlace, limitPreferringDropped } from '../model/edit-outcomes';
import { type Conflict, type Field, textOf } from '../model/field';
import { type ModelSpec, specText } from '../model/model-spec';
import type { Law } from './laws';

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
  /** The verdict and its details. The command line prints this after the edits of the user's conflict. */
  readonly text: string;
}

type Findings = Omit<MergeReport, 'text'>;

export function verdictHeadline({ verdict, conflicts, counterexample }: Findings): string {
  if (verdict === 'passed')
    return `Passed: no violation in ${conflicts.toLocaleString('en')} conflicts under this model.`;
  return verdict === 'inconclusive' ? 'Inconclusive.' : `Counterexample. ${counterexample?.message}.`;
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

const MAX_PRINTED_PLACES = 40;

/** Formats a three-way diff. Each edited location shows its base value, the siblings' edits and the merged value. */
function editLines({ base, places, error }: MergedConflict, signature: string): readonly string[] {
  const lines = limitPreferringDropped(places, MAX_PRINTED_PLACES).flatMap(({ at, base: before, edits, merged }) => {
    const other = textOf(before) === textOf(merged) || before === undefined ? edits[0]?.value : before;
    const displayValue = (value: OptionalJson, against: OptionalJson, absent: string) =>
      value === undefined ? absent : valueText(value, against);
    const rows = [
      ...(before === undefined
        ? []
        : [[edits.length === 0 ? 'siblings' : 'base', valueText(before, edits[0]?.value ?? merged)] as const]),
      ...edits.map(({ sibling, value, outcome }) => {
        const mark = outcome === undefined ? '' : `  ${outcome === 'dropped' ? '✗' : '✓'} ${outcome}`;
        return [siblingName(sibling, signature), displayValue(value, before, '(removed)') + mark] as const;
      }),
      ...(error === undefined ? [['merged', displayValue(merged, other, '(absent)')] as const] : []),
    ];
    return [`  ${locationText(at)}`, ...alignColumns(rows).map((row) => `  ${row}`)];
  });
  return [
    ...(base === undefined ? ['  No base: every difference between the siblings counts as an edit.'] : []),
    ...(places.length === 0 ? ['  No edits.'] : lines),
    ...(places.length > MAX_PRINTED_PLACES
      ? [`  and ${places.length - MAX_PRINTED_PLACES} more places; --json lists all`]
      : []),
    ...(error === undefined ? [] : [`  No result: ${error}.`]),
  ];
}

/** Describes what the merge did with each edit in the user's own conflict. */
export const conflictText = ({ conflict, call }: Findings): string =>
  ['Edits in your conflict:', ...editLines(conflict, call.signature)].join('\n');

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

function alignColumns(rows: readonly (readonly [string, string])[]): readonly string[] {
  const width = Math.max(...rows.map(([name]) => name.length));
  return rows.map(([name, text]) => `  ${name.padEnd(width)}  ${text}`);
}

export function reportText(findings: Findings): string {
  const { verdict, questions, counterexample, suggestion, call } = findings;
  const lines = [verdictHeadline(findings), ...questions];
  if (suggestion !== undefined)
    lines.push('', 'Suggestion (add it to the input, or run again with --accept):', `  ${JSON.stringify(suggestion)}`);
  if (counterexample !== undefined) {
    const { message, logs } = counterexample;
    if (verdict === 'inconclusive') lines.push('', `Possible counterexample. ${message}.`);
    const isOwn = isUserConflict(findings, counterexample);
    lines.push(isOwn ? 'In your own conflict:' : 'In this conflict:', ...editLines(counterexample, call.signature));
    const rows = [
      ...(isOwn ? [] : inputRows(counterexample, call.signature)),
      ...logs.map((line) => ['console', line] as const),
    ];
    if (rows.length > 0) lines.push('To reproduce:', ...alignColumns(rows));
    lines.push(...otherViolationLines(findings));
  }
  lines.push(
    '',
    callLine(findings),
    '',
    'Model:',
    ...alignColumns(modelRows(findings)),
    '',
    ...coverageLines(findings),
  );
  if (counterexample?.runFile)
    lines.push('', `Minimised run: ${counterexample.link ?? 'too long for a link; save it with --save FILE'}`);
  return lines.join('\n');
}
