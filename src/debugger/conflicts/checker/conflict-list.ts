// The verdicts on many conflicts, such as all those of a database: their groups and their summary.
import { groupBy } from '#base/collections.ts';
import { countOf } from '#base/text/count-of.ts';
import type { StoredConflict } from '#simulator/interop/data/data-file.ts';
import { absentPathsText, declarationsText } from '../model/declarations';
import type { Conflict } from '../model/field';
import type { ModelSpec } from '../model/model-spec';
import type { Tone } from './verdict';

/** An `incomplete` conflict gets no verdict. */
export type ListedConflict = Conflict & Pick<StoredConflict, 'key' | 'incomplete'>;

/** Each kind of outcome, the worst first: its colour, its title, and what the summary says of one conflict and of several. */
const KINDS = {
  'brought back': ['bad', 'a removed item comes back', 'brings back a removed item', 'bring back a removed item'],
  lost: ['bad', 'an edit is lost', 'loses an edit', 'lose an edit'],
  failed: ['bad', 'the function fails', 'makes the function fail', 'make the function fail'],
  wrong: ['bad', 'the result is wrong', 'has a wrong result', 'have a wrong result'],
  incomplete: ['neutral', 'not all revisions were read', 'was not read in full', 'were not read in full'],
  'merged before': [
    'neutral',
    'a branch may have been merged before',
    'may have been merged before',
    'may have been merged before',
  ],
  divergent: [
    'warning',
    'the result depends on the argument order',
    'depends on the argument order',
    'depend on the argument order',
  ],
  overruled: ['warning', 'one edit overrules another', 'overrules an edit', 'overrule an edit'],
  allowed: [
    'warning',
    'an edit is lost, as the data model allows',
    'loses an edit by design',
    'lose an edit by design',
  ],
  unresolved: ['warning', 'left unresolved', 'is left unresolved', 'are left unresolved'],
  unjudged: ['neutral', 'cannot be judged', 'cannot be judged', 'cannot be judged'],
  'too large': ['neutral', 'too large to judge', 'is too large', 'are too large'],
  'no base': ['neutral', 'the base is missing', 'has no base', 'have no base'],
  order: ['neutral', 'only the order of items differs', 'differs only in order', 'differ only in order'],
  'same change': [
    'neutral',
    'both sides make the same change to a number',
    'has the same change on both sides',
    'have the same change on both sides',
  ],
  kept: ['good', 'every edit is kept', 'keeps every edit', 'keep every edit'],
} as const satisfies Record<string, readonly [Tone, string, string, string]>;

export const TONE_MARKS = { good: '✓', warning: '!', neutral: '?', bad: '✗' } as const;

export interface ListedOutcome {
  readonly kind: keyof typeof KINDS;
  /** Such as `contacts[].phone`. Empty if the outcome is about the whole document. */
  readonly path: string;
  readonly text: string;
}

export interface ListedVerdict {
  readonly key: string;
  /** The kind of its worst outcome. */
  readonly group: ListedOutcome['kind'];
  readonly tone: Tone;
  readonly text: string;
  /** One for each kind and path, the worst first. */
  readonly outcomes: readonly ListedOutcome[];
  /** The paths that several sides changed, and that could hold a writer's id. Absent if its edits are unknown. */
  readonly contested?: readonly string[];
  /** The call that was made. Absent if none was. */
  readonly call?: string;
  /** The declared paths that this conflict lacks. Absent if it was not read. */
  readonly absentPaths?: readonly string[];
  /** How hard it is to read: its numbers of problems, leaves and edits, and its size in characters of JSON. */
  readonly complexity: readonly number[];
}

export interface ConflictGroup extends Pick<ListedOutcome, 'kind' | 'path'> {
  readonly tone: Tone;
  /** Such as `contacts[]: a removed item comes back`. */
  readonly title: string;
  /** The first is the group's example: the one with the fewest problems, then leaves, then edits. */
  readonly documents: readonly Pick<ListedVerdict, 'key' | 'text'>[];
}

const ORDER = Object.keys(KINDS);

export const rankOfKind = (kind: ListedOutcome['kind']): number => ORDER.indexOf(kind);

