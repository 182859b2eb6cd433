// The verdicts on many conflicts, such as all those of a database, and their summary.
import { countOf } from '../../base/text/count-of';
import type { Conflict } from '../model/field';
import type { OwnCheck } from './own-check';
import { findingsAsGiven } from './own-conflict';
import type { Tone } from './verdict';

export interface ListedConflict extends Conflict {
  readonly key: string;
  /** Says which versions are missing, and how to fetch them. Such a conflict gets no verdict. */
  readonly incomplete?: string | undefined;
}

/** Each group, the worst first, with what the summary says of one conflict and of several. */
const GROUPS = {
  'brought back': ['brings back a removed item', 'bring back a removed item'],
  lost: ['loses an edit', 'lose an edit'],
  failed: ['makes the function fail', 'make the function fail'],
  wrong: ['has a wrong result', 'have a wrong result'],
  incomplete: ['lacks leaf revisions', 'lack leaf revisions'],
  divergent: ['depends on the argument order', 'depend on the argument order'],
  overruled: ['overrules an edit', 'overrule an edit'],
  unresolved: ['is left unresolved', 'are left unresolved'],
  unjudged: ['cannot be judged', 'cannot be judged'],
  'no base': ['has no base', 'have no base'],
  kept: ['keeps every edit', 'keep every edit'],
} as const;

export interface ListedVerdict {
  readonly key: string;
  readonly group: keyof typeof GROUPS;
  readonly tone: Tone;
  readonly text: string;
}

export function groupOf(own: OwnCheck): ListedVerdict['group'] {
  const { tone, kind } = own.verdict;
  if (tone === 'bad') {
    const fate = findingsAsGiven(own)[0]?.fate;
    if (fate === 'brought back' || fate === 'lost') return fate;
    return fate === 'no result' ? 'failed' : 'wrong';
  }

  if (own.conflict.base === undefined) return 'no base';
  return kind === 'kept' || kind === 'divergent' || kind === 'overruled' || kind === 'unresolved' ? kind : 'unjudged';
}

const ORDER = Object.keys(GROUPS);

export const worstFirst = (a: ListedVerdict, b: ListedVerdict): number =>
  ORDER.indexOf(a.group) - ORDER.indexOf(b.group) || (a.key < b.key ? -1 : 1);

/** Such as `212 conflicts: 37 bring back a removed item, 12 have no base, 163 keep every edit.` */
export function listSummary(verdicts: readonly ListedVerdict[]): string {
  if (verdicts.length === 0) return 'No document has a conflict.';

  const parts = Object.entries(GROUPS).flatMap(([name, [one, several]]) => {
    const { length } = verdicts.filter(({ group }) => group === name);
    return length === 0 ? [] : `${length.toLocaleString('en')} ${length === 1 ? one : several}`;
  });
  return `${countOf(verdicts.length, 'conflict')}: ${parts.join(', ')}.`;
}
