// The plan and the score of the shop's busiest day. Each request and each loss opens its moment in the story.

import { useState } from 'react';
import { Button } from '#laboratory/components/button.tsx';
import { useActions, useLab, useView } from '#laboratory/context/lab-context.tsx';
import { playbackOf } from '#laboratory/playback/store.ts';
import { setKey } from '#laboratory/state/selected-key.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { StoryList } from '#laboratory/story/story-list.tsx';
import { NetworkDiagram } from '#laboratory/views/network-diagram.tsx';
import { BUDGET, type DayEntry, PERIODS, scoreDay } from '../../formulas/busiest-day';
import type { ActiveLesson } from '../session/active-lesson';

const RESULTS: Readonly<Record<DayEntry['result'], readonly [label: string, className: string]>> = {
  ok: ['ok', 'border-transparent text-ink-2 @max-xl:hidden'],
  failed: ['failed', 'border-line-strong text-ink-2'],
  rejected: ['rejected', 'border-bad bg-bad-soft text-bad'],
  lost: ['item lost', 'border-bad bg-bad-soft text-bad'],
  stale: ['stale', 'border-warn bg-warn-soft text-warn'],
};

export function DayBoard({ lesson, isNarrow }: { readonly lesson: ActiveLesson; readonly isNarrow: boolean }) {
  const lab = useLab();
  const { config, trace } = lab;
  const { goToBeat } = useActions();
  const { view, at } = useView();
  const [wasOpened, setOpened] = useState(false);
  const step = lesson.story.steps[lesson.step] ?? lesson.story.steps.at(-1);
  if (step === undefined) return null;

  const { from, to, show } = step;
  const { goTo, select } = useUiStore.getState();
  const openMoment = ({ at: moment, request: { request, key } }: DayEntry) => {
    setOpened(true);
    setKey(key);
    select({ selectedRequest: request });
    // Several beats can share the moment, so go to this request's own.
    const beats = playbackOf(lab).state.story?.beats ?? [];
    const ofKey = beats.filter((beat) => beat.at === moment && beat.key === key);
    const beat = ofKey.findLast((each) => each.request === request) ?? ofKey.at(-1);
    if (beat === undefined) goTo({ at: moment });
    else goToBeat(beat);
  };
  const closeMoment = () => {
    setOpened(false);
    setKey(show?.key ?? useUiStore.getState().selectedKey, show?.key === undefined ? 'default' : 'choice');
    select({ selectedRequest: undefined });
    goTo({ at: to });
  };

  if (wasOpened && lesson.phase === 'finished')
    return (
      <div className="flex min-h-0 flex-1">
        <div className={`flex flex-col bg-panel ${isNarrow ? 'flex-1' : 'w-80 border-r border-line'}`}>
          <Button autoFocus className="m-1.5 shrink-0" onClick={closeMoment}>
            Back to the score
          </Button>
          <StoryList />
        </div>
        {!isNarrow && (
          <div className="flex min-w-0 flex-1 flex-col [container-type:size]">
            <NetworkDiagram />
          </div>
        )}
      </div>
    );

  const { entries, rejected, lost, stale, latencyMs } = scoreDay(view, show?.key ?? '', from);
  const hasRun = at > from;
  const starts = PERIODS.map(({ fault }) =>
    fault === undefined ? from : (trace.events({ kind: fault, from, to: at })[0]?.at ?? Number.POSITIVE_INFINITY),
  );
  const periodAt = (time: number) => starts.findLastIndex((start) => start <= time);
  const tiles = [
    ['Rejected orders', rejected.length, 0, ''],
    ['Lost items', lost.length, 0, ''],
    ['Stale prices', stale.length, 0, ''],
    ['Copies per key', config.n, BUDGET.copies, ''],
    ['Median latency', latencyMs, BUDGET.latencyMs, ' ms'],
  ] as const;

  return (
    <div
      data-diagram="day"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it
      tabIndex={0}
      className="flex min-h-0 flex-1 flex-col gap-1 overflow-y-auto p-1.5 @xl:gap-2 @xl:p-3"
    >
      <dl className="grid grid-cols-5 gap-1 text-center leading-tight @xl:gap-2">
        {tiles.map(([name, value, limit, unit]) => (
          <div
            key={name}
            data-score={name}
            className={`rounded-lg border p-1 ${hasRun && value > limit ? 'border-bad bg-bad-soft text-bad' : hasRun && at >= to ? 'border-ok bg-ok-soft text-ok' : 'border-line bg-panel'}`}
          >
            <dt className="text-xs leading-tight @xl:text-sm">{name}</dt>
            <dd className={`font-semibold tabular-nums @xl:text-xl ${hasRun ? '' : '@max-xl:hidden'}`}>
              {hasRun ? `${value}${unit}` : '–'}
            </dd>
            <dd className="text-xs">{limit === 0 ? 'goal 0' : `≤ ${limit}${unit}`}</dd>
          </div>
        ))}
      </dl>
      <ol className="grid flex-1 gap-1 @xl:grid-cols-4 @xl:gap-2">
        {PERIODS.map(({ title, plan }, i) => (
          <li
            key={title}
            className={`rounded-lg border bg-panel px-1.5 @max-xl:text-xs @xl:p-2 ${lesson.phase === 'playing' && periodAt(at) === i ? 'border-accent' : 'border-line'}`}
          >
            <p className="my-0.5 leading-snug @xl:mt-0 @xl:mb-1 @xl:min-h-32 @3xl:text-[0.9375rem]">
              <strong className="font-semibold @xl:block @xl:text-base">
                {i + 1}. {title}:
              </strong>{' '}
              {plan}
            </p>
            {entries
              .filter((entry) => periodAt(entry.at) === i)
              .map(({ result, request, at: moment }) => (
                <button
                  key={result + request.request}
                  type="button"
                  data-result={result}
                  disabled={lesson.phase !== 'finished'}
                  title="Open this moment in the story"
                  onClick={() => openMoment({ result, request, at: moment })}
                  className={`my-1 flex min-h-6.5 w-full items-center justify-between gap-1 rounded-md border px-1.5 text-left text-xs hover:border-ink-2 ${RESULTS[result][1]}`}
                >
                  {request.client}: {request.op} {request.key}
                  <strong className="shrink-0 font-semibold">{RESULTS[result][0]} ›</strong>
                </button>
              ))}
          </li>
        ))}
      </ol>
      <p className="text-center text-ink-2 @max-xl:text-xs">
        An order is rejected if a customer’s get or put fails. A round trip takes about 40 ms, but 80 ms to distant n4,
        the price’s fourth replica.
      </p>
    </div>
  );
}
