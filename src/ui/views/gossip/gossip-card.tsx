// A node's card in the Gossip view: its membership table, and how long the node in question has been silent.

import type { NodeId } from '../../../base/ids';
import { type GossipState, lastSuspicion } from '../../../trace/headlines/gossip-focus';
import { ageText } from '../../../trace/headlines/gossip-headline';
import type { MemberStatusView } from '../../../trace/views/views';
import { durationText } from '../../format/numbers';
import { isIsolated } from '../../selectors/node-conditions';
import { useHiddenParts } from '../../session/use-screen';
import { NodeBox } from '../picture/node-box';
import { inBox } from '../picture/picture';
import type { Box } from '../ring/geometry/label-placement';
import { entryOf, MembershipEntry, silencePercent } from './membership-entry';
import { LARGE_CELL_WIDTH, MAX_TABLE_COLUMNS } from './network-layout';

interface GossipCardProps {
  readonly node: NodeId;
  readonly state: GossipState;
  readonly box: Box;
  /** The node in question. */
  readonly subject: NodeId;
  /** The entries that the drawn round changed. */
  readonly changed: ReadonlySet<NodeId>;
  readonly isActing: boolean;
  /** Whether every entry shows its silence, and not only the subject's. */
  readonly hasAllBars: boolean;
}

/** Cards glide when a partition regroups them, as in the Ring view. */
const GLIDE = 'ease-in-out contain-layout motion-safe:transition-[top,left] motion-safe:duration-700';
/** A narrower card leaves out the suspicion timeout and the confirmations. */
const ROOMY_WIDTH = 215;

const STATUS_LOOKS = {
  up: { text: '', bar: 'bg-ink-2/35' },
  suspected: { text: 'font-semibold text-warn', bar: 'bg-warn font-semibold text-panel' },
  down: { text: 'font-semibold text-bad', bar: 'bg-bad font-semibold text-panel' },
};

export function GossipCard({ node, state, box, subject, changed, isActing, hasAllBars }: GossipCardProps) {
  const { view, nodes } = state;
  const hasSilence = !useHiddenParts().includes('silence');
  const own = view.nodes.get(node);
  const entries = view.membership.get(node);
  const frame = { node, 'data-node': node, style: inBox(box), className: GLIDE };

  if (own !== undefined && own.state !== 'live') {
    const heartbeat = entries?.get(node)?.heartbeat;
    return (
      <NodeBox {...frame} look="down" note={<b className="text-bad">down</b>}>
        <p className="my-auto pb-4 text-center font-bold whitespace-normal">
          {heartbeat ? `heartbeat stopped at ${heartbeat}` : 'no heartbeat'}
        </p>
      </NodeBox>
    );
  }

  const columns = nodes.length > MAX_TABLE_COLUMNS ? [subject] : nodes;
  const shape = columns.length === 1 ? 'h-6.5 justify-between px-2' : 'h-13.5 flex-col justify-center';
  const belief = node === subject ? undefined : entries?.get(subject);
  const condition = own?.paused ? 'paused' : isIsolated(view, node) ? 'isolated' : undefined;
  const isLearned = lastSuspicion(state, { subject, observer: node })?.verdict?.from !== undefined;
  const isRoomy = box.width > ROOMY_WIDTH;
  const verdict = belief && <Verdict {...{ subject, belief, isLearned, isRoomy }} />;

  return (
    <NodeBox
      {...frame}
      look={isActing ? 'acting' : 'plain'}
      note={condition ? <b className="text-warn">{condition}</b> : verdict}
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
            isInQuestion={peer === subject && hasSilence}
            isChanged={changed.has(peer)}
            className={`flex-1 ${shape}`}
          />
        ))}
      </div>
      {belief !== undefined && <Silence {...{ state, subject, belief, isRoomy }} />}
    </NodeBox>
  );
}

interface BeliefProps {
  readonly subject: NodeId;
  readonly belief: MemberStatusView;
  readonly isRoomy: boolean;
}

/** A bar that fills until the silence becomes a suspicion. */
function Silence({ state, subject, belief, isRoomy }: BeliefProps & { readonly state: GossipState }) {
  const { status, roseAt } = belief;
  const limit = status === 'up' && isRoomy ? ` of ${durationText(state.settings.suspectAfterMs)}` : '';
  const text = `${subject} silent for ${ageText(state.at - roseAt)}${limit}`;

  return (
    <div
      data-part="silence"
      className={`relative my-auto h-5.5 overflow-hidden rounded-md ${status === 'up' ? 'bg-raised' : STATUS_LOOKS[status].bar}`}
    >
      {status === 'up' && (
        <div
          className={`absolute h-full forced-color-adjust-none ${STATUS_LOOKS.up.bar}`}
          style={{ width: `${silencePercent(state, belief)}%` }}
        />
      )}
      <p title={text} className="relative truncate text-center text-xs leading-5.5 tabular-nums">
        {text}
      </p>
    </div>
  );
}

/** `isLearned` is set if gossip brought the news, and not the node's own suspicion. */
function Verdict({ subject, belief, isRoomy, isLearned }: BeliefProps & { readonly isLearned: boolean }) {
  const { status, confirmers, needed } = belief;
  if (status === 'up') return null;

  const confirmed = confirmers.length === 0 || !isRoomy ? '' : `: ${confirmers.length} of ${needed} confirm`;
  const verdict = isLearned ? `heard ${subject} is down` : `marked ${subject} down`;
  const text = status === 'down' ? verdict : `suspects ${subject}${confirmed}`;
  return (
    <span title={text} className={`block truncate ${STATUS_LOOKS[status].text}`}>
      {text}
    </span>
  );
}
