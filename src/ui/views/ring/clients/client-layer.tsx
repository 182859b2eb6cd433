// The clients' pills, their arrows or name tags at the nodes, and the value that a put carries there.

import { sort } from 'd3';
import { Fragment } from 'react';
import { versionVariables } from '../../../format/version-colours';
import { useScreen } from '../../../session/use-screen';
import { useUiStore } from '../../../state/ui-store';
import { WhyButton } from '../../why/why-button';
import { boxStyle } from '../cards/card-text';
import type { LayerProps } from '../cards/use-network';
import { ValueChip } from '../cards/value-chip';
import { QUORUM_COLOURS } from '../nodes/node-groups';
import { type ClientAnnotation, describeClient } from '../scene/annotations';
import { ClientFrame, TONE_COLOURS } from './client-frame';
import { ContextCard } from './context-card';
import { PILL_EM, type Word } from './pill-text';
import { type Route, routePath } from './request-curve';
import type { PlacedClient } from './use-placed-clients';

interface ClientLayerProps extends LayerProps {
  readonly clients: readonly ClientAnnotation[];
  readonly placed: readonly PlacedClient[];
}

export function ClientLayer({ frame: { layout }, scene, network, view, clients, placed }: ClientLayerProps) {
  const formClient = useUiStore((ui) => ui.client);
  const narrated = useScreen(({ guide }) => (guide ? undefined : scene.beat?.request));
  const isActive = ({ name, client }: PlacedClient) => {
    if (client === undefined) return clients.length === 0 && name === formClient;
    return narrated === undefined ? client.isCurrent : narrated === client.id;
  };
  const colourOf = (each: PlacedClient) => {
    if (scene.quorums.length > 0 && each.client?.op === 'get') return QUORUM_COLOURS.read;
    return isActive(each) ? 'var(--accent)' : 'var(--field-line)';
  };
  const unplaced = clients.filter(({ name }) => !placed.some((each) => each.name === name && each.box));

  return (
    <>
      <svg aria-hidden width={layout.width} height={layout.height} className="pointer-events-none absolute inset-0">
        {sort(placed, isActive).map(
          (each) =>
            each.route && <RequestArrow key={each.name} name={each.name} route={each.route} colour={colourOf(each)} />,
        )}
      </svg>
      <ul
        aria-label="Current request"
        aria-hidden={clients.length === 0 || undefined}
        className="pointer-events-none absolute inset-0 z-1 empty:hidden"
      >
        {sort(placed, ({ name }) => name).map((each) => {
          const { name, client, box, fontPx, lines } = each;
          if (box === undefined) return null;

          const look = { name, box, fontPx, isActive: isActive(each) };
          if (lines === undefined) return client && <ContextCard key={name} {...{ ...look, client, view }} />;

          return (
            <ClientFrame key={name} {...look} client={client}>
              {[...lines.entries()].map(([row, words]) => (
                <PillLine key={row} {...{ words, client }} />
              ))}
            </ClientFrame>
          );
        })}
        {unplaced.map((client) => (
          <li key={client.name} className="sr-only">
            {describeClient(client)}
          </li>
        ))}
      </ul>
      {placed.map((each) => (
        <NameTag key={each.name} {...each} isActive={isActive(each)} />
      ))}
      {placed.map(
        (each) => each.client?.isSending && <TravellingValue key={each.client.id} {...each} fontPx={network.fontPx} />,
      )}
    </>
  );
}

function NameTag({ name, client, tag, isActive }: PlacedClient & { readonly isActive: boolean }) {
  if (tag === undefined) return null;

  return (
    <div
      aria-hidden
      translate="no"
      title={name}
      data-client-tag={name}
      data-on={client?.node}
      data-part="request"
      className={`pointer-events-none absolute z-1 content-center truncate rounded-full px-[0.4em] text-center leading-[1.3] font-semibold ${isActive ? 'bg-accent text-accent-ink' : 'bg-ink-2 text-panel'}`}
      style={boxStyle(tag.box, tag.fontPx)}
    >
      {name}
    </div>
  );
}

function RequestArrow({
  name,
  route,
  colour,
}: {
  readonly name: string;
  readonly route: Route;
  readonly colour: string;
}) {
  const [neck, tip] = route.slice(-2);
  if (neck === undefined || tip === undefined) return null;

  const across = { x: (tip.y - neck.y) / 2, y: (neck.x - tip.x) / 2 };
  const head = `M${tip.x} ${tip.y}L${neck.x + across.x} ${neck.y + across.y}L${neck.x - across.x} ${neck.y - across.y}Z`;
  return (
    <g data-request-arrow={name} data-part="request">
      <path d={routePath(route.slice(0, -1))} fill="none" stroke={colour} strokeWidth="2" />
      <path d={head} fill={colour} />
    </g>
  );
}

function PillLine({
  words,
  client,
}: {
  readonly words: readonly Word[];
  readonly client: ClientAnnotation | undefined;
}) {
  const outcome = `font-semibold ${TONE_COLOURS[client?.tone ?? 'running']}`;
  const classes = {
    client: 'font-semibold',
    quiet: 'text-ink-2',
    quorum: 'text-ink-2',
    version: 'font-semibold text-(--version)',
    outcome,
    slot: outcome,
  };

  return (
    <div className="flex shrink-0 items-center" style={{ height: `${PILL_EM.line}em`, gap: `${PILL_EM.space}em` }}>
      {[...words.entries()].map(([column, { text, look, colour, node }]) => (
        <Fragment key={column}>
          {look === 'why' ? (
            client && <WhyButton request={client.id} className="min-h-6! min-w-0!" />
          ) : (
            <span
              aria-hidden
              translate="no"
              title={client && describeClient(client)}
              data-part={look === 'slot' || look === 'quorum' ? 'quorum-slots' : undefined}
              data-slot={look === 'slot' ? (node ?? '') : undefined}
              className={node === undefined ? classes[look] : 'font-semibold text-ok'}
              style={look === 'version' ? versionVariables(colour) : undefined}
            >
              {text}
            </span>
          )}{' '}
        </Fragment>
      ))}
    </div>
  );
}

/** A request reaches its node in no lab time, so the value travels there in wall time, and is then gone. */
function TravellingValue({ client, route, fontPx }: PlacedClient) {
  if (client?.written === undefined || route === undefined) return null;

  return (
    <ValueChip
      aria-hidden
      chip={client.written}
      className="pointer-events-none invisible absolute top-0 left-0 z-2 leading-tight whitespace-nowrap motion-safe:animate-[value-travels_900ms_ease-in-out]"
      style={{ offsetPath: `path("${routePath(route)}")`, offsetRotate: '0deg', fontSize: fontPx }}
    />
  );
}
