// The clients' cards, their arrows to the nodes, and the value that a put carries there.

import type { CSSProperties } from 'react';
import type { RequestId } from '../../../../base/ids';
import { QUORUM_COLOURS } from '../nodes/node-groups';
import type { ClientAnnotation } from '../scene/annotations';
import { boxStyle } from './card-text';
import { ClientCard, ClientLine } from './client-card';
import { clientSlots, type RequestArrow } from './client-routes';
import { ContextCard } from './context-card';
import type { LayerProps } from './use-network';
import { ValueChip } from './value-chip';

interface ClientLayerProps extends Omit<LayerProps, 'scene'> {
  readonly clients: readonly ClientAnnotation[];
  readonly arrows: readonly RequestArrow[];
  /** Gives a get's arrow the colour of the read quorum. */
  readonly hasQuorums: boolean;
  /** The request that the caption is about. */
  readonly narrated: RequestId | undefined;
}

const TAG =
  'absolute z-1 truncate rounded-full border border-accent bg-accent-soft text-center leading-[1.3] font-bold';

export function ClientLayer({
  frame: { stage, sides, layout },
  network,
  view,
  clients,
  arrows,
  hasQuorums,
  narrated,
}: ClientLayerProps) {
  const slots = clientSlots({ stage, sides }, network.boxes, clients);

  return (
    <>
      <svg
        aria-hidden
        width={layout.width}
        height={layout.height}
        fill="none"
        className="pointer-events-none absolute inset-0"
      >
        {arrows.map(({ client: { name, isRead }, from, via, end }) => {
          const colour = hasQuorums && isRead ? QUORUM_COLOURS.read : 'var(--accent)';
          const degrees = (Math.atan2(end.y - via.y, end.x - via.x) * 180) / Math.PI;
          return (
            <g key={name} data-request-arrow={name} data-part="request" stroke={colour} strokeWidth="2">
              <path d={`M${from.x} ${from.y}Q${via.x} ${via.y} ${end.x} ${end.y}`} />
              <path d="M-3 0l-8 -4v8Z" fill={colour} transform={`translate(${end.x} ${end.y}) rotate(${degrees})`} />
            </g>
          );
        })}
      </svg>
      <ul aria-label="Current request" className="pointer-events-none absolute inset-0 z-1 empty:hidden">
        {clients.map((client, i) => {
          const slot = slots[i];
          if (slot === undefined) return null;

          const placed = { client, slot, fontPx: stage.clientFontPx };
          if (stage.hasClientLine) return <ClientLine key={client.name} {...placed} />;
          if (stage.shape === 'wide') return <ContextCard key={client.name} {...placed} view={view} />;
          return <ClientCard key={client.name} {...placed} isNarrated={narrated && narrated === client.id} />;
        })}
      </ul>
      {arrows.map(
        ({ client: { name }, tag }) =>
          tag && (
            <span
              translate="no"
              key={name}
              aria-hidden
              title={name}
              data-part="request"
              className={TAG}
              style={boxStyle(tag, stage.clientFontPx)}
            >
              {name}
            </span>
          ),
      )}
      {arrows.map(
        (arrow) =>
          arrow.client.isSending && <TravellingValue key={arrow.client.id} arrow={arrow} fontPx={network.fontPx} />,
      )}
    </>
  );
}

/** A request reaches its node in no lab time, so the value travels there in wall time, and is then gone. */
function TravellingValue({
  arrow: { client, from, end },
  fontPx,
}: {
  readonly arrow: RequestArrow;
  readonly fontPx: number;
}) {
  const start = { '--from-x': `${from.x - end.x}px`, '--from-y': `${from.y - end.y}px` } as CSSProperties;

  return (
    client.written && (
      <ValueChip
        aria-hidden
        chip={client.written}
        className="pointer-events-none invisible absolute z-2 -translate-1/2 leading-tight whitespace-nowrap motion-safe:animate-[value-travels_900ms_ease-in-out]"
        style={{ ...start, left: end.x, top: end.y, fontSize: fontPx }}
      />
    )
  );
}
