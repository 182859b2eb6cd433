// The waterfall (timing diagram) of one request up to the playhead, with its legend.
import { useContext } from 'react';
import type { LabEvent } from '../../../trace/events/event';
import type { RequestView } from '../../../trace/views/views';
import { useSize } from '../../browser/use-size';
import { useLab, useView } from '../../context/lab-context';
import { colourIndexOf } from '../../context/nodes';
import { quorumName } from '../../selectors/request-summary';
import { useTheme } from '../../views/common/use-theme';
import { HiddenParts } from '../../views/common/view-frame';
import { waterfallOf } from '../../views/waterfall/waterfall';
import { WaterfallDrawing } from '../../views/waterfall/waterfall-drawing';

/** Extra time after the request closes, to include read repair. */
const READ_REPAIR_MARGIN_US = 1_000_000;

/** Returns the events from the request's start until shortly after its end, but not beyond the playhead. */
export function useEventsDuring({ startedAt, closedAt }: RequestView): readonly LabEvent[] {
  const { at } = useView();
  return useLab().trace.events({ from: startedAt, to: Math.min(at, (closedAt ?? at) + READ_REPAIR_MARGIN_US) });
}

/** `room` is the height to fill, in px. */
export function RequestWaterfall({ request, room }: { readonly request: RequestView; readonly room?: number }) {
  const lab = useLab();
  const { at, view } = useView();
  const end = (useContext(HiddenParts)?.includes('late') && request.answeredAt) || Number.POSITIVE_INFINITY;
  const events = useEventsDuring(request).flatMap((event): LabEvent | [] => {
    if (event.at < end) return event;
    if (event.kind === 'ReplicaTimedOut') return { ...event, replacement: undefined };
    return event.kind === 'MessageSent' ? [] : event;
  });
  const { scale } = useTheme();
  const [container, size] = useSize<HTMLDivElement>();
  return (
    <>
      <div ref={container} data-diagram="request">
        {size !== undefined && (
          <WaterfallDrawing
            waterfall={waterfallOf(request, events, at, view)}
            width={size.width}
            room={room}
            scale={scale}
            quorum={`${quorumName(request)} = ${request.needed}`}
            indexOf={(node) => colourIndexOf(lab, node)}
          />
        )}
      </div>
      <p className="mt-2 text-xs text-ink-2">arrow: message · dashed: lost or in flight · bar: disk I/O</p>
    </>
  );
}
