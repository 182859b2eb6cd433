// The key to the plot's marks, drawn by the same code.
import { memo } from 'react';
import type { MarkKind } from '#simulator/trace/views/views.ts';
import { MARK_NAMES } from '../../format/traffic-marks';
import { beginDrawing, drawAndRecord } from '../common/canvas';
import { useTheme } from '../common/use-theme';
import { drawMark, MARK_KINDS } from './mark-styles';
import type { PlotData } from './plot-scene';

const SAMPLE_PX = 16;

/** These are explained only where they occur. */
const RARE_KINDS = ['backward', 'unanswered'] as const;

export const absentKinds = (plots: readonly (PlotData | undefined)[]): readonly MarkKind[] =>
  RARE_KINDS.filter((kind) => !plots.some((data) => data?.marks.some(({ response }) => response === kind)));

export function MarkLegend({ hidden }: { readonly hidden: readonly string[] }) {
  return <Legend kinds={MARK_KINDS.filter((kind) => !hidden.includes(kind)).join()} />;
}

/** The kinds are one string, so that the samples are redrawn only when they change. */
const Legend = memo(function Legend({ kinds }: { readonly kinds: string }) {
  const theme = useTheme();

  const drawSample = (canvas: HTMLCanvasElement | null, kind: MarkKind) => {
    const context = canvas && beginDrawing(canvas, SAMPLE_PX, SAMPLE_PX);
    const centre = { x: SAMPLE_PX / 2, y: SAMPLE_PX / 2 };
    if (context) drawAndRecord(canvas, context, (on) => drawMark(on, kind, centre, 1, theme));
  };

  return (
    <p aria-hidden className="flex flex-wrap items-center gap-x-2.5 text-xs text-ink-2">
      <span className="@max-xl:hidden">Each request:</span>
      {(kinds.split(',') as MarkKind[]).map((kind) => (
        <span key={kind} className="flex items-center gap-0.5">
          <canvas ref={(canvas) => drawSample(canvas, kind)} style={{ width: SAMPLE_PX, height: SAMPLE_PX }} />
          {MARK_NAMES[kind]}
        </span>
      ))}
    </p>
  );
});
