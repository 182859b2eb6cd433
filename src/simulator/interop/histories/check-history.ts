// Checks an imported history against a register, set or counter model. The verdict is returned first; minimising a
// counterexample is a separate, interruptible step.
import { countOf } from '#base/text/count-of.ts';
import { shrinkCounterexample } from '../../checks/linearization/counterexample';
import type { Operation } from '../../checks/linearization/history';
import { searchWithWindows } from '../../checks/linearization/windowed-search';
import { rejectData } from '../data/data-file';
import { checkSetOrCounterHistory, type WorkloadResult } from './add-workloads';
import { describeUnpairedCompletion, pairCalls } from './calls';
import { ednText, parseEdn } from './edn';
import type { JepsenEvent } from './jepsen-events';
import type { Counterexample } from './minimisation';
import { toRegisterWorkload } from './register-workload';
import type { Span } from './space-time';

export interface HistoryVerdict {
  /** Undefined if the search was inconclusive or the workload is not supported. */
  readonly valid: boolean | undefined;
  /** Equals `valid` for registers. Sets and counters are checked against weaker models. */
  readonly linearizable: boolean | undefined;
  readonly message: string;
  /** Describes the model that the history was checked against. */
  readonly assumptions: readonly string[];
}

export interface HistoryCheck {
  readonly verdict: HistoryVerdict;
  /** Yields ever smaller counterexamples, with bounded work per step. Empty unless the history is invalid. */
  readonly counterexamples: IterableIterator<Counterexample>;
}

interface Violation {
  readonly operations: readonly Operation[];
  readonly blocked: Operation;
}

const QUICK_STEPS = 50_000;
const FULL_STEPS = 2_000_000;
const STEPS_PER_OPERATION = 100;
/** The check gives up once this many registers have exhausted the full step limit. */
const MAX_UNDECIDED_REGISTERS = 3;
const MAX_MINIMISED_REGISTERS = 5;

/** `initialEdn` is the value that every register starts with. Throws LabError `bad-data` if it is invalid. */
export function checkHistory(
  events: readonly JepsenEvent[],
  spans: readonly Span[],
  initialEdn?: string,
): HistoryCheck {
  const parsed = parseEdn(initialEdn ?? 'nil');
  if (parsed?.length !== 1) return rejectData('the initial value must be one EDN value, such as nil, 0 or "text"');
  const initial = ednText(parsed[0]);

  const calls = pairCalls(events, spans);
  const unpaired = describeUnpairedCompletion(events, spans);
  const added = unpaired === undefined ? checkSetOrCounterHistory(calls) : undefined;
  if (added !== undefined) return toHistoryCheck(added);

  const workload = unpaired ?? toRegisterWorkload(calls, initial);
  if (typeof workload === 'string')
    return {
      verdict: { valid: undefined, linearizable: undefined, message: `Not checked: ${workload}.`, assumptions: [] },
      counterexamples: minimiseViolations([]),
    };

  const { registers, keySource } = workload;
  const { violations, undecided } = searchRegisters(registers);
  const assumptions = [
    `Model: compare-and-set register. Key: ${keySource}. Initial value: ${initial}${initialEdn === undefined ? ' (assumed)' : ''}.`,
  ];
  const buildRegisterCheck = (linearizable: boolean | undefined, message: string): HistoryCheck => ({
    verdict: { valid: linearizable, linearizable, message, assumptions },
    counterexamples: minimiseViolations(violations.slice(0, MAX_MINIMISED_REGISTERS)),
  });

  const total = countOf(registers.length, 'register');
  const first = violations.find((violation) => !dependsOnInitialValue(violation)) ?? violations[0];
  if (first !== undefined) {
    const extent =
      violations.length === 1
        ? ''
        : ` ${undecided > 0 ? 'At least ' : ''}${violations.length} of ${total} have violations.`;
    return buildRegisterCheck(false, describeViolation(first, initial) + extent);
  }
  return undecided > 0
    ? buildRegisterCheck(
        undefined,
        `Inconclusive: the search reached its step limit on ${undecided} of ${total}. Check a history with fewer concurrent or indeterminate operations.`,
      )
    : buildRegisterCheck(true, `Linearizable: checked ${countOf(registers.flat().length, 'operation')} on ${total}.`);
}

function toHistoryCheck({ valid, message, model, evidence }: WorkloadResult): HistoryCheck {
  const marked = [...new Set(evidence)];
  const rows = marked.flatMap(({ from, to }) => (to === undefined ? from : [from, to])).sort((a, b) => a - b);
  return {
    verdict: { valid, linearizable: undefined, message, assumptions: [`Model: ${model}.`] },
    counterexamples: (valid === false ? [{ rows, operations: marked.length, isConflict: true }] : []).values(),
  };
}

/** Checks each register for linearizability. A quick first pass finds obvious violations before any slow search. */
function searchRegisters(registers: readonly (readonly Operation[])[]) {
  const violations: Violation[] = [];
  const checkRegister = (operations: readonly Operation[], steps: number): boolean => {
    const siblings = operations.find(hasSiblings);
    const result =
      siblings === undefined
        ? searchWithWindows(operations, steps + STEPS_PER_OPERATION * operations.length)
        : ({ outcome: 'not-linearizable', blocked: siblings } as const);
    if (result.outcome === 'not-linearizable') violations.push({ operations, blocked: result.blocked });
    return result.outcome !== 'undecided';
  };
  let undecided = 0;
  for (const hard of registers.filter((operations) => !checkRegister(operations, QUICK_STEPS)))
    if (violations.length > 0 || undecided >= MAX_UNDECIDED_REGISTERS || !checkRegister(hard, FULL_STEPS)) undecided++;
  return { violations, undecided };
}

const hasSiblings = ({ output }: Operation): boolean => output?.kind === 'found' && output.values.length > 1;

/** True if the offending operation (`blocked`) began before any other completed, so it may see the initial value. */
const dependsOnInitialValue = ({ operations, blocked }: Violation): boolean =>
  !hasSiblings(blocked) &&
  operations.every(({ returnedAt }) => returnedAt === undefined || returnedAt > blocked.calledAt);

function describeViolation(violation: Violation, initial: string): string {
  const { blocked } = violation;
  if (dependsOnInitialValue(violation))
    return `Not linearizable if the initial value is ${initial}. ${blocked.label} before any write had completed. If the test starts with another value, set the initial value (--initial).`;
  const reason = hasSiblings(blocked)
    ? 'these are siblings, but a register holds one value'
    : 'no order of operations that respects real time gives this result';
  return `Not linearizable. ${blocked.label}: ${reason}.`;
}

function* minimiseViolations(violations: readonly Violation[]): Generator<Counterexample> {
  if (violations.length === 0) return;
  const best = violations.map(({ blocked }): readonly Operation[] | undefined =>
    hasSiblings(blocked) ? [blocked] : undefined,
  );
  const currentCounterexample = (): Counterexample => {
    const marked = violations.flatMap(({ blocked }, i) => best[i] ?? blocked);
    const rows = marked.flatMap(({ calledAt, returnedAt }) =>
      returnedAt === undefined ? calledAt : [calledAt, returnedAt],
    );
    return { rows: rows.sort((a, b) => a - b), operations: marked.length, isConflict: best.some(Boolean) };
  };
  yield currentCounterexample();
  for (const [i, { operations, blocked }] of violations.entries()) {
    if (hasSiblings(blocked)) continue;
    for (const smaller of shrinkCounterexample(operations, blocked)) {
      best[i] = smaller;
      yield currentCounterexample();
    }
  }
}
