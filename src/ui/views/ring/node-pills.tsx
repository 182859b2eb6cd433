// The pills under the nodes: each replica's value of the selected key, and the hints that a node holds.
import type { NodeId } from '../../../base/ids';
import { countText } from '../../format/numbers';
import type { AnnotationPlacer, Callout, CalloutStyle } from './annotation-placer';
import type { HintAnnotation } from './annotations';
import { type Box, centreOf } from './label-placement';
import type { ReplicaLabel } from './replica-labels';
import { interpolatePoint } from './ring-geometry';
import { CENTRED, LABEL_FONT_PX, textWidth, truncateToWidth } from './text-fit';
import type { RingFrame } from './use-ring-scene';

const HINT_STYLE: CalloutStyle = { gaps: [8, 16, 28, 42], overBandCost: 16, insideRingCost: 0, otherSideCost: 200 };
/** If more nodes than this hold hints, the hints get no text labels, because those would hide the ring. */
const MAX_HINT_LABELS = 12;
const MAX_REPLICA_LABELS = 16;
const REPLICA_STYLE: CalloutStyle = {
  gaps: [6, 14, 26, 42, 60],
  overBandCost: 60,
  insideRingCost: 0,
  otherSideCost: 20,
};
const PILL_HEIGHT = 19;

/** Reserves the pills' space in `placer` and returns their elements. */
export function drawPills(
  placer: AnnotationPlacer,
  frame: RingFrame,
  replicas: readonly ReplicaLabel[],
  hints: readonly HintAnnotation[],
  scale: number,
) {
  const { layout, isCompact } = frame;
  return (
    <>
      {replicas.slice(0, MAX_REPLICA_LABELS).map(({ node, status, text, shortText }) => {
        const prefix = layout.size === 'dot' ? `${truncateToWidth(node, 60)}: ` : '';
        const placed = placePill(
          placer,
          node,
          isCompact ? [shortText] : [prefix + text, text.replace(/ · siblings$/, ''), shortText],
          REPLICA_STYLE,
          scale,
        );
        return (
          placed && (
            <g key={node} data-replica={node} data-status={status} data-part={`replica ${status}`}>
              <Pill {...placed} colour={REPLICA_COLOURS[status]} scale={scale} />
            </g>
          )
        );
      })}
      {hints.map((hint) => {
        const hasText = !isCompact && hints.length <= MAX_HINT_LABELS;
        const placed = hasText ? placePill(placer, hint.node, hintTexts(hint), HINT_STYLE, scale) : undefined;
        return (
          <g key={hint.node} data-hints={hint.node} data-part="hint">
            {placed ? (
              <Pill {...placed} colour="warn" isDashed scale={scale} />
            ) : (
              <HintMark frame={frame} node={hint.node} />
            )}
          </g>
        );
      })}
    </>
  );
}

/** Places the first of `texts` that fits: on the node's rim if possible, or else beside the node. */
function placePill(
  placer: AnnotationPlacer,
  node: NodeId,
  texts: readonly string[],
  style: CalloutStyle,
  scale: number,
) {
  const sizeOf = (text: string) => ({ width: (textWidth(text, 600) + 14) * scale, height: PILL_HEIGHT * scale });
  for (const text of texts) {
    const box = placer.placeOnRim(node, sizeOf(text));
    if (box !== undefined) return { text, box, callout: undefined };
  }
  for (const text of texts) {
    const callout = placer.placeBesideNode(node, sizeOf(text), style);
    if (callout !== undefined) return { text, box: callout.box, callout };
  }
  return undefined;
}

const REPLICA_COLOURS = { current: 'ok', sibling: 'warn', stale: 'warn', stored: 'ink-2' } as const;

interface PillProps {
  readonly text: string;
  readonly box: Box;
  /** Set if the label is beside the node instead of on its rim. */
  readonly callout: Callout | undefined;
  readonly colour: (typeof REPLICA_COLOURS)[keyof typeof REPLICA_COLOURS];
  readonly isDashed?: boolean;
  readonly scale: number;
}

function Pill({ text, box, callout, colour, isDashed, scale }: PillProps) {
  const ink = `var(--${colour})`;
  return (
    <>
      {callout !== undefined && (
        <path
          d={`M${callout.onNode.x} ${callout.onNode.y}L${callout.onBox.x} ${callout.onBox.y}`}
          stroke={ink}
          strokeWidth="2"
        />
      )}
      <rect
        {...box}
        rx={box.height / 2}
        fill={colour === 'ink-2' ? 'var(--raised)' : `var(--${colour}-soft)`}
        stroke={ink}
        strokeWidth="1.4"
        strokeDasharray={isDashed ? '4 2' : undefined}
      />
      <text {...centreOf(box)} {...CENTRED} fontSize={LABEL_FONT_PX * scale} fontWeight="600" fill={ink}>
        {text}
      </text>
    </>
  );
}

/** Names the owners of the hints that a node holds: with the value, if it is known, and without. */
function hintTexts({ owners, count, areKept, value }: HintAnnotation): readonly string[] {
  const names =
    owners.length > 3 ? `${owners.length} nodes` : owners.map((owner) => truncateToWidth(owner, 60)).join(', ');
  const text = `◆ ${count === 1 ? 'hint' : countText(count, 'hint')} for ${names}${areKept ? ', kept past expiry' : ''}`;
  return value === undefined || areKept ? [text] : [`${text}: ${value}`, text];
}

/** A diamond on a node that holds hints, where there is no room for their label. */
function HintMark({ frame: { layout, points }, node }: { readonly frame: RingFrame; readonly node: NodeId }) {
  const { centre, nodeRadius, orbit } = layout;
  const { x, y } = interpolatePoint(points.get(node) ?? centre, centre, (nodeRadius + 2) / orbit);
  return <path d={`M${x} ${y - 6}l6 6l-6 6l-6 -6Z`} fill="var(--warn)" stroke="var(--stage)" strokeWidth="1.5" />;
}
