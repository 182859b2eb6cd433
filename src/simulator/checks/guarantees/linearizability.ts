// Checks that each key is a linearizable register (rule 18): every operation takes effect at one instant between its
// call and its response. `ap` mode does not guarantee this (rule 17). Keys are checked separately, because
// linearizability is a local property (Herlihy and Wing 1990, section 3.3). Must hold at all times.
//
// This check is part of the client oracle: its input is requests, responses and injected faults.

import { firstAttemptOf } from '#base/attempts.ts';
import { groupBy } from '#base/collections.ts';
import { labTime } from '#base/ids.ts';
import { historyOf, type Operation } from '../linearization/history';
import { searchLinearization } from '../linearization/search';
import { allowingResurrections, readsExposedToLoss } from '../oracle/register-exemptions';
import { exemptionFields, GRACE_ONLY_PURGE, RETRIED_WRITE } from '../trace-model/check-reasons';
import type { Run } from '../trace-model/run';
import type { CheckResult, Subject, Violation } from '../trace-model/verdict';

/** Limits the search to a few seconds. A linearizable history usually needs a few steps per operation. */
const STEP_LIMIT = 2_000_000;
/** A smaller step limit, for settings that do not guarantee linearizability. */
const INFORMATIONAL_STEP_LIMIT = 100_000;

/** Examines the reads. An undecided key is reported as a violation with `undecided` set. */
export function checkLinearizability(run: Run): CheckResult {
  const clientViews = run.settings.consistency === 'cp' ? retriedHistories(run) : undefined;
  const examined: Subject[] = [];
  const violations: Violation[] = [];

  for (const [key, observed] of registerHistories(run)) {
    const { violation, reads } = checkRegister(run, key, observed);
    if (!violation?.undecided) examined.push(...reads);

    const found = violation ?? retryAnomaly(run, key, clientViews?.get(key));
    if (found !== undefined) violations.push(found);
  }
  return { examined, violations };
}

function checkRegister(run: Run, key: string, observed: readonly Operation[]) {
  const stepLimit = run.settings.consistency === 'cp' ? STEP_LIMIT : INFORMATIONAL_STEP_LIMIT;
  const operations = allowingResurrections(run.settings, observed);
  const exposed = readsExposedToLoss(run, key, operations);

  let violation = checkTracedKey(run, key, operations, stepLimit);
  if (violation !== undefined && exposed.size > 0 && run.settings.consistency === 'cp') {
    const guaranteed = operations.filter((one) => !exposed.has(one));
    const [reason] = exposed.values();
    violation = checkTracedKey(run, key, guaranteed, stepLimit) ?? { ...violation, ...exemptionFields(reason) };
  }
  if (operations.some((one, i) => one !== observed[i])) violation ??= resurrectedRead(run, key, observed);

  const reads = operations
    .filter(({ input }) => input.kind === 'get')
    .map((read): Subject => ({ at: labTime(read.returnedAt ?? 0), key, ...exemptionFields(exposed.get(read)) }));
  return { violation, reads };
}

/** Returns the clients' view of each key with a retried write. It has one operation for all attempts. */
function retriedHistories({ requests, operations }: Run): ReadonlyMap<string, readonly Operation[]> {
  const retries = [...requests.values()].filter(
    ({ received: { op, request } }) => op !== 'get' && firstAttemptOf(request) !== request,
  );
  const keys = new Set(retries.map(({ received }) => received.key));

  return byKey(historyOf(operations.filter(({ received }) => keys.has(received.key))));
}

/** Reports a key that does not look linearizable to its clients, because several attempts of a write took effect. */
function retryAnomaly(run: Run, key: string, clientView: readonly Operation[] | undefined): Violation | undefined {
  const violation = clientView && checkTracedKey(run, key, clientView, STEP_LIMIT);

  return violation === undefined || violation.undecided
    ? undefined
    : { ...violation, ...exemptionFields(RETRIED_WRITE) };
}

/** Finds the violation in a history that is linearizable only because deleted values may return (rule 28). */
function resurrectedRead(run: Run, key: string, observed: readonly Operation[]): Violation | undefined {
  const violation = checkTracedKey(run, key, observed, INFORMATIONAL_STEP_LIMIT);
  const isMerelyStale = run.settings.consistency !== 'cp' && run.histories.get(key)?.reaped.length === 0;

  return violation === undefined || isMerelyStale ? violation : { ...violation, ...exemptionFields(GRACE_ONLY_PURGE) };
}

/**
 * `cp` guarantees that the attempts are linearizable, each as an operation of its own. An attempt ends with its entry
 * node's response, even if the client has given up. The other modes guarantee nothing, and show the clients' view.
 */
const registerHistories = ({ settings, requests, operations }: Run): ReadonlyMap<string, readonly Operation[]> =>
  byKey(historyOf(settings.consistency === 'cp' ? [...requests.values()] : operations));

const byKey = (history: readonly Operation[]) => groupBy(history, ({ key }) => key);

function checkTracedKey(
  run: Run,
  key: string,
  operations: readonly Operation[],
  stepLimit: number,
): Violation | undefined {
  if (!run.olderThanTrace) return checkKeyHistory(key, operations, stepLimit);

  // After a page reload, the trace shows neither a key's initial value nor the writes that were in flight.
  const why = `the trace begins after a reload, and what was written to ${key} before it is unknown`;
  return undecided(key, `${why}; check a run of a new cluster`);
}

/**
 * Returns where the key's history stops being linearizable, or why that is undecided. Undefined if it is linearizable.
 * REQUIRES: the history starts from an empty register.
 */
export function checkKeyHistory(
  key: string,
  operations: readonly Operation[],
  stepLimit = STEP_LIMIT,
): Violation | undefined {
  const shown = firstReturned(operations.filter(({ output }) => output?.kind === 'found' && output.values.length > 1));
  if (shown !== undefined) return violationAt(shown, 'these are siblings, and a register holds one value at a time');

  const search = searchLinearization(operations, stepLimit);
  if (search.outcome === 'linearizable') return undefined;
  if (search.outcome === 'not-linearizable')
    return violationAt(
      search.blocked,
      `no order of the operations on ${key} that respects real time gives this result`,
    );

  const open = operations.filter(({ returnedAt }) => returnedAt === undefined).length;
  const why = `the ${operations.length} operations of ${key} (${open} of unknown outcome) have too many possible orders`;
  return undecided(key, `${why} for the search limit of ${stepLimit} steps; check a shorter run`);
}

const undecided = (key: string, why: string): Violation => ({
  at: labTime(0),
  key,
  message: `undecided: ${why}`,
  undecided: true,
});

const firstReturned = (operations: readonly Operation[]): Operation | undefined =>
  operations.reduce<Operation | undefined>(
    (first, one) => (first === undefined || (one.returnedAt ?? 0) < (first.returnedAt ?? 0) ? one : first),
    undefined,
  );

const violationAt = ({ key, node, returnedAt, label }: Operation, problem: string): Violation => ({
  at: labTime(returnedAt ?? 0),
  node,
  key,
  message: `${label}: ${problem}`,
});
