// Decides every verdict: the debugger's headline and the checker's exit code.
//
// Conflicts come from three sources: the user, the behaviour table and the random search. A source does not give a
// verdict. It gives grounds for one, and the ground that comes first in PRECEDENCE decides.

export type Tone = 'good' | 'warning' | 'neutral' | 'bad';

/** Each kind of ground, strongest first, with its colour in the debugger and its verdict in a report. */
const PRECEDENCE = {
  /** The user's program may get another result than the sandbox. */
  'not-reproduced': ['neutral', 'inconclusive'],
  /** The call is a guess, and the result may be the fault of that guess. */
  'uncertain-call': ['neutral', 'inconclusive'],
  /** The database no longer has the base, or it was not fetched, and the function may need it. */
  'needs-base': ['neutral', 'inconclusive'],
  unexpected: ['bad', 'counterexample'],
  /** One leaf may already have some edits of another, so the base does not show what is left to merge. */
  'merged-before': ['neutral', 'inconclusive'],
  /** Without a data model, the expected value alone says what is correct. */
  'expected-but-divergent': ['warning', 'passed'],
  expected: ['good', 'passed'],
  /** The search had to assume something, or covered too little. */
  question: ['neutral', 'inconclusive'],
  /** A conflict is merged wrongly under every plausible data model. */
  violation: ['bad', 'counterexample'],
  /** The user's conflict has a loss, and their data model allows it. */
  excused: ['warning', 'passed'],
  /** An edit is lost. Only the user can say whether that is a bug. */
  loss: ['bad', 'inconclusive'],
  /** One side may have removed an item that another has, and neither the base nor the model says whether it did. */
  'possible-removal': ['neutral', 'inconclusive'],
  /** The base may hide edits, because it is not the nearest ancestor of every pair of leaves. */
  'uncertain-base': ['neutral', 'inconclusive'],
  /** The function declined, or left conflict markers, so that the edits are neither kept nor lost. */
  unresolved: ['warning', 'inconclusive'],
  divergent: ['warning', 'passed'],
  /** The result has a value that no side wrote, or there was no edit to look for. */
  'no-evidence': ['neutral', 'passed'],
  overruled: ['warning', 'passed'],
  /** Several sides made the same change to a number, which is right unless it is a counter. It changes no exit code. */
  'same-change': ['neutral', 'passed'],
  kept: ['good', 'passed'],
} as const satisfies Record<string, readonly [Tone, string]>;

export interface Ground {
  readonly kind: keyof typeof PRECEDENCE;
  /** Says what was found, as a headline. */
  readonly text: string;
  /** What a report asks the user, if this ground leaves the check inconclusive. */
  readonly question?: string | undefined;
}

export interface Verdict extends Ground {
  readonly tone: Tone;
  readonly outcome: (typeof PRECEDENCE)[Ground['kind']][1];
  /** Empty unless the outcome is inconclusive. */
  readonly questions: readonly string[];
}

const KINDS = Object.keys(PRECEDENCE);
const NOTHING_FOUND: Ground = { kind: 'no-evidence', text: 'No conflict was checked.' };

export function decideVerdict(grounds: readonly Ground[]): Verdict {
  const ranked = grounds.toSorted((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));
  const [strongest = NOTHING_FOUND] = ranked;
  const [tone, outcome] = PRECEDENCE[strongest.kind];
  if (outcome !== 'inconclusive') return { ...strongest, tone, outcome, questions: [] };

  const questions = ranked.flatMap(({ question }) => question ?? []);
  return { ...strongest, tone, outcome, questions: questions.length > 0 ? questions : [strongest.text] };
}

export const asQuestion = (question: string, kind: Ground['kind'] = 'question'): Ground => ({
  kind,
  text: question,
  question,
});

/** True if the verdict gives the exit code 0. */
export const passes = ({ tone, kind }: Verdict): boolean => tone === 'good' || kind === 'same-change';

/** True if the verdict says nothing about the function, so that no edit should be marked as kept or lost. */
export const isDoubtful = ({ kind }: Ground): boolean =>
  kind === 'not-reproduced' || kind === 'uncertain-call' || kind === 'needs-base' || kind === 'merged-before';

/** True if the comparison with the expected value outranks what the other sources found. */
export const restsOnExpected = ({ kind }: Ground): boolean =>
  kind === 'unexpected' || kind === 'expected' || kind === 'expected-but-divergent';
