// The words for tokens, and for a node's place in a preference list.
import type { Ring } from '#simulator/lab/settings/ring-queries.ts';
import type { Settings } from '#simulator/trace/events/event.ts';

/** What each placement calls a token. */
export const TOKEN_NOUNS: Readonly<Record<Settings['placement'], string>> = {
  'virtual-nodes': 'virtual node',
  'consistent-hash': 'token',
  'equal-partitions': 'partition',
  modulo: 'slot',
};

export const ordinal = (rank: number): string => `${rank}${['st', 'nd', 'rd'][rank - 1] ?? 'th'}`;

/** Returns a token's chosen number, or its abbreviation if the ring has none. */
export const tokenLabel = (ring: Pick<Ring, 'tokenRange' | 'displayed'>, token: bigint): string =>
  ring.tokenRange === undefined ? shortToken(token) : String(ring.displayed(token)).replace('-', '−');

/** Abbreviates a token in hex. The sign is kept, so that the values increase clockwise from the top of the ring. */
export function shortToken(token: bigint): string {
  const hex = (token < 0n ? -token : token).toString(16).padStart(16, '0');
  return `${token < 0n ? '−' : ''}0x${hex.slice(0, 4)}…${hex.slice(-2)}`;
}
