// The guarantee checks used by the randomised fault tests, the CLI and the UI. To add one, write it in guarantees/ and
// list it in CHECKS. A check that the settings do not guarantee still runs, but its result is informational.
import { assert } from '#base/assert.ts';
import { groupBy } from '#base/collections.ts';
import { labTime } from '#base/ids.ts';
import type { LabEvent, Settings } from '../trace/events/event';
import {
  customRouting,
  type FaultExemption,
  forgottenPurge,
  hasHiddenDamage,
  lastWriteWins,
  lostRegister,
  lostWrite,
  noFullRepair,
  noRepair,
  notLinearizable,
  plainClocks,
  registers,
  type SettingsExemption,
  truncatedClock,
  truncatedSiblingClock,
  writeLostToInjectedFaults,
} from './exemptions';
import {
  checkAcknowledgedWritesKept,
  checkAcknowledgedWritesPresent,
  laterTimestampTest,
  writesLostBeyondGuarantee,
} from './guarantees/acknowledged-writes';
import { checkAvailability } from './guarantees/availability';
import { checkCausalMaxima } from './guarantees/causal-maxima';
import { checkContextsShown } from './guarantees/contexts-shown';
import { checkConvergence } from './guarantees/convergence';
import { checkCountersUnique } from './guarantees/counters-unique';
import { checkDatacenterTopology } from './guarantees/datacenter-topology';
import { checkDurableBeforeResponse } from './guarantees/durable-before-answer';
import { checkGossipSanity } from './guarantees/gossip-sanity';
import { checkHandedOffEverywhere } from './guarantees/handed-off-everywhere';
import { checkHighestTimestamp } from './guarantees/highest-timestamp';
import { checkHintAccounting } from './guarantees/hint-accounting';
import { checkLinearizability } from './guarantees/linearizability';
import { checkMerkleAgreement } from './guarantees/merkle-agreement';
import { checkPhantomValues } from './guarantees/phantom-values';
import { checkPutReplacesCovered } from './guarantees/put-replaces-covered';
import { checkQuorumAccounting } from './guarantees/quorum-accounting';
import { checkNoResurrection } from './guarantees/resurrection';
import { checkRingAgreement } from './guarantees/ring-agreement';
import { checkMonotonicReads, checkReadYourWrites } from './guarantees/session-guarantees';
import { checkClientDurability } from './oracle/client-durability';
import { type CheckReason, GRACE_ONLY_PURGE, reasonText } from './trace-model/check-reasons';
import { type Run, runFromTrace } from './trace-model/run';
import {
  type Check,
  type CheckResult,
  MAX_VIOLATIONS,
  type Subject,
  type Verdict,
  type Violation,
} from './trace-model/verdict';

interface CheckDefinition {
  readonly name: string;
  /** The numbered rules in docs/semantics.md that the check verifies. */
  readonly rules: readonly number[];
  readonly check: Check;
  /** What the check examines, as a singular noun phrase whose plural ends in s. */
  readonly unit: string;
  /** Set if the check only has to pass once the cluster is healed and idle. */
  readonly onceHealed?: true;
  /** Set if the check ignores request events, and so also works when generated load is left out of the trace. */
  readonly withoutRequests?: true;
  /** Set if the check infers a disk's contents from the trace, and so skips a disk with hidden damage. */
  readonly followsDisks?: true;
  /** Set if the check runs only in some clusters. */
  readonly onlyIf?: (run: Run) => boolean;
  /** Settings under which the guarantee does not apply at all. */
  readonly unless?: readonly SettingsExemption[];
  /** Faults that exempt single items, by key, node and time. */
  readonly except?: readonly FaultExemption[];
}

