// The list of beats in the side panel. Selecting one moves the playhead to it.
import { memo, useEffect, useRef, useState } from 'react';
import type { Beat } from '../../../trace/story/beat';
import { Button } from '../../components/button';
import { useViewSelector } from '../../context/lab-context';
import { clockText } from '../../format/numbers';
import { useStoryStore } from '../../state/story-store';

const ROWS = 60;
const DOTS: Readonly<Record<Beat['tone'], string>> = {
  neutral: 'bg-line',
  failure: 'bg-bad',
  waiting: 'bg-warn',
  success: 'bg-ok',
};

export function StoryTab() {
  const beats = useStoryStore((story) => story.beats);
  const current = useStoryStore((story) => story.current);
  const live = useViewSelector((shown) => shown.live);
  const [rows, setRows] = useState(ROWS);
  const list = useRef<HTMLDivElement>(null);
  const found = beats.findIndex(({ id }) => id === current?.id);
  const position = found === -1 && live ? beats.length - 1 : found; // the caption may be a beat of another view
  // The live list ends at the caption, so that it does not give away the beats that wait to be read.
  const end = live ? position + 1 : Math.min(beats.length, Math.max(0, position) + ROWS);
  const start = Math.max(0, position - rows);
  useEffect(() => {
    const row = current && list.current?.querySelector<HTMLElement>('[aria-current=step]');
    if (!row || list.current === null) return;
    const { scrollTop, clientHeight } = list.current;
    list.current.scrollTop = Math.min(
      row.offsetTop,
      Math.max(scrollTop, row.offsetTop + row.offsetHeight + 8 - clientHeight),
    );
  }, [current]);
  if (beats.length === 0)
    return <p className="p-4 text-ink-2">Send a request or crash a node. Each step that follows is explained here.</p>;
  return (
    <div ref={list} className="relative min-h-0 flex-1 basis-0 overflow-y-auto p-2">
      {start > 0 && (
        <Button look="quiet" size="small" onClick={() => setRows(rows + ROWS)}>
          Show earlier beats
        </Button>
      )}
      <ol aria-label="Story">
        {beats.slice(start, end).map((beat) => (
          <BeatRow key={beat.id} beat={beat} isCurrent={beat.id === current?.id} />
        ))}
      </ol>
    </div>
  );
}

const BeatRow = memo(function BeatRow({ beat, isCurrent }: { readonly beat: Beat; readonly isCurrent: boolean }) {
  const startsStory = beat.kind === 'request-sent' || beat.topic === 'fault';
  return (
    <li className={startsStory ? 'not-first:mt-2' : undefined}>
      <button
        type="button"
        data-beat={beat.kind}
        aria-current={isCurrent ? 'step' : undefined}
        title={`Go to ${clockText(beat.at)}`}
        onClick={() => useStoryStore.getState().navigator?.goTo(beat)}
        className={`flex w-full items-baseline gap-2 rounded-lg px-2 py-1 text-left [overflow-wrap:anywhere] pointer-coarse:min-h-11 ${
          isCurrent ? 'bg-accent-soft text-ink' : 'text-ink-2 hover:bg-raised hover:text-ink'
        } ${startsStory ? 'font-medium' : ''}`}
      >
        <span aria-hidden className={`size-2 shrink-0 rounded-full ${DOTS[beat.tone]}`} />
        {beat.text}
      </button>
    </li>
  );
});
