// Microbenchmarks of hot paths, each compared with an equivalent npm package in the same run.

import { sha256 } from '@noble/hashes/sha2.js';
import { IMT } from '@zk-kit/imt';
import HashRing from 'hashring';
import { compare as compareTheirs } from 'vectorclock';
import { hexOf, utf8 } from '#base/bytes.ts';
import { MerkleIndex } from '#store/protocol/repair/merkle-index.ts';
import { rangesOf } from '#store/protocol/ring/ranges.ts';
import { createRing, tokenOf } from '#store/protocol/ring/ring.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { type Clock, compareClocks } from '#store/protocol/versions/clock.ts';
import { cpuSeconds, median } from '../variants';

export interface HotPath {
  readonly name: string;
  /** The size of the data structure. */
  readonly n: number;
  /** The median CPU time of one call, in ns. */
  readonly ours: number;
  readonly theirs: number;
  readonly packageName: string;
}

const ROUNDS = 5;
const KEYS = 50_000; // larger than either implementation's cache

/** Interleaves the two implementations so that machine noise affects both equally. */
function compareSpeeds(calls: number, ours: (call: number) => void, theirs: (call: number) => void) {
  const nanosecondsPerCall = (work: (call: number) => void): number => {
    const started = cpuSeconds();
    for (let call = 0; call < calls; call++) work(call);
    return ((cpuSeconds() - started) * 1e9) / calls;
  };
  const rounds = Array.from({ length: ROUNDS }, () => [nanosecondsPerCall(ours), nanosecondsPerCall(theirs)] as const);
  return { ours: median(rounds.map(([one]) => one)), theirs: median(rounds.map(([, other]) => other)) };
}

/** Holds results so that the JIT cannot eliminate the work. */
let sink: unknown;

/** Measures token owner lookup. Key hashing is excluded for both implementations. */
export function benchRingLookup(nodes: number, tokensPerNode = 16): HotPath {
  const ring = createRing(settingsFrom({ nodes, tokensPerNode, n: Math.min(3, nodes) }));
  const names = Object.fromEntries(ring.nodes.map((node) => [node, { vnodes: tokensPerNode }]));
  const hashRing = new HashRing(names, 'md5', { replicas: 1, 'vnode count': tokensPerNode });
  const keys = Array.from({ length: KEYS }, (_, i) => `cart:${i}`);
  const tokens = keys.map(tokenOf);
  const values = keys.map((key) => hashRing.hashValue(key));
  const times = compareSpeeds(
    KEYS,
    (call) => {
      sink = ring.ownerOf(tokens[call] as bigint);
    },
    (call) => {
      sink = hashRing.find(values[call] as number);
    },
  );
  return { name: 'owner of a token', n: ring.tokens.length, ...times, packageName: 'hashring' };
}

export function benchClockComparison(pairs: number): HotPath {
  const sampleClock = (step: number): Clock =>
    Array.from({ length: pairs }, (_, i) => ({ actor: `n${i}`, counter: 5 + ((i * step) % 3), timeMs: 0 })).sort(
      (a, b) => (a.actor < b.actor ? -1 : 1),
    );
  // In the common case one clock descends from the other, so the comparison must visit every entry.
  const clocks = Array.from({ length: 64 }, (_, i) => sampleClock(i)).map((one) => [
    one,
    one.map((pair, i) => ({ ...pair, counter: pair.counter + (i % 2) })),
  ]) as [Clock, Clock][];
  const toCounterObject = (one: Clock) => Object.fromEntries(one.map(({ actor, counter }) => [actor, counter]));
  const theirs = clocks.map(([a, b]) => [toCounterObject(a), toCounterObject(b)] as const);
  const times = compareSpeeds(
    100_000,
    (call) => {
      const [a, b] = clocks[call & 63] as [Clock, Clock];
      sink = compareClocks(a, b);
    },
    (call) => {
      const [a, b] = theirs[call & 63] as (typeof theirs)[number];
      sink = compareTheirs(a, b);
    },
  );
  return { name: 'comparing clocks', n: pairs, ...times, packageName: 'vectorclock' };
}

/** Measures the cost per write. Computes the root hash once per batch, as a node needs it only every few seconds. */
export function benchMerkleUpdate(keyCount: number): HotPath {
  const settings = settingsFrom({ nodes: 3 });
  const ring = createRing(settings);
  const [range] = rangesOf(ring, 3).ofNode(ring.nodes[0] as never);
  const index = new MerkleIndex(settings);
  const versionSetWith = (counter: number) => ({
    clock: [{ actor: 'n1', counter, timeMs: counter }],
    siblings: [{ dot: { actor: 'n1', counter }, digest: `digest ${counter}` }],
  });
  const keys = Array.from({ length: keyCount }, (_, i) => `cart:${i}`);
  const digest = (text: string): string => hexOf(sha256(utf8(text)));
  const tree = new IMT(([left, right]) => digest(`${left}${right}`), 17, '0', 2, keys.map(digest));
  let counter = 0;
  const times = compareSpeeds(
    keyCount,
    (call) => {
      index.put(keys[call] as string, versionSetWith(++counter) as never, 100);
      if (call === keyCount - 1 && range !== undefined) sink = index.treeFor(ring, range).tree.hash(0, 0);
    },
    (call) => {
      tree.update(call, digest(`${keys[call]} ${++counter}`));
    },
  );
  return { name: 'Merkle tree after a write', n: keyCount, ...times, packageName: '@zk-kit/imt' };
}

export const hasBenchmarkResult = (): boolean => sink !== undefined;
