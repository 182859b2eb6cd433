// Draws one round's messages. They travel with the frame clock, and then rest on their links until the next round.
import { useEffect, useMemo, useRef } from 'react';
import type { MessageId, NodeId } from '../../../base/ids';
import { frameClock, useFrame } from '../../browser/frame-clock';
import { useLab, useViewSelector } from '../../context/lab-context';
import { truncateMiddle } from '../../format/truncate';
import { boxAround, countCollisions } from '../ring/geometry/label-placement';
import { textWidth } from '../ring/geometry/text-fit';
import type { GossipState } from './gossip-focus';
import { type Counter, countersOf, type Flight, type Round, suspectsOf } from './gossip-rounds';
import { type LinkPath, linkPath, type NetworkLayout, type Point } from './network-layout';

interface RoundMessagesProps {
  readonly round: Round;
  readonly state: GossipState;
  readonly layout: NetworkLayout;
  /** The caption describes a sample of gossip. */
  readonly isNarrated: boolean;
}

/** A label starts this far from its sender, in px. */
const START_DISTANCE = 36;
/** Questions leave one node together, and would cover each other if they all started there. In px. */
const MAX_QUESTION_TRAVEL = 60;
/** A flight shorter than this in wall time is not animated. */
const MIN_ANIMATED_US = 100_000;

export function RoundMessages({ round, state, layout, isNarrated }: RoundMessagesProps) {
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
  const textOf = (flight: Flight) => (round.kind === 'gossip' ? 'lost' : confirmationText(flight, suspects));
  const drawn = withRestingPlaces(links, layout, (flight) =>
    flight === followed && !isLost(flight) && round.kind === 'gossip' ? undefined : textOf(flight),
  );

  const labels = useRef(new Map<MessageId, SVGGElement>());
  const pace = useViewSelector(({ live }, status) => (live && status.transport === 'playing' ? status.pace : 0));
  const reducedMotion = useMemo(() => matchMedia('(prefers-reduced-motion: reduce)'), []);
  const draw = (at: number): number => {
    let next = Number.POSITIVE_INFINITY;
    for (const { flight, path, rest } of drawn) {
      const { id, sentAt, due, end } = flight;
      const isAnimated = !reducedMotion.matches && due - sentAt >= MIN_ANIMATED_US * pace;
      const elapsed = Math.max(0, Math.min(1, (at - sentAt) / Math.max(1, (end?.at ?? due) - sentAt)));
      const isMoving = isAnimated && at < (end?.at ?? due);
      const maxTravel = round.kind === 'confirmation' ? MAX_QUESTION_TRAVEL / path.length : 1;
      const start = Math.max(Math.min(rest, START_DISTANCE / path.length), rest - maxTravel);
      const { x, y } = path.at(isMoving ? start + elapsed * (rest - start) : rest);
      const label = labels.current.get(id);
      const transform = `translate(${x.toFixed(1)} ${y.toFixed(1)})`;
      if (label?.getAttribute('transform') !== transform) label?.setAttribute('transform', transform);
      if (isMoving) next = Math.min(next, Math.max(at, sentAt));
    }
    return next;
  };
  useFrame(draw);
  useEffect(() => void draw(frameClock.now()));

  return (
    <g data-part={partOf(round)} textAnchor="middle" fontWeight="600">
      {drawn.map(({ flight, path }) => {
        const tip = path.at(1);
        const before = path.at(0.97);
        const degrees = (Math.atan2(tip.y - before.y, tip.x - before.x) * 180) / Math.PI;
        const colour = `var(--${isLost(flight) ? 'line-strong' : toneOf(flight)})`;
        const isFaint = round.kind === 'gossip' && flight !== followed;
        return (
          <g key={flight.id} opacity={isFaint ? 0.45 : 1}>
            <path
              d={path.d}
              fill="none"
              stroke={colour}
              strokeWidth={isFaint ? 1.5 : 2.5}
              strokeDasharray={isLost(flight) ? '4 5' : undefined}
            />
            {!isLost(flight) && (
              <path d="M2 0L-9 -5.5V5.5Z" transform={`translate(${tip.x} ${tip.y}) rotate(${degrees})`} fill={colour} />
            )}
          </g>
        );
      })}
      {drawn
        .toSorted((a, b) => Number(a.flight === followed) - Number(b.flight === followed))
        .map(({ flight, path }) => (
          <g
            key={flight.id}
            data-message={flight.type}
            data-link={`${flight.from}>${flight.to}`}
            ref={(element) => {
              if (element !== null) labels.current.set(flight.id, element);
              return () => void labels.current.delete(flight.id);
            }}
          >
            {isLost(flight) ? (
              <Pill text={textOf(flight)} tone="bad" />
            ) : round.kind === 'confirmation' ? (
              <Pill text={textOf(flight)} tone={toneOf(flight)} />
            ) : flight === followed ? (
              <CounterCard counters={countersOf(trace, state, round)} {...{ layout, path }} changed={flight.changed} />
            ) : (
              flight.end === undefined && <circle r="4" fill="var(--accent)" />
            )}
          </g>
        ))}
    </g>
  );
}

interface Link {
  readonly flight: Flight;
  readonly path: LinkPath;
}

