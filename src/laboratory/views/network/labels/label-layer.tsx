// Paints the Overview's labels and the headings of its panels.
import { memo } from 'react';
import { LabelMarks } from '../../picture/label-marks';
import type { NetworkLabels } from './network-labels';

export const LabelLayer = memo(function LabelLayer({ placed }: { readonly placed: NetworkLabels }) {
  return (
    <svg aria-hidden className="pointer-events-none absolute inset-0 size-full">
      {placed.headings.map(({ name, isSide, isUnavailable, fontPx, text, box }) => (
        <g
          key={name}
          data-part="side"
          data-side={isSide ? name : undefined}
          fontSize={fontPx}
          dominantBaseline="central"
        >
          <text x={box.x} y={box.y + box.height / 2} fill={isUnavailable ? 'var(--bad)' : 'var(--ink-2)'}>
            {text}
          </text>
        </g>
      ))}
      <LabelMarks labels={placed.labels} />
    </svg>
  );
});
