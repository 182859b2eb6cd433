// A usual remedy: its wording, and the change of the run with which it is replayed.
import type { Change } from './changes';
import type { Question } from './question';

export interface Advice {
  /** An imperative, without its capital and full stop. */
  readonly advice: string;
  /** A sentence that is shown in place of a rule. */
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

/** The quorum that the request used. */
export const optionOf = ({ answer }: Question) => (answer.request?.op === 'get' ? 'r' : 'w');

export const USUAL_N = 3;
