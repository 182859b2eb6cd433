// A client's card: its request and value, one slot for each response that R or W needs, and the outcome.

import { sum } from 'd3';
import { memo, type ReactNode, useContext } from 'react';
import { OnStage, WhyButton } from '../../why/why-button';
import type { Box } from '../geometry/label-placement';
import { type ClientAnnotation, describeClient, type IntroducedValues } from '../scene/annotations';
import type { Chip } from '../scene/value-chips';
import {
  boxStyle,
  CARD_FRAME,
  CHIP_FRAME_EM,
  SMALL_TEXT,
  smallTextEm,
  textEm,
  twoLinesEm,
  wrappedTextEm,
} from './card-text';
import { ValueChip } from './value-chip';

export interface PlacedClient {
  readonly client: ClientAnnotation;
  readonly slot: Box;
  readonly fontPx: number;
  /** Whether the caption is about this client's request. Undefined if it is about no request. */
  readonly isNarrated?: boolean | undefined;
}

export const TONE_COLOURS: Readonly<Record<ClientAnnotation['tone'], string>> = {
  running: 'text-ink-2',
  ok: 'text-ok',
  warn: 'text-ink',
  bad: 'text-bad',
  outdated: 'text-ink-2',
};
export const CLIENT_LINE = 'flex h-[2.05em] shrink-0 items-center gap-[0.4em]';
const CLIENT_PADDING_EM = 1.6;
const CHIP_GAP_EM = 0.8;
const LEAD_IN_GAP_EM = 0.4;

/**
 * The card with its heading. `suffix` follows the request. `notes` put into words what it shows besides `client`.
 * Without children, it is one low line.
 */
export function ClientFrame({
  client,
  slot,
  fontPx,
  isNarrated,
  suffix,
  notes = [],
  children,
}: PlacedClient & { readonly suffix?: ReactNode; readonly notes?: readonly string[]; readonly children?: ReactNode }) {
  const { id, name, node, request, tone, isCurrent } = client;
  const description = [describeClient(client), ...notes].join(' ');
  const { height, ...box } = boxStyle(slot, fontPx);
  const hasWhy = useContext(OnStage) && (tone === 'warn' || tone === 'bad');
  const colours = (isNarrated ?? isCurrent) ? 'border-accent bg-accent-soft' : 'border-line-strong bg-stage';

  return (
    <li
      data-ring-client={name}
      data-via={node}
      data-part="request"
      aria-current={isNarrated || undefined}
      className={`${CARD_FRAME} flex-col rounded-[1.2em] border-[0.1em] px-[0.7em] ${children ? 'pb-[0.15em]' : ''} outline-accent aria-[current]:outline-2 ${colours}`}
      style={{ ...box, minHeight: height }}
    >
      <p role="img" aria-label={description} className="sr-only" />
      <div className={`${CLIENT_LINE} ${children ? 'mt-[0.1em]' : 'h-[1.7em]! [&_div]:h-[1.45em]'}`}>
        <span aria-hidden title={description} className="contents">
          <span translate="no" className="max-w-[60%] shrink-0 truncate text-[1.1em] font-bold">
            {name}
          </span>{' '}
          <span
            translate="no"
            className={`flex-1 truncate text-ink-2 ${children ? '' : 'min-w-[2.5em]'} ${SMALL_TEXT}`}
          >
            {request}
          </span>
          {suffix}
        </span>
        {hasWhy && <WhyButton request={id} className={SMALL_TEXT} />}
      </div>
      <div aria-hidden title={description} className="contents">
        {children}
      </div>
    </li>
  );
}

export const ClientCard = memo(function ClientCard(placed: PlacedClient) {
  const { client, slot, fontPx } = placed;
  const { written, returned, others, response, tone, quorum } = client;
  const room = slot.width / fontPx - CLIENT_PADDING_EM;
  const small = smallTextEm(fontPx);

  const outcome = (
    <span className={`line-clamp-2 leading-[1.1] font-semibold whitespace-normal ${SMALL_TEXT} ${TONE_COLOURS[tone]}`}>
      {response}
    </span>
  );
  const values = returned ?? others;
  const result = values && (
    <Returned
      {...{ values, tone, room, small }}
      wrapped={wrappedTextEm(fontPx)}
      isStruck={others?.areReplaced === true}
    />
  );

  if (written === undefined)
    return (
      <ClientFrame {...placed}>
        {quorum && (
          <div className={CLIENT_LINE}>
            <QuorumSlots {...{ quorum, tone }} room={room / small} />
          </div>
        )}
        <div className={CLIENT_LINE}>{result ?? outcome}</div>
      </ClientFrame>
    );

  // With one line for both, the slots matter while the put runs and the outcome afterwards.
  const hasOutcome = quorum === undefined || tone !== 'running';
  const slotsRoom = room / small - (hasOutcome ? textEm(response) + 0.5 : 0);
  const hasSlots =
    quorum !== undefined && (!hasOutcome || slotsEm(quorum.label, slotTexts(quorum, tone, slotsRoom)) <= slotsRoom);
  return (
    <ClientFrame {...placed}>
      <div className={CLIENT_LINE}>
        <ValueChip
          chip={written}
          isWrapped={textEm(written.short.text, 700) + CHIP_FRAME_EM > room}
          className="flex-1"
        />
      </div>{' '}
      <div className={CLIENT_LINE}>
        {result ?? (
          <>
            {hasSlots && <QuorumSlots {...{ quorum, tone }} room={slotsRoom} />} {hasOutcome && outcome}
          </>
        )}
      </div>
    </ClientFrame>
  );
});

