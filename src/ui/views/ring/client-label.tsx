// Draws a client's last request and its response in a label beside the node that received the request.
import type { Callout } from './annotation-placer';
import type { ClientAnnotation } from './annotations';
import { clamp } from './ring-geometry';
import { textWidth, truncateToWidth } from './text-fit';

interface ClientLabelProps {
  readonly client: ClientAnnotation;
  readonly callout: Callout;
  readonly scale: number;
}

const WIDTH = { narrow: 124, min: 144, max: 190 };

/** The width depends only on the request, so that the label stays in place when the response arrives. */
export const clientLabelSize = ({ request, written }: ClientAnnotation, isWide: boolean) => ({
  width: isWide ? clamp(Math.ceil(textWidth(request + written)) + 13, WIDTH.min, WIDTH.max) : WIDTH.narrow,
  height: 49,
});

const COLOURS: Readonly<Record<ClientAnnotation['tone'], string>> = {
  running: 'var(--accent)',
  ok: 'var(--ok)',
  warn: 'var(--warn)',
  bad: 'var(--bad)',
  outdated: 'var(--ink-2)',
};

/** Shortens a response to `room` px and keeps its numbers: `unknown · 1 ack (W=2)` becomes `unknown · 1 of 2`. */
const fitResponse = (response: string, room: number): string =>
  truncateToWidth(
    textWidth(response) > room
      ? response.replace(/returns /, '').replace(/ \w+ \(P?[RW]=(\d+)\)$/, ' of $1')
      : response,
    room,
  );

export function ClientLabel({ client, callout: { box, onNode, onBox }, scale }: ClientLabelProps) {
  const { name, node, request, written, response, tone } = client;
  const size = { width: box.width / scale, height: box.height / scale };
  const room = size.width - 12;
  const length = Math.hypot(onNode.x - onBox.x, onNode.y - onBox.y) - 3;
  const degrees = (Math.atan2(onNode.y - onBox.y, onNode.x - onBox.x) * 180) / Math.PI;
  const requestArrow = `M2 -2.5H${length}l-6 -4`;
  const responseArrow = tone === 'running' ? '' : `M${length} 2.5H4l6 4`;
  const via = ` via ${truncateToWidth(node, 34)}`;
  return (
    <g data-ring-client={name} data-via={node} data-part="request">
      <g
        transform={`translate(${onBox.x} ${onBox.y}) rotate(${degrees})`}
        fill="none"
        strokeWidth="1.5"
        strokeLinejoin="round"
      >
        <path d={requestArrow + responseArrow} stroke="var(--stage)" strokeWidth="4" />
        <path d={requestArrow} stroke={tone === 'running' ? COLOURS.running : 'var(--ink-2)'} />
        <path d={responseArrow} stroke={COLOURS[tone]} />
      </g>
      <g transform={`translate(${box.x} ${box.y}) scale(${scale})`}>
        <rect {...size} rx="7" fill="var(--panel)" stroke="var(--line-strong)" />
        <text x="6" y="14.5">
          <tspan fontWeight="700">{truncateToWidth(name, room - textWidth(via), 700)}</tspan>
          <tspan fill="var(--ink-2)">{via}</tspan>
        </text>
        <text x="6" y="28.5">
          {textWidth(request + written) <= room ? request + written : truncateToWidth(request, room)}
        </text>
        <text x="6" y="42.5" fill={COLOURS[tone]}>
          {fitResponse(response, room)}
        </text>
      </g>
    </g>
  );
}
