// A node's card in the Gossip view: its membership table, and how long the node in question has been silent.

import { type NodeId, usFromMs } from '#base/ids.ts';
import { type HeartbeatTrail, hasReached } from '#simulator/trace/facts/heartbeat-trail.ts';
import { type Focus, type GossipState, lastSuspicion } from '#simulator/trace/headlines/gossip-focus.ts';
import { ageText } from '#simulator/trace/headlines/gossip-headline.ts';
import type { MemberStatusView } from '#simulator/trace/views/views.ts';
import { durationText } from '../../format/numbers';
import { isIsolated, isResponsive } from '../../selectors/node-conditions';
import type { Box } from '../picture/geometry/label-placement';
import { NodeBox } from '../picture/node-box';
import { inBox } from '../picture/picture';
import { estimateWidth, FONT } from '../picture/picture-layout';
import { entryOf, MembershipEntry, silencePercent } from './membership-entry';
import { LARGE_CELL_WIDTH, MAX_TABLE_COLUMNS } from './network-layout';
import type { ShownGossip } from './shown-gossip';
import { arrivalTexts } from './trail-text';

interface GossipCardProps {
  readonly node: NodeId;
  readonly state: ShownGossip;
  readonly box: Box;
  /** The node in question. */
  readonly subject: NodeId;
  /** The entries that the drawn round changed. */
  readonly changed: ReadonlySet<NodeId>;
  readonly trail: HeartbeatTrail | undefined;
  readonly isActing: boolean;
  /** Whether every entry shows its silence, and not only the subject's. */
  readonly hasAllBars: boolean;
}

/** Cards glide when a partition regroups them, as in the Overview. */
const GLIDE = 'ease-in-out contain-layout motion-safe:transition-[top,left] motion-safe:duration-700';
/** A narrower card leaves out the suspicion timeout and the confirmations. */
const ROOMY_WIDTH = 215;
/** A narrower card does not say how its node came to a verdict. */
const VERDICT_WIDTH = 180;
/** In a narrower card, only the entry shows a verdict, and the silence does not name the node in question. */
const NARROW_WIDTH = 150;

/** The room that a card's padding and the gap after its name take from its note. */
const NOTE_MARGIN = 30;

const BARS = { up: 'bg-ink-2/35', suspected: 'bg-warn/30', down: 'bg-bad/25' };

export function GossipCard({ node, state, box, subject, changed, trail, isActing, hasAllBars }: GossipCardProps) {
  const { view, nodes } = state;
  const own = view.nodes.get(node);
  const entries = view.membership.get(node);
  const frame = { node, 'data-node': node, style: inBox(box), tabIndex: -1, className: `cursor-pointer ${GLIDE}` };

  if (own !== undefined && own.state !== 'live') {
    const heartbeat = entries?.get(node)?.heartbeat;
    return (
      <NodeBox {...frame} look="down" note={<b className="text-bad">down</b>}>
        <p className="my-auto pb-4 text-center font-bold whitespace-normal">
          {!state.isBlank(node, node) && (heartbeat ? `heartbeat stopped at ${heartbeat}` : 'no heartbeat')}
        </p>
      </NodeBox>
    );
  }

  const columns = nodes.length > MAX_TABLE_COLUMNS ? [subject] : nodes;
  const shape = columns.length === 1 ? 'h-6.5 justify-between px-2' : 'h-13.5 flex-col justify-center';
  const belief = node === subject ? undefined : entries?.get(subject);
  const condition = own?.paused ? 'paused' : isIsolated(view, node) ? 'isolated' : undefined;
  const verdict = belief && verdictText(state, { subject, observer: node }, belief, box.width);
  const isReached = trail !== undefined && hasReached(trail, node);
  const noteWidth = box.width - NOTE_MARGIN - estimateWidth(node, FONT.large);
  const arrival = trail && arrivalTexts(trail, node).find((text) => estimateWidth(text, FONT.small) <= noteWidth);
  const note = arrival ?? verdict;

  // Once the node in question has failed or is doubted, its entry stands out from the rest of the table.
  const isSpotlit =
    !hasAllBars && columns.length > 1 && (!isResponsive(view, subject) || (belief?.status ?? 'up') !== 'up');

  return (
    <NodeBox
      {...frame}
      look={isActing ? 'acting' : 'plain'}
      note={
        condition ? (
          <b className="text-warn">{condition}</b>
        ) : (
          note && (
            <b title={note} className={`block truncate font-semibold ${isReached ? 'text-accent' : 'text-ink'}`}>
              {note}
            </b>
          )
        )
      }
    >
      <div
        data-table={node}
        className={`flex gap-0.5 ${box.width / columns.length < LARGE_CELL_WIDTH + 4 ? 'text-xs' : ''}`}
      >
        {columns.map((peer) => (
          <MembershipEntry
            key={peer}
            {...entryOf(state, node, peer, hasAllBars && columns.length > 1)}
            name={peer}
            isInQuestion={peer === subject}
            isChanged={changed.has(peer)}
            isFilled={isReached && peer === subject}
            isFaded={isSpotlit && peer !== subject}
            className={`${isSpotlit && peer === subject ? 'flex-2 text-[1.2em]' : 'flex-1'} ${shape}`}
          />
        ))}
      </div>
      {state.hasSilence && belief !== undefined && (belief.heartbeat > 0 || belief.status !== 'up') && (
        <Silence {...{ state, subject, belief }} width={box.width} />
      )}
    </NodeBox>
  );
}

