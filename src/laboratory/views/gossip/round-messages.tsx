// Draws one round's messages. They travel with the frame clock, and then rest on their links until the next round.

import { useEffect, useRef } from 'react';
import type { MessageId, NodeId } from '#base/ids.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import type { GossipState } from '#simulator/trace/headlines/gossip-focus.ts';
import { frameClock, useFrame } from '../../browser/frame-clock';
import { useLab, useViewSelector } from '../../context/lab-context';
import { boxAround, centreOf, insetBox, labelPlacer } from '../picture/geometry/label-placement';
import { Arrow, inBox, Lines } from '../picture/picture';
import { estimateWidth, type Fitted, FONT } from '../picture/picture-layout';
import { type Counter, countersOf, type Flight, partOf, type Round, suspectsOf } from './gossip-rounds';
import { type GossipLayout, type LinkPath, linkPath, MAX_TABLE_COLUMNS } from './network-layout';

interface RoundMessagesProps {
  readonly round: Round;
  readonly state: GossipState;
  /** The node in question. */
  readonly subject: NodeId;
  readonly fitted: Fitted<GossipLayout>;
  /** The caption describes a sample of gossip. */
  readonly isNarrated: boolean;
  /** Whether a table that marks the subject down is reduced to that news. */
  readonly isBrief: boolean;
}

/** A label starts at this share of its link. */
const START = 0.1;
const PILL_HEIGHT = 26;
const TABLE_HEIGHT = 46;
const TABLE_NAME_WIDTH = 50;
/** A flight shorter than this in wall time is not animated. */
const MIN_ANIMATED_US = 100_000;

export function RoundMessages({ round, state, subject, fitted, isNarrated, isBrief }: RoundMessagesProps) {
  const { layout, scale } = fitted;
  const { trace } = useLab();
  const { flights } = round;
  // A response replaces the request on its link. Of several messages on one link, only the last is drawn.
  const byLink = new Map(flights.map((flight) => [flight.from === round.sender ? flight.to : flight.from, flight]));
  const links = [...byLink.values()].flatMap((flight) => {
    const path = linkPath(layout, flight.from, flight.to);
    // A message that arrived before its link was cut would seem to cross the cut.
    const predatesCut = flight.end?.how === 'delivered' && state.view.links.cut.has(`${flight.from}>${flight.to}`);
    return path === undefined || predatesCut ? [] : { flight, path };
  });
  const canArrive = ({ from, to }: Flight) =>
    state.view.nodes.get(to)?.state === 'live' && !state.view.links.cut.has(`${from}>${to}`);
  // All messages of a round carry the same table, so only one shows it: the first that can arrive, which the caption
  // also follows, or else the one on the longest link.
  const reachable = links.filter(({ flight }) => canArrive(flight));
  const preferred = isNarrated ? reachable : reachable.toSorted((a, b) => b.path.length - a.path.length);
  const followed = (preferred[0] ?? links[0])?.flight;
  const suspects = round.kind === 'confirmation' ? suspectsOf(state, round) : [];
  const counters = [...countersOf(trace, state, round)].filter(
    ([node]) => state.nodes.length <= MAX_TABLE_COLUMNS || node === subject,
  );
  const isNews = isBrief && counters.some(([node, counter]) => node === subject && counter === 'down');
  const drawn = withLabels(links, layout, (flight) => {
    if (round.kind === 'confirmation') return confirmationText(flight, suspects);
    if (isLost(flight)) return 'lost';
    if (isNews) return `${truncateMiddle(subject, 8)} is down`;
    return flight === followed ? counters : undefined;
  });

  const labels = useRef(new Map<MessageId, HTMLElement>());
  const pace = useViewSelector(({ live }, status) => (live && status.transport === 'playing' ? status.pace : 0));
  const draw = (at: number): number => {
    let next = Number.POSITIVE_INFINITY;
    for (const { flight, path, box } of drawn) {
      const { id, sentAt, due, end } = flight;
      const isAnimated = !frameClock.reducedMotion.matches && due - sentAt >= MIN_ANIMATED_US * pace;
      const elapsed = Math.max(0, Math.min(1, (at - sentAt) / Math.max(1, (end?.at ?? due) - sentAt)));
      const isMoving = isAnimated && at < (end?.at ?? due);
      const label = labels.current.get(id);
      if (box === undefined || label === undefined) continue;

      const start = path.at(START);
      const left = isMoving ? (1 - elapsed) * scale : 0;
      const { x, y } = centreOf(box);
      label.style.translate = left === 0 ? '' : `${left * (start.x - x)}px ${left * (start.y - y)}px`;
      if (isMoving) next = Math.min(next, Math.max(at, sentAt));
    }
    return next;
  };
  useFrame(draw);
  useEffect(() => void draw(frameClock.now()));

  return (
    <div data-part={partOf(round)} className="pointer-events-none absolute inset-0">
      <Lines size={layout}>
        {drawn.map(({ flight, path }) =>
          isLost(flight) ? (
            <path key={flight.id} d={path.d} stroke="var(--bad)" strokeOpacity="0.5" strokeDasharray="4 7" />
          ) : (
            <Arrow
              key={flight.id}
              d={path.d}
              points={[path.at(0.97), path.at(1)]}
              colour={`var(--${toneOf(flight)})`}
            />
          ),
        )}
      </Lines>
      {drawn.map(({ flight, content, isNamed, box }) => {
        if (box === undefined) return null;

        const tone = isLost(flight) ? 'bad' : toneOf(flight);
        const text =
          typeof content === 'string'
            ? content
            : content.map(([node, counter]) => `${node} ${counter === 'down' ? 'is' : 'at'} ${counter}`).join(', ');
        return (
          <div
            key={flight.id}
            role="img"
            aria-label={`Message from ${flight.from} to ${flight.to}: ${text}`}
            data-message={flight.type}
            data-link={`${flight.from}>${flight.to}`}
            style={{ ...inBox(box), color: `var(--${tone})`, background: `var(--${tone}-soft)` }}
            className="flex items-center justify-evenly rounded-[0.9em] border-[0.12em] border-current text-xs font-semibold"
            ref={(element) => {
              if (element !== null) labels.current.set(flight.id, element);
              return () => void labels.current.delete(flight.id);
            }}
          >
            {isNamed && typeof content !== 'string' && 'gossip'}
            {typeof content === 'string' ? content : <CarriedTable counters={content} />}
          </div>
        );
      })}
    </div>
  );
}

