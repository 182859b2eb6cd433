// Paints the nodes' cards and links, and the latest round of messages between them.

import { memo, useCallback, useMemo } from 'react';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import type { HeartbeatTrail } from '#simulator/trace/facts/heartbeat-trail.ts';
import type { GossipState } from '#simulator/trace/headlines/gossip-focus.ts';
import type { Size } from '../../browser/use-size';
import { useScreen } from '../../screen/use-screen';
import { describeCuts } from '../common/cut-text';
import { useCaptionBeat } from '../common/use-subject';
import { PartitionRegions, SideLabels } from '../network/labels/partition-marks';
import { fillSideLabel, placeSideLabels } from '../network/labels/side-labels';
import { partitionSides, sideColours } from '../network/scene/partition-sides';
import { inDifferentGroups, type Side } from '../picture/geometry/node-groups';
import type { Point } from '../picture/geometry/ring-geometry';
import { Arrow, Lines, Picture, useFitted } from '../picture/picture';
import { FONT } from '../picture/picture-layout';
import { useStableValue } from '../picture/use-stable-value';
import { GossipCard } from './gossip-card';
import type { Round } from './gossip-rounds';
import { changedAt } from './gossip-rounds';
import { type GossipLayout, type LinkPath, layOutGossip, linkPath, MAX_TABLE_COLUMNS } from './network-layout';
import { RoundMessages } from './round-messages';
import type { ShownGossip } from './shown-gossip';
import { TrailArrows } from './trail-arrows';
import { useGossipGestures } from './use-gossip-gestures';

interface GossipNetworkProps {
  readonly state: ShownGossip;
  /** The node in question. */
  readonly subject: NodeId;
  readonly round: Round | undefined;
  readonly trail: HeartbeatTrail | undefined;
  /** Whether a line below the cards says who confirmed a verdict. */
  readonly hasVerdict: boolean;
  readonly hasAllBars: boolean;
  /** The picture's room, and that of the whole view. */
  readonly room: Size;
  readonly whole: Size;
}

/** In px. */
const VERDICT_HEIGHT = 22;

export function GossipNetwork(props: GossipNetworkProps) {
  const { state, subject, round, trail, hasVerdict, hasAllBars, room, whole } = props;
  const { view, nodes } = state;

  const beat = useCaptionBeat();
  const narrated = beat?.messages ?? [];
  const isRoundNarrated = round?.flights.some(({ id }) => narrated.includes(id));
  const actor = (isRoundNarrated ? undefined : beat?.nodes[0]) ?? round?.sender;

  // While a learner cuts links, the cards keep their places, and every link has room for its button.
  const isCutting = useScreen(({ guide }) => guide?.isCutting);
  const groups = useStableValue({ nodes, sides: isCutting ? [] : partitionSides(nodes, view) });
  const cut = useStableValue([...view.links.cut.keys()]); // the live view's map changes in place
  const layOut = useCallback((within: Size) => layOutGossip(groups.nodes, groups.sides, within), [groups]);
  const fitted = useFitted({ ...room, height: room.height - (hasVerdict ? VERDICT_HEIGHT : 0) }, layOut, whole);
  const { layout } = fitted;
  const { handlers, canCut, aimedAt, overlays } = useGossipGestures(fitted, groups.nodes, cut);
  const scrolls = layout.height * fitted.scale > room.height + 1; // a finger must then scroll, and not cut
  const cuts = describeCuts(
    view,
    groups.sides.map((side) => side.nodes),
  );
  const summary = [`Heartbeat tables of ${countOf(nodes.length, 'node')}.`, ...cuts];

  return (
    <div data-part="matrix network" className="flex min-w-0 grow flex-col">
      <Picture
        fitted={fitted}
        role="group"
        aria-label={summary.join(' ')}
        className={`select-none ${canCut ? 'cursor-crosshair' : ''} ${canCut && !scrolls ? 'touch-pinch-zoom' : ''}`}
        {...handlers}
      >
        <Links layout={layout} scale={fitted.scale} cut={cut} aimedAt={aimedAt} {...groups} />
        {[...layout.cards].map(([node, box]) => (
          <GossipCard
            key={node}
            {...{ node, box, state, subject, trail, hasAllBars }}
            changed={changedAt(node, round, view)}
            isActing={node === actor}
          />
        ))}
        {round !== undefined && (
          <RoundMessages
            {...{ round, state, subject }}
            fitted={fitted}
            isNarrated={beat?.subject?.view === 'gossip'}
            isBrief={!hasAllBars}
          />
        )}
        {trail !== undefined && <TrailArrows {...{ trail, layout }} />}
        {overlays}
      </Picture>
      {hasVerdict && (
        <p data-part="legend" className="min-h-5 text-center text-xs font-semibold text-bad @2xl:text-sm">
          {describeVerdict(state)}
        </p>
      )}
    </div>
  );
}

