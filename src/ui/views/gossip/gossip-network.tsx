// Draws a small cluster as nodes with their membership tables, and the latest round of messages between them.

import { memo, useMemo } from 'react';
import { type NodeId, usFromMs } from '../../../base/ids';
import { joinWithAnd } from '../../../base/text/format-list';
import { type Sides, sidesOf } from '../../../trace/facts/partition';
import type { MemberStatusView } from '../../../trace/views/views';
import { useSize } from '../../browser/use-size';
import { useActions, useLab, useViewSelector } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { durationText } from '../../format/numbers';
import { truncateMiddle } from '../../format/truncate';
import { isIsolated } from '../../selectors/node-conditions';
import { useAllows, useHiddenParts, useShows } from '../../session/use-screen';
import { useStoryStore } from '../../state/story-store';
import { useTheme } from '../common/use-theme';
import { useStableValue } from '../ring/scene/use-stable-value';
import type { GossipState } from './gossip-focus';
import { type Counter, counterBefore, type Flight, recentRounds, roundToShow } from './gossip-rounds';
import { type CellState, describeMembership, membershipCellState } from './membership-text';
import { layOutNetwork, linkPath, minNetworkHeight, type NetworkLayout, TABLE_ROW } from './network-layout';
import { isLost, partOf, RoundMessages } from './round-messages';

/** `index` is the number of trace events before the playhead. */
export function GossipNetwork({ state, index }: { readonly state: GossipState; readonly index: number }) {
  const { trace } = useLab();
  const { scale } = useTheme();
  const [frame, size] = useSize<HTMLDivElement>();
  const { view, nodes, settings } = state;

  const followsBeat = useShows('current-beat');
  const beat = useStoryStore(({ current }) => (followsBeat ? current : undefined));
  const narrated = beat?.messages ?? [];
  const rounds = useMemo(() => recentRounds(trace, index), [trace, index]);
  const round = roundToShow(rounds, narrated);

  const groups = useStableValue({ nodes, sides: sidesOf(nodes, view) });
  const layout = useMemo(
    () => (size !== undefined && size.width > 0 ? layOutNetwork(groups.nodes, groups.sides, size, scale) : undefined),
    [groups, size, scale],
  );

  const changesAt = (observer: NodeId) => {
    const changes = new Map<NodeId, Counter | undefined>();
    for (const { to, end, changed } of round?.flights ?? [])
      for (const [node, counter] of to === observer ? changed : []) {
        const entry = view.membership.get(observer)?.get(node);
        // A later message may have changed the entry again.
        if (counter === (entry?.status === 'down' ? 'down' : entry?.heartbeat))
          changes.set(node, counterBefore(trace, end?.index ?? 0, observer, node));
      }
    return changes;
  };

  const hidden = useHiddenParts();
  const hasMessages = round !== undefined && !hidden.includes(partOf(round));

  // The headline normally says who confirmed, which the tables no longer show once a node is marked down.
  const verdict = hidden.includes('headline') ? describeVerdict(state) : undefined;
  const actor =
    round?.flights.some(({ id }) => narrated.includes(id)) || beat === undefined ? round?.sender : undefined;
  return (
    <>
      <div ref={frame} className="relative grow" style={{ minHeight: minNetworkHeight(nodes.length) * scale }}>
        {layout !== undefined && (
          <svg
            role="img"
            aria-label={describeTables(state)}
            {...size}
            viewBox={`0 0 ${layout.width} ${layout.height}`}
            fontSize="12"
            fill="var(--ink)"
            className="absolute inset-0 tabular-nums"
          >
            {layout.gaps.length > 0 && <Partition layout={layout} />}
            <Links
              state={state}
              layout={layout}
              sides={groups.sides}
              lost={hasMessages ? round.flights.filter(isLost) : []}
            />
            {nodes.map((node) => (
              <NodeWithTable
                key={node}
                {...{ node, state, layout }}
                changes={changesAt(node)}
                isActing={node === (actor ?? beat?.nodes[0])}
              />
            ))}
            {round !== undefined && (
              <g pointerEvents="none">
                <RoundMessages {...{ round, state, layout }} isNarrated={beat?.onlyIn === 'gossip'} />
              </g>
            )}
          </svg>
        )}
      </div>
      <p data-part="legend" className="text-xs text-ink-2 in-[.lesson-stage]:@2xl:text-sm">
        {verdict === undefined ? (
          `A bar is the time since that heartbeat counter last rose. It is full after ${durationText(settings.suspectAfterMs)}. At its next turn, the node then suspects its peer.`
        ) : (
          <b className="font-semibold text-bad">{verdict}</b>
        )}
      </p>
    </>
  );
}