/** The worst kind comes first, and then the larger group. A conflict with several outcomes is in several groups. */
export function groupVerdicts(verdicts: readonly ListedVerdict[]): readonly ConflictGroup[] {
  const members = verdicts
    .toSorted((a, b) => a.complexity.map((count, i) => count - (b.complexity[i] ?? 0)).find(Boolean) ?? 0)
    .flatMap(({ key, outcomes }) => outcomes.map((outcome) => ({ key, ...outcome })));

  const groups = [...groupBy(members, ({ kind, path }) => `${kind} ${path}`).values()].map((group) => {
    const { kind = 'kept', path = '' } = group[0] ?? {};
    const [tone, words] = KINDS[kind];
    const title = path === '' ? words.replace(/./, (first) => first.toUpperCase()) : `${path}: ${words}`;
    return { kind, path, tone, title, documents: group.map(({ key, text }) => ({ key, text })) };
  });
  return groups.sort((a, b) => rankOfKind(a.kind) - rankOfKind(b.kind) || b.documents.length - a.documents.length);
}

/** Such as `212 conflicts: 37 bring back a removed item, 12 have no base, 163 keep every edit.` */
export function listSummary(verdicts: readonly ListedVerdict[], model: ModelSpec = {}): string {
  if (verdicts.length === 0) return 'No document has a conflict.';

  const parts = Object.entries(KINDS).flatMap(([name, [, , one, several]]) => {
    const { length } = verdicts.filter(({ group }) => group === name);
    return length === 0 ? [] : `${length.toLocaleString('en')} ${length === 1 ? one : several}`;
  });
  return `${countOf(verdicts.length, 'conflict')}: ${parts.join(', ')}. ${declarationsText(model)}`.trim();
}

/** Names the declared paths that no conflict has. Empty if there are none. */
export function listWarning(verdicts: readonly ListedVerdict[]): string {
  const [first = [], ...others] = verdicts.flatMap(({ absentPaths }) => (absentPaths ? [absentPaths] : []));
  return absentPathsText(first.filter((path) => others.every((paths) => paths.includes(path))));
}

/** A question about a field, which the user answers by declaring one of the `types`. The first means yes. */
export interface Offer extends Pick<ListedOutcome, 'kind' | 'path'> {
  readonly question: string;
  readonly types: readonly ['writer'] | readonly ['counter', 'register'];
}

/** A model cannot name the whole value of a document, or a field whose name needs quotes. */
export const isDeclarable = (path: string): boolean => path !== '' && !path.includes('["');

const MIN_WRITER_SHARE = 0.9;
/** Fewer conflicts may all be about one field by chance. */
const MIN_WRITER_CONFLICTS = 5;

/** Finds a field that may only name a document's last writer: both sides change it in nearly every conflict. */
function findWriterOffers(verdicts: readonly ListedVerdict[], groups: readonly ConflictGroup[]): readonly Offer[] {
  const judged = verdicts.filter(({ contested }) => contested !== undefined);
  const counts = groupBy(
    judged.flatMap(({ contested = [] }) => contested),
    (path) => path,
  );
  const minimum = Math.max(MIN_WRITER_CONFLICTS, MIN_WRITER_SHARE * judged.length);

  for (const { kind, path } of groups) {
    const { length } = counts.get(path) ?? [];
    if (kind !== 'overruled' || length < minimum) continue;
    if (groups.some((other) => other.tone === 'bad' && other.path === path)) continue;

    const question = `Both sides change ${path} in ${length.toLocaleString('en')} of ${countOf(judged.length, 'judged conflict')}. Does it only record who wrote last?`;
    return [{ kind, path, question, types: ['writer'] }];
  }
  return [];
}

/** Each question belongs to the group with its kind and path. */
export function findOffers(verdicts: readonly ListedVerdict[], groups: readonly ConflictGroup[]): readonly Offer[] {
  const counters = groups
    .filter(({ kind, path }) => kind === 'same change' && isDeclarable(path))
    .map(({ kind, path, documents }): Offer => {
      const question = `Both sides make the same change to ${path} in ${countOf(documents.length, 'conflict')}. Is it a counter?`;
      return { kind, path, question, types: ['counter', 'register'] };
    });
  return [...findWriterOffers(verdicts, groups), ...counters];
}
