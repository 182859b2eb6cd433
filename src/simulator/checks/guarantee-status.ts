// Groups checks into the guarantees shown in the UI and computes their status at any point in a trace. A difference
// between replicas is not a violation while repair can still fix it.

import { countOf } from '#base/text/count-of.ts';
import type { LabEvent } from '../trace/events/event';
import { obstacleText } from '../trace/story/anomaly-text';
import { describeEvent } from '../trace/text/describe-event';
import type { RequestRecord } from '../trace/views/views';
import { examinedText, failedVerdicts, guaranteedVerdicts } from './check-registry';
import { lostWrite } from './exemptions';
import { writesLostBeyondGuarantee } from './guarantees/acknowledged-writes';
import { unansweredRequests } from './guarantees/availability';
import { type CheckReason, GRACE_ONLY_PURGE, RETRIED_WRITE, reasonText } from './trace-model/check-reasons';
import { repairProgress } from './trace-model/quiescence';
import { type Run, runFromTrace } from './trace-model/run';
import { nodeOf, type Verdict, type Violation } from './trace-model/verdict';

interface GuaranteeDefinition {
  readonly name: string;
  readonly meaning: string;
  /** Checks that must pass at all times. The first of all the checks is the main one. */
  readonly always: readonly string[];
  /** Checks that must pass once the cluster is healed and idle. */
  readonly settled: readonly string[];
  /** Set to report `not-yet` instead of `holds` while replicas differ but may still be repaired. */
  readonly awaits?: true;
  /** Set if losing more disks or nodes than the settings tolerate makes the state `lost` instead of `broken`. */
  readonly reportsLoss?: true;
  /** Selects the events shown as supporting examples while the guarantee holds. */
  readonly proof: (event: LabEvent) => boolean;
}

export interface GuaranteeState {
  readonly name: string;
  readonly meaning: string;
  /**
   * `lost`: data is gone, but the faults went beyond the guarantee. `exempt`: a stated exception covers every violation.
   * In both cases, `because` gives the cause.
   */
  readonly state: 'holds' | 'broken' | 'lost' | 'exempt' | 'not-yet' | 'undecided' | 'not-checked';
  /** Why the result is still pending, or why the run is exempt from the guarantee. */
  readonly because: string | undefined;
  /** How much the guarantee's main check examined, such as `3 keys`. */
  readonly examined: string;
  /** The violations, or recent supporting events if there are none. Latest first. */
  readonly moments: readonly Violation[];
}

const DURABILITY: GuaranteeDefinition = {
  name: 'nothing acknowledged is lost',
  meaning: 'Every acknowledged write, or a version that supersedes it, is on a disk.',
  always: ['acknowledged-writes-kept'],
  settled: ['acknowledged-writes-present', 'resurrection'],
  reportsLoss: true,
  proof: (event) => event.kind === 'RequestAnswered' && event.op !== 'get' && event.outcome === 'ok',
};

const GUARANTEES: readonly GuaranteeDefinition[] = [
  DURABILITY,
  {
    name: 'highest timestamp survives',
    meaning: 'Every acknowledged write is on a disk, or has given way to a write with a higher timestamp.',
    always: ['highest-timestamp'],
    settled: [],
    reportsLoss: true,
    proof: DURABILITY.proof,
  },
  {
    name: 'contexts honoured',
    meaning: 'A put replaces exactly the versions that its client has seen.',
    always: ['put-replaces-covered', 'contexts-shown', 'causal-maxima'],
    settled: [],
    proof: ({ kind }) => kind === 'VersionMinted',
  },
  {
    name: 'replicas agree',
    meaning: 'All nodes in a key’s preference list hold the same versions.',
    always: [],
    settled: ['convergence'],
    awaits: true,
    proof: ({ kind }) => kind === 'VersionStored',
  },
  {
    name: 'linearizable',
    meaning:
      'Each key is one register: every request takes effect at one moment between its invocation and its response.',
    always: ['linearizability'],
    settled: [],
    reportsLoss: true,
    proof: (event) => event.kind === 'RequestAnswered' && event.outcome === 'ok',
  },
  {
    name: 'available',
    meaning: 'A request succeeds if its entry node can reach enough working nodes for its quorum.',
    always: ['availability'],
    settled: [],
    proof: (event) => event.kind === 'RequestAnswered' && event.outcome === 'ok',
  },
];

/** The checks behind the guarantees. They need only the events that `affectsGuarantees` selects. */
export const GUARANTEE_CHECKS: readonly string[] = GUARANTEES.flatMap(({ always, settled }) => [...always, ...settled]);

/** The exemptions for which no disk has to be lost. */
const WITHOUT_LOSS = [GRACE_ONLY_PURGE, RETRIED_WRITE].map(reasonText);

const MAX_SHOWN_VIOLATIONS = 20;
const MAX_SUPPORTING_EVENTS = 5;

/** Returns the status of each guarantee that the settings provide. Throws LabError `incomplete-trace`. */
export function evaluateGuarantees(events: readonly LabEvent[]): readonly GuaranteeState[] {
  const run = runFromTrace(events);
  return GUARANTEES.flatMap((row) => evaluateGuarantee(row, run) ?? (row === DURABILITY ? lossOnly(run) : []));
}