type Counters = readonly (readonly [NodeId, Counter])[];

/** The shares of its link at which a label may rest, and how far beside the link. */
const RESTS = [0, -30, 30, -60, 60].flatMap((shift) =>
  [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2].map((share) => ({ share, shift })),
);

/** Gives each message's label a box that covers no card and no other label. The table chooses first, then short links. */
function withLabels(
  links: readonly { readonly flight: Flight; readonly path: LinkPath }[],
  layout: GossipLayout,
  contentOf: (flight: Flight) => string | Counters | undefined,
) {
  const place = labelPlacer(
    { ...layout, x: 0, y: 0 },
    [...layout.cards.values()].map((box) => insetBox(box, -3, -3)),
  );
  const columnWidth = ([node, counter]: Counters[number]) =>
    8 + Math.max(estimateWidth(truncateMiddle(node, 4), FONT.small), estimateWidth(`${counter}`, 16));

  const labelOn = (path: LinkPath, content: string | Counters, isNamed = false) => {
    const isText = typeof content === 'string';
    const width = isText
      ? 16 + estimateWidth(content, FONT.small)
      : content.reduce((sum, each) => sum + columnWidth(each), isNamed ? 16 + TABLE_NAME_WIDTH : 16);
    const boxes = RESTS.map(({ share, shift }) => {
      const { x, y } = path.at(share);
      return boxAround({ x, y: y + shift }, width, isText ? PILL_HEIGHT : TABLE_HEIGHT);
    });
    return { content, isNamed, box: content.length === 0 ? undefined : place(boxes) };
  };

  // With many nodes, one label stands for all messages that say the same.
  const hasOneOfEach = layout.cards.size > MAX_TABLE_COLUMNS;
  const written = new Set<string>();

  return links
    .map((link) => ({ ...link, content: contentOf(link.flight) }))
    .sort(
      (a, b) => Number(Array.isArray(b.content)) - Number(Array.isArray(a.content)) || a.path.length - b.path.length,
    )
    .map(({ flight, path, content }) => {
      if (typeof content === 'string' && written.has(content)) return { flight, path, ...labelOn(path, '') };

      // A table that lacks room gives up its name, and then its counters.
      let label = labelOn(path, content ?? '', true);
      for (const smaller of Array.isArray(content) ? [content, 'gossip'] : [])
        if (label.box === undefined) label = labelOn(path, smaller);
      if (hasOneOfEach && typeof content === 'string' && label.box !== undefined) written.add(content);
      return { flight, path, ...label };
    });
}

const isLost = ({ end }: Flight): boolean => end !== undefined && end.how !== 'delivered';

type Tone = 'accent' | 'ok' | 'warn';

const toneOf = ({ type, confirms }: Flight): Tone => (type === 'Gossip' ? 'accent' : confirms ? 'ok' : 'warn');

function confirmationText(flight: Flight, suspects: readonly NodeId[]): string {
  const { type, to, confirms } = flight;
  if (isLost(flight)) return 'no reply';
  if (type === 'AnswerSuspicion') return confirms === undefined ? 'reply' : confirms ? 'confirms' : 'cannot confirm';
  if (suspects.includes(to)) return 'are you up?';
  const [only] = suspects;
  return only === undefined || suspects.length > 1
    ? `${suspects.length || 'peers'} silent?`
    : `${truncateMiddle(only, 8)} silent?`;
}

/** The sender's table, one column for each node. */
function CarriedTable({ counters }: { readonly counters: Counters }) {
  return counters.map(([node, counter]) => (
    <span
      key={node}
      data-counter={node}
      className={`text-center leading-[1.15] ${counter === 'down' ? 'text-bad' : ''}`}
    >
      <span translate="no" className="block font-normal">
        {truncateMiddle(node, 4)}
      </span>
      <b className="text-sm">{counter}</b>
    </span>
  ));
}
