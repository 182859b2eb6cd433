// The outside of the system picture: a client, and the messages of one request between the nodes on the hash ring.
import type { ReactNode } from 'react';
import type { NodeId } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { type Size, useSize } from '#laboratory/browser/use-size.ts';
import { useLab, useView } from '#laboratory/context/lab-context.tsx';
import { verdictOf } from '#laboratory/selectors/request-summary.ts';
import { NODE_LOOKS } from '#laboratory/views/picture/geometry/label.ts';
import { boxAround, boxesAlong, centreOf, insetBox } from '#laboratory/views/picture/geometry/label-placement.ts';
import { linkSegment } from '#laboratory/views/picture/geometry/message-paths.ts';
import { angleOf, interpolatePoint, rangeAt, TURN, tokenAt } from '#laboratory/views/picture/geometry/ring-geometry.ts';
import { LabelMarks } from '#laboratory/views/picture/label-marks.tsx';
import { Arrow } from '#laboratory/views/picture/picture.tsx';
import { layOutBeads } from '#laboratory/views/ring/walk/bead-ring.ts';
import { walkOf } from '#laboratory/views/ring/walk/walk.ts';
import { withLabels } from '#laboratory/views/ring/walk/walk-layout.ts';
import { BeadRing } from '#laboratory/views/ring/walk-marks.tsx';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { isDown } from '#simulator/trace/facts/faults.ts';
import type { RequestView } from '#simulator/trace/views/views.ts';

interface SystemRequestProps {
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

const MAX_NODES = 12;
const CLIENT = { width: 112, height: 44 };
const CAPTION = { width: 100, height: 40 };
const OPENED_HALO_PX = 4;

/** `facing` is the angle at which the opened node faces its parts. */
function arrange({ width, height }: Size, isSmall: boolean) {
  const outer = Math.max(20, isSmall ? Math.min(height / 2 - 12, 66) : Math.min(width / 2 - 50, height / 2 - 75));
  const centre = isSmall
    ? { x: Math.min(width * 0.62, width / 2 + 50), y: height / 2 - 2 }
    : { x: width / 2 - 12, y: height / 2 + 40 };
  const client = isSmall ? { x: Math.max(58, centre.x - 280), y: height / 2 } : { x: 70, y: 30 };
  return {
    circle: { centre, radius: outer },
    client: boxAround(client, CLIENT.width, CLIENT.height),
    facing: isSmall ? 4.1 : 0.7,
    fontPx: isSmall ? 12 : 14,
    nameFontPx: isSmall ? 12 : 17,
    caption: isSmall
      ? { left: Math.min(centre.x + outer + 60, width - 34), top: 0 }
      : { left: centre.x - outer * 0.55, top: centre.y + outer * 0.38 },
  };
}

/** Nodes are evenly spaced in the order of the key's extended preference list. */
export function SystemRequest({ opened, keyName, request, hasSent, isNarrow, children }: SystemRequestProps) {
  const { config } = useLab();
  const { view } = useView();
  const [frame, { width, height } = { width: 0, height: 0 }] = useSize<HTMLDivElement>();
  const isSmall = isNarrow || height < 340;
  const { circle, client, facing, fontPx, nameFontPx, caption } = arrange({ width, height }, isSmall);

  const ring = ringOf(config, view.ring.changes);
  const order = ring.walk(ring.tokenOf(keyName)).slice(0, MAX_NODES);
  const angleAt = (place: number) => (facing + TURN + (TURN * (place - order.indexOf(opened))) / order.length) % TURN;
  const tokens = order
    .map((node, place) => ({ node, token: tokenAt(angleAt(place)) }))
    .sort((a, b) => angleOf(a.token) - angleOf(b.token));
  const evenRing = { ...ring, tokens, nodes: order };

  const down = order.filter((node) => isDown(view, node));
  const replicas = order.slice(0, config.n);
  const fallbacks = order.slice(config.n).filter((node) => request?.targets.some((target) => target.node === node));
  const start = angleAt(-0.5);
  const model = {
    ring: evenRing,
    walk: walkOf(evenRing, { start, first: rangeAt(tokens, start) }, { replicas, fallbacks }),
    keyNames: [...(isSmall ? [] : [`hash(${keyName})`]), 'key'],
    down,
    states: new Map(down.map((node) => [node, 'down'])),
  };
  const beads = layOutBeads(model, { bounds: { x: 0, y: 0, width, height }, fontPx: nameFontPx, circle });
  const boxOf = (node: NodeId) => beads.beads.find((bead) => bead.node === node)?.label.box ?? client;

  const messages = [
    { from: client, node: opened, isSent: request !== undefined, standsInFor: undefined },
    ...(request?.targets ?? []).map((target) => ({ ...target, from: boxOf(opened), isSent: hasSent })),
  ].flatMap((message) => {
    const segment = linkSegment(message.from, boxOf(message.node));
    return segment === undefined ? [] : { ...message, ...segment };
  });

  const taken = [
    client,
    { x: caption.left, y: caption.top, ...CAPTION },
    ...messages.flatMap(({ a, b }) => boxesAlong((t) => interpolatePoint(a, b, t))),
  ];
  const layout = withLabels(beads, taken);

  const status = request?.outcome === 'running' ? '…' : request && verdictOf(request).text.split(' · ')[0];
  const lines = [
    { text: request?.client ?? 'Client' },
    ...(request ? [{ text: `${request.op}: ${status}`, fill: 'var(--accent)' }] : []),
  ];
  const { x, y } = centreOf(boxOf(opened));
  const halo = insetBox(boxOf(opened), -OPENED_HALO_PX, -OPENED_HALO_PX);

  const roles = order.map((node) => {
    const [role] =
      Object.entries({ down, replica: replicas, fallback: fallbacks }).find(([, nodes]) => nodes.includes(node)) ?? [];
    return role ? `${node} (${role})` : node;
  });
  const receivers = messages.flatMap(({ node, isSent }) => (isSent && node !== opened ? node : []));
  const description = [
    `Ring, clockwise from the hash of “${keyName}”: ${roles.join(', ')}.`,
    `${lines.map(({ text }) => text).join(': ')}, via ${opened}.`,
    ...(receivers.length === 0 ? [] : [`${opened} sends the request to ${joinWithAnd(receivers)}.`]),
  ];

  return (
    <div ref={frame} className={`relative ${isNarrow ? 'min-h-24 flex-1' : 'flex-[2]'}`}>
      <svg role="img" aria-label={description.join(' ')} className="absolute size-full overflow-visible">
        <path
          d={`M${x} ${y}${isNarrow ? `L8 ${height}H${width - 8}` : `L${width} 8V${height - 8}`}Z`}
          className="fill-accent/10"
        />
        <BeadRing layout={layout}>
          <rect {...halo} rx={halo.height / 2} fill="var(--panel)" stroke="var(--ink)" strokeWidth="2" />
          {messages.map(({ node, a, b, isSent, standsInFor }) => (
            <Arrow
              key={node}
              points={[a, b]}
              colour="var(--ink)"
              opacity={isSent ? 1 : 0.3}
              strokeDasharray={standsInFor && '5 4'}
            />
          ))}
        </BeadRing>
        <LabelMarks labels={[{ lines, box: client, fontPx, frame: NODE_LOOKS.plain.frame }]} />
      </svg>
      <p style={caption} className="absolute flex flex-col text-center text-xs leading-tight text-ink-2">
        {children}
      </p>
    </div>
  );
}
