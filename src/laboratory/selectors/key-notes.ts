// Describes events in a key's history, such as merges and tombstone purges, and finds the versions they affected.

import type { KeyNote, KeyView, VersionNode } from '#simulator/trace/views/views.ts';
import { clockText } from '../format/numbers';
import { valuePreviewText, vectorClockText } from '../format/values';

const versionName = (key: KeyView, id: string): string => key.versions.get(id)?.label ?? id;

const versionNames = (key: KeyView, ids: readonly string[]): string =>
  ids.length === 0 ? 'nothing' : ids.map((id) => versionName(key, id)).join(' and ');

export function describeKeyNote(key: KeyView, note: KeyNote): string {
  switch (note.kind) {
    case 'merged':
      return describeMerge(key, note);
    case 'overruled': {
      const { winner, losers } = note;
      const lost = losers.map((loser) => `${versionName(key, loser.id)} (written ${timestampText(loser, note)})`);
      return `Last-write-wins permanently discarded ${lost.join(', ')} in favour of the concurrent write ${versionName(key, winner.id)} (${timestampText(winner, note)})`;
    }
    case 'truncated':
      return `${note.node} truncated the vector clock to ${note.kept.length} entries and dropped ${vectorClockText(note.dropped)}: versions covered only by the dropped entries can return as false siblings`;
    case 'reaped':
      return `${note.node} purged the tombstone ${versionNames(key, note.ids)}: its grace period had expired${note.because === 'confirmed' ? ' and every replica is known to have it' : ''}`;
    case 'resurrected':
      return `${versionNames(key, note.ids)} was resurrected on ${note.node}, after its tombstone was purged at ${clockText(note.reapedAt)}`;
  }
}

type LastWriteWinsNote = Extract<KeyNote, { readonly kind: 'overruled' }>;

/** Formats a write's timestamp, with microseconds if the winner and a loser were written in the same millisecond. */
function timestampText({ writtenMs }: LastWriteWinsNote['winner'], { winner, losers }: LastWriteWinsNote): string {
  const isClose = losers.some((loser) => Math.floor(loser.writtenMs) === Math.floor(winner.writtenMs));
  return clockText(Math.round(writtenMs * 1000), isClose ? 6 : 3);
}

function describeMerge(key: KeyView, note: Extract<KeyNote, { readonly kind: 'merged' }>): string {
  const what = `${versionNames(key, note.siblings)} for ${note.request}`;
  const against =
    note.ancestor.length === 0
      ? 'with no common ancestor'
      : `from their common ancestor ${versionNames(key, note.ancestor)}`;
  switch (note.outcome) {
    case 'merged':
      return `${note.node} merged ${what} ${against}: ${valuePreviewText(note.value)}`;
    case 'conflict':
      return `${note.node} could not merge ${what} ${against}, so they stay siblings: ${note.conflicts.map(conflictText).join('; ')}`;
    case 'no-ancestor':
      return `${note.node} left ${what} as siblings: it does not have their common ancestor`;
    case 'failed':
      return `${note.node} left ${what} as siblings: the merge function failed, ${note.problem ?? 'reason unknown'}`;
    case 'too-many':
      return `${note.node} left ${what} as siblings: at most 32 can be merged`;
  }
}

/** Describes a conflicting field, e.g. `items.pen: 1 or 2`. */
const conflictText = ({ path, ours, theirs }: { path: string; ours: string | undefined; theirs: string | undefined }) =>
  `${path === '' ? 'the value' : path}: ${ours ?? 'removed'} or ${theirs ?? 'removed'}`;

/** Returns the note about the most recent merge of exactly these siblings. */
export const findMergeNote = (key: KeyView, siblings: readonly VersionNode[]) =>
  key.notes.findLast(
    (note): note is Extract<KeyNote, { readonly kind: 'merged' }> =>
      note.kind === 'merged' &&
      note.siblings.length === siblings.length &&
      siblings.every(({ id }) => note.siblings.includes(id)),
  );

/** Returns the versions that vector clock truncation made look concurrent with their own descendant (rule 14). */
export const falseSiblingsIn = (key: KeyView): ReadonlySet<string> =>
  new Set([...key.holders.values()].flatMap((holder) => holder.falseSiblings));

/** Counts the versions on the node that holds the most, including false siblings. */
export const mostSiblingsHeld = ({ holders }: KeyView): number =>
  Math.max(0, ...Array.from(holders.values(), ({ holds }) => holds.length));
