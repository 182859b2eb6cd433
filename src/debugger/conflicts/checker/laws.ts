// Checks a merge function on one conflict: judges each merge, and adds the user's invariant and the algebraic laws.
import { type Steps, wait } from '#base/maybe-promise.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { type Change, diff, locationText, valueText } from '../model/diff';
import { type Conflict, type Field, isPathWithin, isPresent, mapInnerFields, ROOT } from '../model/field';
import { isInSituation, type RowTitle } from '../model/intended';
import { ALGEBRAIC_LAWS } from '../model/model-spec';
import { lowersVersion } from './field-rules';
import { judgeMerge, type Rules } from './judge';

/** The kinds of violation, most serious first. Reports list violations in this order. */
export const LAWS = ['model', 'invariant', 'error', ...ALGEBRAIC_LAWS] as const;
export type Law = (typeof LAWS)[number];

export interface Violation extends Conflict {
  readonly law: Law;
  readonly message: string;
  /** The path of the field that violates the law, if there is one. */
  readonly path?: string;
  /** The model option that the user could set to allow this result. */
  readonly allowedBy?: 'declines' | 'extraFields' | undefined;
}

export interface Subject extends Rules {
  readonly declines: boolean;
  /** True if the function may deliberately treat its two siblings differently, such as client and server. */
  readonly hasSides: boolean;
  /** The rows of the behaviour table that the user marked as intended. */
  readonly intended: readonly RowTitle[];
  /** Those of them in which the function gives no result. Only they excuse an error. */
  readonly intendedErrors: readonly RowTitle[];
  /** The laws that are waived or already reported. */
  readonly skipped: ReadonlySet<Law>;
}

export interface Merged {
  readonly merged: OptionalJson;
  /** True if a counter fell below its minimum. */
  readonly underflowed?: boolean;
  /** True if the function returned no result, so the siblings remain. */
  readonly declined?: boolean;
  /** True if the result violates one of the skipped laws. */
  readonly isInvalid?: boolean;
}

export type Outcome = Violation | Merged;

/** True if the result can be merged or edited further. */
export const isUsableResult = ({ underflowed, declined, isInvalid }: Merged): boolean =>
  !(underflowed || declined || isInvalid);

/** Merges the siblings in order and checks every field rule and law. REQUIRES: at least two siblings. */
export function* checkConflict(subject: Subject, conflict: Conflict): Steps<Outcome> {
  const outcome = yield* checkSiblings(subject, conflict);
  if (!('law' in outcome) || outcome.law === 'invariant') return outcome;
  const { base, siblings, law, path = ROOT } = outcome;
  // An algebraic law merges the siblings in several orders, so any pair of them may be in an intended situation.
  const isOnePair = law === 'model' || law === 'error';
  const pairs = isOnePair ? [siblings] : siblings.flatMap((a, i) => siblings.toSpliced(i, 1).map((b) => [a, b]));
  const isIntended = (law === 'error' ? subject.intendedErrors : subject.intended).some((title) =>
    pairs.some((pair) => isInSituation(title, subject.root, { base, siblings: pair }, path)),
  );
  if (!isIntended) return outcome;
  // The intended loss may have masked one in another field, or a violation of the invariant.
  const skipped = new Set(subject.skipped).add('error');
  const rest = yield* checkConflict({ ...subject, root: ignoring(subject.root, path), skipped }, conflict);
  return 'law' in rest ? rest : { merged: undefined, isInvalid: true };
}

function ignoring(field: Field, path: string): Field {
  if (field.path === path) return { ...field, spec: { type: 'ignore' } };
  return mapInnerFields(field, (inner) => ignoring(inner, path));
}

function* checkSiblings(subject: Subject, { base, siblings }: Conflict): Steps<Outcome> {
  const [a, b, ...rest] = siblings;
  const ab = yield* checkPair(subject, base, a, b);
  if ('law' in ab || !isUsableResult(ab) || rest.length === 0) return ab;
  return (
    (yield* checkAssociativity(subject, { base, siblings: [a, b, rest[0]] }, ab.merged)) ??
    (yield* checkSiblings(subject, { base, siblings: [ab.merged, ...rest] }))
  );
}

