// Schedules anti-entropy (rule 30). A node cycles through its (range, peer) pairs, one per interval, and speeds up for
// one cycle after a repair. After losing data it runs a full cycle without pauses (rule 31), because some keys may have
// only one replica left.
import { utf8 } from '#base/bytes.ts';
import { type LabTime, type NodeId, usFromMs } from '#base/ids.ts';
import { type Core, setTimer } from '../core';
import { isHealthy } from '../membership/health';
import { murmur3Token } from '../ring/murmur3';
import { type KeyRange, rangesOf } from '../ring/ranges';
import type { RangePeerPair, Round } from './anti-entropy-state';

/** For one cycle after a repair, the interval between rounds shrinks to this fraction. */
const FAST_INTERVAL_FRACTION = 0.1;

/** Schedules the first round. The delay is derived from the node's name, so that nodes are staggered. */
export function startAntiEntropy(core: Core, hasLostData: boolean): void {
  if (!core.settings.antiEntropy) return;
  const intervalUs = usFromMs(core.settings.antiEntropyIntervalMs);
  const part = Number(BigInt.asUintN(64, murmur3Token(utf8(core.self))) % BigInt(intervalUs));
  scheduleTick(core, 1 + (hasLostData ? 0 : part));
  if (hasLostData) core.antiEntropy.urgentPairs = allPairsInCycle(core.self, ownRanges(core));
}

function scheduleTick(core: Core, afterUs: number): void {
  core.antiEntropy.tick += 1;
  setTimer(core, afterUs, { kind: 'AntiEntropyTick', number: core.antiEntropy.tick });
}

/** Schedules the next round relative to this round's start. `compared`: it completed. `found`: it repaired a key. */
export function scheduleTickAfterRound(
  core: Core,
  { range, peer, beganAt }: Round,
  compared: boolean,
  found: boolean,
): void {
  const { antiEntropy: state } = core;
  state.fastRoundsLeft = found ? countPairsInCycle(state.ranges) : Math.max(0, state.fastRoundsLeft - 1);
  const done = state.urgentPairs.find((pair) => pair.range === range && pair.peer === peer);
  if (done !== undefined) {
    const others = state.urgentPairs.filter((pair) => pair !== done);
    state.urgentPairs = compared ? others : [...others, done];
  }
  scheduleTickAfter(core, beganAt, compared && nextUrgentPair(core) !== undefined ? 0 : tickIntervalFraction(core));
}

export function scheduleRetryTick(core: Core): void {
  const { antiEntropy: state } = core;
  state.fastRoundsLeft = Math.max(0, state.fastRoundsLeft - 1);
  scheduleTickAfter(core, core.now, tickIntervalFraction(core));
}

const tickIntervalFraction = (core: Core): number =>
  core.antiEntropy.fastRoundsLeft > 0 || nextUrgentPair(core) !== undefined ? FAST_INTERVAL_FRACTION : 1;

function scheduleTickAfter(core: Core, from: LabTime, part: number): void {
  const gapUs = Math.round(usFromMs(core.settings.antiEntropyIntervalMs) * part);
  scheduleTick(core, Math.max(1, from + gapUs - core.now));
}

/** Returns the next (range, peer) pair whose peer is healthy. */
export function nextPair(core: Core): RangePeerPair | undefined {
  const { antiEntropy: state } = core;
  if (state.ring !== core.ring) {
    state.ring = core.ring;
    state.ranges = ownRanges(core);
    if (state.urgentPairs.length > 0) state.urgentPairs = allPairsInCycle(core.self, state.ranges);
  }
  const urgent = nextUrgentPair(core);
  if (urgent !== undefined) return urgent;
  const length = countPairsInCycle(state.ranges);
  for (let tried = 0; tried < length; tried++) {
    const pair = rangePeerPairAt(core.self, state.ranges, state.next % length);
    state.next = (state.next + 1) % length;
    if (isHealthy(core, pair.peer)) return pair;
  }
  return undefined;
}

/** Steps back in the cycle, so that a preempted round's pair keeps its turn. REQUIRES: `nextPair` has returned one. */
export function repeatLastPair({ antiEntropy: state }: Core): void {
  const length = countPairsInCycle(state.ranges);
  state.next = (state.next + length - 1) % length;
}

const nextUrgentPair = (core: Core): RangePeerPair | undefined =>
  core.antiEntropy.urgentPairs.find(({ peer }) => isHealthy(core, peer));

const ownRanges = ({ ring, settings, self }: Core): readonly KeyRange[] => rangesOf(ring, settings.n).ofNode(self);

/** Counts the (range, peer) pairs. All ranges have the same number of home replicas. */
const countPairsInCycle = (ranges: readonly KeyRange[]): number =>
  ranges.length * ((ranges[0]?.homeReplicas.length ?? 1) - 1);

/**
 * Returns the (range, peer) pair at index `place` of the cycle. The cycle visits every range once before it repeats
 * any, so a wiped node recovers in the first pass.
 */
function rangePeerPairAt(self: NodeId, ranges: readonly KeyRange[], place: number): RangePeerPair {
  const range = ranges[place % ranges.length] as KeyRange;
  const distance = 1 + Math.floor(place / ranges.length);
  const peer = range.homeReplicas[(range.homeReplicas.indexOf(self) + distance) % range.homeReplicas.length] as NodeId;
  return { range, peer };
}

const allPairsInCycle = (self: NodeId, ranges: readonly KeyRange[]): readonly RangePeerPair[] =>
  Array.from({ length: countPairsInCycle(ranges) }, (_, place) => rangePeerPairAt(self, ranges, place));
