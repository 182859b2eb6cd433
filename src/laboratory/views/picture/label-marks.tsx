// Paints placed labels into an SVG.
import { LINE_EM, type PlacedLabel } from './geometry/label';
import { boxAround, centreOf } from './geometry/label-placement';
import { linkSegment } from './geometry/message-paths';
import { CENTRED, UNTRANSLATED } from './geometry/text-fit';

export function LabelMarks({ labels }: { readonly labels: readonly PlacedLabel[] }) {
  return labels.map(({ lines, box, fontPx, frame, subject, part, data }) => {
    const { x, y } = centreOf(box);
    const lineHeight = LINE_EM * fontPx;
    const top = y - (lines.length * lineHeight) / 2;
    const edge = subject && linkSegment(box, boxAround(subject, 0, 0), 0)?.a;

    return (
      <g key={`${box.x} ${box.y}`} data-part={part} {...data} {...CENTRED}>
        {edge && (
          <path d={`M${edge.x} ${edge.y}L${subject.x} ${subject.y}`} stroke={frame?.stroke ?? 'var(--field-line)'} />
        )}
        {frame && (
          <rect
            {...box}
            rx={frame.isRound ? box.height / 2 : 0.4 * fontPx}
            fill={frame.fill}
            stroke={frame.stroke}
            strokeWidth={0.13 * fontPx}
            strokeDasharray={frame.isDashed ? '4 3' : undefined}
          />
        )}
        {lines.map(({ text, isProse, fill = 'var(--ink)', weight = 600 }, i) => (
          <text
            key={text}
            {...(!isProse && UNTRANSLATED)}
            x={x}
            y={top + (i + 0.5) * lineHeight}
            fill={fill}
            fontWeight={weight}
            fontSize={fontPx}
          >
            {text}
          </text>
        ))}
      </g>
    );
  });
}
