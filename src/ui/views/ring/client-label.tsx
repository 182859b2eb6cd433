// Draws a client's card beside the node that received its last request: the request, its R or W slots and the response.
import type { Callout } from './annotation-placer';
import type { ClientAnnotation } from './annotations';
import { clamp } from './ring-geometry';
import { textWidth, truncateToWidth } from './text-fit';

interface ClientLabelProps {
  readonly client: ClientAnnotation;
  readonly callout: Callout;
  /** Leaves out the node and the slots, for lessons that have not introduced quorums. */
  readonly isPlain: boolean;
  readonly scale: number;
}

const WIDTH = { narrow: 124, min: 164, max: 200 };
const HEIGHT = { plain: 49, withSlots: 71 };
const SLOT = { top: 34, height: 17, gap: 3, maxWidth: 44 };

/**
 * The sizes to try, largest first. They depend only on the request, so that the card stays in place when the response
 * arrives.
 */
export function clientLabelSizes({ request, written }: ClientAnnotation, isPlain: boolean) {
  const widest = clamp(Math.ceil(textWidth(request + written)) + 13, WIDTH.min, WIDTH.max);
  const widths = [widest, WIDTH.min, WIDTH.narrow];
  const withSlots = isPlain ? [] : widths.map((width) => ({ width, height: HEIGHT.withSlots }));
  return [...withSlots, ...widths.map((width) => ({ width, height: HEIGHT.plain }))];
}

const COLOURS: Readonly<Record<ClientAnnotation['tone'], string>> = {
  running: 'var(--warn)',
  ok: 'var(--ok)',
  warn: 'var(--warn)',
  bad: 'var(--bad)',
  outdated: 'var(--ink-2)',
};

export function ClientLabel({ client, callout: { box, onNode, onBox }, isPlain, scale }: ClientLabelProps) {
  const { name, node, request, written, response, tone, quorum } = client;
  const size = { width: box.width / scale, height: box.height / scale };
  const room = size.width - 12;
  const length = Math.hypot(onNode.x - onBox.x, onNode.y - onBox.y) - 3;
  const degrees = (Math.atan2(onNode.y - onBox.y, onNode.x - onBox.x) * 180) / Math.PI;
  const requestArrow = `M2 -2.5H${length}l-6 -4`;
  const responseArrow = tone === 'running' ? '' : `M${length} 2.5H4l6 4`;
  const via = isPlain ? '' : ` via ${truncateToWidth(node, 34)}`;
  return (
    <g data-ring-client={name} data-via={node} data-part="request">
      <g
        transform={`translate(${onBox.x} ${onBox.y}) rotate(${degrees})`}
        fill="none"
        strokeWidth="1.5"
        strokeLinejoin="round"
      >
        <path d={requestArrow + responseArrow} stroke="var(--stage)" strokeWidth="4" />
        <path d={requestArrow} stroke="var(--ink-2)" />
        <path d={responseArrow} stroke={COLOURS[tone]} />
      </g>
      <g transform={`translate(${box.x} ${box.y}) scale(${scale})`}>
        <rect {...size} rx="7" fill="var(--panel)" stroke="var(--line-strong)" />
        <text x="6" y="14.5">
          <tspan fontWeight="700">{truncateToWidth(name, room - textWidth(via), 700)}</tspan>
          <tspan fill="var(--ink-2)">{via}</tspan>
        </text>
        <text x="6" y="28.5">
          {[request + written, written === '' ? request : `put${written.slice(2)}`].find(
            (text) => textWidth(text) <= room,
          ) ?? truncateToWidth(request, room)}
        </text>
        {quorum !== undefined && size.height > HEIGHT.plain + 1 && (
          <QuorumSlots quorum={quorum} tone={tone} room={room} />
        )}
        <text x="6" y={size.height - 6.5} fill={COLOURS[tone]} fontWeight="600">
          {truncateToWidth(
            textWidth(response, 600) > room ? response.replace(/returns |2 siblings: /, '') : response,
            room,
            600,
          )}
        </text>
      </g>
    </g>
  );
}

interface QuorumSlotsProps {
  readonly quorum: NonNullable<ClientAnnotation['quorum']>;
  readonly tone: ClientAnnotation['tone'];
  readonly room: number;
}

/** One slot per response that the request needs. Each fills with the node that responded. */
function QuorumSlots({ quorum: { name, needed, nodes }, tone, room }: QuorumSlotsProps) {
  const title = `${name}=${needed}`;
  const left = textWidth(title, 700) + 5;
  const step = Math.min(SLOT.maxWidth, (room - left + SLOT.gap) / needed);
  const width = Math.max(step - SLOT.gap, step / 2);
  return (
    <g transform={`translate(6 ${SLOT.top})`} dominantBaseline="central" data-part="quorum-slots">
      <text y={SLOT.height / 2} fontWeight="700">
        {title}
      </text>
      {Array.from({ length: needed }, (_, i) => left + i * step).map((x, i) => {
        const node = nodes[i];
        const colour = node === undefined ? COLOURS[tone] : COLOURS.ok;
        const texts = node === undefined ? [tone === 'running' ? '…' : '✕'] : [`${node} ✓`, node, '✓'];
        return (
          <g key={x} data-slot={node ?? ''}>
            <rect
              x={x}
              width={width}
              height={SLOT.height}
              rx="5"
              fill={node === undefined ? 'none' : 'var(--ok-soft)'}
              stroke={colour}
              strokeDasharray={node === undefined ? '3 2' : undefined}
            />
            <text x={x + width / 2} y={SLOT.height / 2} textAnchor="middle" fontWeight="600" fill={colour}>
              {texts.find((text) => textWidth(text, 600) <= width - 2)}
            </text>
          </g>
        );
      })}
    </g>
  );
}
