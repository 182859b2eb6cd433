// A lesson's traffic: the ring, the running totals and each request on the plot.

import { useMemo, useState } from 'react';
import type { LabTime } from '#base/ids.ts';
import { useLab, useView } from '#laboratory/context/lab-context.tsx';
import type { DiagramPart } from '#laboratory/guidance/parts.ts';
import { useHiddenParts } from '#laboratory/screen/use-screen.ts';
import { NetworkDiagram } from '#laboratory/views/network-diagram.tsx';
import { BusyNodes } from '#laboratory/views/traffic/busy-nodes.tsx';
import { MarkCard } from '#laboratory/views/traffic/mark-card.tsx';
import { absentKinds, MarkLegend } from '#laboratory/views/traffic/mark-legend.tsx';
import { PeriodTable } from '#laboratory/views/traffic/period-table.tsx';
import { plotDataOf, type RowLayout, timeRangeOf } from '#laboratory/views/traffic/plot-scene.ts';
import { TrafficPlot } from '#laboratory/views/traffic/traffic-plot.tsx';
import { mainFact } from '#simulator/trace/story/statements/traffic-text.ts';
import { addTotals, NO_TOTALS, offeredIn, servedReadShare } from '#simulator/trace/traffic/outcomes.ts';
import type { TrafficMark, TrafficView } from '#simulator/trace/views/views.ts';
import { type ActiveLesson, displayedStep } from '../session/active-lesson';

export function TrafficStage({ lesson }: { readonly lesson: ActiveLesson }) {
  const { trace, config } = useLab();
  const { view, at } = useView();
  const [selectedMark, setSelectedMark] = useState<TrafficMark>();
  const [selectedFrom, setSelectedFrom] = useState<LabTime>();
  const { to = at, show } = displayedStep(lesson) ?? {};

  // The axis ends with the step, so it stands still while the step plays.
  const hidden = useHiddenParts();
  const data = useMemo(() => {
    const whole = timeRangeOf(view.traffic, at, Number.POSITIVE_INFINITY);
    const range = to > whole.from ? { from: whole.from, to } : whole;
    return { ...plotDataOf(view, range, at, trace.beginsAt), uncounted: hidden };
  }, [view, at, to, trace, hidden]);
  const layout = useMemo((): RowLayout => ({ panel: 'latency', all: [data], hasBandLabels: true }), [data]);

  const mark = data.marks.find(({ request }) => request === selectedMark?.request);
  const periods = view.traffic.periods.filter(({ counts }) => offeredIn(counts) > 0);
  const lastFault = at < to ? undefined : data.bands.findLast(({ kind }) => kind === 'fault')?.period;
  const period = periods.find(({ from }) => from === selectedFrom) ?? lastFault ?? periods.at(-1);

  return (
    <div
      data-diagram="traffic"
      className="flex min-h-0 flex-1 flex-col gap-1 overflow-y-auto px-2 py-1 max-sm:gap-0 max-sm:py-0 @xl:px-5"
    >
      <div className="flex shrink-0 items-center gap-x-2 @xl:gap-x-6">
        <div className="min-w-0 flex-1 space-y-1.5 @xl:space-y-3">
          <h2 data-part="headline" className="text-xs font-semibold @max-xl:min-h-8 @xl:text-lg">
            {period === undefined ? 'Each request will be a mark on this plot' : mainFact(view, period)}
          </h2>
          {config.serviceRate !== null && <BusyNodes nodes={[...view.nodes.values()]} />}
          <Totals traffic={view.traffic} goals={show?.highlight ?? []} />
        </div>
        <section
          aria-label="Ring"
          className="order-first size-[clamp(8.75rem,38cqh,18rem)] max-w-[max(8.75rem,38%)] shrink-0 [container-type:size]"
        >
          <NetworkDiagram compact />
        </section>
      </div>
      <TrafficPlot
        data={data}
        row={layout}
        mark={mark}
        onSelectMark={setSelectedMark}
        period={selectedFrom}
        onSelectPeriod={setSelectedFrom}
      >
        {mark && <MarkCard mark={mark} onClose={() => setSelectedMark(undefined)} />}
      </TrafficPlot>
      <div className="flex justify-between gap-x-4">
        <MarkLegend hidden={[...absentKinds([data]), ...data.uncounted]} />
        <span className="text-xs text-ink-2 @max-3xl:hidden">Select a mark to see why.</span>
      </div>
      <PeriodTable data={data} />
    </div>
  );
}

/** The totals in `goals` are emphasized, also before the learner's first move. */
function Totals({ traffic, goals }: { readonly traffic: TrafficView; readonly goals: readonly DiagramPart[] }) {
  const { requests, failed, unanswered, lost, stale } = traffic.slices.reduce(addTotals, NO_TOTALS).counts;
  const unserved = failed + unanswered;
  const served = servedReadShare(traffic);

  const totals = [
    ['failed', 'Unsuccessful', unserved, unserved > 0 && 'text-bad'],
    ['lost', 'Lost writes', lost, lost > 0 && 'text-bad'],
    ['stale', 'Stale reads', stale, stale > 0 && 'text-warn'],
    ['served', 'Reads served', served === undefined ? '–' : `${Math.round(100 * served)} %`, false],
  ] as const;

  return (
    <div data-part="totals">
      <p className="text-xs text-ink-2">In the whole run:</p>
      <dl className="grid grid-cols-[repeat(4,1fr)] gap-0.5 text-center @xl:gap-3">
        {totals.map(([part, name, value, tone]) => (
          <div
            key={part}
            data-total={part}
            className={`rounded-lg border-2 py-1 @xl:py-2 ${goals.includes(part) ? 'border-accent bg-panel' : 'border-transparent text-ink-2'}`}
          >
            <dt className="mx-auto text-xs leading-tight @max-3xl:w-min @xl:text-sm">{name}</dt>
            <dd className={`font-semibold whitespace-nowrap tabular-nums @xl:text-2xl ${tone || ''}`}>
              {requests + unanswered === 0 ? '–' : value}
            </dd>
          </div>
        ))}
      </dl>
    </div>
  );
}