function describeVerdict({ view }: GossipState): string | undefined {
  const found = view.suspicions.suspicions.find(({ verdict, ended }) => verdict && !verdict.from && !ended);
  if (found === undefined || found.confirmed.length === 0) return undefined;

  const { believer, subject, confirmed } = found;
  return `${believer} marked ${subject} down after ${joinWithAnd(confirmed.map(({ by }) => by))} confirmed its silence.`;
}

function describeTables({ view, nodes }: GossipState): string {
  const tables = nodes.map((node) => {
    if (view.nodes.get(node)?.state !== 'live') return `${node} is down`;
    const entries = [...(view.membership.get(node) ?? [])].map(
      ([peer, { heartbeat, status }]) => `${peer} ${heartbeat}${status === 'up' ? '' : ` ${status}`}`,
    );
    return `${node} has ${entries.join(', ') || 'no counters yet'}`;
  });
  return `Heartbeat tables: ${tables.join('; ')}.`;
}

/** Shades the sides of a partition, and leaves a gap with a dashed line between them. */
function Partition({ layout: { width, height, gaps } }: { readonly layout: NetworkLayout }) {
  const d = gaps.map(({ a, b }) => `M${a.x} ${a.y}L${b.x} ${b.y}`).join('');
  return (
    <g data-gap="">
      <rect width={width} height={height} rx="10" fill="var(--group)" />
      <path d={d} stroke="var(--stage)" strokeWidth="12" strokeLinecap="square" />
      <path d={d} stroke="var(--bad)" strokeWidth="2" strokeDasharray="7 5" />
    </g>
  );
}

interface LinksProps {
  readonly state: GossipState;
  readonly layout: NetworkLayout;
  readonly sides: Sides;
  /** The label of a lost message takes the place of its link's label. */
  readonly lost: readonly Flight[];
}

function Links({ state: { view, nodes }, layout, sides, lost }: LinksProps) {
  const { cutLink, healLink } = useActions();
  const isLive = useViewSelector(({ live }) => live);
  const canAct = useCanAct();
  const canCut = useAllows('cut') && canAct && isLive;

  // Links cross, so a label is left out where an earlier one already is.
  const labels: { readonly x: number; readonly y: number; readonly reach: number }[] = [];
  return nodes.flatMap((a, i) =>
    nodes.slice(i + 1).map((b) => {
      const path = linkPath(layout, a, b);
      const forth = view.links.cut.has(`${a}>${b}`);
      const back = view.links.cut.has(`${b}>${a}`);
      const isCut = forth || back;
      // The gap already shows that the links across it are cut.
      const isMarked = isCut && !(forth && back && sides.some((side) => side.includes(a) !== side.includes(b)));
      const colour = isMarked ? 'bad' : sides.length > 0 ? 'line-strong' : 'line';

      const mark = path?.at(forth === back ? 0.5 : forth ? 0.25 : 0.75);
      const text = forth === back ? 'cut' : forth ? `${a}→${b} cut` : `${b}→${a} cut`;
      const reach = 4 * text.length;
      const hasLostMessage = lost.some(({ from, to }) => [a, b].includes(from) && [a, b].includes(to));
      const hasLabel =
        isMarked &&
        !(forth && back && hasLostMessage) &&
        mark !== undefined &&
        !labels.some((other) => Math.abs(other.x - mark.x) < other.reach + reach && Math.abs(other.y - mark.y) < 16);
      if (hasLabel) labels.push({ ...mark, reach });
      return (
        <g key={`${a} ${b}`} data-cut={isCut ? `${a}-${b}` : undefined} stroke={`var(--${colour})`}>
          <path d={path?.d} fill="none" strokeDasharray={isCut ? '3 5' : undefined} className={GLIDE} />
          {hasLabel && (
            <text {...mark} dy="0.35em" textAnchor="middle" fill="var(--bad)" {...HALO} fontSize="12">
              {text}
            </text>
          )}
          {canCut && (
            // biome-ignore lint/a11y/noStaticElementInteractions: the ring's node list cuts links by keyboard
            <path
              d={path?.d}
              data-toggle-link={`${a}-${b}`}
              fill="none"
              stroke="transparent"
              strokeWidth={LINK_TARGET_WIDTH}
              className="cursor-pointer hover:stroke-accent/20"
              onClick={() => void (isCut ? healLink(a, b) : cutLink(a, b))}
            >
              <title>{`Click to ${isCut ? 'heal' : 'cut'} the link between ${a} and ${b}`}</title>
            </path>
          )}
        </g>
      );
    }),
  );
}

