// One entry of a node's membership table, as the cards and the tables draw it.

import { memo } from 'react';
import { type NodeId, usFromMs } from '#base/ids.ts';
import type { GossipState } from '#simulator/trace/headlines/gossip-focus.ts';
import type { MemberStatusView } from '#simulator/trace/views/views.ts';
import type { Tone } from './belief-squares';
import { CELL_SHAPES, type CellState, describeMembership, membershipCellState } from './membership-text';
import type { ShownGossip } from './shown-gossip';

const TONES: Readonly<Record<CellState, string>> = {
  own: 'font-bold',
  unknown: 'bg-raised',
  up: 'bg-raised',
  suspected: 'bg-warn-soft font-bold text-warn',
  down: 'bg-bad-soft font-bold text-bad',
};

/** The sign that tells an entry apart without its colour. */
export function toneShape(tone: Tone | CellState): string | undefined {
  if (tone === 'restarted') return '↻';
  return tone === 'down' || tone === 'suspected' ? CELL_SHAPES[tone] : undefined;
}

/** The time since the counter last rose, as a percentage of the suspicion timeout. */
export const silencePercent = ({ at, settings }: GossipState, { roseAt }: MemberStatusView): number =>
  Math.round(Math.min(100, (100 * (at - roseAt)) / usFromMs(settings.suspectAfterMs)));

/** Only an entry with details changes as time passes. */
export function entryOf(state: ShownGossip, observer: NodeId, subject: NodeId, hasDetails: boolean) {
  const { view, at } = state;
  const belief = view.membership.get(observer)?.get(subject);
  const believerState = view.nodes.get(observer)?.state ?? 'dead';
  const cell = { believer: observer, subject, belief, believerState, at };
  const kind = membershipCellState(cell);

  const hasSilence = hasDetails && state.hasSilence;
  const hasBar = hasSilence && kind === 'up' && believerState === 'live';
  return {
    ...{ observer, subject, kind, heartbeat: belief?.heartbeat },
    isBlank: state.isBlank(observer, subject),
    description: hasSilence ? describeMembership(cell) : undefined,
    percent: hasBar && belief ? silencePercent(state, belief) : undefined,
  };
}

interface EntryProps extends ReturnType<typeof entryOf> {
  /** The small texts before and after the counter. */
  readonly name?: string | undefined;
  readonly note?: string | undefined;
  /** Whether it is about the node in question. Those entries, and each node's own, are tab stops. */
  readonly isInQuestion: boolean;
  /** Whether the drawn round of gossip changed it. */
  readonly isChanged: boolean;
  /** Whether it has the followed heartbeat, or a later one. */
  readonly isFilled?: boolean;
  readonly isFaded?: boolean;
  /** A table of all nodes also marks the entries of a node that has stopped, and those about one that has restarted. */
  readonly tone?: Tone;
  /** Whether it is only a part of a picture, and no button. */
  readonly isInert?: boolean;
  readonly className: string;
}

const BUTTON = 'cursor-pointer hover:border-accent hover:shadow-[0_0_0_0.12em_var(--accent)]';
const CARD_COUNTER = { short: 'text-[1.1em]', long: 'max-w-full truncate text-xs' };

/** An ancestor handles its clicks. */
export const MembershipEntry = memo(function MembershipEntry(props: EntryProps) {
  const { observer, subject, kind, tone, heartbeat, description, percent, name, note, isInQuestion, isChanged } = props;
  if (props.isBlank) return <span className={`block ${props.className}`} />;

  const isDoubted = kind === 'suspected' || kind === 'down';
  const part = isDoubted ? kind : 'heartbeat';
  let look = TONES[kind];
  if (props.isFilled && !isDoubted) look = 'border-accent! bg-accent font-bold text-accent-ink';
  else if (props.isFaded && !isDoubted) look = 'text-xs text-ink-2';
  else if (isChanged && kind === 'up') look = 'bg-accent-soft font-bold text-accent';
  else if (tone === 'stopped' && !isDoubted) look = 'border-dashed border-line-strong!';
  else if (tone === 'restarted') look = 'bg-raised font-bold';
  const shape = (name ?? note) === undefined && toneShape(tone === 'restarted' ? tone : kind);

  const facts = [
    heartbeat ? `heartbeat ${heartbeat}` : 'no heartbeat',
    isDoubted && kind,
    note !== kind && note,
    isChanged && kind === 'up' && 'just arrived',
    props.isFilled && 'followed',
  ];

  const Cell = props.isInert ? 'span' : 'button';
  const control = !props.isInert && {
    type: 'button' as const,
    title: description ?? subject,
    'aria-label': `${subject} in ${observer}’s table: ${facts.filter(Boolean).join(', ')}`,
    tabIndex: isInQuestion || observer === subject ? 0 : -1,
    'data-observer': observer,
    'data-subject': subject,
  };

  return (
    <Cell
      {...control}
      data-tone={tone}
      data-state={kind}
      data-filled={props.isFilled ? '' : undefined}
      data-changed={isChanged ? '' : undefined}
      data-part={observer === subject ? part : `${part} of:${subject} by:${observer}`}
      className={`relative flex min-h-0! min-w-0! items-center rounded-md border-[0.09em] leading-tight tabular-nums ${control ? BUTTON : ''} ${props.className} ${look} ${isInQuestion ? 'border-current' : 'border-transparent'}`}
    >
      {name !== undefined && (
        <span translate="no" className="max-w-full truncate text-xs">
          {name}
        </span>
      )}
      <span
        translate="no"
        className={name === undefined ? '' : CARD_COUNTER[(heartbeat ?? 0) > 999 ? 'long' : 'short']}
      >
        {shape && `${shape} `}
        {heartbeat || '–'}
      </span>
      {note !== undefined && (
        <span className="max-w-full truncate text-[0.85em] leading-tight font-normal">{note}</span>
      )}
      {percent !== undefined && (
        <span data-part="silence" className="absolute inset-x-1 bottom-[4%] h-[min(0.25rem,9%)] rounded-full bg-line">
          <span className="block h-full rounded-full bg-ink-2" style={{ width: `${percent}%` }} />
        </span>
      )}
    </Cell>
  );
});
