// The outside of the system picture: a client, the ring with a key's replicas, and the messages of one request.
import { type ReactNode, useId } from 'react';
import type { NodeId } from '../../../../base/ids';
import { ringOf } from '../../../../lab/settings/ring-queries';
import { isDown } from '../../../../trace/facts/faults';
import type { RequestView } from '../../../../trace/views/views';
import { useSize } from '../../../browser/use-size';
import { useLab, useView } from '../../../context/lab-context';
import { verdictOf } from '../../../selectors/request-summary';

type Point = readonly [x: number, y: number];
const MAX_NODES = 12;

interface SystemRingProps {
  readonly opened: NodeId;
  readonly keyName: string;
  readonly request: RequestView | undefined;
  /** Whether the coordinator has sent the request to the other nodes. */
  readonly hasSent: boolean;
  /** The opened node is below the ring instead of to its right. */
  readonly isNarrow: boolean;
  /** The ring's label. */
  readonly children: ReactNode;
}

/** Nodes are evenly spaced in the order of the key's extended preference list, turned so that `opened` faces its parts. */
export function SystemRing({ opened, keyName, request, hasSent, isNarrow, children }: SystemRingProps) {
  const { config } = useLab();
  const { view } = useView();
  const [frame, size] = useSize<HTMLDivElement>();
  const marker = useId();
  const { width = 0, height = 0 } = size ?? {};
  const isSmall = isNarrow || height < 340;

  const ring = ringOf(config, view.ring.changes);
  const walk = ring.walk(ring.tokenOf(keyName)).slice(0, MAX_NODES);
  const disc = isSmall ? 13 : 21;
  const radius = Math.max(0, isSmall ? Math.min(height / 2 - 16, 64) : Math.min(width / 2 - 50, height / 2 - 75));
  const [cx, cy] = isSmall
    ? [Math.min(width * 0.62, width / 2 + 50), height / 2 - 2]
    : [width / 2 - 12, height / 2 + 40];
  const client: Point = isSmall ? [Math.max(49, cx - 280), height / 2] : [70, 30];

  const pointAt = (place: number, distance = radius): Point => {
    const angle = (isSmall ? 4.1 : 0.7) + (2 * Math.PI * (place - walk.indexOf(opened))) / walk.length;
    return [cx + distance * Math.sin(angle), cy - distance * Math.cos(angle)];
  };
  const pointOf = (node: NodeId) => pointAt(walk.indexOf(node));

  const arrow = ([x1, y1]: Point, [x2, y2]: Point, isUsed: boolean, isDashed = false) => {
    const end = 1 - (disc + 3) / (Math.hypot(x2 - x1, y2 - y1) || 1);
    return (
      <path
        key={`${x2} ${y2}`}
        d={`M${x1} ${y1}L${x1 + (x2 - x1) * end} ${y1 + (y2 - y1) * end}`}
        markerEnd={`url(#${marker})`}
        strokeDasharray={isDashed ? '5 4' : undefined}
        className={`stroke-accent stroke-2 ${isUsed ? '' : 'opacity-35'}`}
      />
    );
  };
  const text = ([x, y]: Point, content: string, className: string) => (
    <text x={x} y={y} textAnchor="middle" dominantBaseline="central" className={className}>
      {content}
    </text>
  );
  const roleOf = (node: NodeId, place: number): string => {
    if (isDown(view, node)) return 'down';
    if (place < config.n) return 'replica';
    return request?.targets.some((target) => target.node === node) ? 'fallback' : '';
  };

  const [ox, oy] = pointOf(opened);
  const key = pointAt(-0.5);
  const status = request?.outcome === 'running' ? '…' : request && verdictOf(request).text.split(' · ')[0];

  return (
    <div ref={frame} className={`relative ${isNarrow ? 'min-h-24 flex-1' : 'flex-[2]'}`}>
      <svg
        role="img"
        aria-label={`A client sends its request to ${opened}. On the ring, “${keyName}” has the replicas ${walk.slice(0, config.n).join(', ')}.`}
        className={`absolute size-full overflow-visible ${isSmall ? 'text-[0.6875rem]' : 'text-sm'}`}
      >
        <marker id={marker} viewBox="0 0 8 8" refX={7} refY={4} markerWidth={5} markerHeight={5} orient="auto">
          <path d="M0 0L8 4L0 8Z" className="fill-accent" />
        </marker>
        <path
          d={`M${ox} ${oy}${isNarrow ? `L8 ${height}H${width - 8}` : `L${width} 8V${height - 8}`}Z`}
          className="fill-accent/10"
        />
        <circle cx={cx} cy={cy} r={radius} className="fill-none stroke-line-strong stroke-4" />
        <path
          d={`M${key}A${radius} ${radius} 0 ${config.n - 0.5 > walk.length / 2 ? 1 : 0} 1 ${pointAt(config.n - 1)}`}
          className="fill-none stroke-ink-2 stroke-4"
        />
        <circle cx={key[0]} cy={key[1]} r={isSmall ? 4 : 6} className="fill-ink" />
        {text([key[0], key[1] + (isSmall ? 11 : 20)], radius < 100 ? 'key' : `hash(${keyName})`, 'fill-ink text-xs')}
        {arrow(client, [ox, oy], request !== undefined)}
        {request?.targets.map(
          ({ node, standsInFor }) =>
            node !== opened && arrow([ox, oy], pointOf(node), hasSent, standsInFor !== undefined),
        )}
        <rect x={client[0] - 48} y={client[1] - 22} width={96} height={44} rx={8} className="fill-panel stroke-ink-2" />
        {text([client[0], client[1] - (request ? 9 : 0)], request?.client ?? 'Client', 'fill-ink font-semibold')}
        {request && text([client[0], client[1] + 10], `${request.op}: ${status}`, 'fill-accent text-xs font-medium')}
        {walk.map((node, place) => {
          const role = roleOf(node, place);
          const [x, y] = pointOf(node);
          const look =
            role === 'down'
              ? 'fill-bad-soft stroke-bad'
              : role
                ? 'fill-panel stroke-ink'
                : 'fill-panel stroke-line-strong';
          const label: Point = isSmall
            ? [x + (x < cx ? -38 : 40), y + (node === opened ? 12 : 0)]
            : [x + (x - cx) / 8, y + (y < cy ? -32 : 32)];
          return (
            <g key={node} data-node={node}>
              <circle
                cx={x}
                cy={y}
                r={disc}
                className={`stroke-2 ${node === opened ? 'fill-accent stroke-accent' : look}`}
              />
              {text([x, y], node, `font-semibold ${node === opened ? 'fill-accent-ink' : 'fill-ink'}`)}
              {text(label, role, `text-xs ${role === 'down' ? 'fill-bad' : 'fill-ink-2'}`)}
            </g>
          );
        })}
      </svg>
      <p
        style={
          isSmall
            ? { left: Math.min(cx + radius + 44, width - 34), top: 0 }
            : { left: cx - radius * 0.7, top: cy + radius * 0.25 }
        }
        className="absolute flex flex-col text-center text-xs leading-tight text-ink-2"
      >
        {children}
      </p>
    </div>
  );
}
