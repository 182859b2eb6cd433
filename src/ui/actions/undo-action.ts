// Undo. A fault is reverted. A write cannot be, so Undo continues in a branch from before it.

import type { NodeId } from '../../base/ids';
import { countOf } from '../../base/text/count-of';
import { truncateEnd } from '../../base/text/truncate';
import type { ObservableLab } from '../../lab/api/lab-api';
import { onHashChange } from '../browser/address';
import { ask, type Choice } from '../browser/question-toast';
import { toast } from '../browser/toast';
import { applyUndo, faultHistory, type Undo, type UndoEntry } from '../state/fault-history';
import { labOf, useRuns } from '../state/runs';
import { sendingLoads } from '../state/workload';
import type { ActionRunner } from './action-runner';
import { continueBefore } from './branch-actions';

const UNDO_TOAST = 'undo';
const UNDONE_TOAST = 'undone';
const MAX_NAMED_KEYS = 3;
const MAX_KEY_CHARACTERS = 24;

type DiskUndo = Extract<Undo, { kind: 'disk' }>;

interface Write {
  /** Its place in the command log. */
  readonly index: number;
  readonly op: string;
  readonly key: string;
}

function writesFrom(lab: ObservableLab, from: number): readonly Write[] {
  return lab.commandLog().flatMap(({ command }, index) => {
    if (index < from || command.kind !== 'Request' || command.request.op === 'get') return [];
    return { index, op: command.request.op, key: command.request.key };
  });
}

export function undoActions(lab: ObservableLab, run: ActionRunner) {
  const inTurn = (name: string, act: () => Promise<void>) => run(act, { kind: 'change', name, isRepeatable: true });

  /** Asks first if a node would lose writes with its disk. */
  const revert = async (fault: UndoEntry): Promise<void> => {
    const { undo, label } = fault;
    if (undo?.kind !== 'disk' || !hasWritesSince(lab, undo)) return undoFault(lab, fault);

    const restore = async () => (faultHistory.lastOfDisk(lab, undo.node) === fault ? undoFault(lab, fault) : undefined);
    askAbout(lab, `Undo “${label}”?`, lossText(lab, undo), [
      { label: 'Cancel' },
      { label: 'Restore the old disk', choose: () => void inTurn(`restore the disk of ${undo.node}`, restore) },
    ]);
  };

  return {
    undoLastAction: () =>
      inTurn('undo the last action', async () => {
        const fault = faultHistory.last(lab);
        return fault === undefined ? undoWrite(lab) : revert(fault);
      }),
    restoreEarlierDisk: (node: NodeId) =>
      inTurn(`restore the disk of ${node}`, async () => {
        const fault = faultHistory.lastOfDisk(lab, node);
        if (fault !== undefined) await revert(fault);
      }),
  };
}

/** Such as `the put of “cart”`. Undefined if nothing has been written. */
export function lastWriteText(lab: ObservableLab): string | undefined {
  const write = writesFrom(lab, 0).at(-1);
  return write && `the ${write.op} of ${keyText(write.key)}`;
}

/** The question is withdrawn when another command is given or another run or page is displayed, which would outdate it. */
function askAbout(lab: ObservableLab, title: string, text: string, choices: readonly Choice[]): void {
  ask(UNDO_TOAST, title, text, choices);

  const commands = lab.commandLog().length;
  const withdraw = (): void => {
    toast.dismiss(UNDO_TOAST);
    for (const unsubscribe of subscriptions) unsubscribe();
  };
  const check = (): void => {
    if (labOf(useRuns.getState().shown) !== lab || lab.commandLog().length !== commands) withdraw();
  };
  const subscriptions = [lab.on('status', check), useRuns.subscribe(check), onHashChange(withdraw)];
}

const keyText = (key: string): string => `“${truncateEnd(key, MAX_KEY_CHARACTERS)}”`;

function undoWrite(lab: ObservableLab): void {
  const write = writesFrom(lab, 0).at(-1);
  if (write === undefined) {
    toast('There is nothing to undo.', {
      id: 'nothing-to-undo',
      description: 'To continue from an earlier moment, go back and choose Branch from here.',
    });
    return;
  }

  // The branch takes a moment to open, and must not hold up this lab's queue.
  const undone = `Undone: ${lastWriteText(lab)}`;
  void continueBefore(lab, write.index).then((branch) => {
    if (branch === undefined) return;

    const isNowSimulated = branch.executor === 'in-process' && lab.executor !== 'in-process';
    const description = `The earlier state is under Runs.${isNowSimulated ? ' The cluster now runs as a Simulation.' : ''}`;
    toast(undone, { id: UNDONE_TOAST, description });
  });
}

function hasTrafficSince(lab: ObservableLab, { before }: DiskUndo): boolean {
  return sendingLoads(lab.view('loads')).length > 0 || lab.events({ kind: 'LoadEnded', from: before.at }).length > 0;
}

const hasWritesSince = (lab: ObservableLab, undo: DiskUndo): boolean =>
  writesFrom(lab, undo.before.commands).length > 0 || hasTrafficSince(lab, undo);

function lossText(lab: ObservableLab, undo: DiskUndo): string {
  const { node, before } = undo;
  const restart = `${node} will restart with its old disk`;
  if (hasTrafficSince(lab, undo))
    return `${restart}, and lose every write that it has stored since, including the traffic’s.`;

  const stored = new Set(
    lab.events({ kind: 'VersionStored', node, from: before.at }).map((event) => 'key' in event && event.key),
  );
  const keys = [...new Set(writesFrom(lab, before.commands).map(({ key }) => key))].filter((key) => stored.has(key));
  if (keys.length === 0) return `${restart}. It has no replica of the later writes, but will lose any hints for them.`;

  const named = keys.length > MAX_NAMED_KEYS ? countOf(keys.length, 'key') : keys.map(keyText).join(', ');
  return `${restart}, and lose its replicas of the later writes to ${named}.`;
}

async function undoFault(lab: ObservableLab, fault: UndoEntry): Promise<void> {
  // Remove it first, so that an undo that fails (e.g. its node has left) does not block the undo of earlier faults.
  faultHistory.remove(lab, fault);
  if (fault.undo !== undefined) await applyUndo(lab, fault.undo);
  const next = faultHistory.last(lab);
  if (fault.undo !== undefined) toast(`Undone: ${fault.label}`);
  else {
    toast(`This cannot be undone: ${fault.label}.`, {
      description: next?.undo === undefined ? '' : `The previous fault can be undone: ${next.label}.`,
    });
  }
}