/** Nodes glide when a partition regroups them, as in the main picture. */
const GLIDE = 'ease-in-out motion-safe:transition-[transform,d] motion-safe:duration-700';
const HALO = { stroke: 'var(--stage)', strokeWidth: 8, strokeLinejoin: 'round', paintOrder: 'stroke' } as const;
const LINK_TARGET_WIDTH = 18;
const CHARACTER_WIDTH = 7.2;

interface NodeWithTableProps {
  readonly node: NodeId;
  readonly state: GossipState;
  readonly layout: NetworkLayout;
  /** The entries that the drawn round changed, with their previous counters. */
  readonly changes: ReadonlyMap<NodeId, Counter | undefined>;
  readonly isActing: boolean;
}

function NodeWithTable({ node, state, layout, changes, isActing }: NodeWithTableProps) {
  const { view, at, nodes, settings } = state;
  const { radius, table } = layout;
  const place = layout.places.get(node);
  if (place === undefined) return null;

  const own = view.nodes.get(node);
  const isDown = own !== undefined && own.state !== 'live';
  const entries = view.membership.get(node);
  const condition = isDown ? 'down' : own?.paused ? 'paused' : isIsolated(view, node) ? 'isolated' : undefined;
  const tone = isDown ? 'bad' : condition === undefined ? (isActing ? 'accent' : undefined) : 'warn';
  const colour = `var(--${tone ?? 'ink'})`;
  const fill = tone === undefined ? 'var(--panel)' : `var(--${tone}-soft)`;
  const isLarge = radius >= 31;
  const hasConditionInside = condition !== undefined && isLarge;
  const nameLength = Math.min(table.width > 150 ? 6 : 3, Math.max(...nodes.map(({ length }) => length)));

  return (
    <>
      <g
        data-node={node}
        data-part={`node:${node}`}
        transform={`translate(${place.x} ${place.y})`}
        textAnchor="middle"
        className={GLIDE}
      >
        <title>{node}</title>
        <circle
          r={radius}
          fill={fill}
          stroke={colour}
          strokeWidth={isActing ? 2.5 : 1.5}
          strokeDasharray={isDown ? '4 3' : undefined}
        />
        <text y={hasConditionInside ? -1 : 4.5} fontSize={isLarge ? 16 : 14} fontWeight="650" fill={colour}>
          {truncateMiddle(node, Math.floor(radius / 4.5))}
        </text>
        <text y={isLarge ? 14 : radius + 13} fill={colour} {...(!isLarge && HALO)}>
          {condition}
        </text>
      </g>
      {!isDown && (
        <g data-table={node} transform={`translate(${place.table.x} ${place.table.y})`} className={GLIDE}>
          <rect {...table} rx="6" fill="var(--panel)" stroke="var(--line-strong)" />
          {nodes.map((subject, row) => {
            const belief = entries?.get(subject);
            const cell = { believer: node, subject, belief };
            const silence = belief === undefined ? 0 : (at - belief.roseAt) / usFromMs(settings.suspectAfterMs);
            return (
              <g key={subject} transform={`translate(0 ${4 + row * TABLE_ROW})`}>
                <title>{describeMembership({ ...cell, believerState: 'live', at })}</title>
                <Entry
                  {...{ subject, belief, nameLength }}
                  observer={node}
                  kind={membershipCellState(cell)}
                  width={table.width}
                  percent={Math.round(100 * Math.max(0, Math.min(1, silence)))}
                  isChanged={changes.has(subject)}
                  before={changes.get(subject)}
                />
              </g>
            );
          })}
        </g>
      )}
    </>
  );
}

