// The debugger's verdict on the user's own conflict. It is green only if the result shows every edit.
import { joinWithAnd } from '../../../base/text/format-list';
import { isModelGiven, type ModelSpec } from '../model/model-spec';
import {
  type Expectation,
  findingsAsGiven,
  type MergeOutcome,
  type OwnConflict,
  type OwnFinding,
} from './own-conflict';

/** Why a failure may be the fault of the guessed call, and not of the function. */
export type CallDoubt =
  | { readonly kind: 'omitted-parameters'; readonly names: readonly string[] }
  | { readonly kind: 'wrong-function' };

export interface OwnEvidence {
  readonly own: OwnConflict;
  /** In the given order, and with the siblings reversed. */
  readonly results: readonly [MergeOutcome, MergeOutcome];
  readonly model: ModelSpec;
  readonly expectation?: Expectation | undefined;
  readonly call?: string | undefined;
  readonly doubt?: CallDoubt | undefined;
}

export interface OwnVerdict {
  /** `warning`: an edit had to lose, or two devices disagree. `neutral`: there is no evidence either way. */
  readonly tone: 'good' | 'warning' | 'neutral' | 'bad';
  readonly text: string;
  /** True if swapping the arguments changes the result, and nothing declares that they have fixed roles. */
  readonly diverges: boolean;
  /** True if the user's program may get another result, because of the sandbox or of a guessed call. */
  readonly isDoubtful?: boolean;
}

/** True if the model or the framework says that local and remote are not interchangeable, as a client and a server are. */
export const hasDeclaredRoles = ({ winner, waive = [] }: ModelSpec, call = ''): boolean =>
  winner !== undefined || waive.includes('commutativity') || /^(withDates\()?(rxdb|watermelondb)\(/.test(call.trim());

export const isDefect = ({ fate }: Pick<OwnFinding, 'fate'>): boolean => fate !== 'unexplained' && fate !== 'overruled';

function doubtText(doubt: CallDoubt): string {
  if (doubt.kind === 'wrong-function') return 'the guessed call may have picked the wrong function';
  return `the guessed call leaves out ${doubt.names.length > 1 ? 'the parameters' : 'the parameter'} ${joinWithAnd(doubt.names)}`;
}

/** Says how the result changes if each device passes its own version first. */
function findDivergence({ own, results: [given, swapped], model, call }: OwnEvidence): string | undefined {
  if ('error' in given || hasDeclaredRoles(model, call)) return undefined;
  if ('error' in swapped) return `with the arguments swapped, there is no result (${swapped.error})`;
  if (own.divergence !== undefined) return own.divergence;

  // Only the user's own model can say that a difference, such as the order of a list, does not matter.
  return isModelGiven(model) || own.swapped === undefined ? undefined : `with the arguments swapped, ${own.swapped}`;
}

export function ownVerdict(evidence: OwnEvidence): OwnVerdict {
  const { own, results, expectation, doubt } = evidence;
  const neutral = (text: string) => ({ tone: 'neutral', text: `Cannot judge: ${text}.`, diverges: false }) as const;

  const unsupported = results[0].unsupported ?? results[1].unsupported;
  if (unsupported !== undefined)
    return { ...neutral(`the sandbox cannot reproduce ${unsupported}. Run the function in Node`), isDoubtful: true };
  if (doubt !== undefined && !expectation?.isMet)
    return { ...neutral(`${doubtText(doubt)}. Edit the call, or choose another`), isDoubtful: true };

  const divergence = findDivergence(evidence);
  const diverges = divergence !== undefined;
  const devices = `Two devices would end up different: ${divergence}.`;
  const bad = (text: string) =>
    ({ tone: 'bad', text: diverges ? `${text} Two devices would also end up different.` : text, diverges }) as const;

  if (expectation !== undefined) {
    if (!expectation.isMet) return bad(expectation.headline);
    return diverges
      ? { tone: 'warning', text: `${expectation.headline} ${devices}`, diverges }
      : { tone: 'good', text: expectation.headline, diverges };
  }

  const [worst] = findingsAsGiven(own);
  const edits = worst === undefined ? own.edits : `${own.edits.slice(0, -1)}: ${worst.text}.`;
  if (worst !== undefined && isDefect(worst)) return bad(edits);

  const unjudged = worst?.fate === 'unexplained' ? neutral(`${worst.text}. Fill in Expected`) : undefined;
  if (diverges) return { tone: 'warning', text: `${devices} ${unjudged?.text ?? own.edits}`, diverges };
  if (unjudged !== undefined) return unjudged;
  if (own.editCount === 0) return neutral('neither side edited anything. Change the data, or fill in Expected');
  return { tone: worst === undefined ? 'good' : 'warning', text: edits, diverges };
}
