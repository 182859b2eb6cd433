// A client's card in a lesson about versions: its request, the context that it sent or received, and what a get lacks.
import { itemsMissingFrom } from '../../../../trace/facts/item-changes';
import { lostWrites } from '../../../../trace/facts/write-fate';
import type { ClusterView } from '../../../../trace/views/views';
import { ClockCounters } from '../../versions/clock-counters';
import type { CardArea } from '../geometry/card-layout';
import type { Box } from '../geometry/label-placement';
import type { ClientAnnotation } from '../scene/annotations';
import { CardFrame, cardTextWidth } from './card-frame';
import { TONE_COLOURS } from './client-card';

interface ContextCardProps {
  readonly client: ClientAnnotation;
  readonly view: ClusterView;
  readonly area: CardArea;
  readonly slot: Box;
}

const LINE = 'flex h-[1.9em] shrink-0 items-center gap-[0.5em] pr-[0.75em]';
const PADDING = 26;

export function ContextCard({ client, view, area, slot }: ContextCardProps) {
  const { name, node, written, isCurrent } = client;
  const request = view.requests.recent.get(client.id);
  if (request === undefined) return null;

  const isGet = request.op === 'get';
  const hasRead = isGet && request.outcome === 'ok';
  const hasContext = view.cluster.settings?.conflicts !== 'last-write-wins' && (hasRead || !isGet);

  const losses = hasRead ? lostWrites(view, [request.key]) : [];
  const missed = losses.map(({ version }) => version).filter(({ mintedAt }) => mintedAt < request.startedAt);
  const lostItems = itemsMissingFrom(request.siblings ?? [], missed);

  const values = hasRead && request.merged === undefined ? (request.siblings ?? []) : [];
  const returned = values.length > 1 ? `${values.length} siblings` : (values[0]?.value?.preview ?? '');
  const response = returned === '' ? client.response : `returns ${returned}`;
  const fits = cardTextWidth(response, 600) <= slot.width / area.scale - PADDING;
  const outcome = (
    <span className={`truncate font-semibold ${TONE_COLOURS[lostItems.length > 0 ? 'bad' : client.tone]}`}>
      {fits ? response : returned || response}
    </span>
  );

  return (
    <CardFrame
      {...{ area, slot }}
      data-ring-client={name}
      data-via={node}
      data-part="request"
      className={isCurrent ? 'border-accent' : 'border-line'}
    >
      <div className={`${LINE} mt-[0.3em]`}>
        <span className="text-[1.08em] font-bold">{name}</span>{' '}
        <span className="flex-1 text-ink-2">{client.request}</span> {!isGet && outcome}
      </div>
      <div className={LINE}>{isGet ? outcome : written && <span className="truncate"> = {written.text}</span>}</div>
      {lostItems.length > 0 && (
        <div className={`${LINE} font-semibold text-bad`}>
          <s className="truncate rounded-md border bg-bad-soft px-[0.45em]">{lostItems.join(', ')}</s> lost
        </div>
      )}
      {hasContext && (
        <div data-part="clock" className={`${LINE} justify-between text-ink-2`}>
          {isGet ? ' gets context ' : ' sends context '}
          <ClockCounters nodes={[...view.nodes.keys()]} clock={isGet ? request.context : (request.given ?? [])} />
        </div>
      )}
    </CardFrame>
  );
}
