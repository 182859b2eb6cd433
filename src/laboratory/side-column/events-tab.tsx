// The event log, newest last. Clicking an event seeks to it and selects its node.

import { ToggleGroup } from 'radix-ui';
import { memo, useLayoutEffect, useMemo, useRef } from 'react';
import { nodeId } from '#base/ids.ts';
import { LAB, type LabEvent } from '#simulator/trace/events/event.ts';
import { EVENT_CLASS_NAMES, EVENT_CLASSES, type Severity, severityOf } from '#simulator/trace/events/event-class.ts';
import { EventFeed } from '#simulator/trace/log/event-feed.ts';
import { describeEvent } from '#simulator/trace/text/describe-event.ts';
import { moveTo } from '../actions/key-moves';
import { NodeName } from '../components/node-name';
import { useLab, useView } from '../context/lab-context';
import { clockText } from '../format/numbers';
import { selectRequest } from '../state/select-request';
import { useUiStore } from '../state/ui-store';
import { traceIndexOf } from '../state/view-at';

export function EventsTab() {
  const lab = useLab();
  const { tick } = useView();
  const hidden = useUiStore((ui) => ui.hiddenEvents);
  const position = useUiStore((ui) => ui.viewPosition);
  const selected = useUiStore((ui) => ui.selectedEventIndex);
  const { choose, select } = useUiStore.getState();
  const list = useRef<HTMLOListElement>(null);
  const isAtBottom = useRef(true);
  const end = traceIndexOf(lab, position);
  const feed = useMemo(() => new EventFeed(lab.trace, hidden, lab.config.nodes.length), [lab, hidden]).before(end);

  useLayoutEffect(() => {
    const element = list.current;
    if (tick >= 0 && element !== null && isAtBottom.current) element.scrollTop = element.scrollHeight;
  }, [tick]);

  const setShownEventClasses = (shown: string[]) =>
    choose({ hiddenEvents: EVENT_CLASS_NAMES.filter((value) => !shown.includes(value)) });
  return (
    <div className="flex min-h-0 flex-1 flex-col">
      <ToggleGroup.Root
        type="multiple"
        aria-label="Event filter"
        value={EVENT_CLASS_NAMES.filter((value) => !hidden.includes(value))}
        onValueChange={setShownEventClasses}
        className="flex shrink-0 flex-wrap gap-1 px-3.5 pt-1 pb-2"
      >
        {EVENT_CLASS_NAMES.map((value) => (
          <ToggleGroup.Item
            key={value}
            value={value}
            className="rounded-full border border-line px-2 py-0.5 text-xs text-ink-2 line-through decoration-ink-2/60 data-[state=on]:bg-raised data-[state=on]:text-ink data-[state=on]:no-underline"
          >
            {EVENT_CLASSES[value]}
          </ToggleGroup.Item>
        ))}
      </ToggleGroup.Root>
      {feed.length === 0 ? (
        <p className="px-3.5 text-ink-2">No matching events yet.</p>
      ) : (
        <ol
          ref={list}
          aria-label="Events, newest last"
          className="min-h-0 flex-1 basis-0 overflow-auto border-t border-line pb-2"
          onScroll={({ currentTarget: { scrollTop, scrollHeight, clientHeight } }) => {
            isAtBottom.current = scrollHeight - scrollTop - clientHeight < 24;
          }}
        >
          {feed.map(({ index, event }) => (
            <EventRow
              key={index}
              event={event}
              selected={selected === index}
              onSelect={() => {
                const node = event.node === LAB ? {} : { selectedNode: nodeId(event.node) };
                moveTo(lab, { at: event.at, index: index + 1 });
                if ('request' in event && event.request !== undefined) selectRequest(event.request);
                select({ selectedEventIndex: index, ...node });
              }}
            />
          ))}
        </ol>
      )}
    </div>
  );
}

interface EventRowProps {
  readonly event: LabEvent;
  readonly selected: boolean;
  readonly onSelect: () => void;
}

const TONES: Readonly<Record<Severity, string>> = {
  noise: 'text-ink-2',
  plain: '',
  warning: 'text-warn',
  error: 'text-bad',
};

// Truncate long keys, which would otherwise hide the rest of the description.
const truncateLongWords = (description: string): string =>
  description.replace(/\S{81,}/g, (word) => `${word.slice(0, 60)}…${word.slice(-12)}`);

const EventRow = memo(UnmemoisedEventRow, (a, b) => a.event === b.event && a.selected === b.selected);

function UnmemoisedEventRow({ event, selected, onSelect }: EventRowProps) {
  return (
    <li>
      <button
        type="button"
        aria-pressed={selected}
        onClick={onSelect}
        className={`grid w-full grid-cols-[auto_minmax(0,1fr)] gap-x-2 px-3.5 py-1 text-left -outline-offset-2 ${selected ? 'bg-raised' : 'hover:bg-raised'}`}
      >
        <span className="pt-px font-mono text-xs text-ink-2">
          {clockText(event.at)} <NodeName node={event.node} />
        </span>
        <span className={`line-clamp-5 text-xs break-words ${TONES[severityOf(event)]}`}>
          {truncateLongWords(describeEvent(event))}
        </span>
      </button>
    </li>
  );
}
