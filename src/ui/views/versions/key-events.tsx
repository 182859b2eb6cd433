// Notable events for a key: three-way merges, writes lost to last-write-wins, vector clock truncation, tombstone purges
// and resurrections.
import type { KeyNote, KeyView } from '../../../trace/views/views';
import { describeKeyNote } from '../../selectors/key-notes';
import { goToNode, MomentRow } from '../common/moment-row';

const MAX_EVENTS = 8;

export function KeyEvents({ keyView }: { readonly keyView: KeyView }) {
  if (keyView.notes.length === 0) return null;

  const latest = groupNotes(keyView).slice(-MAX_EVENTS).reverse();
  return (
    <section aria-label="Key history" data-optional="">
      <h3 className="font-semibold">Key history</h3>
      <ul className="mt-1">
        {latest.map(({ note, text, nodes }) => (
          <MomentRow key={text} at={note.at} onClick={() => goToNode(note.node, note.at)}>
            <span className={TONES[note.kind]}>{text}</span>
            {nodes.length > 1 && <span className="text-ink-2"> (at {nodes.join(' ')})</span>}
          </MomentRow>
        ))}
      </ul>
    </section>
  );
}

interface NoteGroup {
  readonly note: KeyNote;
  readonly text: string;
  readonly nodes: readonly string[];
}

/** Groups notes with identical text, keeping the earliest, because each replica reports the same fact separately. */
function groupNotes(keyView: KeyView): readonly NoteGroup[] {
  const groups = new Map<string, NoteGroup>();
  for (const note of keyView.notes) {
    const text = describeKeyNote(keyView, note);
    const before = groups.get(text);
    const nodes = [...new Set([...(before?.nodes ?? []), note.node])];
    groups.set(text, { note: before?.note ?? note, text, nodes });
  }
  return [...groups.values()];
}

const TONES = {
  merged: '',
  overruled: 'text-warn',
  truncated: 'text-warn',
  reaped: '',
  resurrected: 'text-bad',
} as const;
