// Paints the Overview's labels and the headings of its panels.
import { memo } from 'react';
import { LabelMarks } from '../../picture/label-marks';
import type { NetworkLabels } from './network-labels';
import { SideLabels } from './partition-marks';

export const LabelLayer = memo(function LabelLayer({ placed }: { readonly placed: NetworkLabels }) {
  return (
    <svg aria-hidden className="pointer-events-none absolute inset-0 size-full">
      {placed.headings.map(({ name, fontPx, text, box }) => (
        <text
          key={name}
          x={box.x}
          y={box.y + box.height / 2}
          fontSize={fontPx}
          dominantBaseline="central"
          fill="var(--ink-2)"
        >
          {text}
        </text>
      ))}
      <SideLabels labels={placed.sideLabels} />
      <LabelMarks labels={placed.labels} />
    </svg>
  );
});