interface SilenceProps extends Pick<GossipCardProps, 'state' | 'subject'> {
  readonly belief: MemberStatusView;
  readonly width: number;
}

/** A bar that fills until the silence becomes a suspicion. */
function Silence({ state, subject, belief, width }: SilenceProps) {
  const isRoomy = width > ROOMY_WIDTH;
  const { status, roseAt, heartbeat } = belief;
  // A node checks for silence only when it gossips, so it may notice a little after the timeout.
  const isWithinLimit = status === 'up' && state.at - roseAt < usFromMs(state.settings.suspectAfterMs);
  const limit = isWithinLimit && isRoomy ? ` of ${durationText(state.settings.suspectAfterMs)}` : '';
  // A verdict can be the first that a node hears of the subject. The entry is then younger than the silence.
  const isUnheard = status === 'down' && heartbeat === 0;
  const age = ageText(state.at - roseAt);
  const text = isUnheard ? `${subject} never heard` : `${subject} silent for ${age}${limit}`;
  const brief = isUnheard ? 'never heard' : `silent ${age}`;
  const percent = isUnheard ? 100 : silencePercent(state, belief);

  return (
    <div data-part="silence" className="relative my-auto h-5.5 overflow-hidden rounded-md bg-raised">
      <div className={`absolute h-full forced-color-adjust-none ${BARS[status]}`} style={{ width: `${percent}%` }} />
      <p
        title={text}
        className={`relative truncate text-center leading-5.5 tabular-nums ${isRoomy ? 'text-sm' : 'text-xs'}`}
      >
        {width < NARROW_WIDTH ? brief : text}
      </p>
    </div>
  );
}

function verdictText(
  state: GossipState,
  focus: Focus,
  { status, confirmers, needed }: MemberStatusView,
  width: number,
) {
  const { subject } = focus;
  if (status === 'up' || width < NARROW_WIDTH) return undefined;
  if (status === 'suspected') {
    const isCounted = confirmers.length > 0 && width > ROOMY_WIDTH;
    return `suspects ${subject}${isCounted ? `: ${confirmers.length} of ${needed} confirm` : ''}`;
  }

  if (width < VERDICT_WIDTH) return `${subject} is down`;
  const isLearned = lastSuspicion(state, focus)?.verdict?.from !== undefined;
  return isLearned ? `heard ${subject} is down` : `marked ${subject} down`;
}
