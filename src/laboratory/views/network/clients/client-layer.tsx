// The clients' docks, and the cables that plug them into their nodes.
import { sort } from 'd3';
import { useScreen } from '#laboratory/screen/use-screen.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { insetBox } from '../../picture/geometry/label-placement';
import type { Point } from '../../picture/geometry/ring-geometry';
import type { LayerProps } from '../cards/use-network';
import { QUORUM_COLOURS } from '../nodes/node-groups';
import { type ClientAnnotation, describeClient } from '../scene/annotations';
import { ClientDock } from './client-dock';
import { type Dock, useHasForm } from './use-docks';
import { useReplugging } from './use-replugging';

interface ClientLayerProps extends LayerProps {
  readonly clients: readonly ClientAnnotation[];
  readonly docks: readonly Dock[];
}

const PLUG_RADIUS_EM = 0.26;
const TARGET_MARGIN_PX = 4;

export function ClientLayer({ frame, scene, network, clients, docks }: ClientLayerProps) {
  const formClient = useUiStore((ui) => ui.client);
  const narrated = useScreen(({ guide }) => (guide ? undefined : scene.beat?.request));
  const hasForm = useHasForm({ frame, scene });
  const sockets = new Map(network.nodes.flatMap(({ node, box, isMember }) => (isMember ? [[node, box]] : [])));
  const { drag, handlersOf } = useReplugging(sockets);
  const target = drag?.target && sockets.get(drag.target);

  const isActive = ({ client }: Dock) =>
    client !== undefined && (narrated === undefined ? client.isCurrent : narrated === client.id);
  const colourOf = (dock: Dock) => {
    if (scene.quorums.length > 0 && dock.client?.op === 'get') return QUORUM_COLOURS.read;
    return isActive(dock) ? 'var(--accent)' : 'var(--ink-2)';
  };
  const undrawn = clients.filter(({ name }) => !docks.some((dock) => dock.name === name));
  const { width, height } = frame.layout;

  return (
    <>
      <svg aria-hidden {...{ width, height }} className="pointer-events-none absolute inset-0 z-1">
        {docks.map((dock) => dock.name !== drag?.name && <Cable key={dock.name} dock={dock} colour={colourOf(dock)} />)}
        {target && (
          <rect
            {...insetBox(target, -TARGET_MARGIN_PX, -TARGET_MARGIN_PX)}
            rx={network.fontPx}
            fill="color-mix(in srgb, var(--accent) 12%, transparent)"
            stroke="var(--accent)"
            strokeWidth="3"
          />
        )}
      </svg>
      <ul
        aria-label="Clients"
        aria-hidden={(clients.length === 0 && !hasForm) || undefined}
        className="pointer-events-none absolute inset-0 z-1 empty:hidden"
      >
        {sort(docks, ({ name }) => name).map((dock) => (
          <ClientDock
            key={dock.name}
            dock={dock}
            isActive={isActive(dock)}
            isChosen={hasForm && dock.name === formClient}
            drag={dock.name === drag?.name ? drag.at : undefined}
            handlers={hasForm ? handlersOf(dock) : undefined}
          />
        ))}
        {undrawn.map((client) => (
          <li key={client.name} className="sr-only">
            {describeClient(client)}
          </li>
        ))}
      </ul>
    </>
  );
}

function Cable({ dock: { name, cable, fontPx }, colour }: { readonly dock: Dock; readonly colour: string }) {
  const plug = cable.at(-1) as Point;

  return (
    <g data-cable={name} data-part="request">
      <polyline
        points={cable.map(({ x, y }) => `${x},${y}`).join(' ')}
        fill="none"
        stroke={colour}
        strokeWidth="2.5"
        strokeLinejoin="round"
      />
      <circle cx={plug.x} cy={plug.y} r={PLUG_RADIUS_EM * fontPx} fill={colour} />
    </g>
  );
}
