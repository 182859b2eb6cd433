// The guarantee checks used by the randomised fault tests, the CLI and the UI. To add one, write it in guarantees/ and
// list it in CHECKS. A check that the settings do not guarantee still runs, but its result is informational.
import { assert } from '../base/assert';
import { labTime } from '../base/ids';
import type { LabEvent, Settings } from '../trace/events/event';
import { checkAcknowledgedWritesKept, checkAcknowledgedWritesPresent } from './guarantees/acknowledged-writes';
import { checkCausalMaxima } from './guarantees/causal-maxima';
import { checkContextsShown } from './guarantees/contexts-shown';
import { checkConvergence } from './guarantees/convergence';
import { checkCountersUnique } from './guarantees/counters-unique';
import { checkDatacenterTopology } from './guarantees/datacenter-topology';
import { checkDurableBeforeResponse } from './guarantees/durable-before-answer';
import { checkGossipSanity } from './guarantees/gossip-sanity';
import { checkHandedOffEverywhere } from './guarantees/handed-off-everywhere';
import { checkHintAccounting } from './guarantees/hint-accounting';
import { checkLinearizability } from './guarantees/linearizability';
import { checkMerkleAgreement } from './guarantees/merkle-agreement';
import { checkPhantomValues } from './guarantees/phantom-values';
import { checkPutReplacesCovered } from './guarantees/put-replaces-covered';
import { checkQuorumAccounting } from './guarantees/quorum-accounting';
import { checkNoResurrection } from './guarantees/resurrection';
import { checkMonotonicReads, checkReadYourWrites } from './guarantees/session-guarantees';
import { type Run, runFromTrace } from './trace-model/run';
import { type Check, MAX_VIOLATIONS, type Verdict } from './trace-model/verdict';
import { runWithGuaranteedWritesOnly } from './trace-model/write-durability';

interface CheckDefinition {
  readonly name: string;
  /** The numbered rules in docs/semantics.md that the check verifies. */
  readonly rules: readonly number[];
  readonly check: Check;
  /** Set if the check only has to pass once the cluster is healed and idle. */
  readonly onceHealed?: true;
  /** Set if the check ignores request events, and so also works when generated load is left out of the trace. */
  readonly withoutRequests?: true;
  /** Set if the check judges each write by its own W: a write must survive only if fewer than W disks were lost. */
  readonly perWrite?: true;
  /** Set if the check runs only in clusters with datacenters. */
  readonly needsDatacenters?: true;
  readonly unless?: Exemption;
}

/** Returns the reason why a guarantee does not apply to a run, or undefined if it applies. */
type Exemption = (run: Pick<Run, 'settings' | 'diskLosses' | 'clockCuts' | 'ringChanges'>) => string | undefined;

const firstExemptionOf =
  (...exemptions: readonly Exemption[]): Exemption =>
  (run) => {
    for (const exemption of exemptions) {
      const because = exemption(run);
      if (because !== undefined) return because;
    }
    return undefined;
  };

const exemptWithoutRepair: Exemption = ({ settings: { readRepair, antiEntropy } }) =>
  readRepair || antiEntropy
    ? undefined
    : 'nothing repairs a replica that missed a write: readRepair and antiEntropy are off';

/** A `cp` read stops at a majority, so read repair alone can miss newer data on another replica. */
const exemptWithoutFullRepair: Exemption = (run) => {
  const { consistency, antiEntropy } = run.settings;
  if (consistency !== 'cp' || antiEntropy) return exemptWithoutRepair(run);
  return 'a register read contacts only a majority, and nothing else compares replicas: antiEntropy is off';
};

const exemptAfterDiskLosses: Exemption = ({ settings: { w }, diskLosses: losses }) =>
  losses < w ? undefined : `${losses} disks were lost or damaged, enough to lose a write with W = ${w}`;

/**
 * Linearizability survives fewer than min(R, W) disk losses, because a node rebuilds before serving reads. A lost disk
 * also loses the ring state, so a run with ring changes tolerates only fewer than N/2 losses.
 */
