// A usual remedy: its wording, and the change of the run with which it is replayed.
import type { Change } from './changes';
import type { Question } from './question';

/** Why a remedy works. It promises nothing: `section` is the anchor of the rule and its conditions in docs/semantics.md. */
export interface Rule {
  readonly reason: string;
  readonly section: string;
}

export interface Advice {
  /** An imperative, without its capital and full stop. */
  readonly advice: string;
  readonly rule?: Rule;
  /** A sentence that is shown in place of the rule. */
  readonly note?: string;
  /** A sentence about what remains to be done, which is not replayed. */
  readonly followUp?: string;
  /** The usual price of advice that is not replayed. */
  readonly price?: string;
  /** Whether the Resolve dialog deals with the siblings that exist now. */
  readonly canResolve?: boolean;
}

/** Without `change`, it is no simple edit of the run, and is not replayed. */
type Variant = Advice & { readonly change?: Change };

/** The variants of one remedy, the mildest first. Empty if it does not apply to this run. */
export type Remedy = readonly Variant[];

export const adding = (fields: Partial<Advice>, remedy: Remedy): Remedy =>
  remedy.map((each) => ({ ...each, ...fields }));

export const because = (reason: string, section: string, remedy: Remedy): Remedy =>
  adding({ rule: { reason, section } }, remedy);

/** The quorum that the request used. */
export const optionOf = ({ answer }: Question) => (answer.request?.op === 'get' ? 'r' : 'w');

export const USUAL_N = 3;
