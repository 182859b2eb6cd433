// Designs as rows: each has its plot and its figures. All plots share their scales.
import { type CSSProperties, type ReactNode, useMemo, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { labTime } from '#base/ids.ts';
import type { Comparison } from '#simulator/analysis/comparison/comparison.ts';
import { basisText, figureText, type Metric, NOT_MEASURED, rangeText } from '#simulator/analysis/comparison/metrics.ts';
import type { DesignSummary, Summary } from '#simulator/analysis/comparison/report.ts';
import type { Measurement } from '#simulator/analysis/comparison/run-design.ts';
import { datacenterText, sidesText } from '#simulator/trace/story/statements/traffic-text.ts';
import { labTimeText } from '#simulator/trace/text/units.ts';
import type { MarkKind, TrafficMark } from '#simulator/trace/views/views.ts';
import { markTitle } from '../format/traffic-marks';
import { absentKinds, MarkLegend } from '../views/traffic/mark-legend';
import { type PlotData, plotDataOf, type RowLayout } from '../views/traffic/plot-scene';
import { TrafficPlot } from '../views/traffic/traffic-plot';
import { DesignCard, Omissions } from './design-card';
import { markFor, type Target } from './open-design';
import type { Results } from './use-results';

export interface PictureProps {
  readonly summary: Summary;
  readonly results: Pick<Results, 'rows' | 'status'>;
  readonly actionsOf?: (design: number) => ReactNode;
  readonly onOpen?: (design: number, target: Target) => void;
}

const MAX_PARTITIONS = 3;

/** Wide: name, plot and figures in one line. Medium: the figures go below the plot. Narrow: one column. */
const GRID = 'grid gap-x-3 @2xl:grid-cols-[10rem_minmax(0,1fr)] @6xl:grid-cols-[10rem_minmax(0,1fr)_auto]';
const FIGURES =
  'grid grid-cols-4 @2xl:col-span-2 @2xl:grid-cols-[repeat(var(--figures),minmax(0,1fr))] @6xl:col-span-1 @6xl:grid-cols-[repeat(var(--figures),6.25rem)]';

export function DesignRows({ summary, results, plot, actionsOf, onOpen }: PictureProps & Pick<Comparison, 'plot'>) {
  const { designs, metrics } = summary;
  const drawn = useShallow(({ rows }: PictureProps['results']) => rows.map((row) => row.drawn))(results);
  const plots = useMemo(() => plotsOf(drawn), [drawn]);
  const layout = useMemo(
    (): RowLayout => ({
      panel: plot === 'replicas' ? 'repairs' : 'latency',
      all: plots.filter((data) => data !== undefined),
    }),
    [plots, plot],
  );

  const differs = (metric: Metric) =>
    new Set(designs.flatMap(({ figures }) => (figures ? [figureText(metric, figures)] : []))).size > 1;

  return (
    <div className="@container flex grow flex-col" style={{ '--figures': metrics.length } as CSSProperties}>
      <div aria-hidden className={`${GRID} items-end pb-1`}>
        <div className="flex @2xl:col-span-2 @2xl:justify-end">
          {plot === 'replicas' ? <BacklogLegend /> : <MarkLegend hidden={absentKinds(plots)} />}
        </div>
        <div className={`${FIGURES} items-end text-right text-xs leading-tight font-semibold @max-6xl:hidden`}>
          {metrics.map(({ name, label, definition }) => (
            <span key={name} title={definition} className="px-1">
              {label}
            </span>
          ))}
        </div>
      </div>
      {designs.map((design, i) => {
        const data = plots[i];
        const measurement = drawn[i];
        const isPending = data === undefined && design.error === undefined;
        return (
          <section
            key={design.name}
            data-design={design.name}
            aria-label={design.name}
            aria-busy={isPending && results.status === 'running'}
            className={`${GRID} grow basis-0 border-t border-line pt-1.5 @max-6xl:gap-y-1 @max-6xl:pb-2 @2xl:grid-rows-[1fr]`}
          >
            <DesignCard design={design} actions={actionsOf?.(i)} />
            {data === undefined ? (
              <MissingResult design={design} status={results.status} className="min-h-25 content-center text-center" />
            ) : (
              <RowPlot data={data} layout={layout} onOpen={onOpen && ((mark) => onOpen(i, { mark }))} />
            )}
            <div className={`${FIGURES} items-end self-center @6xl:items-start @6xl:pb-2`}>
              {measurement &&
                metrics.map((metric) => (
                  <Figure
                    key={metric.name}
                    metric={metric}
                    design={design}
                    differs={differs(metric)}
                    onOpen={onOpen && (() => onOpen(i, { mark: markFor(metric, measurement) }))}
                  />
                ))}
              {plot !== 'replicas' && <Sides design={design} />}
            </div>
            <Omissions design={design} />
          </section>
        );
      })}
    </div>
  );
}

function plotsOf(drawn: readonly (Measurement | undefined)[]): readonly (PlotData | undefined)[] {
  const slices = drawn.flatMap((measurement) => measurement?.facts.traffic.slices ?? []);
  const from = slices.reduce((first, slice) => Math.min(first, slice.from), slices[0]?.from ?? 0);
  const lastChange = slices.reduce((last, slice) => Math.max(last, slice.to), from + 1);
  const to = Math.min(lastChange, Math.max(...drawn.map((each) => each?.run.until ?? 0)));
  return drawn.map((each) => each && plotDataOf(each.facts, { from, to }, each.run.until ?? to, 0));
}

/** What the clients saw in each region, or else on each side of a partition. */
function Sides({ design: { partitions = [], datacenters = {} } }: { readonly design: DesignSummary }) {
  const regions = Object.entries(datacenters).map(([dc, totals]) => (
    <p key={dc} className="col-span-full px-1 text-xs text-ink-2 @6xl:pl-5">
      {datacenterText(dc, totals)}
    </p>
  ));
  if (regions.length > 1) return regions;

  return partitions.slice(0, MAX_PARTITIONS).map(({ fromMs, sides }) => (
    <p key={fromMs} className="col-span-full px-1 pt-1 text-xs text-ink-2 @6xl:pl-5">
      <b className="font-semibold text-ink">
        {partitions.length > 1 ? `Partition at ${labTimeText(labTime(Math.round(1000 * fromMs)))}` : 'In the partition'}
        :
      </b>{' '}
      {sides.map((side) => (
        <span key={side.nodes[0]} className="block">
          {sidesText([side])}{' '}
        </span>
      ))}
    </p>
  ));
}

const BacklogLegend = () => (
  <p className="flex gap-x-4 text-xs font-semibold">
    <span className="text-accent">- - Keys whose replicas differ</span>
    <span className="text-warn">— Hints waiting</span>
  </p>
);

interface MissingResultProps {
  readonly design: DesignSummary;
  readonly status: Results['status'];
  readonly className: string;
}

export function MissingResult({ design: { error }, status, className }: MissingResultProps) {
  if (error === undefined)
    return <p className={`text-ink-2 ${className}`}>{status === 'running' ? 'Running…' : 'Not run'}</p>;
  return (
    <p role="alert" className={`text-bad ${className}`}>
      {error}
    </p>
  );
}

interface RowPlotProps {
  readonly data: PlotData;
  readonly layout: RowLayout;
  readonly onOpen: ((mark: TrafficMark) => void) | undefined;
}

function RowPlot({ data, layout, onOpen }: RowPlotProps) {
  const [selected, select] = useState<TrafficMark>();
  const mark = layout.panel === 'latency' ? data.marks.find((each) => each === selected) : undefined;
  return (
    <TrafficPlot data={data} row={layout} mark={mark} onSelectMark={select} onOpenMark={onOpen}>
      <p className="rounded-md border border-accent bg-panel px-2 py-1 text-xs">
        {mark && markTitle(mark)}
        {onOpen && '. Enter opens it.'}
      </p>
    </TrafficPlot>
  );
}

export const MARK_TONES: Readonly<Record<MarkKind, string>> = {
  ok: '',
  failed: 'text-bad',
  lost: 'text-bad',
  unanswered: 'text-bad',
  stale: 'text-warn',
  backward: 'text-warn',
  siblings: 'text-(--node-2-ink)',
};

interface FigureProps {
  readonly metric: Metric;
  readonly design: DesignSummary;
  /** A figure that all designs share is drawn quietly. */
  readonly differs: boolean;
  readonly onOpen: (() => void) | undefined;
}

function Figure({ metric, design: { figures, samples }, differs, onOpen }: FigureProps) {
  if (figures === undefined) return null;

  const { name, label, definition, mark = 'ok' } = metric;
  const value = figures[name];
  const text = figureText(metric, figures);
  const range = rangeText(metric, samples);
  const tone = value === 0 ? '' : MARK_TONES[mark];
  return (
    <button
      type="button"
      data-figure={name}
      title={definition}
      disabled={onOpen === undefined}
      onClick={onOpen}
      className="flex flex-col rounded-md px-1 py-0.5 text-left text-xs leading-tight text-ink-2 not-disabled:hover:bg-raised @6xl:items-end @6xl:text-right @6xl:whitespace-nowrap"
    >
      <span className="@6xl:sr-only">{label} </span>
      <span
        className={`leading-7 ${differs ? 'font-semibold' : ''} ${value === null ? 'text-xs' : 'text-lg @max-2xl:text-base'} ${(text && tone) || (differs ? 'text-ink' : '')}`}
      >
        {text ?? NOT_MEASURED}{' '}
      </span>
      {text !== undefined && <span>{basisText(metric, figures)} </span>}
      {range !== undefined && <span className="whitespace-normal text-ink">{range}</span>}
    </button>
  );
}
