// The clients' cards in a lesson about versions: a request, the context that it sent or received, and what a get lacks.
import { sort } from 'd3';
import { useHiddenParts } from '#laboratory/screen/use-screen.ts';
import { itemsMissingFrom } from '#simulator/trace/facts/item-changes.ts';
import { lostWrites } from '#simulator/trace/facts/write-fate.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { ClockCounters, countersText } from '../../common/clock-counters';
import { boxStyle, SMALL_TEXT } from '../../picture/card-text';
import { type Box, centreOf } from '../../picture/geometry/label-placement';
import { clamp } from '../../picture/geometry/ring-geometry';
import { Arrow } from '../../picture/picture';
import type { LayerProps } from '../cards/use-network';
import { ValueChip } from '../cards/value-chip';
import { clientFontPx } from '../layout/stage-layout';
import { type ClientAnnotation, describeClient } from '../scene/annotations';
import { onlyValue } from '../scene/value-chips';
import { TONE_COLOURS } from './client-dock';

/** A value this short stays whole when its siblings are truncated. */
const SHORT_VALUE_LENGTH = 4;
const CLIENT_LINE = 'flex h-[1.9em] shrink-0 items-center gap-[0.4em]';

interface ContextCardsProps extends Omit<LayerProps, 'scene'> {
  readonly clients: readonly ClientAnnotation[];
}

/** Each of two cards stands above its node, if their nodes differ. */
export function ContextCards({ frame: { stage, layout }, network, view, clients }: ContextCardsProps) {
  const fontPx = clientFontPx(stage.network, stage.fontPx);
  const middleOf = ({ node }: ClientAnnotation) => network.points.get(node)?.x ?? 0;
  const cards = sort(clients, middleOf, ({ name }) => name).flatMap((client, i) => {
    const box = stage.clientSlots[clients.length === 1 && middleOf(client) > layout.width / 2 ? 1 : i];
    return box === undefined ? [] : { client, box };
  });

  return (
    <>
      <svg aria-hidden width={layout.width} height={layout.height} className="pointer-events-none absolute inset-0">
        {cards.map(({ client: { name, node, isCurrent }, box }) => {
          const target = isCurrent ? network.boxes.get(node) : undefined;
          if (target === undefined) return null;

          const from = { x: centreOf(box).x, y: box.y + box.height };
          const to = { x: clamp(from.x, target.x + fontPx, target.x + target.width - fontPx), y: target.y - 2 };
          return (
            <Arrow
              key={name}
              data-request-arrow={name}
              data-part="request"
              points={[from, to]}
              colour="var(--accent)"
              weight={0.8}
            />
          );
        })}
      </svg>
      <ul aria-label="Clients" className="pointer-events-none absolute inset-0 z-1 empty:hidden">
        {sort(cards, ({ client }) => client.name).map((card) => (
          <ContextCard key={card.client.name} {...card} {...{ view, fontPx }} />
        ))}
      </ul>
    </>
  );
}

interface ContextCardProps {
  readonly client: ClientAnnotation;
  readonly view: ClusterView;
  readonly box: Box;
  readonly fontPx: number;
}

function ContextCard({ client, view, box, fontPx }: ContextCardProps) {
  const { written, returned } = client;
  const hidesClocks = useHiddenParts().includes('clock');
  const request = view.requests.recent.get(client.id);
  if (request === undefined) return null;

  const isGet = request.op === 'get';
  const hasRead = isGet && request.outcome === 'ok';
  const hasContext = view.cluster.settings?.conflicts !== 'last-write-wins' && (hasRead || !isGet);

  const losses = hasRead ? lostWrites(view, [request.key]) : [];
  const missed = losses.map(({ version }) => version).filter(({ mintedAt }) => mintedAt < request.startedAt);
  const lostItems = itemsMissingFrom(request.siblings ?? [], missed);

  const chips = written === undefined ? (returned?.chips ?? []) : [written];
  const tone = `shrink-0 font-semibold ${SMALL_TEXT} ${TONE_COLOURS[lostItems.length > 0 ? 'bad' : client.tone]}`;
  const outcome = <span className={tone}> {returned === undefined ? client.response : 'got'}</span>;

  // Without the context's line, a second sibling has room for a line of its own.
  const showsContext = hasContext && !hidesClocks;
  const verb = isGet ? 'gets context' : 'sends context';
  const context = { nodes: [...view.nodes.keys()], clock: isGet ? request.context : (request.given ?? []) };
  const notes = [
    ...(lostItems.length > 0 ? [`Lost: ${lostItems.join(', ')}.`] : []),
    ...(showsContext ? [`It ${verb} ${countersText(context)}.`] : []),
  ];

  return (
    <li
      data-client={client.name}
      data-ring-client={client.name}
      data-via={client.node}
      data-part="request"
      aria-current={client.isCurrent || undefined}
      className={`pointer-events-auto absolute flex flex-col justify-center rounded-[1.25em] border px-[0.75em] leading-tight whitespace-nowrap ${client.isCurrent ? 'border-accent bg-accent-soft' : 'border-line-strong bg-panel'}`}
      style={boxStyle(box, fontPx)}
    >
      <p role="img" aria-label={[describeClient(client), ...notes].join(' ')} className="sr-only" />
      <div aria-hidden className={CLIENT_LINE}>
        <b translate="no" className="max-w-[60%] shrink-0 truncate text-[1.1em]">
          {client.name}
        </b>{' '}
        <span translate="no" className={`flex-1 truncate text-ink-2 ${SMALL_TEXT}`}>
          {client.request}
        </span>
        {outcome}
      </div>
      <div
        aria-hidden
        className={`${CLIENT_LINE} ${showsContext ? '' : 'h-auto! min-h-[1.9em] flex-wrap gap-y-[0.15em]'}`}
      >
        {chips.map((chip) => (
          <span key={`${chip.colour} ${chip.text}`} className="contents">
            {' '}
            <ValueChip
              chip={chip.isWhole ? onlyValue(chip) : chip}
              className={chip.text.length > SHORT_VALUE_LENGTH ? 'flex-auto' : 'shrink-0 grow'}
            />
          </span>
        ))}
        {lostItems.length > 0 && (
          <span className="flex shrink-0 gap-[0.3em] font-semibold text-bad">
            {' '}
            <s translate="no" className="rounded-md border bg-bad-soft px-[0.3em]">
              {lostItems.join(', ')}
            </s>{' '}
            lost
          </span>
        )}
      </div>
      {showsContext && (
        <div aria-hidden data-part="clock" className={`${CLIENT_LINE} justify-between text-ink-2 ${SMALL_TEXT}`}>
          {` ${verb} `}
          <ClockCounters {...context} />
        </div>
      )}
    </li>
  );
}
