// The outside of the system picture: a client, and the messages of one request between the nodes on the hash ring.
import type { ReactNode } from 'react';
import type { NodeId } from '../../../../base/ids';
import { joinWithAnd } from '../../../../base/text/format-list';
import { ringOf } from '../../../../lab/settings/ring-queries';
import { isDown } from '../../../../trace/facts/faults';
import type { RequestView } from '../../../../trace/views/views';
import { type Size, useSize } from '../../../browser/use-size';
import { useLab, useView } from '../../../context/lab-context';
import { verdictOf } from '../../../selectors/request-summary';
import { layOutFigure } from '../../../views/network/layout/figure-layout';
import { RingFigure } from '../../../views/network/ring-figure';
import { NODE_LOOKS } from '../../../views/picture/geometry/label';
import { boxAround, boxesAlong } from '../../../views/picture/geometry/label-placement';
import { linkSegment } from '../../../views/picture/geometry/message-paths';
import { interpolatePoint, pointAtAngle, TURN } from '../../../views/picture/geometry/ring-geometry';
import { LabelMarks } from '../../../views/picture/label-marks';
import { Arrow } from '../../../views/picture/picture';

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
const ROLE_LOOKS = { down: 'down', replica: 'plain', fallback: 'fallback', '': 'bystander' } as const;

/** `facing` is the angle at which the opened node faces its parts. */
function arrange({ width, height }: Size, isSmall: boolean) {
  const outer = Math.max(20, isSmall ? Math.min(height / 2 - 12, 66) : Math.min(width / 2 - 50, height / 2 - 75));
  const centre = isSmall
    ? { x: Math.min(width * 0.62, width / 2 + 50), y: height / 2 - 2 }
    : { x: width / 2 - 12, y: height / 2 + 40 };
  const client = isSmall ? { x: Math.max(58, centre.x - 280), y: height / 2 } : { x: 70, y: 30 };
  return {
    layout: { width, height, centre, outer, inner: outer - (isSmall ? 5 : 10) },
    client: boxAround(client, CLIENT.width, CLIENT.height),
    facing: isSmall ? 4.1 : 0.7,
    fontPx: isSmall ? 12 : 14,
    nameFontPx: isSmall ? 12 : 18,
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
  const { layout, client, facing, fontPx, nameFontPx, caption } = arrange({ width, height }, isSmall);

  const ring = ringOf(config, view.ring.changes);
  const order = ring.walk(ring.tokenOf(keyName)).slice(0, MAX_NODES);
  const angleAt = (place: number) => facing + (TURN * (place - order.indexOf(opened))) / order.length;
  const pointOf = (node: NodeId) => pointAtAngle(layout.centre, layout.outer, angleAt(order.indexOf(node)));
  const boxOf = (node: NodeId) => boxAround(pointOf(node), 2.4 * nameFontPx, 1.9 * nameFontPx);

  const roleOf = (node: NodeId, place: number): keyof typeof ROLE_LOOKS => {
    if (isDown(view, node)) return 'down';
    if (place < config.n) return 'replica';
    return request?.targets.some((target) => target.node === node) ? 'fallback' : '';
  };
  const tokens = order.map((name, place) => {
    const role = roleOf(name, place);
    const look = NODE_LOOKS[name === opened ? 'acting' : ROLE_LOOKS[role]];
    const notes =
      role === '' ? [] : [{ text: role, fill: role === 'down' ? 'var(--bad)' : 'var(--ink-2)', weight: 400 }];
    return { ...look, name, angle: angleAt(place), fontPx: nameFontPx, notes };
  });

  const messages = [
    { from: client, node: opened, isSent: request !== undefined, standsInFor: undefined },
    ...(request?.targets ?? []).map((target) => ({ ...target, from: boxOf(opened), isSent: hasSent })),
  ].flatMap((message) => {
    const segment = linkSegment(message.from, boxOf(message.node));
    return segment === undefined ? [] : { ...message, ...segment };
  });

  const keys = [{ name: keyName, angle: angleAt(-0.5), notes: [{ text: isSmall ? 'key' : `hash(${keyName})` }] }];
  const walk = tokens.slice(0, config.n).map((token) => ({ ...token, text: '', paint: 'var(--accent)' }));
  const taken = [client, ...messages.flatMap(({ a, b }) => boxesAlong((t) => interpolatePoint(a, b, t)))];
  const figure = layOutFigure({ tokens, keys, walk }, layout, fontPx, taken);

  const status = request?.outcome === 'running' ? '…' : request && verdictOf(request).text.split(' · ')[0];
  const lines = [
    { text: request?.client ?? 'Client' },
    ...(request ? [{ text: `${request.op}: ${status}`, fill: 'var(--accent)' }] : []),
  ];
  const { x, y } = pointOf(opened);

  const roles = tokens.map(({ name, notes: [role] }) => (role ? `${name} (${role.text})` : name));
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
        <RingFigure figure={figure}>
          {messages.map(({ node, a, b, isSent, standsInFor }) => (
            <Arrow
              key={node}
              points={[a, b]}
              colour="var(--ink)"
              opacity={isSent ? 1 : 0.3}
              strokeDasharray={standsInFor && '5 4'}
            />
          ))}
        </RingFigure>
        <LabelMarks labels={[{ lines, box: client, fontPx, frame: NODE_LOOKS.plain.frame }]} />
      </svg>
      <p style={caption} className="absolute flex flex-col text-center text-xs leading-tight text-ink-2">
        {children}
      </p>
    </div>
  );
}
