// One node on the ring, with its name and marks for its state. Its card has the words.

import { memo } from 'react';
import type { NodeId } from '../../../../base/ids';
import { nodeColour, nodePattern } from '../../../format/node-colours';
import { type Box, boxAround, centreOf } from '../geometry/label-placement';
import type { NodeSize } from '../geometry/ring-geometry';
import { LABEL_FONT_PX, textWidth, truncateToWidth } from '../geometry/text-fit';
import type { NodeStatus } from '../scene/node-status';
import { LOAD_COLOURS } from '../scene/utilisation';

interface RingNodeProps extends Omit<NodeStatus, 'label' | 'text'> {
  readonly node: NodeId;
  /** The node's colour index. Undefined if the ring shows no ranges for the colour to identify. */
  readonly index: number | undefined;
  /** Id prefix of the SVG patterns defined by NodePatterns. */
  readonly patterns: string;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  readonly size: NodeSize;
  readonly scale: number;
  /** Marks a node that holds hints and has no card to say so. */
  readonly hasHintMark: boolean;
  /** False if a name outside the node would overlap a neighbour's. */
  readonly isNamed: boolean;
  readonly selected: boolean;
  readonly hovered: boolean;
  /** An active node takes part in what is happening now, and a faded one has nothing to do with it. */
  readonly emphasis: 'active' | 'faded' | undefined;
  /** Unit vector away from the ring's centre, for names that do not fit inside the node. */
  readonly outwardX: number;
  readonly outwardY: number;
}

export const RingNode = memo(function RingNode(props: RingNodeProps) {
  const { node, index, x, y, radius, state, suspicion, selected, hovered, emphasis } = props;
  const live = state === 'live';
  const pattern = nodePattern(index ?? 0);
  const rim = pattern === 'solid' ? 2.4 : PATTERNED_RIM;

  return (
    <g
      transform={`translate(${x} ${y})`}
      data-node={node}
      data-part={`node:${node}`}
      data-state={state}
      data-emphasis={emphasis}
      opacity={emphasis === 'faded' && !hovered && !selected ? 0.55 : undefined}
      // A partition may regroup the nodes. They glide, so that the eye can follow them.
      className="cursor-pointer ease-in-out motion-safe:transition-transform motion-safe:duration-700"
      style={{ transform: `translate(${x}px, ${y}px)` }}
    >
      <title>{props.description}</title>
      {emphasis === 'active' && (
        <circle r={radius * 1.24} fill={live ? 'var(--accent)' : 'var(--bad)'} fillOpacity="0.15" />
      )}
      {selected && (
        <circle
          r={radius + 9}
          fill="none"
          stroke="var(--accent)"
          strokeWidth="2"
          strokeOpacity="0.6"
          className="forced-colors:[stroke-opacity:1]"
        />
      )}
      {(suspicion === 'suspected' || (live && suspicion === 'down')) && (
        <circle
          r={radius + 5.5}
          fill="none"
          stroke="var(--warn)"
          strokeWidth="2"
          strokeLinecap="round"
          strokeDasharray={suspicion === 'down' ? '5 4' : '0.1 4.5'}
        />
      )}
      <circle
        data-disc=""
        r={radius}
        fill={hovered ? 'var(--raised)' : live ? 'var(--panel)' : 'var(--bad-soft)'}
        stroke={live ? (index === undefined ? 'var(--ink)' : nodeColour(index)) : 'var(--bad)'}
        strokeWidth={live ? rim : 1.5}
        strokeDasharray={live ? ROLE_DASHES[props.role] : '4 3'}
      />
      {props.utilisation > 0 && <FillLevel {...props} radius={radius - rim / 2} />}
      {live && pattern !== 'solid' && (
        <circle r={radius} fill="none" stroke={`url(#${props.patterns}${pattern})`} strokeWidth={rim} />
      )}
      {suspicion === 'suspected' && (
        <ConfirmationDots radius={radius} confirmed={props.confirmed} needed={props.needed} />
      )}
      {live && props.paused && <PauseMark radius={radius} />}
      {props.hasHintMark && (
        <path d={`M${0.75 * radius} ${0.75 * radius - 6}l6 6l-6 6l-6 -6Z`} fill="var(--warn)" stroke="var(--stage)" />
      )}
      {props.isNamed && <NodeText {...props} />}
    </g>
  );
});

const PATTERNED_RIM = 5;

const ROLE_DASHES: Readonly<Record<NodeStatus['role'], string | undefined>> = {
  member: undefined,
  joining: '9 4',
  leaving: '2 5',
  'handing off': '2 5',
};

