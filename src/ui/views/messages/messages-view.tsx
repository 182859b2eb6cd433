// The Messages view: a sequence diagram of the story so far, which scrolls to its latest message.

import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { MessageId } from '../../../base/ids';
import { shortKey } from '../../../trace/text/short-value';
import type { RequestView } from '../../../trace/views/views';
import { useSize } from '../../browser/use-size';
import { SegmentedControl } from '../../components/segmented-control';
import { useLab, useView, useViewSource } from '../../context/lab-context';
import { useShows } from '../../session/use-screen';
import { useStoryStore } from '../../state/story-store';
import { useUiStore } from '../../state/ui-store';
import { shownIndexOf } from '../common/shown-index';
import { useTheme } from '../common/use-theme';
import { SequenceDiagram } from './sequence-diagram';
import type { Spacing } from './sequence-layout';
import { storySequence } from './sequence-scope';
import { useStoryEvents } from './use-story-events';

const SPACINGS = [
  { value: 'order', label: 'By order', title: 'One row for each message' },
  { value: 'time', label: 'By time', title: 'Vertical distance shows lab time' },
] as const;
/** How many of the latest beats can add background messages to the diagram. */
const MAX_BEATS = 60;
/** The view follows new messages unless the user has scrolled further than this from the end, in px. */
const FOLLOW_DISTANCE = 40;

const selectMessage = (selectedMessage: MessageId) => useUiStore.getState().select({ selectedMessage });

export function MessagesView() {
  const { sequence, keys } = useStorySequence();
  const [spacing, setSpacing] = useState<Spacing>('order');
  const [showsDisk, setShowsDisk] = useState(false);
  const [scroller, size] = useSize<HTMLDivElement>();
  const { scale } = useTheme();
  const beatMessages = useStoryStore(({ current }) => current?.messages);
  const selected = useUiStore((ui) => ui.selectedMessage);
  const emphasised = useMemo(
    () => [...(beatMessages ?? []), ...(selected ? [selected] : [])],
    [beatMessages, selected],
  );
  const hasControls = useShows('view-controls');

  const follows = useRef(true);
  const drawn = useMemo(() => ({ sequence, spacing, showsDisk, size }), [sequence, spacing, showsDisk, size]);
  useLayoutEffect(() => {
    if (follows.current && drawn.size !== undefined) scroller.current?.scrollTo({ top: scroller.current.scrollHeight });
  }, [drawn, scroller]);

  const isEmpty = sequence.items.length === 0;
  return (
    <div data-view="messages" className="@container flex min-h-0 flex-1 flex-col [--halo:var(--stage)]">
      <header className="flex flex-wrap items-center gap-x-3 gap-y-1 px-3.5 py-1.5">
        <h2 data-headline="" data-part="headline" className="mr-auto min-w-0 truncate text-sm font-semibold">
          {keys.length === 0
            ? 'Messages'
            : `Messages about ${keys.map((key) => shortKey(key, keys).text).join(' and ')}`}
        </h2>
        <div data-controls="" className="flex items-center gap-3 text-xs text-ink-2">
          <SegmentedControl small label="Spacing" value={spacing} options={SPACINGS} onChange={setSpacing} />
          <label className="flex min-h-6 items-center gap-1.5">
            <input type="checkbox" checked={showsDisk} onChange={(event) => setShowsDisk(event.target.checked)} />
            Disk
          </label>
        </div>
      </header>
      <div className="relative min-h-32 flex-1">
        <section
          ref={scroller}
          aria-label="Sequence diagram"
          {...(!isEmpty && { tabIndex: 0 })}
          className="absolute inset-0 overflow-auto -outline-offset-2 [scrollbar-gutter:stable]"
          onScroll={({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) => {
            follows.current = scrollHeight - scrollTop - clientHeight < FOLLOW_DISTANCE;
          }}
        >
          {isEmpty && (
            <p data-diagram="messages" className="grid h-full place-content-center px-6 text-center text-ink-2">
              No messages yet.{hasControls ? ' Put or get a key to see its messages here.' : ''}
            </p>
          )}
          {!isEmpty && size !== undefined && (
            <SequenceDiagram
              {...{ sequence, spacing, showsDisk, scale, emphasised, ...size }}
              name="messages"
              onSelect={selectMessage}
            />
          )}
        </section>
      </div>
    </div>
  );
}

/** The story follows the selected key, or else the key of the last request, and the key that was last narrated. */
function useStorySequence() {
  const shown = useView();
  const source = useViewSource();
  const index = shownIndexOf(useLab().trace, shown);
  const beats = useStoryStore((story) => story.beats);
  const selectedKey = useUiStore((ui) => ui.selectedKey);
  let latest: RequestView | undefined;
  if (selectedKey === undefined) for (latest of shown.view.requests.recent.values());
  const key = selectedKey ?? latest?.key;
  const count = beats.findLastIndex((beat) => beat.index <= index) + 1;
  const past = useMemo(() => beats.slice(Math.max(0, count - MAX_BEATS), count), [beats, count]);
  const narrated = past.findLast((beat) => beat.request !== undefined || beat.topic === 'hint')?.key;
  const otherKey = narrated === key ? undefined : narrated;
  const events = useStoryEvents(index, key, otherKey);
  const sequence = useMemo(
    () =>
      storySequence(events, source.snapshot().view, {
        messages: new Set(past.flatMap((beat) => beat.messages)),
        events: new Set(past.flatMap((beat) => beat.events)),
      }),
    [events, past, source],
  );
  return { sequence, keys: [key, otherKey].filter((each) => each !== undefined) };
}