// Last-write-wins does not guarantee durability, so it is listed only if lost disks or nodes have destroyed a write.
function lossOnly(run: Run): readonly GuaranteeState[] {
  const lost = latestViolations(writesLostBeyondGuarantee(run));
  if (lost.length === 0) return [];
  const { name, meaning } = DURABILITY;
  const examined = countOf(run.acknowledgements.length, 'acknowledged write');
  return [{ name, meaning, state: 'lost', because: lost[0]?.exemption, examined, moments: lost }];
}

function evaluateGuarantee(
  { name, meaning, always, settled, awaits, reportsLoss, proof }: GuaranteeDefinition,
  run: Run,
): GuaranteeState | undefined {
  const now = guaranteedVerdicts(always, run);
  const eventual = guaranteedVerdicts(settled, run);
  const [main] = [...now, ...eventual];
  if (main === undefined) return undefined;

  const found = eventual.flatMap(({ violations }) => violations.slice(-MAX_SHOWN_VIOLATIONS));
  const pendingReason = found.length === 0 ? undefined : pendingReasons(run);
  const due = found.map((violation) => ({
    violation,
    because: violation.exemption === undefined ? pendingReason?.(violation) : undefined,
  }));
  const wrong = [
    ...now.flatMap(({ violations }) => violations),
    // Ignore a violation that repair may still fix. Keep an undecided one, because waiting will not decide it.
    ...due.flatMap(({ violation, because }) => (because === undefined || violation.undecided ? [violation] : [])),
  ];

  const state = { name, meaning, examined: examinedText(main) };
  if (wrong.length > 0) {
    const causeOf = (violation: Violation) => violation.exemption ?? textOf(lostWrite(run, violation));
    const lost = latestViolations(
      reportsLoss
        ? now.flatMap(({ violations }) => violations.filter(({ exemption = '' }) => !WITHOUT_LOSS.includes(exemption)))
        : [],
    );
    if (lost[0] !== undefined && wrong.every(causeOf) && failedVerdicts([...now, ...eventual]).length === 0)
      return { ...state, state: 'lost', because: causeOf(lost[0]), moments: lost };
    return {
      ...state,
      state: stateOfViolations(wrong),
      because: exemptionForFailures([...now, ...eventual], run),
      moments: latestViolations(wrong),
    };
  }

  const [first] = due;
  if (awaits && first !== undefined) {
    return { ...state, state: 'not-yet', because: first.because, moments: latestViolations(found) };
  }
  const unanswered = main.check === 'availability' ? unansweredRequests(run) : [];
  if (unanswered[0] !== undefined) {
    const because = `${countOf(unanswered.length, 'request')} got no response, because ${obstacleText(unanswered[0])}`;
    return { ...state, state: 'exempt', because, moments: latestViolations(unanswered.map(momentOf)) };
  }
  if (main.examined === 0) return { ...state, state: 'not-checked', because: undefined, moments: [] };
  return { ...state, state: 'holds', because: undefined, moments: supportingEvents(run.events, proof) };
}

const momentOf = (record: RequestRecord): Violation => ({
  at: record.at,
  node: nodeOf(record.via),
  key: record.key,
  message: `${record.op ?? 'request'} ${record.request} got no response, because ${obstacleText(record)}`,
});

function stateOfViolations(violations: readonly Violation[]): GuaranteeState['state'] {
  if (violations.every(({ undecided }) => undecided)) return 'undecided';
  return violations.every(({ exemption }) => exemption !== undefined) ? 'exempt' : 'broken';
}

/** Returns a function that tells why a violation may be temporary, such as a write in progress, or that it is final. */
function pendingReasons({ events, settings }: Run): (violation: Violation) => string | undefined {
  const reasonFor = repairProgress(events, settings);
  return ({ key = '', at }) => pendingWriteReason(events, key) ?? textOf(reasonFor(key) ?? reasonFor(key, at));
}

const textOf = (reason: CheckReason | undefined): string | undefined => reason && reasonText(reason);

function pendingWriteReason(events: readonly LabEvent[], key: string): string | undefined {
  const closed = new Set<string>();
  for (let i = events.length - 1; i >= 0; i--) {
    const event = events[i];
    if (event?.kind === 'RequestClosed') closed.add(event.request);
    if (event?.kind !== 'RequestReceived' || event.key !== key || event.op === 'get') continue;
    return closed.has(event.request) ? undefined : `${event.op} ${event.request} is still in progress`;
  }
  return undefined;
}

function exemptionForFailures(verdicts: readonly Verdict[], { unsettledKeys }: Run): string | undefined {
  const temporary = new Set([...unsettledKeys.values()].map(reasonText));
  return verdicts.find(({ ok, because }) => !ok && because !== undefined && !temporary.has(because))?.because;
}

const latestViolations = (violations: readonly Violation[]): readonly Violation[] =>
  violations.toSorted((a, b) => b.at - a.at).slice(0, MAX_SHOWN_VIOLATIONS);

function supportingEvents(events: readonly LabEvent[], supports: GuaranteeDefinition['proof']): readonly Violation[] {
  const proof: Violation[] = [];
  for (let i = events.length - 1; i >= 0 && proof.length < MAX_SUPPORTING_EVENTS; i--) {
    const event = events[i];
    if (event === undefined || !supports(event)) continue;
    const node = nodeOf(event.node);
    proof.push({ at: event.at, node, key: 'key' in event ? event.key : undefined, message: describeEvent(event) });
  }
  return proof;
}
