// The hash ring: range ownership and preference lists (rules 2–6). It is a pure function of the settings and the
// membership changes, so every node computes the same ring. Each placement strategy has its own file.

import { assertUnreachable } from '#base/assert.ts';
import { utf8 } from '#base/bytes.ts';
import { groupBy } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import type { Settings } from '../settings';
import { chosenPlacement, numberAt, type TokenRange, tokenAt } from './chosen-tokens';
import { effectiveChanges, joiningNodeOf, membersAfter, type RingChange, type RingMember } from './configuration';
import { consistentHashPlacement } from './consistent-hash';
import { type Datacenters, datacentersOf, homeReplicasFirst } from './datacenters';
import { equalPartitionsPlacement } from './equal-partitions';
import { moduloPlacement } from './modulo';
import { murmur3Token } from './murmur3';
import type { Placement } from './placement';
import { distinctRacksFirst, racksOf } from './racks';
import { TokenIndex } from './token-index';
import { virtualNodesPlacement } from './virtual-nodes';

export interface Ring extends Placement {
  readonly nodes: readonly NodeId[];
  readonly capacities: ReadonlyMap<NodeId, number>;
  /** The datacenter of every current or former member. */
  readonly datacenters: Datacenters;
  /** Set if the ring has chosen numbers. Its `tokens` are still 64-bit. */
  readonly tokenRange: TokenRange | undefined;
  tokenOf(key: string): bigint;
  /** Returns a key's or a node's token as the user knows it: a number in `tokenRange`, or else the token itself. */
  displayed(token: bigint): bigint;
  /** Returns the first node in the token's preference list. */
  ownerOf(token: bigint): NodeId;
  /** Returns the token's preference list: its `n` home replicas. */
  preference(token: bigint, n: number): readonly NodeId[];
  /** Returns the arc that contains the token, as the index of the ring token that ends it. */
  arcOf(token: bigint): number;
  homeReplicasOf(arc: number, n: number): readonly NodeId[];
  /**
   * Returns the extended preference list: every node once, clockwise from the token, distinct racks first. The first N
   * are the home replicas and the rest are fallbacks (rules 4, 41).
   */
  walk(token: bigint): readonly NodeId[];
}

type RingSettings = Pick<
  Settings,
  'nodes' | 'placement' | 'tokensPerNode' | 'partitions' | 'replicasPerDc' | 'tokenRange' | 'keyTokens'
>;

const HASH_LITERAL = /^0x[0-9a-fA-F]{16}$/;
const TOKEN_CACHE_KEYS = 4096;
const NO_RACKS: ReadonlyMap<NodeId, string> = new Map();

/** The most node IDs in all cached extended preference lists: at most 32 MB, and enough for a few hundred nodes. */
const WALK_CACHE_NODES = 4_000_000;

/** A key made of `0x` and 16 hex digits is parsed as a two's complement token (rule 2). Any other key is hashed. */
export function tokenOf(key: string): bigint {
  return HASH_LITERAL.test(key) ? BigInt.asIntN(64, BigInt(key)) : murmur3Token(utf8(key));
}

/** Builds the ring that results from applying `changes` to the configured nodes. */
export function createRing(settings: RingSettings, changes: readonly RingChange[] = []): Ring {
  const members = membersAfter(settings.nodes, changes);
  const placement = placementOf(settings, members, changes);
  const { tokens, placeOf } = placement;
  const index = new TokenIndex(tokens);
  const owners = tokens.map(({ node }) => node); // a flat array for cache locality
  const arcOf = (token: bigint): number => index.firstAtOrAfter(placeOf(token));

  const nodes = members.map(({ id }) => id);
  const racks = racksOf(members);
  const walks = new Map<number, readonly NodeId[]>();
  const { replicasPerDc, tokenRange } = settings;
  const isScaled = tokenRange !== undefined && settings.placement !== 'modulo';
  const datacenters = datacentersOf([...settings.nodes, ...changes.flatMap((change) => joiningNodeOf(change) ?? [])]);

  const extendedPreferenceOfArc = (arc: number): readonly NodeId[] => {
    const known = walks.get(arc);
    if (known !== undefined) return known;
    const clockwise = distinctNodesFrom(owners, arc, nodes.length);
    const order =
      replicasPerDc === undefined
        ? distinctRacksFirst(clockwise, racks)
        : homeReplicasFirst(clockwise, replicasPerDc, datacenters, racks);
    if ((walks.size + 1) * nodes.length > WALK_CACHE_NODES) walks.clear();
    walks.set(arc, order);
    return order;
  };

  const nodesByDc = groupBy(nodes, (node) => datacenters.get(node));
  const findHomeReplicasOfArc = (arc: number, n: number): readonly NodeId[] => {
    if (replicasPerDc === undefined) return findHomeReplicas(owners, arc, nodes.length, n, racks);

    const home = Object.entries(replicasPerDc).flatMap(([dc, replicas]) => {
      const isInDc = (node: NodeId): boolean => datacenters.get(node) === dc;
      return findHomeReplicas(owners, arc, nodesByDc.get(dc)?.length ?? 0, replicas, racks, isInDc);
    });
    if (home.length !== n) return extendedPreferenceOfArc(arc).slice(0, n);

    return findHomeReplicas(owners, arc, n, n, NO_RACKS, (node) => home.includes(node)); // restores the ring order
  };

  const keyTokens = new Map<string, bigint>();
  let lists: (readonly NodeId[] | undefined)[] = [];
  let lengthOfLists = 0;
  const homeReplicasOf = (arc: number, n: number): readonly NodeId[] => {
    if (n !== lengthOfLists) {
      lists = Array.from({ length: tokens.length });
      lengthOfLists = n;
    }
    let list = lists[arc];
    if (list === undefined) {
      list = walks.get(arc)?.slice(0, n) ?? findHomeReplicasOfArc(arc, n);
      lists[arc] = list;
    }
    return list;
  };

  return {
    ...placement,
    nodes,
    capacities: new Map(members.map(({ id, capacity }) => [id, capacity])),
    datacenters,
    tokenRange,
    displayed: (token) => (isScaled ? BigInt(numberAt(tokenRange, token)) : token),
    tokenOf(key) {
      const known = keyTokens.get(key);
      if (known !== undefined) return known;
      const token = tokenOfKey(settings, key);
      if (keyTokens.size >= TOKEN_CACHE_KEYS) keyTokens.clear();
      keyTokens.set(key, token);
      return token;
    },
    arcOf,
    ownerOf: (token) => owners[arcOf(token)] as NodeId,
    homeReplicasOf,
    preference: (token, n) => homeReplicasOf(arcOf(token), n),
    walk: (token) => extendedPreferenceOfArc(arcOf(token)),
  };
}