const exemptIfNotLinearizable: Exemption = ({ settings, diskLosses: losses, ringChanges }) => {
  const { consistency, n, r, w } = settings;
  if (consistency !== 'cp') return `'${consistency}' does not guarantee it`;
  if (ringChanges && losses > (n - 1) / 2)
    return `${losses} disks were lost or damaged in a run with ring changes, at least half of N = ${n}`;
  const quorum = Math.min(r, w);
  return losses < quorum
    ? undefined
    : `${losses} disks were lost or damaged, at least as many as the smaller of R and W (${quorum})`;
};

const exemptWithPlainClocks: Exemption = ({ settings: { versioning, consistency } }) =>
  versioning === 'plain' && consistency !== 'cp'
    ? 'plain vector clocks cannot tell which sibling a context covers'
    : undefined;

const exemptWithLastWriteWins: Exemption = ({ settings: { conflicts } }) =>
  conflicts === 'last-write-wins' ? 'last-write-wins orders writes only by node timestamps' : undefined;

const exemptIfClocksTruncated: Exemption = ({ clockCuts: cuts }) =>
  cuts === 0
    ? undefined
    : `vector clocks were truncated to clockLimit ${cuts} times, so superseded versions can return as false siblings`;

/**
 * A truncated vector clock no longer shows which versions a replica has seen. `cp` and last-write-wins order versions
 * without the clock, so they are not exempt.
 */
const exemptIfSiblingClocksTruncated: Exemption = (run) =>
  run.settings.consistency === 'cp' || run.settings.conflicts === 'last-write-wins'
    ? undefined
    : exemptIfClocksTruncated(run);

const exemptForRegisters: Exemption = ({ settings: { consistency } }) =>
  consistency === 'cp' ? 'a cp register keeps only its newest version' : undefined;

const CHECKS: readonly CheckDefinition[] = [
  {
    name: 'acknowledged-writes-kept',
    rules: [10, 34],
    check: checkAcknowledgedWritesKept,
    perWrite: true,
    unless: firstExemptionOf(exemptWithLastWriteWins, exemptAfterDiskLosses),
  },
  {
    name: 'acknowledged-writes-present',
    rules: [10, 26, 30],
    check: checkAcknowledgedWritesPresent,
    perWrite: true,
    onceHealed: true,
    unless: firstExemptionOf(exemptWithLastWriteWins, exemptWithoutRepair, exemptAfterDiskLosses),
  },
  {
    name: 'causal-maxima',
    rules: [9, 13],
    check: checkCausalMaxima,
    unless: firstExemptionOf(exemptWithLastWriteWins, exemptWithPlainClocks, exemptIfClocksTruncated),
  },
  {
    name: 'contexts-shown',
    rules: [8],
    check: checkContextsShown,
    unless: firstExemptionOf(exemptWithLastWriteWins, exemptForRegisters, exemptIfClocksTruncated),
  },
  {
    name: 'convergence',
    rules: [11, 27, 30],
    check: checkConvergence,
    onceHealed: true,
    unless: exemptWithoutFullRepair,
  },
  { name: 'counters-unique', rules: [15], check: checkCountersUnique },
  { name: 'datacenter-topology', rules: [41, 42, 43, 44], check: checkDatacenterTopology, needsDatacenters: true },
  {
    name: 'durable-before-answer',
    rules: [10, 34],
    check: checkDurableBeforeResponse,
    unless: exemptIfSiblingClocksTruncated,
  },
  { name: 'gossip-sanity', rules: [22, 23, 24], check: checkGossipSanity, withoutRequests: true },
  {
    name: 'handed-off-everywhere',
    rules: [32],
    check: checkHandedOffEverywhere,
    unless: exemptIfSiblingClocksTruncated,
  },
  { name: 'hint-accounting', rules: [26], check: checkHintAccounting },
  { name: 'linearizability', rules: [18], check: checkLinearizability, unless: exemptIfNotLinearizable },
  { name: 'merkle-agreement', rules: [29], check: checkMerkleAgreement },
  {
    name: 'monotonic-reads',
    rules: [18],
    check: checkMonotonicReads,
    unless: firstExemptionOf(exemptIfNotLinearizable, exemptIfClocksTruncated),
  },
  { name: 'phantom-values', rules: [37], check: checkPhantomValues },
  {
    name: 'put-replaces-covered',
    rules: [9],
    check: checkPutReplacesCovered,
    unless: exemptWithLastWriteWins,
  },
  {
    name: 'quorum-accounting',
    rules: [16, 17, 20, 38, 39, 40, 44, 45],
    check: checkQuorumAccounting,
    unless: exemptIfSiblingClocksTruncated,
  },
  { name: 'read-your-writes', rules: [18], check: checkReadYourWrites, unless: exemptIfNotLinearizable },
  {
    name: 'resurrection',
    rules: [28],
    check: checkNoResurrection,
    onceHealed: true,
    unless: firstExemptionOf(
      exemptWithLastWriteWins,
      exemptWithPlainClocks,
      exemptWithoutRepair,
      exemptIfClocksTruncated,
    ),
  },
];

