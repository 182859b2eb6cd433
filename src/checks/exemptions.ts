// The limits of the guarantees. Each function returns why a guarantee does not apply, or undefined if it does.
import type { Settings } from '../trace/events/event';
import type { Run } from './trace-model/run';
import type { Subject } from './trace-model/verdict';
import { describeLoss, lostWriteReason, registerLossLimit } from './trace-model/write-durability';

export type SettingsExemption = (settings: Settings) => string | undefined;

/** Exempts one examined item, never a whole run. */
export type FaultExemption = (run: Run, subject: Subject) => string | undefined;

export const noRepair: SettingsExemption = ({ readRepair, antiEntropy }) =>
  readRepair || antiEntropy
    ? undefined
    : 'nothing repairs a replica that missed a write: readRepair and antiEntropy are off';

/** A `cp` read stops at a majority, so read repair alone can miss newer data on another replica. */
export const noFullRepair: SettingsExemption = (settings) =>
  settings.consistency !== 'cp' || settings.antiEntropy
    ? noRepair(settings)
    : 'a register read contacts only a majority, and nothing else compares replicas: antiEntropy is off';

export const notLinearizable: SettingsExemption = ({ consistency }) =>
  consistency === 'cp' ? undefined : `'${consistency}' does not guarantee it`;

export const plainClocks: SettingsExemption = ({ versioning, consistency }) =>
  versioning === 'plain' && consistency !== 'cp'
    ? 'plain vector clocks cannot tell which sibling a context covers'
    : undefined;

export const lastWriteWins: SettingsExemption = ({ conflicts }) =>
  conflicts === 'last-write-wins' ? 'last-write-wins orders writes only by node timestamps' : undefined;

export const noTimestamps: SettingsExemption = ({ conflicts }) =>
  conflicts === 'last-write-wins' ? undefined : 'only last-write-wins orders writes by timestamp';

export const registers: SettingsExemption = ({ consistency }) =>
  consistency === 'cp' ? 'a cp register keeps only its newest version' : undefined;

export const customRouting: SettingsExemption = ({ customFunction }) =>
  customFunction?.name === 'preferenceList' || customFunction?.name === 'sloppyTargets'
    ? `the custom function ${customFunction.name} chooses the replicas`
    : undefined;

export const lostWrite: FaultExemption = (run, subject) => lostWriteReason(run, run.losses, subject);

export const writeLostToInjectedFaults: FaultExemption = (run, subject) =>
  lostWriteReason(run, run.injectedLosses, subject);

/** A register that has lost a quorum of disks can reuse lower counters, so its versions no longer show their order. */
export const lostRegister: FaultExemption = (run, { key = '', at }) => {
  const loss = run.losses.quorumLosses(key, registerLossLimit(run)).findLast((one) => one.at <= at);
  return loss && `${describeLoss(loss)}, more than a register tolerates`;
};

export const truncatedClock: FaultExemption = ({ clockTruncatedAt }, { key = '', at }) =>
  at >= (clockTruncatedAt.get(key) ?? Number.POSITIVE_INFINITY)
    ? `the vector clock of ${key} was truncated to clockLimit, so superseded versions can return as false siblings`
    : undefined;

/**
 * A truncated vector clock no longer shows which versions a replica has seen. `cp` and last-write-wins order versions
 * without the clock, so they are not exempt.
 */
export const truncatedSiblingClock: FaultExemption = (run, subject) =>
  run.settings.consistency === 'cp' || run.settings.conflicts === 'last-write-wins'
    ? undefined
    : truncatedClock(run, subject);

export const damagedDisk: FaultExemption = ({ damagedAt }, { node, peer, at }) => {
  const damaged = [node, peer].find((one) => at >= (damagedAt.get(one ?? '') ?? Number.POSITIVE_INFINITY));
  return damaged && `the disk of ${damaged} was damaged, so it may differ from the trace`;
};
