// The limits of the guarantees. Each function returns why a guarantee does not apply, or undefined if it does.
import type { Settings } from '../trace/events/event';
import type { CheckReason } from './trace-model/check-reasons';
import type { Run } from './trace-model/run';
import type { Subject } from './trace-model/verdict';
import { lostDisksOf, lostWriteReason, registerLossLimit } from './trace-model/write-durability';

export type SettingsExemption = (settings: Settings) => CheckReason | undefined;

/** Exempts one examined item, never a whole run. */
export type FaultExemption = (run: Run, subject: Subject) => CheckReason | undefined;

export const noRepair: SettingsExemption = ({ readRepair, antiEntropy }) =>
  readRepair || antiEntropy ? undefined : { kind: 'no-repair' };

/** A `cp` read stops at a majority, so read repair alone can miss newer data on another replica. */
export const noFullRepair: SettingsExemption = (settings) =>
  settings.consistency !== 'cp' || settings.antiEntropy ? noRepair(settings) : { kind: 'no-full-repair' };

export const notLinearizable: SettingsExemption = ({ consistency }) =>
  consistency === 'cp' ? undefined : { kind: 'not-cp', consistency };

export const plainClocks: SettingsExemption = ({ versioning, consistency }) =>
  versioning === 'plain' && consistency !== 'cp' ? { kind: 'plain-clocks' } : undefined;

export const lastWriteWins: SettingsExemption = ({ conflicts }) =>
  conflicts === 'last-write-wins' ? { kind: 'last-write-wins' } : undefined;

export const registers: SettingsExemption = ({ consistency }) =>
  consistency === 'cp' ? { kind: 'register' } : undefined;

export const customRouting: SettingsExemption = ({ customFunction }) =>
  customFunction?.name === 'preferenceList' || customFunction?.name === 'sloppyTargets'
    ? { kind: 'custom-routing', name: customFunction.name }
    : undefined;

export const lostWrite: FaultExemption = (run, subject) => lostWriteReason(run, run.losses, subject);

export const writeLostToInjectedFaults: FaultExemption = (run, subject) =>
  lostWriteReason(run, run.injectedLosses, subject);

/** A register that has lost a quorum of disks can reuse lower counters, so its versions no longer show their order. */
export const lostRegister: FaultExemption = (run, { key = '', at }) => {
  const loss = run.losses.quorumLosses(key, registerLossLimit(run)).findLast((one) => one.at <= at);
  return loss && { kind: 'register-lost', ...lostDisksOf(loss) };
};

/** A restored backup brings a deleted value back once all replicas that purged it are wiped or replaced (rule 31). */
export const forgottenPurge: FaultExemption = ({ events, histories, requests }, { key = '', request }) => {
  const deletion = request === undefined ? undefined : requests.get(request)?.received;
  const history = histories.get(key);
  if (deletion?.op !== 'delete' || history === undefined || history.reaped.length === 0) return undefined;

  const remembering = new Set<string>();
  const imported = new Set<string>();
  let isPurged = false;
  let isRestored = false;
  for (const event of events) {
    if (event.at < deletion.at) continue;
    if (event.kind === 'DiskWiped') remembering.delete(event.subject);
    if (event.kind === 'DiskImported' && isPurged) imported.add(event.subject);
    if (event.kind === 'TombstoneReaped' && event.key === key && event.because === 'confirmed') {
      remembering.add(event.node);
      isPurged = true;
    }
    if (event.kind === 'VersionStored' && event.key === key && event.cause === 'recovered')
      isRestored ||= imported.has(event.node);
  }

  const isForgotten = isRestored && !history.primaries.some((node) => remembering.has(node));
  return isForgotten ? { kind: 'purge-forgotten', key } : undefined;
};

export const truncatedClock: FaultExemption = ({ clockTruncatedAt }, { key = '', at }) =>
  at >= (clockTruncatedAt.get(key) ?? Number.POSITIVE_INFINITY) ? { kind: 'clock-truncated', key } : undefined;

/**
 * A truncated vector clock no longer shows which versions a replica has seen. `cp` and last-write-wins order versions
 * without the clock, so they are not exempt.
 */
export const truncatedSiblingClock: FaultExemption = (run, subject) =>
  run.settings.consistency === 'cp' || run.settings.conflicts === 'last-write-wins'
    ? undefined
    : truncatedClock(run, subject);

/** Whether the swarm has damaged a disk of the item in a way that the trace does not show. */
export const hasHiddenDamage = ({ damagedAt }: Run, { node, peer, at }: Subject): boolean =>
  [node, peer].some((one) => at >= (damagedAt.get(one ?? '') ?? Number.POSITIVE_INFINITY));
