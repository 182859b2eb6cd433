// The colours and the sign that say whether two hashes are equal.
import type { NodeState } from './merkle-scene';

/** The signs are paths, because the bundled fonts lack ≠. */
const EQUALS = 'M-4 -2h8M-4 2h8';
const QUESTION = 'M-2.6 -2.6a2.6 2.6 0 1 1 3.8 2.3Q0 .4 0 1.8M0 4.9v.1';

export const LOOKS: Readonly<Record<NodeState, { colour: string; soft: string; sign: string }>> = {
  differs: { colour: 'var(--warn)', soft: 'var(--warn-soft)', sign: `${EQUALS}M2.5 -5.5l-5 11` },
  matches: { colour: 'var(--ok)', soft: 'var(--ok-soft)', sign: EQUALS },
  unvisited: { colour: 'var(--ink-2)', soft: 'var(--panel)', sign: EQUALS },
  pending: { colour: 'var(--accent)', soft: 'var(--panel)', sign: QUESTION },
};

export function Sign({ state }: { readonly state: NodeState }) {
  return (
    <svg aria-hidden="true" viewBox="-6 -6 12 12" className="size-[0.95em] shrink-0 overflow-visible">
      <path d={LOOKS[state].sign} fill="none" stroke="currentColor" strokeWidth="1.7" strokeLinecap="round" />
    </svg>
  );
}