function* checkMergeCall(subject: Subject, base: OptionalJson, ...siblings: readonly OptionalJson[]): Steps<Outcome> {
  const { code, declines, skipped } = subject;
  const conflict = { base, siblings };
  const result = yield* wait(code.merge(conflict));
  const { isDeclined, failure, broken, underflowed = false } = judgeMerge(subject, conflict, result);
  if (isDeclined && (declines || ('error' in result && result.hasMarkers)))
    return { merged: undefined, declined: true };

  const allowedBy = isDeclined ? 'declines' : undefined;
  if ('error' in result) {
    if (skipped.has('error')) return { merged: undefined, declined: true };
    return { ...conflict, law: 'error', allowedBy, message: `The function failed: ${failure}` };
  }
  if (failure !== undefined && !skipped.has('error'))
    return { ...conflict, law: 'error', message: `The merge is lost: ${failure}` };
  if (broken !== undefined && !skipped.has('model')) {
    const message = `After the merge, ${broken.message}`;
    const { path, isExtra } = broken;
    return { ...conflict, law: 'model', path, message, allowedBy: isExtra ? 'extraFields' : allowedBy };
  }

  const rejection = code.checkInvariant(result.value, conflict);
  if (rejection !== undefined && !skipped.has('invariant'))
    return { ...conflict, law: 'invariant', message: `The invariant is violated: ${rejection}` };
  return { merged: result.value, underflowed, isInvalid: broken !== undefined || rejection !== undefined };
}

function* checkPair(subject: Subject, base: OptionalJson, a: OptionalJson, b: OptionalJson): Steps<Outcome> {
  const { root, code, skipped } = subject;
  const ab = yield* checkMergeCall(subject, base, a, b);
  if ('law' in ab || ab.declined) return ab;
  const ba = yield* checkMergeCall(subject, base, b, a);
  if ('law' in ba) return ba;
  if (ba.isInvalid && ALGEBRAIC_LAWS.every((law) => skipped.has(law))) return ba;
  const [swapped] = skipped.has('commutativity') || ba.declined ? [] : diff(root, ab.merged, ba.merged);
  if (swapped !== undefined) return lawViolation('commutativity', { base, siblings: [a, b] }, swapped);
  if (ab.underflowed || skipped.has('idempotence')) return ab;
  for (const included of [a, ab.merged]) {
    // Generated edits can overtake the clock that the function reads, which real ones cannot.
    if (included === undefined || (included === a && lowersVersion(root, a, ab.merged, true))) continue;
    // If the function favours one side, pass `a` first again. Passed second, `a` could win a tie that it lost before.
    const siblings = subject.hasSides ? [included, ab.merged] : [ab.merged, included];
    const again = yield* wait(code.merge({ base: included, siblings }));
    if ('error' in again) {
      const failure = yield* checkMergeCall(subject, included, ...siblings);
      return 'law' in failure ? failure : ab;
    }
    const [change] = again.reportsConflict ? [] : diff(root, ab.merged, again.value);
    if (change !== undefined) return lawViolation('idempotence', { base: included, siblings }, change);
  }
  return ab;
}

function* checkAssociativity(subject: Subject, conflict: Conflict, ab: OptionalJson): Steps<Violation | undefined> {
  const { root, skipped } = subject;
  if (skipped.has('associativity')) return undefined;
  const { base, siblings } = conflict;
  const [a, b, c] = siblings;
  const bc = yield* checkMergeCall(subject, base, b, c);
  if ('law' in bc) return bc;
  if (!isUsableResult(bc)) return undefined;
  const left = yield* checkMergeCall(subject, base, ab, c);
  if ('law' in left) return left;
  const right = yield* checkMergeCall(subject, base, a, bc.merged);
  if ('law' in right) return right;
  // Without position identifiers, three concurrent insertions at one place of a list or text have no defined order.
  const change = diff(root, left.merged, right.merged).find(
    ({ isReorder, field }) => !isReorder && field.spec.type !== 'text',
  );
  if (change === undefined || !isUsableResult(left) || !isUsableResult(right)) return undefined;
  // Two updates (+1 and -1) can cancel out in an intermediate merge. The function then cannot see that they conflict
  // with a removal, so this is not a violation.
  const changesSamePath = (value: OptionalJson) =>
    diff(root, base, value).some(({ at }) => isPathWithin(at, change.at));
  const isRemoval = !isPresent(change.before) || !isPresent(change.after);
  if (isRemoval && changesSamePath(b) && !(changesSamePath(ab) && changesSamePath(bc.merged))) return undefined;
  return lawViolation('associativity', conflict, change);
}

const LAW_TEXT = {
  commutativity: ['Not commutative', 'with the siblings swapped'],
  idempotence: ['Not idempotent', 'after merging again with a version that it already includes'],
  associativity: ['Not associative', 'if the last two siblings are merged first'],
} as const;

function lawViolation(law: keyof typeof LAW_TEXT, conflict: Conflict, { field, at, before, after }: Change): Violation {
  const [title, condition] = LAW_TEXT[law];
  const message = `${title}: ${locationText(at)} is ${valueText(before, after)}, but ${valueText(after, before)} ${condition}`;
  return { ...conflict, law, path: field.path, message };
}