/**
 * Adds the share of its link at which each label stops: the first that does not cover an earlier label and, if
 * possible, no node or table. Short links choose first. `textOf` returns undefined for the card of counters.
 */
function withRestingPlaces(
  links: readonly Link[],
  { places, table, radius, gaps }: NetworkLayout,
  textOf: (flight: Flight) => string | undefined,
) {
  const taken: (Point & { readonly width: number })[] = [];
  const boxes = [...places.values()].flatMap((place) => [
    boxAround(place, 2 * radius, 2 * radius),
    { ...place.table, ...table },
  ]);

  return links
    .toSorted((a, b) => a.path.length - b.path.length)
    .map((link) => {
      const { flight, path } = link;
      const text = textOf(flight);
      const farthest = Math.max(0.5, 1 - (text === undefined ? 80 : 52) / path.length);
      const isDropped = isLost(flight) && flight.end?.how !== 'dead';
      // Responses converge on one node, so they stop halfway.
      const preferred = isDropped
        ? (shareAtGap(path, gaps) ?? 0.3)
        : flight.type === 'AnswerSuspicion'
          ? 0.5
          : farthest;
      if (text === undefined) return { ...link, rest: preferred };
      const width = textWidth(text, 600) + 16;
      const isFree = ({ x, y }: Point) =>
        taken.every((other) => Math.abs(other.y - y) > 21 || Math.abs(other.x - x) > (width + other.width) / 2);
      const isClear = (at: Point) => countCollisions(boxAround(at, width, 20), { boxes, band: undefined }) === 0;

      const free = [preferred, 0.4, 0.5, 0.6, 0.3, 0.7, 0.2].filter((share) => isFree(path.at(share)));
      const rest = free.find((share) => isClear(path.at(share))) ?? free[0] ?? preferred;
      taken.push({ ...path.at(rest), width });
      return { ...link, rest };
    });
}

const GAP_SAMPLES = 40;

/** Returns the share of the link at which it first meets a partition's gap, if it does. */
function shareAtGap(path: LinkPath, gaps: NetworkLayout['gaps']): number | undefined {
  const step = path.length / GAP_SAMPLES;
  const isBetween = (value: number, a: number, b: number) =>
    value > Math.min(a, b) - step && value < Math.max(a, b) + step;
  const isOnGap = ({ x, y }: Point) => gaps.some(({ a, b }) => isBetween(x, a.x, b.x) && isBetween(y, a.y, b.y));

  return Array.from({ length: GAP_SAMPLES }, (_, i) => i / GAP_SAMPLES).find((share) => isOnGap(path.at(share)));
}

/** The name by which a lesson highlights or hides the round's messages. */
export const partOf = ({ kind }: Round) => (kind === 'gossip' ? 'exchange' : 'confirmation');

export const isLost = ({ end }: Flight): boolean => end !== undefined && end.how !== 'delivered';

type Tone = 'accent' | 'ok' | 'warn' | 'bad';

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

function Pill({ text, tone }: { readonly text: string; readonly tone: Tone }) {
  const width = textWidth(text, 600) + 14;
  return (
    <>
      <rect
        x={-width / 2}
        y="-10"
        width={width}
        height="20"
        rx="10"
        fill={`var(--${tone}-soft)`}
        stroke={`var(--${tone})`}
      />
      <text y="4" fill={`var(--${tone})`}>
        {text}
      </text>
    </>
  );
}

interface CounterCardProps {
  readonly counters: ReadonlyMap<NodeId, Counter>;
  readonly changed: ReadonlyMap<NodeId, Counter>;
  readonly layout: NetworkLayout;
  readonly path: LinkPath;
}

/** The sender's table, one column for each node. After arrival, the counters that were news are marked. */
function CounterCard({ counters, changed, layout, path }: CounterCardProps) {
  const columns = [...counters].map(([node, counter]) => {
    const name = truncateMiddle(node, 4);
    return { node, name, counter, width: Math.max(textWidth(name), textWidth(String(counter), 700)) + 8 };
  });
  const total = columns.reduce((sum, { width }) => sum + width, 0);
  // A card that is wider than its link would cover both nodes, so it moves off the link, towards the centre.
  const shift = total + 8 > path.length ? (layout.radius + 22) * (path.at(0).y > layout.height / 2 ? -1 : 1) : 0;
  return (
    <g transform={`translate(0 ${path.at(0).y === path.at(1).y ? shift : 0})`}>
      <rect x={-total / 2 - 4} y="-19" width={total + 8} height="38" rx="7" fill="var(--accent)" />
      {columns.map(({ node, name, counter, width }, i) => {
        const x = columns.slice(0, i).reduce((sum, column) => sum + column.width, (width - total) / 2);
        const tone = counter === 'down' ? 'bad' : changed.has(node) ? 'ok' : undefined;
        return (
          <g key={node} data-counter={node} fill={`var(--${tone ?? 'accent-ink'})`}>
            {tone && (
              <rect x={x - width / 2 + 1} y="-16" width={width - 2} height="32" rx="4" fill={`var(--${tone}-soft)`} />
            )}
            <text x={x} y="-4" fontSize="12" fontWeight="500">
              {name}
            </text>
            <text x={x} y="11.5" fontWeight="700">
              {counter}
            </text>
          </g>
        );
      })}
    </g>
  );
}
