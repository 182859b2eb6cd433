// A node's card in the Gossip view: its membership table, and how long the node in question has been silent.

import { memo } from 'react';
import { type NodeId, usFromMs } from '../../../base/ids';
import type { GossipState } from '../../../trace/headlines/gossip-focus';
import { ageText } from '../../../trace/headlines/gossip-headline';
import type { MemberStatusView } from '../../../trace/views/views';
import { durationText } from '../../format/numbers';
import { isIsolated } from '../../selectors/node-conditions';
import { useHiddenParts } from '../../session/use-screen';
import { useUiStore } from '../../state/ui-store';
import { NodeBox } from '../picture/node-box';
import { inBox } from '../picture/picture';
import type { Box } from '../ring/geometry/label-placement';
import { type CellState, describeMembership, membershipCellState } from './membership-text';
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

export function GossipCard({ node, state, box, subject, changed, isActing, hasAllBars }: GossipCardProps) {
  const { view, at, nodes, settings } = state;
  const hasSilence = !useHiddenParts().includes('silence');
  const own = view.nodes.get(node);
  const entries = view.membership.get(node);
  const frame = { node, 'data-node': node, style: inBox(box), className: GLIDE };

  if (own !== undefined && own.state !== 'live') {
    const heartbeat = entries?.get(node)?.heartbeat;
    return (
      <NodeBox {...frame} look="down" note={<b className="text-bad">down</b>}>
        <p className="my-auto pb-4 text-center font-bold">
          {heartbeat ? `last heartbeat ${heartbeat}` : 'no heartbeat'}
        </p>
      </NodeBox>
    );
  }

  const percentOf = (belief: MemberStatusView | undefined) =>
    belief === undefined
      ? 0
      : Math.round(Math.min(100, (100 * (at - belief.roseAt)) / usFromMs(settings.suspectAfterMs)));
  const columns = nodes.length > MAX_TABLE_COLUMNS ? [subject] : nodes;
  const belief = node === subject ? undefined : entries?.get(subject);
  const condition = own?.paused ? 'paused' : isIsolated(view, node) ? 'isolated' : undefined;

  return (
    <NodeBox
      {...frame}
      look={isActing ? 'acting' : 'plain'}
      note={condition ? <b className="text-warn">{condition}</b> : <Verdict subject={subject} belief={belief} />}
    >
      <div
        data-table={node}
        className={`flex gap-0.5 ${box.width / columns.length < LARGE_CELL_WIDTH + 4 ? 'text-xs' : ''}`}
      >
        {columns.map((peer) => {
          const cell = { believer: node, subject: peer, belief: entries?.get(peer) };
          const kind = membershipCellState(cell);
          return (
            <Entry
              key={peer}
              {...{ kind, peer }}
              observer={node}
              heartbeat={cell.belief?.heartbeat}
              title={hasAllBars ? describeMembership({ ...cell, believerState: 'live', at }) : undefined}
              percent={hasAllBars && kind === 'up' ? percentOf(cell.belief) : undefined}
              isSubject={peer === subject && hasSilence}
              isChanged={changed.has(peer)}
              isAlone={columns.length === 1}
            />
          );
        })}
      </div>
      {belief !== undefined && (
        <div
          data-part="silence"
          className={`my-auto flex items-center gap-2 px-0.5 text-xs ${TONES[belief.status].text}`}
        >
          <span className="h-3 min-w-6 flex-1 overflow-hidden rounded-full bg-line">
            <span className={`block h-full ${TONES[belief.status].bar}`} style={{ width: `${percentOf(belief)}%` }} />
          </span>
          <span className="tabular-nums">
            {box.width > 240 && `${subject} `}silent {ageText(at - belief.roseAt)}
            {belief.status === 'up' && box.width > 200 && ` of ${durationText(settings.suspectAfterMs)}`}
          </span>
        </div>
      )}
    </NodeBox>
  );
}

const TONES: Readonly<Record<CellState, { cell: string; text: string; bar: string }>> = {
  own: { cell: 'font-bold', text: '', bar: '' },
  unknown: { cell: 'bg-raised', text: '', bar: '' },
  up: { cell: 'bg-raised', text: 'text-ink-2', bar: 'bg-ink-2 forced-color-adjust-none' },
  suspected: { cell: 'bg-warn-soft font-bold text-warn', text: 'font-semibold text-warn', bar: 'bg-warn' },
  down: { cell: 'bg-bad-soft font-bold text-bad', text: 'font-semibold text-bad', bar: 'bg-bad' },
};

function Verdict({ subject, belief }: { readonly subject: NodeId; readonly belief: MemberStatusView | undefined }) {
  if (belief === undefined || belief.status === 'up') return null;

  const { status, confirmers, needed } = belief;
  const confirmed = confirmers.length === 0 ? '' : `: ${confirmers.length} of ${needed} confirm`;
  const text = status === 'down' ? `marked ${subject} down` : `suspects ${subject}${confirmed}`;
  return (
    <span title={text} className={TONES[status].text}>
      {text}
    </span>
  );
}

interface EntryProps {
  readonly observer: NodeId;
  readonly peer: NodeId;
  readonly kind: CellState;
  readonly heartbeat: number | undefined;
  readonly title: string | undefined;
  /** The time since the counter last rose, as a percentage of the suspicion timeout. */
  readonly percent: number | undefined;
  readonly isSubject: boolean;
  readonly isChanged: boolean;
  readonly isAlone: boolean;
}

const Entry = memo(function Entry(props: EntryProps) {
  const { observer, peer, kind, heartbeat, title, percent, isSubject, isChanged, isAlone } = props;
  const part = kind === 'suspected' || kind === 'down' ? kind : 'heartbeat';
  const look = isChanged && kind === 'up' ? 'bg-ok-soft font-bold text-ok' : TONES[kind].cell;

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the node picker below the picture does the same
    // biome-ignore lint/a11y/useKeyWithClickEvents: as above
    <div
      title={title ?? peer}
      data-observer={observer}
      data-subject={peer}
      data-state={kind}
      data-changed={isChanged ? '' : undefined}
      data-part={kind === 'own' ? part : `${part} of:${peer} by:${observer}`}
      className={`relative flex min-w-0 flex-1 cursor-pointer items-center rounded-md border-[0.09em] tabular-nums ${isAlone ? 'h-8 justify-between px-2' : 'h-14 flex-col justify-center'} ${look} ${isSubject ? 'border-current' : 'border-transparent'}`}
      onClick={() => useUiStore.getState().select({ selectedNode: peer })}
    >
      <span className="max-w-full truncate text-xs">{peer}</span>
      <span className={(heartbeat ?? 0) > 999 ? 'max-w-full truncate text-xs' : 'text-[1.1em]'}>
        {heartbeat || '–'}
      </span>
      {percent !== undefined && (
        <span
          data-part="silence"
          className="absolute bottom-0 left-0 h-1 rounded-full bg-ink-2"
          style={{ width: `${percent}%` }}
        />
      )}
    </div>
  );
});