const CHECKS: readonly CheckDefinition[] = [
  {
    name: 'acknowledged-writes-kept',
    rules: [10, 34],
    check: checkAcknowledgedWritesKept,
    unit: 'acknowledged write',
    unless: [lastWriteWins],
    except: [lostWrite],
  },
  {
    name: 'acknowledged-writes-present',
    rules: [10, 26, 30],
    check: checkAcknowledgedWritesPresent,
    unit: 'acknowledged write',
    onceHealed: true,
    unless: [lastWriteWins, noRepair],
    except: [lostWrite],
  },
  { name: 'availability', rules: [46], check: checkAvailability, unit: 'request', unless: [customRouting] },
  {
    name: 'causal-maxima',
    rules: [9, 13],
    check: checkCausalMaxima,
    unit: 'sibling set',
    unless: [lastWriteWins, plainClocks],
    except: [truncatedClock],
    followsDisks: true,
  },
  {
    name: 'client-durability',
    rules: [9, 10, 28],
    check: checkClientDurability,
    unit: 'acknowledged write',
    unless: [registers],
    except: [writeLostToInjectedFaults, forgottenPurge],
  },
  {
    name: 'contexts-shown',
    rules: [8],
    check: checkContextsShown,
    unit: 'context',
    unless: [lastWriteWins, registers],
    except: [truncatedClock],
  },
  {
    name: 'convergence',
    rules: [11, 27, 30],
    check: checkConvergence,
    unit: 'key',
    onceHealed: true,
    unless: [noFullRepair],
  },
  { name: 'counters-unique', rules: [15], check: checkCountersUnique, unit: 'version' },
  {
    name: 'datacenter-topology',
    rules: [41, 42, 43, 44],
    check: checkDatacenterTopology,
    unit: 'request',
    onlyIf: ({ datacenters }) => datacenters.size > 0,
  },
  {
    name: 'durable-before-answer',
    rules: [10, 34],
    check: checkDurableBeforeResponse,
    unit: 'acknowledgement',
    except: [truncatedSiblingClock],
  },
  {
    name: 'gossip-sanity',
    rules: [22, 23, 24],
    check: checkGossipSanity,
    unit: 'membership update',
    withoutRequests: true,
  },
  {
    name: 'handed-off-everywhere',
    rules: [32],
    check: checkHandedOffEverywhere,
    unit: 'handoff',
    except: [truncatedSiblingClock],
  },
  {
    name: 'highest-timestamp',
    rules: [11, 28],
    check: checkHighestTimestamp,
    unit: 'acknowledged write',
    onlyIf: ({ settings }) => settings.conflicts === 'last-write-wins',
    except: [lostWrite],
  },
  { name: 'hint-accounting', rules: [26], check: checkHintAccounting, unit: 'hint event', followsDisks: true },
  { name: 'linearizability', rules: [18], check: checkLinearizability, unit: 'read', unless: [notLinearizable] },
  {
    name: 'merkle-agreement',
    rules: [29],
    check: checkMerkleAgreement,
    unit: 'root comparison',
    followsDisks: true,
  },
  {
    name: 'monotonic-reads',
    rules: [18],
    check: checkMonotonicReads,
    unit: 'read',
    unless: [notLinearizable],
    except: [lostRegister, truncatedClock],
  },
  { name: 'phantom-values', rules: [37], check: checkPhantomValues, unit: 'response' },
  {
    name: 'put-replaces-covered',
    rules: [9],
    check: checkPutReplacesCovered,
    unit: 'write',
    unless: [lastWriteWins],
    followsDisks: true,
  },
  {
    name: 'quorum-accounting',
    rules: [16, 17, 20, 38, 39, 40, 44, 45],
    check: checkQuorumAccounting,
    unit: 'response',
    except: [truncatedSiblingClock],
  },
  {
    name: 'read-your-writes',
    rules: [18],
    check: checkReadYourWrites,
    unit: 'read',
    unless: [notLinearizable],
    except: [lostRegister],
  },
  {
    name: 'resurrection',
    rules: [28],
    check: checkNoResurrection,
    unit: 'acknowledged delete',
    onceHealed: true,
    unless: [lastWriteWins, plainClocks, noRepair],
    except: [truncatedClock, lostWrite, forgottenPurge],
  },
  { name: 'ring-agreement', rules: [33], check: checkRingAgreement, unit: 'adopted ring', withoutRequests: true },
];

export const CHECK_NAMES: readonly string[] = CHECKS.map(({ name }) => name);

const applicableChecks = (run: Run): readonly CheckDefinition[] => CHECKS.filter(({ onlyIf }) => onlyIf?.(run) ?? true);

/** Runs every check. Throws LabError `incomplete-trace`. REQUIRES: a run that ends healed has also become idle. */
export const checkRun = (events: readonly LabEvent[]): readonly Verdict[] =>
  explainedVerdicts(runFromTrace(events)).map(({ verdict }) => verdict);