/** Fills the node from the bottom, as high as it is busy. */
function FillLevel({ radius, utilisation, loadLevel }: Pick<RingNodeProps, 'radius' | 'utilisation' | 'loadLevel'>) {
  const level = radius * (1 - 2 * utilisation);
  const halfWidth = Math.sqrt(Math.max(0, radius ** 2 - level ** 2));
  const arc = `A${radius} ${radius} 0 0 0`;

  return (
    <path
      data-load={loadLevel}
      d={`M${-halfWidth} ${level}${arc} 0 ${radius}${arc} ${halfWidth} ${level}Z`}
      fill={LOAD_COLOURS[loadLevel]}
      fillOpacity={loadLevel === 'overloaded' ? 0.55 : 0.25}
    />
  );
}

function PauseMark({ radius }: { readonly radius: number }) {
  const size = Math.max(5, radius * 0.24);
  return (
    <g transform={`translate(${-radius * 0.71} ${-radius * 0.71})`}>
      <circle r={size + 2.5} fill="var(--panel)" stroke="var(--warn)" strokeWidth="1.5" />
      <path
        d={`M${-size * 0.35} ${-size * 0.55}V${size * 0.55}M${size * 0.35} ${-size * 0.55}V${size * 0.55}`}
        stroke="var(--warn)"
        strokeWidth={size * 0.36}
      />
    </g>
  );
}

const MAX_PIPS = 6;

/** Draws one dot for each confirmation needed to mark the node down. A filled dot is a received confirmation. */
function ConfirmationDots({ radius, confirmed, needed }: Pick<RingNodeProps, 'radius' | 'confirmed' | 'needed'>) {
  if (needed > MAX_PIPS) return null;
  const reach = radius + 5.5;
  return Array.from({ length: needed }, (_, i) => `pip ${i + 1}`).map((pip, i) => {
    const angle = ((i - (needed - 1) / 2) * 11) / reach;
    return (
      <circle
        key={pip}
        cx={reach * Math.cos(angle)}
        cy={reach * Math.sin(angle)}
        r="3.6"
        fill={i < confirmed ? 'var(--warn)' : 'var(--panel)'}
        stroke="var(--warn)"
        strokeWidth="1.5"
      />
    );
  });
}

function NodeText(props: RingNodeProps) {
  const { node, size, radius, scale, state } = props;
  const ink = state === 'live' ? 'var(--ink)' : 'var(--bad)';
  if (size === 'dot') {
    return (
      <text
        {...centreOf(outerNameBox(props))}
        textAnchor="middle"
        dominantBaseline="central"
        fontSize={MIN_FONT_SIZE * scale}
        fill={state === 'live' ? 'var(--ink-2)' : 'var(--bad)'}
        {...OUTLINED}
        textDecoration={state === 'live' ? undefined : 'line-through'}
      >
        {node}
      </text>
    );
  }
  const name = fitName(node, radius, Math.min(19 * scale, radius * 0.48 + 4));
  const nameStyle = { fontSize: name.size, fontWeight: 650, fill: ink, ...(name.overflows && OUTLINED) };
  return (
    <text textAnchor="middle" dominantBaseline="central" {...nameStyle}>
      {name.shown}
    </text>
  );
}

/** The width of the outline around a suspected node. A name outside the node is drawn beyond it. */
const HALO = 7.5;

/** The box of a name outside a circle, relative to the circle's centre. */
export function outerNameBox(props: Pick<RingNodeProps, 'node' | 'radius' | 'scale' | 'outwardX' | 'outwardY'>): Box {
  const { node, radius, scale, outwardX, outwardY } = props;
  const x = outwardX * (radius + HALO + Math.min(11, node.length * 2.9) * scale);
  return boxAround({ x, y: outwardY * (radius + HALO + 4.5 * scale) }, (node.length * 7.2 + 3) * scale, 12 * scale);
}

const MIN_FONT_SIZE = LABEL_FONT_PX;

/** Keeps text readable where it crosses a node's outline. */
const OUTLINED = { stroke: 'var(--panel)', strokeWidth: 3, paintOrder: 'stroke' } as const;

/** Maximum width of a name, in node radii. It stays below 2.9, the minimum distance between neighbouring centres. */
const MAX_NAME_RADII = 2.8;

/**
 * Shrinks the font until the name fits in the node. At the minimum font size, the name may overflow the node; it is
 * truncated only if it could touch a neighbour's name.
 */
function fitName(name: string, radius: number, preferredSize: number) {
  const fittingSize = (LABEL_FONT_PX * radius * 1.7) / textWidth(name, 650);
  const overflows = fittingSize < MIN_FONT_SIZE;
  return {
    shown: overflows ? truncateToWidth(name, radius * MAX_NAME_RADII, 650) : name,
    size: Math.max(MIN_FONT_SIZE, Math.min(preferredSize, fittingSize)),
    overflows,
  };
}
