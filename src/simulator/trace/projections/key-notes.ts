// Converts version events, such as merges and tombstone purges, to annotations on a key's history.

import { assertUnreachable } from '#base/assert.ts';
import type { NodeId } from '#base/ids.ts';
import { versionId } from '../events/causality';
import type { LabEvent } from '../events/event';
import type { KeyNote } from '../views/views';

export type NoteEvent = Extract<
  LabEvent,
  { readonly kind: 'SiblingsMerged' | 'WriteOverruled' | 'ClockTruncated' | 'TombstoneReaped' | 'KeyResurrected' }
>;

export function keyNoteFromEvent(event: NoteEvent): KeyNote {
  const stamp = { at: event.at, node: event.node as NodeId };
  switch (event.kind) {
    case 'SiblingsMerged': {
      const { request, outcome, value, conflicts, problem } = event;
      const ancestor = event.ancestor.map(versionId);
      const siblings = event.merged.map(versionId);
      return { ...stamp, kind: 'merged', request, outcome, ancestor, siblings, value, conflicts, problem };
    }
    case 'WriteOverruled': {
      const withTimestamp = ({ dot, writtenMs }: NoteTime) => ({ id: versionId(dot), writtenMs });
      return {
        ...stamp,
        kind: 'overruled',
        winner: withTimestamp(event.winner),
        losers: event.losers.map(withTimestamp),
      };
    }
    case 'ClockTruncated':
      return { ...stamp, kind: 'truncated', dropped: event.dropped, kept: event.kept };
    case 'TombstoneReaped':
      return { ...stamp, kind: 'reaped', ids: event.dots.map(versionId), because: event.because };
    case 'KeyResurrected':
      return { ...stamp, kind: 'resurrected', ids: event.dots.map(versionId), reapedAt: event.reapedAt };
    default:
      return assertUnreachable(event);
  }
}

type NoteTime = Extract<NoteEvent, { readonly kind: 'WriteOverruled' }>['winner'];
