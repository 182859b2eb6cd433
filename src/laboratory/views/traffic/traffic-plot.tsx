// The traffic plot: each request at its time and latency, and below it the backlog of repairs. It needs no lab.
import { type KeyboardEvent, type MouseEvent, type ReactNode, useLayoutEffect, useMemo, useRef } from 'react';
import type { LabTime } from '#base/ids.ts';
import { kindOfMark } from '#simulator/trace/traffic/outcomes.ts';
import type { TrafficMark } from '#simulator/trace/views/views.ts';
import { Announced } from '../../announcer/announced';
import { useSize } from '../../browser/use-size';
import { beginDrawing, drawAndRecord } from '../common/canvas';
import { useTheme } from '../common/use-theme';
import { BandLabels } from './band-labels';
import { drawPlot } from './draw-plot';
import { layoutPlot, markNear, type PlotData, type PlotScene, positionOf, type RowLayout } from './plot-scene';

interface TrafficPlotProps {
  readonly data: PlotData;
  readonly mark: TrafficMark | undefined;
  readonly onSelectMark: (mark: TrafficMark | undefined) => void;
  /** The start of the selected period. */
  readonly period?: LabTime | undefined;
  readonly onSelectPeriod?: (from: LabTime | undefined) => void;
  /** Called for a click on a mark, instead of selecting it, and for Enter on the selected one. */
  readonly onOpenMark?: ((mark: TrafficMark) => void) | undefined;
  readonly row?: RowLayout;
  /** The same traffic in the ending of What if that is not displayed. Both have the same axes. */
  readonly twin?: PlotData | undefined;
  /** Describes the selected mark, and is placed beside it. */
  readonly children?: ReactNode;
}

const CARD_PX = 350;
const CARD_GAP_PX = 14;

export function TrafficPlot({
  data,
  mark,
  onSelectMark,
  period,
  onSelectPeriod,
  onOpenMark,
  row,
  twin,
  children,
}: TrafficPlotProps) {
  const [container, size] = useSize<HTMLDivElement>();
  const canvas = useRef<HTMLCanvasElement>(null);
  const theme = useTheme();
  const scene = useMemo(() => size && layoutPlot(data, size, theme.scale, row, twin), [data, size, theme, row, twin]);

  useLayoutEffect(() => {
    if (canvas.current === null || scene === undefined || size === undefined) return;
    const context = beginDrawing(canvas.current, size.width, size.height);
    if (context !== undefined) drawAndRecord(canvas.current, context, (on) => drawPlot(on, scene, theme));
  }, [scene, size, theme]);

  const markAt = ({ nativeEvent }: MouseEvent) =>
    scene && markNear(scene, { x: nativeEvent.offsetX, y: nativeEvent.offsetY });

  const onClick = (event: MouseEvent) => {
    const clicked = markAt(event);
    if (clicked && onOpenMark) onOpenMark(clicked);
    else onSelectMark(clicked);
  };

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter' && mark) onOpenMark?.(mark);
    if (!STEP_KEYS.includes(event.key) || event.altKey || event.metaKey) return;
    event.preventDefault();
    onSelectMark(stepFrom(mark, scene?.marks ?? [], event) ?? mark);
  };

  return (
    <div ref={container} className={`relative grow ${row ? 'min-h-25 @max-2xl:min-h-30' : 'min-h-48'}`}>
      {scene && onSelectPeriod && <BandLabels scene={scene} selected={period} onSelect={onSelectPeriod} />}
      <div
        role="application"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the plot handles the arrow keys
        tabIndex={0}
        aria-label="Requests by time and latency. The left and right arrow keys step through the anomalies, or with Shift through all requests."
        className="absolute inset-0"
        onKeyDown={onKeyDown}
        onClick={onClick}
        onMouseMove={(event) => event.currentTarget.classList.toggle('cursor-pointer', markAt(event) !== undefined)}
      >
        <canvas ref={canvas} className="size-full" />
      </div>
      {scene && !row && <BacklogTitle scene={scene} />}
      {scene && mark && (
        <Callout scene={scene} mark={mark} width={CARD_PX * theme.scale}>
          <Announced key={mark.request} kind="routine" className="contents">
            {children}
          </Announced>
        </Callout>
      )}
    </div>
  );
}

const STEP_KEYS = ['ArrowLeft', 'ArrowRight', 'Home', 'End'];

/** Steps through the anomalies. With Shift, or if there are none, it steps through all marks. */
function stepFrom(
  current: TrafficMark | undefined,
  marks: readonly TrafficMark[],
  { key, shiftKey }: KeyboardEvent,
): TrafficMark | undefined {
  const isAnomaly = (mark: TrafficMark) => kindOfMark(mark) !== 'ok';
  const isStop = shiftKey || !marks.some(isAnomaly) ? () => true : isAnomaly;
  const index = current && key.startsWith('Arrow') ? marks.indexOf(current) : -1;

  if (key === 'ArrowRight' || key === 'Home') return marks.slice(index + 1).find(isStop);
  return marks.slice(0, index === -1 ? marks.length : index).findLast(isStop);
}

function BacklogTitle({ scene: { left, latency, repairs, backlog } }: { readonly scene: PlotScene }) {
  const { hints = 0, differing } = backlog.at(-1) ?? {};
  return (
    <p
      className="pointer-events-none absolute flex items-center gap-x-4 text-xs font-semibold whitespace-nowrap tabular-nums @max-xl:left-0! @max-xl:gap-x-2 @max-xl:text-[0.6875rem]"
      style={{ left, top: latency.bottom + 2, height: repairs.top - latency.bottom - 2 }}
    >
      <span className="text-warn">
        <span aria-hidden>— </span>Hints waiting: {hints}
      </span>
      <span className="text-accent">
        <span aria-hidden>- - </span>Keys whose replicas differ: {differing ?? 'not traced'}
      </span>
    </p>
  );
}

interface CalloutProps {
  readonly scene: PlotScene;
  readonly mark: TrafficMark;
  readonly width: number;
  readonly children: ReactNode;
}

/** Circles the mark. The card goes beside it if there is room, and otherwise at the bottom of the plot. */
function Callout({ scene, mark, width, children }: CalloutProps) {
  const { x, y } = positionOf(scene, mark);
  const left = [x - CARD_GAP_PX - width, x + CARD_GAP_PX].find((each) => each >= 0 && each + width <= scene.right);
  const place =
    left === undefined ? { left: 0, right: 0, bottom: 0 } : { left, width, top: Math.min(y, scene.latency.bottom / 2) };
  return (
    <>
      <span
        className="pointer-events-none absolute size-5 -translate-1/2 rounded-full border-2 border-accent"
        style={{ left: x, top: y }}
      />
      <div data-floating="" className="absolute z-2" style={place}>
        {children}
      </div>
    </>
  );
}
