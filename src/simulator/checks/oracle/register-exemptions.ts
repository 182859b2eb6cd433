// What a `cp` register may return after a purge or a disk loss. Decided from one key's operations and the injected
// faults, never from a node's own account of what happened.
import { usFromMs } from '#base/ids.ts';
import type { Settings } from '../../trace/events/event';
import type { Operation, RegisterValue } from '../linearization/history';
import type { CheckReason } from '../trace-model/check-reasons';
import type { Run } from '../trace-model/run';
import { lostDisksOf, registerLossLimit } from '../trace-model/write-durability';

const NEVER = Number.POSITIVE_INFINITY;

/** Returns when a delete's tombstone may first be purged. Nodes round the time of a delete down to a millisecond. */
export const graceEndOf = ({ tombstoneGraceMs }: Settings, calledAt: number): number =>
  calledAt + usFromMs(tombstoneGraceMs - 1);

const writes = ({ input }: Operation, value: RegisterValue): boolean => input.kind === 'put' && input.value === value;

/**
 * With `grace-only`, a deleted register may show a value from before the delete once the grace period is over (rule
 * 28). Marks the reads that may have done so. They cannot hide a later write, because the register must be empty.
 */
export function allowingResurrections(settings: Settings, operations: readonly Operation[]): readonly Operation[] {
  if (settings.tombstoneReap !== 'grace-only') return operations;
  const deletes = operations.filter((one) => writes(one, undefined));
  return operations.map((read) => {
    const { output, returnedAt = NEVER } = read;
    if (output?.kind !== 'found' || output.values.length !== 1) return read;
    const purged = deletes.filter(({ calledAt }) => graceEndOf(settings, calledAt) <= returnedAt);
    const put = purged.length === 0 ? undefined : operations.find((one) => writes(one, output.values[0]));
    const mayBeResurrected = put !== undefined && purged.some((one) => put.calledAt <= (one.returnedAt ?? NEVER));
    return mayBeResurrected ? { ...read, output: { ...output, orDeleted: true } } : read;
  });
}

/**
 * Returns the reads that the loss of a quorum of the key's disks exempts, each with the reason. Such a read follows the
 * loss and returns a state from before it: an earlier write's value, or nothing while no later put has completed.
 * If only nodes were lost and no disk was damaged, a later put also ends the exemption of earlier values (rule 33).
 */
export function readsExposedToLoss(
  run: Run,
  key: string,
  operations: readonly Operation[],
): ReadonlyMap<Operation, CheckReason> {
  const losses = run.injectedLosses.quorumLosses(key, registerLossLimit(run));
  const hasDamage = losses.some(({ causes }) => causes.some(({ how }) => how === undefined));
  const exposed = new Map<Operation, CheckReason>();
  for (const read of losses.length === 0 ? [] : operations) {
    const loss = losses.findLast(({ at }) => at <= (read.returnedAt ?? NEVER));
    if (loss === undefined || read.output?.kind !== 'found') continue;
    const [value] = read.output.values;
    const isRewritten = operations.some(
      ({ input, calledAt, returnedAt = NEVER }) =>
        input.kind === 'put' && calledAt > loss.at && returnedAt < read.calledAt,
    );
    const isOld = operations.some((one) => one.calledAt <= loss.at && writes(one, value));
    if (isRewritten ? isOld && hasDamage : isOld || value === undefined)
      exposed.set(read, { kind: 'register-lost', ...lostDisksOf(loss) });
  }
  return exposed;
}
