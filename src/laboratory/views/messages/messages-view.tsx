// The Messages view: a sequence diagram of one request or, with Details, of the story so far.

import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { MessageId } from '#base/ids.ts';
import { type Size, useSize } from '../../browser/use-size';
import { SegmentedControl } from '../../components/segmented-control';
import { useView } from '../../context/lab-context';
import { useNarration } from '../../context/use-narration';
import type { DiagramPart } from '../../guidance/parts';
import { useHiddenParts, useShows } from '../../screen/use-screen';
import { useUiStore } from '../../state/ui-store';
import { useMoment } from '../common/use-subject';
import { useTheme } from '../common/use-theme';
import { useDetail, ViewFrame } from '../common/view-frame';
import { scalesFor } from '../picture/picture-layout';
import { type MessagesCache, messagesModel } from './messages-model';
import { type Sequence, withoutHiddenParts } from './sequence';
import { SequenceDiagram } from './sequence-diagram';
import { FONT_SIZE, type Spacing } from './sequence-layout';

const DETAILS: readonly DiagramPart[] = ['earlier'];
const SPACINGS = [
  { value: 'order', label: 'By order', title: 'One row for each message' },
  { value: 'time', label: 'By time', title: 'Vertical distance shows lab time' },
] as const;
/** The view follows new messages unless the user has scrolled further than this from the end, in px. */
const FOLLOW_DISTANCE = 40;
/** The font sizes to try in a laptop's window, in px. A long request gives up size before it scrolls. */
const FONT_SIZES = { brief: [18, 17, 16, 15, 14], story: [14] };
/** The px that a lane needs for each step of enlargement. */
const LANE_WIDTH = 70;

const selectMessage = (selectedMessage: MessageId) => useUiStore.getState().select({ selectedMessage });

export function MessagesView() {
  const isBrief = useDetail(DETAILS).omitted.includes('earlier');
  const steps = useNarration((story) => story.steps);
  const [cache] = useState<MessagesCache>({});
  const {
    request,
    headline,
    isDropped,
    sequence: whole,
  } = messagesModel(useMoment(useView()), { steps, isBrief }, cache);
  const hidden = useHiddenParts();
  const sequence = useMemo(() => withoutHiddenParts(whole, hidden), [whole, hidden]);
  const [spacing, setSpacing] = useState<Spacing>('order');
  const [showsDisk, setShowsDisk] = useState(false);
  const hasControls = useShows('view-controls');

  const isEmpty = sequence.items.length === 0;
  const invitation = isEmpty && hasControls && request === undefined && 'Put or get a key to see its messages here.';
  const options = (
    <>
      <SegmentedControl small label="Spacing" value={spacing} options={SPACINGS} onChange={setSpacing} />
      <label className="flex min-h-6 items-center gap-1.5">
        <input type="checkbox" checked={showsDisk} onChange={(event) => setShowsDisk(event.target.checked)} />
        Disk
      </label>
    </>
  );
  return (
    <ViewFrame
      name="messages"
      headline={headline}
      detail={isDropped ? 'The trace no longer has the messages of this request.' : invitation}
      details="earlier requests, timeouts, hints and failure detection"
      footer={!isBrief && options}
      hasOwnScrolling={!isEmpty}
    >
      {(room) =>
        !isEmpty && (
          <ScrollingDiagram
            {...{ sequence, room, isBrief }}
            spacing={isBrief ? 'order' : spacing}
            showsDisk={showsDisk && !isBrief}
          />
        )
      }
    </ViewFrame>
  );
}

interface ScrollingDiagramProps {
  readonly sequence: Sequence;
  readonly room: Size;
  readonly isBrief: boolean;
  readonly spacing: Spacing;
  readonly showsDisk: boolean;
}

function ScrollingDiagram({ sequence, room, isBrief, spacing, showsDisk }: ScrollingDiagramProps) {
  const [scroller, size] = useSize<HTMLDivElement>();
  const beatMessages = useNarration(({ current }) => current?.messages);
  const selected = useUiStore((ui) => ui.selectedMessage);
  const emphasised = useMemo(
    () => [...(beatMessages ?? []), ...(selected ? [selected] : [])],
    [beatMessages, selected],
  );

  const { scale: least } = useTheme();
  const [fitting = 1] = scalesFor(room, least, 'fixed');
  const scales = useMemo(() => {
    const most = room.width / (LANE_WIDTH * sequence.lanes.length);
    const sizes = FONT_SIZES[isBrief ? 'brief' : 'story'];
    return [...new Set(sizes.map((size) => Math.max(least, Math.min(most, (fitting * size) / FONT_SIZE))))];
  }, [room.width, sequence.lanes.length, isBrief, least, fitting]);

  const follows = useRef(true);
  const drawn = useMemo(() => ({ sequence, spacing, showsDisk, size }), [sequence, spacing, showsDisk, size]);
  useLayoutEffect(() => {
    if (follows.current && drawn.size !== undefined) scroller.current?.scrollTo({ top: scroller.current.scrollHeight });
  }, [drawn, scroller]);

  return (
    <section
      ref={scroller}
      aria-label="Sequence diagram"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
      tabIndex={0}
      className="absolute inset-0 overflow-auto -outline-offset-2 [--halo:var(--stage)] [scrollbar-gutter:stable]"
      onScroll={({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) => {
        follows.current = scrollHeight - scrollTop - clientHeight < FOLLOW_DISTANCE;
      }}
    >
      {size !== undefined && (
        <SequenceDiagram
          {...{ sequence, spacing, showsDisk, scales, emphasised, ...size }}
          name="messages"
          onSelect={selectMessage}
        />
      )}
    </section>
  );
}