// `modulo` divides the number itself, so that "41 mod 3" on paper gives the same node.
function tokenOfKey({ tokenRange, keyTokens = {}, placement }: RingSettings, key: string): bigint {
  if (tokenRange === undefined) return tokenOf(key);
  const number = (Object.hasOwn(keyTokens, key) ? keyTokens[key] : undefined) ?? numberAt(tokenRange, tokenOf(key));
  return placement === 'modulo' ? BigInt(number) : tokenAt(tokenRange, number);
}

function placementOf(
  { placement, nodes, tokensPerNode, partitions, tokenRange }: RingSettings,
  members: readonly RingMember[],
  changes: readonly RingChange[],
): Placement {
  if (tokenRange !== undefined && placement !== 'modulo' && members.every(({ tokens }) => tokens !== undefined))
    return chosenPlacement(members, tokenRange);
  switch (placement) {
    case 'modulo':
      return moduloPlacement(members);
    case 'consistent-hash':
      return consistentHashPlacement(members);
    case 'virtual-nodes':
      return virtualNodesPlacement(members, tokensPerNode);
    case 'equal-partitions':
      return equalPartitionsPlacement(nodes, effectiveChanges(changes), partitions);
    default:
      return assertUnreachable(placement);
  }
}

function distinctNodesFrom(owners: readonly NodeId[], start: number, nodeCount: number): NodeId[] {
  const order = new Set<NodeId>();
  for (let i = 0; i < owners.length && order.size < nodeCount; i++)
    order.add(owners[(start + i) % owners.length] as NodeId);
  return [...order];
}

// Returns the `n` home replicas without building the whole extended preference list. This must be fast, because a ring
// change calls it for every token.
function findHomeReplicas(
  owners: readonly NodeId[],
  start: number,
  nodeCount: number,
  n: number,
  racks: ReadonlyMap<NodeId, string>,
  isEligible?: (node: NodeId) => boolean,
): readonly NodeId[] {
  const first: NodeId[] = [];
  const skipped: NodeId[] = [];
  const seen = new Set<NodeId>();
  const taken = new Set<string>();
  for (let i = 0; i < owners.length && first.length < n && seen.size < nodeCount; i++) {
    const node = owners[(start + i) % owners.length] as NodeId;
    if (seen.has(node) || isEligible?.(node) === false) continue;
    seen.add(node);
    const rack = racks.get(node);
    if (rack !== undefined && taken.has(rack)) skipped.push(node);
    else first.push(node);
    if (rack !== undefined) taken.add(rack);
  }
  return [...first, ...skipped].slice(0, n);
}

/** Returns each range's share of the token space, from 0 to 1, in token order. */
export const rangeShares = ({ tokens }: Ring): readonly number[] =>
  tokens.map(({ token }, i) => {
    const previous = tokens.at(i - 1) ?? { token };
    return tokens.length === 1 ? 1 : Number(BigInt.asUintN(64, token - previous.token)) / 2 ** 64;
  });

/** Returns each node's share of the token space, from 0 to 1, including nodes that own no range. */
export function ownedShares(ring: Ring): ReadonlyMap<NodeId, number> {
  const shares = new Map<NodeId, number>(ring.nodes.map((node) => [node, 0]));
  for (const [i, share] of rangeShares(ring).entries()) {
    const node = ring.tokens[i]?.node;
    if (node !== undefined) shares.set(node, (shares.get(node) ?? 0) + share);
  }
  return shares;
}