interface EntryProps {
  readonly observer: NodeId;
  readonly subject: NodeId;
  readonly belief: MemberStatusView | undefined;
  readonly kind: CellState;
  readonly width: number;
  readonly nameLength: number;
  /** The time since the counter last rose, as a percentage of the suspicion timeout. */
  readonly percent: number;
  readonly isChanged: boolean;
  readonly before: Counter | undefined;
}

const Entry = memo(function Entry(props: EntryProps) {
  const { observer, subject, belief, kind, width, nameLength, percent, isChanged, before } = props;
  const tone = kind === 'down' ? 'bad' : kind === 'suspected' ? 'warn' : isChanged ? 'ok' : undefined;
  const colour = `var(--${tone ?? 'ink'})`;
  const left = (width > 150 ? 20 : 11) + nameLength * CHARACTER_WIDTH;
  const barWidth = Math.round(width * (width > 150 ? 0.42 : 0.28));
  const barLeft = width - 6 - barWidth;
  const counter = String(belief?.heartbeat || '–');
  const step = `${before}→${counter}`;
  const hasStep = kind === 'up' && typeof before === 'number' && left + step.length * CHARACTER_WIDTH <= barLeft + 4;
  const part = kind === 'suspected' || kind === 'down' ? kind : 'heartbeat';
  return (
    <g
      data-observer={observer}
      data-subject={subject}
      data-state={kind}
      data-changed={isChanged ? '' : undefined}
      data-part={kind === 'own' ? part : `${part} of:${subject} by:${observer}`}
    >
      <rect x="2" width={width - 4} height={TABLE_ROW - 1} rx="4" fill={`var(--${tone ? `${tone}-soft` : 'panel'})`} />
      <text x="6" y="13" fontWeight="650" fill={colour}>
        {truncateMiddle(subject, nameLength)}
      </text>
      <text x={left} y="13" fontWeight={isChanged ? 700 : 400} fill={colour}>
        {hasStep ? step : counter}
      </text>
      {kind === 'up' ? (
        <g data-part="silence" transform={`translate(${barLeft} 5.5)`}>
          <rect width={barWidth} height="6" rx="3" fill="var(--line)" />
          <rect width={(barWidth * percent) / 100} height="6" rx="3" fill={`var(--${percent < 50 ? 'ok' : 'warn'})`} />
        </g>
      ) : (
        <text x={width - 6} y="13" fontSize="12" textAnchor="end" fill={tone === undefined ? 'var(--ink-2)' : colour}>
          {statusText(kind, belief, width > 150)}
        </text>
      )}
    </g>
  );
});

function statusText(kind: CellState, belief: MemberStatusView | undefined, isWide: boolean): string {
  if (kind === 'down') return isWide ? 'marked down' : 'down';
  if (kind !== 'suspected') return kind === 'own' ? 'own' : 'no news';
  const count = belief?.confirmers.length ?? 0;
  if (count === 0) return isWide ? 'suspected' : 'suspect';
  return `${isWide ? 'confirmed ' : ''}${count} of ${belief?.needed}`;
}
