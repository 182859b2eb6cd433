// The hints that one node holds: a diamond on the node and a label that names their intended owners.

import { nodeColour } from '../../format/node-colours';
import { countText } from '../../format/numbers';
import type { Callout } from './annotation-placer';
import type { HintAnnotation } from './annotations';
import { centreOf } from './label-placement';
import { interpolatePoint } from './ring-geometry';
import { fitText, LABEL_FONT_PX } from './text-fit';
import type { RingFrame } from './use-ring-scene';

interface HintLabelProps {
  readonly frame: RingFrame;
  readonly hint: HintAnnotation;
  /** Undefined if there is room only for the diamond. */
  readonly callout: Callout | undefined;
  readonly scale: number;
}

export function hintText({ owners, count, areKept }: HintAnnotation): string {
  const names = owners.length > 3 ? `${owners.length} nodes` : owners.map((owner) => fitText(owner, 60)).join(', ');
  return `${count === 1 ? 'hint' : countText(count, 'hint')} for ${names}${areKept ? ', kept past expiry' : ''}`;
}

export function HintLabel({ frame: { layout, points, indexOf }, hint, callout, scale }: HintLabelProps) {
  const [owner, ...others] = hint.owners;
  const colour = owner === undefined || others.length > 0 ? 'var(--ink-2)' : nodeColour(indexOf(owner));
  const { x, y } =
    callout?.onNode ??
    interpolatePoint(points.get(hint.node) ?? layout.centre, layout.centre, (layout.nodeRadius + 2) / layout.orbit);
  const reach = layout.size === 'full' ? 7.5 * scale : 5;
  return (
    <g data-hints={hint.node} data-part="hint">
      {callout !== undefined && (
        <>
          <path d={`M${x} ${y}L${callout.onBox.x} ${callout.onBox.y}`} stroke="var(--ink)" strokeWidth="2" />
          <rect {...callout.box} rx="5" fill="var(--ink)" />
          <text
            {...centreOf(callout.box)}
            textAnchor="middle"
            dominantBaseline="central"
            fontSize={LABEL_FONT_PX * scale}
            fill="var(--stage)"
          >
            {hintText(hint)}
          </text>
        </>
      )}
      <path
        d={`M${x} ${y - reach}L${x + reach} ${y}L${x} ${y + reach}L${x - reach} ${y}Z`}
        fill={colour}
        stroke="var(--ink)"
        strokeWidth="1.5"
        strokeLinejoin="round"
      />
    </g>
  );
}
