// The client's card: its request, one slot for each response that R or W needs, and the outcome.
import { memo } from 'react';
import { MarkedText } from '../../../components/marked-text';
import type { CardArea } from '../geometry/card-layout';
import type { Box } from '../geometry/label-placement';
import type { ClientAnnotation } from '../scene/annotations';
import { CardFrame, cardTextWidth } from './card-frame';

interface ClientCardProps {
  readonly client: ClientAnnotation;
  readonly area: CardArea;
  readonly slot: Box;
  /** Leaves out the receiving node, for lessons that have not introduced quorums. */
  readonly isPlain: boolean;
}

export const TONE_COLOURS: Readonly<Record<ClientAnnotation['tone'], string>> = {
  running: 'text-warn',
  ok: 'text-ok',
  warn: 'text-warn',
  bad: 'text-bad',
  outdated: 'text-ink-2',
};
const LINE = 'flex h-[1.9em] shrink-0 items-center gap-[0.4em] pr-[0.3em]';

export const ClientCard = memo(function ClientCard({ client, area, slot, isPlain }: ClientCardProps) {
  const { name, node, request, written, response, tone, quorum, isCurrent } = client;
  const isRow = area.kind === 'rows';
  const width = slot.width / area.scale - 22;
  const headingWidth = 1.08 * cardTextWidth(name, 700) + cardTextWidth(request) + 8;
  const room = isRow ? width - Math.min(headingWidth, width / 2) : width;

  const slots = quorum && slotTexts(quorum, tone, room);
  const slotsWidth = slots?.reduce((sum, text) => sum + slotWidth(text), 36) ?? 0;
  const outcome = cardTextWidth(response, 600) > room ? (client.briefResponse ?? response) : response;
  const isSharing = slotsWidth + cardTextWidth(outcome, 600) <= room;

  // With one line for both, the slots matter while the request runs and the outcome afterwards.
  const hasBoth = isSharing || area.lines > 1;
  const slotsPart = quorum && slots && (hasBoth || tone === 'running') && (
    <QuorumSlots quorum={quorum} texts={slots} tone={tone} />
  );
  const outcomePart = (!slotsPart || tone !== 'running') && (
    <span className={`truncate font-semibold ${TONE_COLOURS[tone]}`}>{outcome}</span>
  );
  const usedLines = slotsPart && outcomePart && !isSharing ? 2 : 1;

  const value = written && <MarkedText short={written} />;
  const hasValueLine = value && area.lines > usedLines;
  const spare = width - headingWidth - (isRow ? slotsWidth + cardTextWidth(outcome, 600) + 8 : 0);
  const hasValueInHeading = !hasValueLine && written && cardTextWidth(` = ${written.text}`, 600) <= spare;
  const via = !isPlain && !hasValueInHeading && cardTextWidth(` via ${node}`) <= spare ? ` via ${node}` : '';

  return (
    <CardFrame
      area={area}
      slot={slot}
      data-ring-client={name}
      data-via={node}
      data-part="request"
      title={`${name}: ${request} via ${node}: ${response}`}
      className={isCurrent ? 'border-accent' : 'border-line'}
    >
      <div className={`flex min-w-0 items-center gap-[0.5em] ${isRow ? 'flex-1' : 'h-[2.3em] shrink-0'}`}>
        <span className="max-w-[50%] shrink-0 truncate text-[1.08em] font-bold">{name}</span>{' '}
        <span className="truncate text-ink-2">
          {request}
          {hasValueInHeading && <span className="text-ink"> = {value}</span>}
          {via}
        </span>
      </div>
      {hasValueLine && <p className="h-[1.7em] shrink-0 truncate">= {value}</p>}
      <div className={`${LINE} ${isRow ? 'h-auto! max-w-[65%]' : ''}`}>
        {slotsPart}
        {usedLines === 1 && outcomePart}
      </div>
      {usedLines === 2 && <div className={LINE}>{outcomePart}</div>}
    </CardFrame>
  );
});

type Quorum = NonNullable<ClientAnnotation['quorum']>;

const slotWidth = (text: string): number => Math.max(14, cardTextWidth(text, 600)) + 16;

/** Returns the fullest texts that fit. If there are too many slots, one text counts the responses. */
function slotTexts({ needed, nodes }: Quorum, tone: ClientAnnotation['tone'], room: number): readonly string[] {
  const open = tone === 'running' ? '…' : '✕';
  const forms = [(node: string) => `${node} ✓`, (node: string) => node, () => '✓'];
  const candidates = forms.map((form) => Array.from({ length: needed }, (_, i) => (nodes[i] ? form(nodes[i]) : open)));
  const fits = (texts: readonly string[]) => texts.reduce((sum, text) => sum + slotWidth(text), 36) <= room;
  return candidates.find(fits) ?? [`${nodes.length} of ${needed}`];
}

interface QuorumSlotsProps {
  readonly quorum: Quorum;
  readonly texts: readonly string[];
  readonly tone: ClientAnnotation['tone'];
}

function QuorumSlots({ quorum: { name, needed, nodes }, texts, tone }: QuorumSlotsProps) {
  return (
    <span data-part="quorum-slots" className="flex shrink-0 items-center gap-[0.25em] text-[0.925em] font-semibold">
      {`${name}=${needed}`}
      {texts.map((text, i) => {
        const node = nodes[texts.length < needed ? needed - 1 : i];
        return (
          <span
            // biome-ignore lint/suspicious/noArrayIndexKey: a slot has no identity other than its position
            key={i}
            data-slot={node ?? ''}
            className={`min-w-[2.1em] rounded-full border px-[0.45em] py-px text-center ${node === undefined ? `border-dashed ${TONE_COLOURS[tone]}` : 'bg-ok-soft text-ok'}`}
          >
            {text}
          </span>
        );
      })}
    </span>
  );
}
