// Draws membership entries as coloured squares, where they are too many or too small for their counters.
import { getOrInsert } from '#base/collections.ts';
import { type NodeId, usFromMs } from '#base/ids.ts';
import { isResponsive } from '#simulator/trace/facts/faults.ts';
import { sidesOf } from '#simulator/trace/facts/partition.ts';
import type { GossipState } from '#simulator/trace/headlines/gossip-focus.ts';

/** `stopped` is any entry of a node that is down or paused. `blank` is one that a lesson hides. */
export type Tone = 'up' | 'risen' | 'restarted' | 'suspected' | 'down' | 'stopped' | 'blank';

export const SQUARE_COLOURS: Readonly<Record<Tone, string>> = {
  up: 'var(--line)',
  risen: 'var(--accent)',
  restarted: 'var(--ink-2)',
  suspected: 'var(--warn)',
  down: 'var(--bad)',
  stopped: 'transparent',
  blank: 'var(--line)',
};

/** A heartbeat has just risen for this share of a gossip interval. */
const RISEN_SHARE = 0.12;

export function toneOf({ view, at, settings }: GossipState, observer: NodeId, subject: NodeId): Tone {
  if (view.nodes.has(observer) && !isResponsive(view, observer)) return 'stopped';

  const { status = 'up', heartbeat = 0, roseAt = 0, hasRestarted } = view.membership.get(observer)?.get(subject) ?? {};
  if (status === 'up' && hasRestarted) return 'restarted';

  const hasRisen = heartbeat > 0 && at - roseAt < RISEN_SHARE * usFromMs(settings.gossipIntervalMs);
  return status === 'up' && hasRisen ? 'risen' : status;
}

/** Keeps each side's nodes together, so that a partition appears as blocks. */
export function orderedBySide({ view, nodes }: Pick<GossipState, 'view' | 'nodes'>): readonly NodeId[] {
  const sides = sidesOf(nodes, view);
  return sides.length === 0 ? nodes : sides.flat();
}

/** A larger area of full colour would outshine the network beside it. */
const MAX_VIVID_SQUARES = 64;

interface BeliefSquaresProps {
  /** Row by row. */
  readonly tones: readonly Tone[];
  readonly columns: number;
  /** The distance from one square to the next. */
  readonly pitch: number;
}

/** Has one path for each tone, because there can be 10,000 squares. Their strokes round the corners. */
export function BeliefSquares({ tones, columns, pitch }: BeliefSquaresProps) {
  const squares = new Map<Tone, string[]>();
  for (const [i, tone] of tones.entries())
    getOrInsert(squares, tone, () => []).push(`M${i % columns} ${Math.floor(i / columns)}m.25 .25h.5v.5h-.5z`);

  return (
    <g transform={`scale(${pitch})`} strokeWidth="0.34" strokeLinejoin="round">
      {[...squares].map(([tone, paths]) => (
        <path
          key={tone}
          data-tone={tone}
          opacity={tones.length > MAX_VIVID_SQUARES && (tone === 'down' || tone === 'risen') ? 0.55 : 1}
          d={paths.join('')}
          fill={SQUARE_COLOURS[tone]}
          stroke={SQUARE_COLOURS[tone]}
        />
      ))}
    </g>
  );
}