/** A verdict, with the reasons from which its `because` is worded. */
export interface ExplainedVerdict {
  readonly verdict: Verdict;
  readonly reasons: readonly Blame[];
}

/** `violation` is the one that the reason explains, unless the reason is about the whole run. */
export interface Blame {
  readonly reason: CheckReason;
  readonly violation?: Subject;
}

export const explainedVerdicts = (run: Run): readonly ExplainedVerdict[] =>
  applicableChecks(run).map((definition) => explainedVerdict(definition, run));

/** Runs those of the named checks that apply, and leaves their exempt items out of the verdicts. */
export const requiredVerdicts = (run: Run, names = CHECK_NAMES): readonly Verdict[] =>
  applicableChecks(run)
    .filter((definition) => names.includes(definition.name) && runExemption(definition, run) === undefined)
    .filter(({ withoutRequests }) => withoutRequests || run.untracedReason === undefined)
    .map((definition) => guaranteedVerdict(definition, run, definition.check(run)));

/** Runs those of the named checks that apply and that the settings guarantee. Faults may still exempt some keys. */
export const guaranteedVerdicts = (names: readonly string[], run: Run): readonly Verdict[] =>
  names
    .map(findCheck)
    .filter((definition) => applicableChecks(run).includes(definition))
    .filter((definition) => settingsExemption(definition, run.settings) === undefined)
    .map((definition) => explainedVerdict(definition, run).verdict);

function findCheck(name: string): CheckDefinition {
  const definition = CHECKS.find((one) => one.name === name);
  assert(definition !== undefined, `unknown check ${name}`);
  return definition;
}

const settingsExemption = ({ unless = [] }: CheckDefinition, settings: Settings): CheckReason | undefined =>
  unless.reduce<CheckReason | undefined>((because, exemption) => because ?? exemption(settings), undefined);

const runExemption = (definition: CheckDefinition, run: Run): CheckReason | undefined =>
  settingsExemption(definition, run.settings) ?? (definition.onceHealed && run.unsettled);

function faultExemption(
  { except = [], onceHealed }: CheckDefinition,
  run: Run,
  subject: Subject,
): CheckReason | undefined {
  const fault = except.reduce((because, exemption) => because ?? exemption(run, subject), subject.exemptionData);
  return fault ?? (onceHealed && run.unsettledKeys.get(subject.key ?? ''));
}

const isNoticed = ({ isUnnoticed }: Subject): boolean => !isUnnoticed;

// The verdict is informational if the settings do not guarantee the check, or if every violation is exempt.
function explainedVerdict(definition: CheckDefinition, run: Run): ExplainedVerdict {
  const excused = (result: CheckResult, reasons: readonly Blame[]): ExplainedVerdict => ({
    verdict: newVerdict(definition, result, listReasons(reasons)),
    reasons,
  });

  if (run.untracedReason !== undefined && !definition.withoutRequests) {
    const message = `undecided: ${reasonText(run.untracedReason)}`;
    const violations: Violation[] = [{ at: labTime(0), message, undecided: true }];
    return excused({ examined: [], violations }, [{ reason: run.untracedReason }]);
  }

  const whole = definition.check(run);
  const result = {
    ...whole,
    examined: whole.examined.filter(isNoticed),
    violations: whole.violations.filter(isNoticed),
  };
  const general = runExemption(definition, run);
  if (general !== undefined) return excused(result, specificReasons(definition, run, result, general));

  const guaranteed = guaranteedVerdict(definition, run, whole);
  const isAllExempt = guaranteed.examined === 0 && result.violations.length === 0;
  const exempt = isAllExempt ? result.examined : result.violations;
  if (!guaranteed.ok || exempt.length === 0) return { verdict: guaranteed, reasons: [] };

  const reasons = exempt.flatMap((subject) => {
    const reason = faultExemption(definition, run, subject);
    return reason === undefined ? [] : { reason, ...(!isAllExempt && { violation: subject }) };
  });
  return excused(result, reasons);
}

/**
 * Gives the cause of each violation, as far as the trace shows it. The settings are blamed last: under last-write-wins,
 * a replica that is down also lacks a write.
 */