/** The request and its outcome in one line, for a stage that is too low for a card. */
export function ClientLine({ client, slot, fontPx }: PlacedClient) {
  const { name, request, written, returned, response, tone } = client;
  const small = smallTextEm(fontPx);
  const room = slot.width / fontPx - CLIENT_PADDING_EM - textEm(`${name} ${request} Why?`);

  const outcome = returned ? (
    <Returned {...{ tone, room, small }} values={returned} wrapped={Number.POSITIVE_INFINITY} isStruck={false} />
  ) : (
    <>
      {written && <ValueChip chip={written} />}{' '}
      <span className={`truncate font-semibold ${SMALL_TEXT} ${TONE_COLOURS[tone]}`}>{response}</span>
    </>
  );
  return <ClientFrame {...{ client, slot, fontPx }} suffix={<> {outcome}</>} />;
}

interface ReturnedProps extends Pick<ClientAnnotation, 'tone'> {
  readonly values: IntroducedValues;
  readonly isStruck: boolean;
  /** In em. */
  readonly room: number;
  readonly small: number;
  readonly wrapped: number;
}

/** The values of a response, after the longest introduction that fits. */
function Returned({ values, isStruck, tone, room, small, wrapped }: ReturnedProps) {
  const { leadIns, shortChips } = values;
  const oneLineEm = ({ short }: Chip) => textEm(short.text);
  // The gaps between chips allow for the one after the lead-in. Without it, a single value could take a third line.
  const gap = values.chips.length === 1 ? LEAD_IN_GAP_EM : 0;
  const wrappedEm = ({ short }: Chip) => gap + wrapped * twoLinesEm(short.text);
  const fittingLeadIn = (shown: readonly Chip[], widthOf: typeof oneLineEm) => {
    const spare = room - sum(shown, widthOf) - shown.length * (CHIP_FRAME_EM + CHIP_GAP_EM) + CHIP_GAP_EM;
    return leadIns.find((text) => small * textEm(text) <= spare);
  };

  const inOneLine = fittingLeadIn(values.chips, oneLineEm);
  const inFull = inOneLine ?? fittingLeadIn(values.chips, wrappedEm);
  const chips = inFull === undefined ? shortChips : values.chips;
  const leadIn = inFull ?? fittingLeadIn(chips, oneLineEm) ?? leadIns.at(-1);
  const isWrapped = inOneLine === undefined && inFull !== undefined;

  return (
    <>
      <span className={`shrink-0 font-semibold empty:hidden ${SMALL_TEXT} ${TONE_COLOURS[tone]}`}>{leadIn}</span>
      {chips.map((chip) => (
        <span key={`${chip.colour} ${chip.short.text}`} className="contents">
          {' '}
          <ValueChip
            chip={chip}
            {...{ isStruck, isWrapped }}
            className="flex-auto"
            style={isWrapped ? { flexBasis: `${wrappedEm(chip) + CHIP_FRAME_EM}em` } : {}}
          />
        </span>
      ))}
    </>
  );
}

type Quorum = NonNullable<ClientAnnotation['quorum']>;

/** The width of the slots and their name, in units of their font size. */
const slotsEm = (label: string, texts: readonly string[]): number =>
  texts.reduce((sum, text) => sum + Math.max(1.1, textEm(text)) + 1.35, Math.max(2.6, textEm(label, 700)));

/** Returns the fullest texts that fit. If there are too many slots, one text counts the responses. */
function slotTexts({ label, needed, nodes }: Quorum, tone: ClientAnnotation['tone'], room: number): readonly string[] {
  const open = tone === 'running' ? '…' : '✕';
  const forms = [(node: string) => `${node} ✓`, (node: string) => node, () => '✓'];
  const candidates = forms.map((form) => Array.from({ length: needed }, (_, i) => (nodes[i] ? form(nodes[i]) : open)));
  return candidates.find((texts) => slotsEm(label, texts) <= room) ?? [`${nodes.length} of ${needed}`];
}

interface QuorumSlotsProps extends Pick<ClientAnnotation, 'tone'> {
  readonly quorum: Quorum;
  readonly room: number;
}

function QuorumSlots({ quorum, tone, room }: QuorumSlotsProps) {
  const { label, needed, nodes } = quorum;
  const texts = slotTexts(quorum, tone, room);

  return (
    <span
      translate="no"
      data-part="quorum-slots"
      className={`flex shrink-0 items-center gap-[0.25em] font-semibold ${SMALL_TEXT}`}
    >
      {label}
      {texts.map((text, i) => {
        const node = nodes[texts.length < needed ? needed - 1 : i];
        return (
          <span
            // biome-ignore lint/suspicious/noArrayIndexKey: a slot has no identity other than its position
            key={i}
            data-slot={node ?? ''}
            className={`min-w-[2.1em] rounded-full border px-[0.45em] py-[0.1em] text-center ${node === undefined ? `border-dashed bg-panel ${TONE_COLOURS[tone]}` : 'bg-ok-soft text-ok'}`}
          >
            {text}
          </span>
        );
      })}
    </span>
  );
}
