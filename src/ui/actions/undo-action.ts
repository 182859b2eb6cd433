// Undo. A fault is reverted. A write cannot be, so Undo offers a branch from before it.

import { countOf } from '../../base/text/count-of';
import { truncateEnd } from '../../base/text/truncate';
import type { ObservableLab } from '../../lab/api/lab-api';
import { ask, type Choice } from '../browser/question-toast';
import { toast } from '../browser/toast';
import { applyUndo, faultHistory, type Undo } from '../state/fault-history';
import { labOf, useRuns } from '../state/runs';
import { sendingLoads } from '../state/workload';
import type { ActionRunner } from './action-runner';
import { continueBefore } from './branch-actions';

const UNDO_TOAST = 'undo';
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

export function undoAction(lab: ObservableLab, run: ActionRunner): () => Promise<void> {
  const inTurn = (act: () => Promise<void>) =>
    run(act, { kind: 'change', name: 'undo the last fault', isRepeatable: true });

  return () =>
    inTurn(async () => {
      const fault = faultHistory.last(lab);
      if (fault === undefined) return offerBranch(lab);
      if (fault.undo?.kind !== 'disk' || !hasWritesSince(lab, fault.undo)) return undoLastFault(lab);

      const write = writesFrom(lab, fault.undo.before.commands).at(-1);
      const restore = async () => (faultHistory.last(lab) === fault ? undoLastFault(lab) : undefined);
      askAbout(lab, `Undo “${fault.label}”?`, lossText(lab, fault.undo), [
        write === undefined ? { label: 'Cancel' } : branchChoice(lab, write),
        { label: 'Restore the old disk', choose: () => void inTurn(restore) },
        ...(write === undefined ? [] : [{ label: 'Cancel' }]),
      ]);
    });
}

/** The question is withdrawn when another command is given or another run is displayed, which would outdate it. */
function askAbout(lab: ObservableLab, title: string, text: string, choices: readonly Choice[]): void {
  ask(UNDO_TOAST, title, text, choices);

  const commands = lab.commandLog().length;
  const check = (): void => {
    if (labOf(useRuns.getState().shown) === lab && lab.commandLog().length === commands) return;
    toast.dismiss(UNDO_TOAST);
    for (const unsubscribe of subscriptions) unsubscribe();
  };
  const subscriptions = [lab.on('status', check), useRuns.subscribe(check)];
}

const keyText = (key: string): string => `“${truncateEnd(key, MAX_KEY_CHARACTERS)}”`;

const branchChoice = (lab: ObservableLab, { op, index }: Write): Choice => ({
  label: `Continue from before the ${op}`,
  choose: () => void continueBefore(lab, index),
});

function offerBranch(lab: ObservableLab): void {
  const write = writesFrom(lab, 0).at(-1);
  if (write === undefined) {
    toast('There is nothing to undo.', {
      id: 'nothing-to-undo',
      description: 'To continue from an earlier moment, go back and choose Branch from here.',
    });
    return;
  }

  const text =
    'A cluster cannot take a write back. You can continue in a branch that lacks it, and this run stays as it is.';
  askAbout(lab, `Undo the ${write.op} of ${keyText(write.key)}?`, text, [
    branchChoice(lab, write),
    { label: 'Cancel' },
  ]);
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

async function undoLastFault(lab: ObservableLab): Promise<void> {
  const fault = faultHistory.last(lab);
  if (fault === undefined) return;

  // Pop first, so that an undo that fails (e.g. its node has left) does not block the undo of earlier faults.
  faultHistory.pop(lab);
  if (fault.undo !== undefined) await applyUndo(lab, fault.undo);
  const next = faultHistory.last(lab);
  if (fault.undo !== undefined) toast(`Undone: ${fault.label}`);
  else {
    toast(`This cannot be undone: ${fault.label}.`, {
      description: next === undefined ? '' : `The previous fault can be undone: ${next.label}.`,
    });
  }
}
