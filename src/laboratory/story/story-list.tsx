// The story as a list with a line for each request, fault or repair. A click on a line shows its steps, or goes to
// its only one.

import { Fragment, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { Beat } from '#simulator/trace/story/beat.ts';
import { Button } from '../components/button';
import { useLab, useQuietView } from '../context/lab-context';
import { useCanAct } from '../context/page-context';
import { useNarration } from '../context/use-narration';
import { useShows } from '../screen/use-screen';
import { useUiStore } from '../state/ui-store';
import { shownIndexOf } from '../views/common/shown-index';
import { BeatsLine } from './beats-line';
import { RequestLine } from './request-line';
import { storyModel } from './story-model';
import { WhatIfMarks } from './what-if-marks';

const LINES = 30;
const NO_BEATS: readonly Beat[] = [];

/** `requestsOnly` leaves out the beats, and everything after the playhead, which would give a lesson's answer away. */
export function StoryList({ requestsOnly = false }: { readonly requestsOnly?: boolean }) {
  const { trace } = useLab();
  const shown = useQuietView();
  const { view, live } = shown;
  const canAct = useCanAct();
  const hasTask = useShows('course-card');
  const outline = useNarration((story) => (requestsOnly ? NO_BEATS : story.outline));
  const beats = useNarration((story) => (requestsOnly ? NO_BEATS : story.beats));
  const steps = useNarration((story) => (requestsOnly ? NO_BEATS : story.steps));
  const current = useNarration((story) => (requestsOnly ? undefined : story.current));
  const selected = useUiStore((ui) => ui.selectedRequest);
  const [earlier, setEarlier] = useState(LINES);
  const hasRequests = useShows('other-requests');
  const hasMarks = useShows('ending-switch');

  const moment = { trace, view, index: shownIndexOf(trace, shown), caption: current };
  const { lines, currentIndex, latestIndex, last } = storyModel(moment, {
    beats,
    steps,
    outline,
    isLive: live,
    hasRequests,
  });
  const selectedIndex = lines.findIndex(({ id }) => id === selected);
  const start = Math.max(0, Math.min(last - earlier, selectedIndex === -1 ? last : selectedIndex));

  const keys = new Set(lines.flatMap(({ request }) => request?.key ?? []));

  const list = useScrollToCurrent(`${current?.id} ${lines[latestIndex]?.id} ${lines[latestIndex]?.request?.outcome}`);
  useEffect(() => reveal(list.current, selected && '[data-selected]'), [selected, list]);

  return (
    <section
      ref={list}
      aria-label="Story"
      className="relative min-h-16 flex-1 basis-0 overflow-y-auto px-1.5 py-1 [contain:size]"
    >
      {lines.length === 0 && (
        <p className="p-2 text-ink-2">
          {hasRequests && view.requests.recent.size > 0
            ? 'All recent requests were generated, and Story does not list those.'
            : `No requests ${view.cluster.firstSession > 1 ? 'since the reload' : 'yet'}.`}
          {canAct && !hasTask && ' Put a value or crash a node, and each step that follows is explained here.'}
        </p>
      )}
      {start > 0 && (
        <Button look="quiet" size="small" onClick={() => setEarlier(earlier + LINES)}>
          Show earlier lines
        </Button>
      )}
      <ol>
        {hasMarks && start === 0 && <WhatIfMarks line={undefined} until={lines[0]?.at ?? Number.POSITIVE_INFINITY} />}
        {lines.slice(start, last + 1 + LINES).map((line, offset) => {
          const index = start + offset;
          const currentId = index === currentIndex ? current?.id : undefined;
          return (
            <Fragment key={line.id}>
              {line.request === undefined ? (
                <BeatsLine line={line} currentId={currentId} />
              ) : (
                <RequestLine
                  request={line.request}
                  line={line}
                  currentId={currentId}
                  isLatest={index === latestIndex}
                  namesKey={keys.size > 1}
                />
              )}
              {hasMarks && <WhatIfMarks line={line} until={lines[index + 1]?.at ?? Number.POSITIVE_INFINITY} />}
            </Fragment>
          );
        })}
      </ol>
    </section>
  );
}

/** Shows the current line whenever `moment` changes, and when the list is resized. */
function useScrollToCurrent(moment: string) {
  const list = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `moment` stands for the list's content
  useLayoutEffect(() => {
    const observer = new ResizeObserver(() => {
      for (const selector of [
        '[data-latest]',
        '[data-current]',
        '[data-current] + [data-difference]',
        '[aria-current=step]',
      ])
        reveal(list.current, selector);
    });
    if (list.current !== null) observer.observe(list.current);
    return () => observer.disconnect();
  }, [moment]);
  return list;
}

/** Scrolls only the list. `scrollIntoView` would also scroll the page that hosts an embed. */
function reveal(list: HTMLElement | null, selector: string | undefined): void {
  const row = selector === undefined ? undefined : list?.querySelector<HTMLElement>(selector);
  if (!row?.offsetHeight || list === null) return;
  list.scrollTop = Math.min(
    row.offsetTop - 4,
    Math.max(list.scrollTop, row.offsetTop + row.offsetHeight + 4 - list.clientHeight),
  );
}
