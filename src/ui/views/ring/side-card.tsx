// The card for one side of a partition: its nodes, and the value and availability of one key.
import { countText } from '../../format/numbers';
import { describeSide } from './annotations';
import type { Box } from './label-placement';
import type { Region } from './region-geometry';
import { availabilityLabel, type SideSummary, storedValuesText } from './side-summary';
import { textWidth, truncateToWidth } from './text-fit';

interface SideCardProps {
  readonly region: Region;
  readonly summary: SideSummary | undefined;
  readonly box: Box;
  readonly scale: number;
}

const PADDING = 8;
const MARKS = {
  hidden: { colour: 'var(--ink-2)', path: '', width: 0 },
  yes: { colour: 'var(--ok)', path: 'M0 -4l2.5 3l4.5 -6.5', width: 11 },
  no: { colour: 'var(--bad)', path: 'M0.5 -7l6 6m0 -6l-6 6', width: 11 },
  maybe: { colour: 'var(--warn)', path: 'M1.5 -8v4.5m0 3v0.1', width: 6 },
};

export function SideCard({ region: { group, colour }, summary, box, scale }: SideCardProps) {
  const [width, height] = [box.width / scale, box.height / scale];
  const room = width - 2 * PADDING;
  const members = group.nodes.join(' ');
  const membersFit = textWidth(members) + textWidth(group.name, 700) + 6 <= room;
  const siblings = (summary?.values?.length ?? 0) > 1 ? `${summary?.values?.length} siblings of` : 'value of';
  return (
    <g transform={`translate(${box.x} ${box.y}) scale(${scale})`} data-side={group.name} pointerEvents="auto">
      <title>{describeSide(group, summary)}</title>
      <rect width={width} height={height} rx="7" fill="var(--panel)" stroke={colour} strokeWidth="1.5" />
      <path d={`M0 20V7q0 -7 7 -7H${width - 7}q7 0 7 7V20Z`} fill={colour} fillOpacity="0.22" />
      <text x={PADDING} y="14.5">
        <tspan fontWeight="700">{group.name}</tspan>
        <tspan dx="6">{membersFit ? members : countText(group.nodes.length, 'node')}</tspan>
      </text>
      {summary === undefined ? (
        <g fill="var(--ink-2)">
          <text x={PADDING} y="42">
            Select a key to see its
          </text>
          <text x={PADDING} y="57">
            value and availability.
          </text>
        </g>
      ) : (
        <>
          {(['read', 'write'] as const).map((op, i) => {
            const mark = MARKS[summary[op]];
            const label = availabilityLabel(op, summary);
            return (
              <g key={op} transform={`translate(${PADDING + (i * room) / 2} 35)`}>
                <path d={mark.path} fill="none" stroke={mark.colour} strokeWidth="1.8" strokeLinecap="round" />
                <text x={mark.width} fill={mark.colour} fontWeight="600">
                  {textWidth(label, 600) + mark.width <= (room + PADDING) / 2 ? label : op}
                </text>
              </g>
            );
          })}
          <text x={PADDING} y="51" fill="var(--ink-2)">
            {siblings} {truncateToWidth(summary.key, room - textWidth(`${siblings} `))}
          </text>
          <text x={PADDING} y="65">
            {truncateToWidth(storedValuesText(summary), room)}
          </text>
        </>
      )}
    </g>
  );
}
