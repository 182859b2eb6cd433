// The label on a replica of the selected key: the versions it holds, and whether it is current, stale or has a sibling.
import type { Callout } from './annotation-placer';
import { type Box, centreOf } from './label-placement';
import type { ReplicaLabel } from './replica-labels';
import { LABEL_FONT_PX } from './text-fit';

interface ReplicaPillProps {
  readonly replica: ReplicaLabel;
  readonly text: string;
  readonly box: Box;
  /** Set if the label is beside the node instead of on its rim. */
  readonly callout: Callout | undefined;
  readonly scale: number;
}

const COLOURS = { current: 'var(--ok)', sibling: 'var(--warn)', stale: 'var(--bad)', stored: 'var(--ink-2)' };

export function ReplicaPill({ replica: { node, status }, text, box, callout, scale }: ReplicaPillProps) {
  const colour = COLOURS[status];
  return (
    <g data-replica={node} data-status={status} data-part={`replica ${status}`}>
      {callout !== undefined && (
        <path
          d={`M${callout.onNode.x} ${callout.onNode.y}L${callout.onBox.x} ${callout.onBox.y}`}
          stroke={colour}
          strokeWidth="2"
        />
      )}
      <rect {...box} rx={box.height / 2} fill={colour} />
      <text
        {...centreOf(box)}
        textAnchor="middle"
        dominantBaseline="central"
        fontSize={LABEL_FONT_PX * scale}
        fontWeight="600"
        fill="var(--panel)"
      >
        {text}
      </text>
    </g>
  );
}