function specificReasons(
  definition: CheckDefinition,
  run: Run,
  { violations }: CheckResult,
  general: CheckReason,
): readonly Blame[] {
  if (violations.length === 0) return [{ reason: general }];

  const isAboutWrites = definition.except?.includes(lostWrite) === true;
  const lost = isAboutWrites ? writesLostBeyondGuarantee(run) : [];
  const causes = new Map(lost.map(({ request, exemptionData }) => [request, exemptionData]));
  const timestamps = isAboutWrites ? lastWriteWins(run.settings) : undefined;
  const isDiscarded = timestamps === undefined ? undefined : laterTimestampTest(run);
  const unsettled = ({ key = '' }: Violation) => definition.onceHealed && run.unsettledKeys.get(key);

  const unless =
    definition.unless?.filter((exemption) => timestamps === undefined || exemption !== lastWriteWins) ?? [];
  const otherSettings = settingsExemption({ ...definition, unless }, run.settings);

  const wasPurged = ({ key = '' }: Violation) =>
    run.settings.tombstoneReap === 'grace-only' && (run.histories.get(key)?.reaped.length ?? 0) > 0;
  const faultOf = (violation: Violation) =>
    timestamps && (faultExemption(definition, run, violation) ?? (wasPurged(violation) ? GRACE_ONLY_PURGE : undefined));
  const causeOf = (violation: Violation): CheckReason | undefined =>
    violation.exemptionData ??
    causes.get(violation.request) ??
    (isDiscarded?.(violation) ? timestamps : (unsettled(violation) ?? otherSettings ?? faultOf(violation)));
  return violations.map((violation) => ({ reason: causeOf(violation) ?? general, violation }));
}

const MAX_REASONS = 4;

function listReasons(reasons: readonly Blame[]): string {
  // One unread key serves as the example for all.
  const unread = reasons.find(({ reason }) => reason.kind === 'key-unread')?.reason;
  const texts = reasons.map(({ reason }) => reasonText(reason.kind === 'key-unread' ? (unread ?? reason) : reason));
  const distinct = [...new Set(texts)];
  const rest = distinct.length > MAX_REASONS ? [`and ${distinct.length - MAX_REASONS} more`] : [];
  return [...distinct.slice(0, MAX_REASONS), ...rest].join('; ');
}

function guaranteedVerdict(definition: CheckDefinition, run: Run, result: CheckResult): Verdict {
  const isCovered = (subject: Subject): boolean =>
    faultExemption(definition, run, subject) === undefined &&
    !(definition.followsDisks && hasHiddenDamage(run, subject));
  const { examined, violations } = result;
  const exempt = result.leftOut && examined.flatMap((subject) => faultExemption(definition, run, subject) ?? []);

  return newVerdict(definition, {
    examined: examined.filter(isCovered),
    violations: violations.filter(isCovered),
    ...(exempt && { leftOut: [...(result.leftOut ?? []), ...exempt.map(reasonText)] }),
  });
}

function newVerdict({ name }: CheckDefinition, result: CheckResult, because?: string): Verdict {
  const { examined, leftOut, violations } = result;
  const counts = [...groupBy(leftOut ?? [], (reason) => reason)].map(([reason, { length }]) => [reason, length]);

  return {
    check: name,
    kind: because === undefined ? 'must' : 'report',
    because,
    ok: violations.length === 0,
    examined: examined.length,
    ...(counts.length > 0 && { leftOut: Object.fromEntries(counts) }),
    violationCount: violations.length,
    violations: violations
      .slice(0, MAX_VIOLATIONS)
      .map(({ exemptionData: _, isUnnoticed: __, ...violation }) => violation),
  };
}

/** Formats how much a check examined, such as `3 acknowledged writes`. */
export const examinedText = ({ check, examined }: Verdict): string =>
  `${examined} ${findCheck(check).unit}${examined === 1 ? '' : 's'}`;

/** Formats the rules that a check verifies, such as `rules 10, 34`. Returns undefined for an unknown check. */
export function rulesText(check: string): string | undefined {
  const rules = CHECKS.find(({ name }) => name === check)?.rules;
  return rules && `${rules.length === 1 ? 'rule' : 'rules'} ${rules.join(', ')}`;
}

/** The verdicts that make a run a failure. */
export const failedVerdicts = (verdicts: readonly Verdict[]): readonly Verdict[] =>
  verdicts.filter(({ kind, ok }) => kind === 'must' && !ok);