const applicableChecks = ({ datacenters }: Run): readonly CheckDefinition[] =>
  CHECKS.filter(({ needsDatacenters }) => !needsDatacenters || datacenters.size > 0);

/** Runs every check. Throws LabError `incomplete-trace`. REQUIRES: a run that ends healed has also become idle. */
export function checkRun(events: readonly LabEvent[]): readonly Verdict[] {
  const run = runFromTrace(events);
  return applicableChecks(run).map((definition) => verdictOf(definition, run));
}

/**
 * Runs only the checks that the settings guarantee. REQUIRES: no more disks were lost than the settings tolerate
 * (loss-budget.ts), and the run ends healed and idle.
 */
export function runGuaranteedChecks(events: readonly LabEvent[]): readonly Verdict[] {
  const run: Run = { ...runFromTrace(events), diskLosses: 0, unsettled: undefined };
  return applicableChecks(run)
    .filter((definition) => exemptionReason(definition, run) === undefined)
    .map((definition) => verdictOf(definition, run));
}

/** Runs the named checks. REQUIRES: every name is registered. */
export const verdictsOf = (names: readonly string[], run: Run): readonly Verdict[] =>
  names.map((name) => verdictOf(findCheck(name), run));

/** True if the settings guarantee the check, assuming no disk loss, clock truncation or ring change. */
export const isGuaranteed = (check: string, settings: Settings): boolean =>
  findCheck(check).unless?.({ settings, diskLosses: 0, clockCuts: 0, ringChanges: false }) === undefined;

function findCheck(name: string): CheckDefinition {
  const definition = CHECKS.find((one) => one.name === name);
  assert(definition !== undefined, `unknown check ${name}`);
  return definition;
}

const exemptionReason = ({ onceHealed, unless }: CheckDefinition, run: Run): string | undefined =>
  unless?.(run) ?? (onceHealed ? run.unsettled : undefined);

function verdictOf(definition: CheckDefinition, run: Run): Verdict {
  const whole = runCheck(definition, run);
  const guaranteedPart = definition.perWrite && !whole.ok ? runWithGuaranteedWritesOnly(run) : undefined;
  if (guaranteedPart === undefined) return whole;
  const guaranteed = runCheck(definition, guaranteedPart);
  if (!guaranteed.ok) return guaranteed;
  const because = `each missing write had a W no larger than the number of lost or damaged disks (${run.diskLosses})`;
  return { ...whole, kind: 'report', because: guaranteed.because ?? because };
}

function runCheck(definition: CheckDefinition, run: Run): Verdict {
  if (run.untracedReason !== undefined && !definition.withoutRequests)
    return undecidedVerdict(definition, run.untracedReason);
  const because = exemptionReason(definition, run);
  const violations = definition.check(run);
  return {
    check: definition.name,
    kind: because === undefined ? 'must' : 'report',
    because,
    ok: violations.length === 0,
    violations: violations.slice(0, MAX_VIOLATIONS),
  };
}

const undecidedVerdict = ({ name }: CheckDefinition, because: string): Verdict => ({
  check: name,
  kind: 'report',
  because,
  ok: false,
  violations: [{ at: labTime(0), sentence: `undecided: ${because}`, undecided: true }],
});

/** Formats the rules that a check verifies, such as `rules 10, 34`. Returns undefined for an unknown check. */
export function rulesText(check: string): string | undefined {
  const rules = CHECKS.find(({ name }) => name === check)?.rules;
  return rules && `${rules.length === 1 ? 'rule' : 'rules'} ${rules.join(', ')}`;
}

/** The verdicts that make a run a failure. */
export const failedVerdicts = (verdicts: readonly Verdict[]): readonly Verdict[] =>
  verdicts.filter(({ kind, ok }) => kind === 'must' && !ok);
