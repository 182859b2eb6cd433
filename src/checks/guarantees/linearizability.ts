// Checks that each key is a linearizable register (rule 18): every operation takes effect at one instant between its
// call and its response. `ap` mode does not guarantee this (rule 17). Keys are checked separately, because
// linearizability is a local property (Herlihy and Wing 1990, section 3.3). Must hold at all times.

import { groupBy } from '../../base/collections';
import { labTime } from '../../base/ids';
import { versionId } from '../../trace/events/causality';
import type { LabEvent } from '../../trace/events/event';
import { historyOf, type Operation } from '../linearization/history';
import { type SearchResult, searchLinearization } from '../linearization/search';
import { findResurrections, type Resurrection } from '../trace-model/resurrected-values';
import type { Run } from '../trace-model/run';
import type { Violation } from '../trace-model/verdict';

/** Limits the search to a few seconds. A linearizable history usually needs a few steps per operation. */
const STEP_LIMIT = 2_000_000;
/** A smaller step limit, for settings that do not guarantee linearizability. */
const INFORMATIONAL_STEP_LIMIT = 100_000;

export interface KeyVerdict {
  readonly key: string;
  /** `undecided` means that the search hit its step limit or the history is incomplete. */
  readonly outcome: SearchResult['outcome'];
  readonly operations: number;
  /** Describes where the history stops being linearizable, or why it is undecided. Absent if it is linearizable. */
  readonly violation?: Violation;
}

/** An undecided key is reported as a violation with `undecided` set. */
export const checkLinearizability = ({ events, settings }: Run): readonly Violation[] =>
  linearizabilityOfKeys(events, settings.consistency === 'cp' ? STEP_LIMIT : INFORMATIONAL_STEP_LIMIT).flatMap(
    ({ violation }) => violation ?? [],
  );

/** Returns a verdict for every key in the history, in order of first access. */
export function linearizabilityOfKeys(events: readonly LabEvent[], stepLimit = STEP_LIMIT): readonly KeyVerdict[] {
  const olderThanTrace = events.some((event) => event.kind === 'LabOpened' && event.session > 1);
  const history = truncateAtResurrections(historyOf(events), events);
  return linearizabilityOfHistory(history, stepLimit).map((verdict) =>
    olderThanTrace ? undecidedAfterReload(verdict) : verdict,
  );
}

// Ignores each key's operations after a deleted value first reappears, which `grace-only` permits if a node was down
// for longer than the grace period (rule 28). Writes in progress at that time get an unknown outcome.
function truncateAtResurrections(history: readonly Operation[], events: readonly LabEvent[]): readonly Operation[] {
  const backAt = new Map<string, number>();
  for (const resurrection of findResurrections(events))
    if (!backAt.has(resurrection.key)) backAt.set(resurrection.key, firstVisibleAt(resurrection, events));
  return history.flatMap((operation): Operation[] => {
    const until = backAt.get(operation.key) ?? Number.POSITIVE_INFINITY;
    if (operation.calledAt >= until) return [];
    if ((operation.returnedAt ?? 0) < until) return [operation];
    return operation.input.kind === 'get' ? [] : [{ ...operation, returnedAt: undefined, output: undefined }];
  });
}

// A get can return the deleted value before its write-back reaches the node that purged the tombstone.
function firstVisibleAt({ key, at, dots }: Resurrection, events: readonly LabEvent[]): number {
  const earlier = events.filter((event) => event.at <= at && 'key' in event && event.key === key);
  const sincePurge = earlier.slice(earlier.findLastIndex(({ kind }) => kind === 'TombstoneReaped') + 1);
  const ids = dots.map(versionId);
  const read = sincePurge.find(
    (event) =>
      event.kind === 'RequestAnswered' &&
      event.op === 'get' &&
      event.siblings?.some(({ dot }) => ids.includes(versionId(dot))),
  );
  return read?.at ?? at;
}

/** Returns a verdict for every key. REQUIRES: the history starts from an empty store. */
export function linearizabilityOfHistory(history: readonly Operation[], stepLimit = STEP_LIMIT): readonly KeyVerdict[] {
  const keys = groupBy(history, ({ key }) => key);
  return [...keys].map(([key, operations]) => checkKeyHistory(key, operations, stepLimit));
}

function checkKeyHistory(key: string, operations: readonly Operation[], stepLimit: number): KeyVerdict {
  const verdict = { key, operations: operations.length };
  const shown = firstReturned(operations.filter(({ output }) => output?.kind === 'found' && output.values.length > 1));
  if (shown !== undefined) {
    const sentence = `${shown.label}: these are siblings, and a register holds one value at a time`;
    return { ...verdict, outcome: 'not-linearizable', violation: violationAt(shown, sentence) };
  }
  const search = searchLinearization(operations, stepLimit);
  switch (search.outcome) {
    case 'linearizable':
      return { ...verdict, outcome: 'linearizable' };
    case 'not-linearizable': {
      const sentence = `${search.blocked.label}: no order of the operations on ${key} that respects real time gives this result`;
      return { ...verdict, outcome: 'not-linearizable', violation: violationAt(search.blocked, sentence) };
    }
    case 'undecided': {
      const open = operations.filter(({ returnedAt }) => returnedAt === undefined).length;
      const sentence = `undecided: the ${operations.length} operations of ${key} (${open} of unknown outcome) have too many possible orders for the search limit of ${stepLimit} steps; check a shorter run`;
      return { ...verdict, outcome: 'undecided', violation: { at: labTime(0), key, sentence, undecided: true } };
    }
  }
}

// After a page reload, the trace shows neither a key's initial value nor the writes that were in flight.
const undecidedAfterReload = ({ key, operations }: KeyVerdict): KeyVerdict => ({
  key,
  operations,
  outcome: 'undecided',
  violation: {
    at: labTime(0),
    key,
    sentence: `undecided: the trace begins after a reload, and what was written to ${key} before it is unknown; check a run of a new cluster`,
    undecided: true,
  },
});

const firstReturned = (operations: readonly Operation[]): Operation | undefined =>
  operations.reduce<Operation | undefined>(
    (first, one) => (first === undefined || (one.returnedAt ?? 0) < (first.returnedAt ?? 0) ? one : first),
    undefined,
  );

const violationAt = ({ key, node, returnedAt }: Operation, sentence: string): Violation => ({
  at: labTime(returnedAt ?? 0),
  node,
  key,
  sentence,
});