/** Says who confirmed an open verdict, about `only` if that is given. */
export function describeVerdict({ view }: GossipState, only?: NodeId): string | undefined {
  const found = view.suspicions.suspicions.find(
    ({ subject, verdict, ended }) => verdict && !verdict.from && !ended && subject === (only ?? subject),
  );
  if (found === undefined || found.confirmed.length === 0) return undefined;

  const { believer, subject, confirmed } = found;
  return `${believer} marked ${subject} down after ${joinWithAnd(confirmed.map(({ by }) => by))} confirmed its silence.`;
}

/** Explains why a low heartbeat can replace a high one, while some node still has the count from before a restart. */
export function describeRestart({ view }: GossipState, subject: NodeId): string | undefined {
  const own = view.membership.get(subject)?.get(subject);
  const isCountingAgain = [...view.membership.values()].some((table) => {
    const entry = table.get(subject);
    return own && entry && entry.incarnation < own.incarnation && entry.heartbeat > own.heartbeat;
  });
  if (!isCountingAgain) return undefined;

  return `${subject} has restarted and counts from 1 again. Its higher incarnation number marks these heartbeats as newer.`;
}

interface LinksProps {
  readonly layout: GossipLayout;
  readonly scale: number;
  readonly nodes: readonly NodeId[];
  readonly sides: readonly Side[];
  /** Directions, such as `n1>n2`. */
  readonly cut: readonly string[];
  /** The links that the pointer is about to cut or heal, such as `n1-n2`. */
  readonly aimedAt: readonly string[];
}

/** The distance in px between a link and the arrow for each of its directions. */
const LANE_OFFSET = 11;
const LANE_SHARES = [0, 0.2, 0.4, 0.6, 0.8, 1];

const crossAt = ({ x, y }: Point) => <path d={`M${x - 7} ${y - 7}l14 14m0 -14l-14 14`} strokeWidth="3" />;

/** Draws a link that is cut one way as two arrows side by side. `path` runs in the direction that is open. */
function oneWayArrows({ at, length }: LinkPath) {
  const beside = (share: number, offset: number): Point => ({
    x: at(share).x + (offset * (at(1).y - at(0).y)) / length,
    y: at(share).y - (offset * (at(1).x - at(0).x)) / length,
  });
  return (
    <>
      <Arrow points={LANE_SHARES.map((share) => beside(share, LANE_OFFSET))} colour="var(--ok)" />
      <Arrow
        points={LANE_SHARES.map((share) => beside(1 - share, -LANE_OFFSET))}
        colour="var(--bad)"
        strokeDasharray="3 6"
      />
      {crossAt(beside(0.6, -LANE_OFFSET))}
    </>
  );
}

/** In a larger cluster, only the cut links are drawn. The gap between two sides stands for all links across it. */
const Links = memo(function Links({ layout, scale, nodes, sides, cut, aimedAt }: LinksProps) {
  const { partition, cards } = layout;
  const isNamed = useScreen(({ hidden }) => !hidden.includes('side-name'));
  const places = useMemo(
    () => (partition ? placeSideLabels(partition, cards, { fontPx: FONT.large, scale, hasAvailability: false }) : []),
    [partition, cards, scale],
  );

  const link = (a: NodeId, b: NodeId) => {
    const forth = cut.includes(`${a}>${b}`);
    const back = cut.includes(`${b}>${a}`);
    const isCut = forth || back;
    const isMarked = isCut && !(forth && back && inDifferentGroups(sides, a, b));
    const [from, to] = forth && !back ? [b, a] : [a, b];
    const isAimedAt = aimedAt.includes(`${a}-${b}`);
    const path = isMarked || isAimedAt || nodes.length <= MAX_TABLE_COLUMNS ? linkPath(layout, from, to) : undefined;
    if (path === undefined) return null;

    const side = isCut ? undefined : sides.find((each) => each.nodes.includes(a));
    return (
      <g
        key={`${a} ${b}`}
        data-cut={isCut ? `${a}-${b}` : undefined}
        stroke={side ? sideColours(side).ink : `var(--${isMarked ? 'bad' : 'line-strong'})`}
      >
        {forth === back ? (
          <path
            d={path.d}
            data-toggle-link={`${a}-${b}`}
            strokeWidth={isMarked ? 2 : 1}
            strokeDasharray={isCut ? '3 6' : undefined}
            opacity={isMarked ? 1 : 0.6}
          />
        ) : (
          <g data-open-direction={`${from}>${to}`}>{oneWayArrows(path)}</g>
        )}
        {/* The cross avoids the middle, where diagonal links meet. */}
        {isMarked && forth === back && crossAt(path.at(0.4))}
        {isAimedAt && <path d={path.d} stroke="var(--accent)" strokeWidth="8" opacity="0.3" />}
      </g>
    );
  };

  return (
    <Lines size={layout}>
      {partition && <PartitionRegions partition={partition} />}
      {nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => link(a, b)))}
      <SideLabels labels={places.flatMap((place) => fillSideLabel(place, undefined, isNamed))} />
    </Lines>
  );
});
