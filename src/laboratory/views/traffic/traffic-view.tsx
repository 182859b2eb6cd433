// The Traffic view: what clients saw while the cluster was being broken and repaired.

import { useContext, useEffect, useMemo, useState } from 'react';
import type { LabTime } from '#base/ids.ts';
import { CLOSED_LOOP_NOTE } from '#simulator/trace/projections/load-metrics.ts';
import type { TrafficMark } from '#simulator/trace/views/views.ts';
import { SegmentedControl } from '../../components/segmented-control';
import { useLab, useQuietView, useViewSelector } from '../../context/lab-context';
import { useViewControls } from '../../context/view-controls';
import { OnSlide, useShows } from '../../screen/use-screen';
import { datacenterNames } from '../../selectors/datacenters';
import { COMPARE_ROUTE } from '../../state/routes';
import { setKey } from '../../state/selected-key';
import { useUiStore } from '../../state/ui-store';
import { useWhatIf } from '../../state/what-if';
import { useMoment } from '../common/use-subject';
import { ViewFrame } from '../common/view-frame';
import { BusyNodes } from './busy-nodes';
import { MarkCard } from './mark-card';
import { absentKinds, MarkLegend } from './mark-legend';
import { PeriodTable } from './period-table';
import { type Band, type PlotData, plotDataOf, timeRangeOf } from './plot-scene';
import { trafficModel } from './traffic-model';
import { TrafficPlot } from './traffic-plot';

const SPANS = [
  { value: 'recent', label: 'Last 2 min' },
  { value: 'all', label: 'Whole run' },
] as const;
const INVITATION = 'Start traffic, then select a node on the small ring to crash it, or partition the network.';

function selectMark(mark?: TrafficMark): void {
  // The traffic is still narrated by its totals.
  if (mark?.key !== undefined) setKey(mark.key, 'move');
  useUiStore.getState().select({ selectedRequest: mark?.request });
}

const hasClosedLoop = ({ period: { conditions } }: Band): boolean =>
  conditions.load !== undefined && conditions.perSecond === undefined;

/** Returns the traffic of the ending of What if that is not displayed. */
function useTwinData(range: PlotData['range']): PlotData | undefined {
  const mode = useWhatIf((state) => state.mode);

  return useMemo(() => {
    if (mode.is === 'off') return undefined;

    const { trace } = mode.is === 'mine' ? mode.ending.lab : mode.ending.basis.own;
    return plotDataOf(trace.latest(), range, trace.lastAt, trace.beginsAt);
  }, [mode, range]);
}

export function TrafficView() {
  const { config } = useLab();
  const shown = useQuietView();
  const { view, live } = shown;
  // A routine event can prompt a review of the keys, which changes the backlog or the last period.
  useViewSelector(({ view }) => view.traffic.backlog);
  useViewSelector(({ view }) => view.traffic.periods.at(-1));
  // Without a load, the time axis ends, and so does the drawing of time.
  useViewSelector(({ view, at }) => Math.min(at, timeRangeOf(view.traffic, at, Number.POSITIVE_INFINITY).to));
  const [region, setRegion] = useState('');
  const regions = datacenterNames(config);
  const { TrafficControls } = useViewControls();
  const hasActions = useShows('view-actions');
  const hasSiblings = useShows('context');
  const isOnSlide = useContext(OnSlide);
  const hasLinks = useShows('course-links');
  const selectedMark = useUiStore((ui) => ui.selectedRequest);
  const [selectedFrom, setSelectedFrom] = useState<LabTime>();
  const [span, setSpan] = useState<'recent' | 'all'>('recent');

  const moment = useMoment(shown);
  const { period, headline, detail, data, mark, hasEarlier } = useMemo(
    () => trafficModel(moment, { region, span, selectedFrom, selectedMark, isExercise: !hasActions, hasSiblings }),
    [moment, region, span, selectedFrom, selectedMark, hasActions, hasSiblings],
  );

  const twin = useTwinData(data.range);

  const isSelectionHidden = selectedMark !== undefined && mark === undefined;
  useEffect(() => {
    if (isSelectionHidden && live) selectMark();
  }, [isSelectionHidden, live]);

  return (
    <ViewFrame
      name="traffic"
      headline={headline}
      detail={
        detail === undefined ? INVITATION : <span className="block min-h-[2lh] text-xs @max-xl:sr-only">{detail}</span>
      }
      controls={hasActions && !isOnSlide ? <TrafficControls /> : undefined}
    >
      {config.serviceRate !== null && <BusyNodes nodes={[...view.nodes.values()]} />}
      <TrafficPlot
        data={data}
        twin={twin}
        mark={mark}
        onSelectMark={selectMark}
        period={selectedFrom}
        onSelectPeriod={setSelectedFrom}
      >
        {mark && <MarkCard mark={mark} onClose={() => selectMark()} />}
      </TrafficPlot>
      <div className="flex flex-wrap items-center justify-between gap-x-4 pt-1">
        <MarkLegend hidden={absentKinds([data])} />
        <div data-controls="" className="flex items-center gap-3 text-xs text-ink-2">
          {data.marks.length > 0 && (
            <span className="@max-3xl:hidden">Select a mark to see why{hasActions && ', or a node to crash it'}.</span>
          )}
          {hasActions && hasLinks && period !== undefined && (
            <a href={COMPARE_ROUTE} className="font-medium text-accent underline">
              Compare designs
            </a>
          )}
          {regions.length > 1 && (
            <SegmentedControl
              small
              label="Clients"
              value={region}
              options={['', ...regions].map((value) => ({ value, label: value || 'All regions' }))}
              onChange={setRegion}
            />
          )}
          {hasEarlier && <SegmentedControl small label="Time span" value={span} options={SPANS} onChange={setSpan} />}
        </div>
      </div>
      {data.aggregates.length > 0 && (
        <p className="text-xs text-ink-2">
          Bars aggregate requests that are too old, too many or not traced. Grey spans the median to the 99th
          percentile; colours show each anomaly’s share.
        </p>
      )}
      {data.bands.some(hasClosedLoop) && <p className="text-xs text-ink-2">{CLOSED_LOOP_NOTE}</p>}
      <PeriodTable data={data} />
    </ViewFrame>
  );
}
