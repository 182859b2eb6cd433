// The sequence diagram of one request up to the playhead, spaced by time, with its disk accesses.

import { useMemo } from 'react';
import { StoryEvents } from '#simulator/trace/log/story-events.ts';
import type { RequestView } from '#simulator/trace/views/views.ts';
import { useSize } from '../browser/use-size';
import { useLab, useView, useViewSource } from '../context/lab-context';
import { useHiddenParts } from '../screen/use-screen';
import { shownIndexOf } from '../views/common/shown-index';
import { useTheme } from '../views/common/use-theme';
import { withoutHiddenParts } from '../views/messages/sequence';
import { SequenceDiagram } from '../views/messages/sequence-diagram';
import { requestSequence } from '../views/messages/sequence-scope';

/** Extra time after the request closes, to include read repair. */
const READ_REPAIR_MARGIN_US = 1_000_000;
const MAX_SCALE = 1.5;
/** Text grows beyond its default size in a space larger than this. */
const ROOMY = { width: 680, height: 420 };

/** `room` is the height to fill, in px. */
export function RequestWaterfall({ request, room }: { readonly request: RequestView; readonly room: number }) {
  const { trace } = useLab();
  const source = useViewSource();
  const end = trace.indexAfter((request.closedAt ?? Number.POSITIVE_INFINITY) + READ_REPAIR_MARGIN_US);
  const reader = useMemo(() => new StoryEvents(trace, [request.key]), [trace, request.key]);
  const events = reader.before(Math.min(shownIndexOf(trace, useView()), end));
  const hidden = useHiddenParts();
  const sequence = useMemo(
    () => withoutHiddenParts(requestSequence(events, source.snapshot().view, request, hidden.includes('late')), hidden),
    [events, source, request, hidden],
  );

  const [container, size] = useSize<HTMLDivElement>();
  const fitting = Math.min(MAX_SCALE, (size?.width ?? 0) / ROOMY.width, room / ROOMY.height);
  const scale = Math.max(useTheme().scale, fitting);
  return (
    <>
      <div ref={container} className="overflow-x-auto">
        {size !== undefined && (
          <SequenceDiagram
            sequence={sequence}
            height={room}
            scales={[scale]}
            name="request"
            spacing="time"
            showsDisk
            width={size.width}
          />
        )}
      </div>
      <p className="mt-2 text-xs text-ink-2">Time runs down. Grey bars are disk accesses.</p>
    </>
  );
}
