// Notable events for a key: three-way merges, writes lost to last-write-wins, vector clock truncation, tombstone purges
// and resurrections.
import type { KeyNote, KeyView } from '../../../trace/views/views';
import { clockText } from '../../format/numbers';
import { describeKeyNote, falseSiblingsIn } from '../../selectors/key-notes';
import { useUiStore } from '../../state/ui-store';

const MAX_EVENTS = 8;

export function KeyEvents({ keyView }: { readonly keyView: KeyView }) {
  const { select, goTo } = useUiStore.getState();
  const falseSiblings = [...falseSiblingsIn(keyView)].map((id) => keyView.versions.get(id)?.label ?? id);
  if (keyView.notes.length === 0 && falseSiblings.length === 0) return null;
  const latest = groupNotes(keyView).slice(-MAX_EVENTS).reverse();
  return (
    <section aria-label="Key history" data-optional="">
      <h3 className="font-semibold">Key history</h3>
      {falseSiblings.length > 0 && (
        <p className="mt-1 text-xs text-warn">
          {falseSiblings.join(', ')} {falseSiblings.length === 1 ? 'is a false sibling' : 'are false siblings'}:
          superseded by another sibling, but vector clock truncation lost that ordering.
        </p>
      )}
      <ul className="mt-1">
        {latest.map(({ note, text, nodes }) => (
          <li key={text}>
            <button
              type="button"
              title="Go to this moment"
              className="flex w-full items-baseline gap-2 rounded-md py-0.5 text-left text-xs hover:bg-raised"
              onClick={() => {
                select({ selectedNode: note.node });
                goTo({ at: note.at });
              }}
            >
              <span className="min-w-13 shrink-0 text-right text-accent tabular-nums">{clockText(note.at)}</span>
              <span className={`min-w-0 wrap-anywhere ${TONES[note.kind]}`}>
                {text}
                {nodes.length > 1 && <span className="text-ink-2"> (at {nodes.join(' ')})</span>}
              </span>
            </button>
          </li>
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
