// Undo stack of injected faults. Kept per lab, so it survives switching between runs.

import { create } from 'zustand';
import type { LabTime, NodeId } from '../../base/ids';
import type { ObservableLab } from '../../lab/api/lab-api';
import { exactSidesOf, type Sides } from '../../trace/facts/partition';
import { MAX_LISTED_LINKS } from '../../trace/views/cut-matrix';

/** How to revert a fault. It is data, so that it can be stored across a reload. */
export type Undo =
  | { readonly kind: 'kill' | 'start' | 'pauseNode' | 'resumeNode'; readonly nodes: readonly string[] }
  | { readonly kind: 'links'; readonly cut: readonly string[] }
  | { readonly kind: 'partition'; readonly sides: Sides }
  | { readonly kind: 'clock'; readonly node: string; readonly offsetMs: number; readonly driftPpm: number }
  | { readonly kind: 'latency'; readonly node: string; readonly minMs: number; readonly maxMs: number }
  | { readonly kind: 'disk'; readonly node: NodeId; readonly zip: Uint8Array; readonly before: DiskMoment };

/** The lab time and the length of the command log just before a disk was changed. */
interface DiskMoment {
  readonly at: LabTime;
  readonly commands: number;
}

export interface UndoEntry {
  readonly label: string;
  /** Undefined if the fault cannot be undone. */
  readonly undo: Undo | undefined;
  /** Set once a write has followed. Undo then skips the entry, which remains for its disk. */
  readonly isWithdrawn?: boolean;
}

const MAX_ENTRIES = 50;
const MAX_SNAPSHOT_BYTES = 64 * 1024 * 1024;

/** The undo entries of each lab, oldest first. They are garbage-collected with their lab. */
const faults = new WeakMap<ObservableLab, readonly UndoEntry[]>();
/** Counts changes to `faults`, so that React components can subscribe to them. */
const useChanges = create<number>()(() => 0);

const entriesOf = (lab: ObservableLab): readonly UndoEntry[] => faults.get(lab) ?? [];

const undoableOf = (lab: ObservableLab) => entriesOf(lab).filter(({ isWithdrawn }) => !isWithdrawn);

function setEntries(lab: ObservableLab, entries: readonly UndoEntry[]): void {
  faults.set(lab, entries);
  useChanges.setState((count) => count + 1, true);
}

export const faultHistory = {
  push(lab: ObservableLab, label: string, undo: Undo | undefined): void {
    setEntries(lab, enforceMemoryLimit([...entriesOf(lab), { label, undo }].slice(-MAX_ENTRIES)));
  },
  all: undoableOf,
  last: (lab: ObservableLab): UndoEntry | undefined => undoableOf(lab).at(-1),
  /** The latest wipe, corruption or import that has a copy of the node's disk from before it. */
  lastOfDisk: (lab: ObservableLab, node: NodeId): UndoEntry | undefined =>
    entriesOf(lab).findLast(({ undo }) => undo?.kind === 'disk' && undo.node === node),
  remove: (lab: ObservableLab, entry: UndoEntry | undefined): void =>
    setEntries(
      lab,
      entriesOf(lab).filter((other) => other !== entry),
    ),
  /** After a write, Undo is about that write. An earlier disk can still be restored from its node's menu. */
  withdraw: (lab: ObservableLab): void =>
    setEntries(
      lab,
      entriesOf(lab).flatMap((entry) => (entry.undo?.kind === 'disk' ? { ...entry, isWithdrawn: true } : [])),
    ),
};

/** Drops the oldest disk snapshots when their total size exceeds the limit. Those faults can no longer be undone. */
function enforceMemoryLimit(entries: readonly UndoEntry[]): readonly UndoEntry[] {
  let left = MAX_SNAPSHOT_BYTES;
  return entries
    .toReversed()
    .map((fault) => {
      if (fault.undo?.kind !== 'disk') return fault;
      left -= fault.undo.zip.length;
      return left >= 0 ? fault : { ...fault, undo: undefined };
    })
    .toReversed();
}

/** Returns the label of the last fault, or undefined if there is none. */
export const useLastFault = (lab: ObservableLab): string | undefined => useChanges(() => faultHistory.last(lab)?.label);

export const useHasEarlierDisk = (lab: ObservableLab, node: NodeId): boolean =>
  useChanges(() => faultHistory.lastOfDisk(lab, node) !== undefined);

export async function applyUndo(lab: ObservableLab, undo: Undo): Promise<void> {
  switch (undo.kind) {
    case 'links':
      return restoreLinks(lab, new Set(undo.cut));
    case 'partition':
      return void (await Promise.all([lab.heal(), lab.partition(undo.sides)]));
    case 'clock':
      return lab.setClock(undo.node, { offsetMs: undo.offsetMs, driftPpm: undo.driftPpm });
    case 'latency':
      return lab.setDisk(undo.node, { latency: [undo.minMs, undo.maxMs] });
    case 'disk':
      return restoreDisk(lab, undo.node, undo.zip);
    default:
      await Promise.all(undo.nodes.map((node) => lab[undo.kind](node)));
  }
}

/** Returns the undo that restores the present cuts. Too many to list can be restored only if they form a partition. */
export function snapshotLinks(lab: ObservableLab): Undo | undefined {
  const view = lab.trace.latest();
  if (view.links.cut.size <= MAX_LISTED_LINKS) return { kind: 'links', cut: [...view.links.cut.keys()] };

  const sides = exactSidesOf(view);
  return sides.length === 0 ? undefined : { kind: 'partition', sides };
}

/** Heals and cuts links, all at the same lab time, so that only the `wanted` directions (`n1>n2`) are cut. */
export async function restoreLinks(lab: ObservableLab, wanted: ReadonlySet<string>): Promise<void> {
  const { cut } = lab.trace.latest().links;
  const healsAll = wanted.size === 0 || cut.size > MAX_LISTED_LINKS;
  const others = healsAll ? [] : [...cut.values()].filter(({ from, to }) => !wanted.has(`${from}>${to}`));
  const healed = new Set(others.flatMap(({ from, to }) => [`${from}>${to}`, `${to}>${from}`]));
  const missing = [...wanted].filter((link) => healsAll || healed.has(link) || !cut.has(link));
  await Promise.all([
    ...(healsAll ? [lab.heal()] : others.map(({ from, to }) => lab.heal(from, to))),
    ...missing.map((link) => {
      const [from = '', to = ''] = link.split('>');
      return lab.cut(from, to, { oneWay: true });
    }),
  ]);
}

/** Exports a node's disk for undo. Resolves to undefined if it is unreadable. */
export const snapshotDisk = (lab: ObservableLab, node: NodeId): Promise<Uint8Array | undefined> =>
  lab.exportDisk(node).catch(() => undefined);

/** Restores a disk snapshot. A live node is stopped for the import and then restarted. */
export async function restoreDisk(lab: ObservableLab, node: NodeId, zip: Uint8Array): Promise<void> {
  const isLive = lab.view('nodes').get(node)?.state === 'live';
  if (isLive) await lab.kill(node);
  await lab.importDisk(node, zip);
  if (isLive) await lab.start(node);
}
