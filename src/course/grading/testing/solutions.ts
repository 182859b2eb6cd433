// For each exercise: an attempt that almost solves it, and the feedback expected for that and for an empty attempt.
import { type ReferenceSolution, SOLUTIONS } from '../../content/exercises/solutions';
import { cut, get, heal, kill, put, remove, setClock, start, wipe } from '../../exercises/commands';
import type { Exercise } from '../../exercises/exercise';
import type { StudentWork } from '../attempt';
import { workFromSteps } from '../solvability';
import { requireTask } from '../task';

type Steps = ReferenceSolution['solution'];

interface NearMiss {
  readonly nearMissChoice?: number;
  readonly nearMiss: Steps;
  readonly reason: RegExp;
  readonly empty: RegExp;
}

const CART = 'cart:alice';

const NEAR_MISSES: Readonly<Record<string, NearMiss>> = {
  'two-truths': {
    nearMiss: [
      [1000, put('phone', CART, 'pen')],
      [1000, get('laptop', CART)],
      [1000, put('laptop', CART, 'ink')],
      [1000, get('phone', CART)],
    ],
    reason: /^laptop put “ink” at \d+\.\d{3} s with a context that covered “pen”/,
    empty: /^No write has succeeded/,
  },
  'back-to-one': {
    nearMiss: [[1000, put('tablet', CART, ['pen'])]],
    reason: /holds 3 siblings, .* without a context/,
    empty: /still holds .* and .*, and no write has resolved them/,
  },
  'stale-reads': {
    nearMiss: [
      [1000, put('phone', CART, 'old')],
      [1000, kill('n4')],
      [1000, put('phone', CART, 'new', 'n1')],
    ],
    reason: /^“new” has not reached n4\. Restart n4\. Use “via” to send a get to n4\.$/,
    empty: /^No write has succeeded/,
  },
  'read-the-past': {
    nearMiss: [
      [1000, put('phone', CART, 'old')],
      [1000, put('phone', CART, 'new', 'n1')],
      [1000, get('laptop', CART, 'n1')],
    ],
    reason:
      /^The get returned “new”. The get needed R=1, and the last response came from n1 .* “new” is on n1, n3 and n4/,
    empty: /^No write has succeeded/,
  },
  'read-quorums': {
    nearMiss: [
      [1000, put('phone', CART, 'ink', 'n4', { w: 'one' })],
      [1000, get('laptop', CART, 'n1', { r: 2 })],
      [1000, get('laptop', CART, 'n1', { r: 3 })],
    ],
    reason: /^“ink” is on n1, n3 and n4, so any two/,
    empty: /^You have not put/,
  },
  'isolated-datacenters': {
    nearMiss: [
      [1000, cut('n1 n2 n3 n4', 'n5 n6 n7 n8')],
      [1000, put('phone', CART, 'pen', 'n1', { w: 'local_quorum' })],
      [1000, put('laptop', CART, 'ink', 'n5', { w: 'local_quorum' })],
      [1000, get('phone', CART, 'n1', { r: 'each_quorum' })],
    ],
    reason: /no get with R = each_quorum has succeeded/,
    empty: /^No put has succeeded with the level/,
  },
  'bring-it-home': {
    nearMiss: [
      [1000, cut('n4', 'n1 n2 n3 n5')],
      [1000, put('phone', CART, 'pen')],
    ],
    reason: /^n\d has held a hint of cart:alice for n4 since .* its link to n\d has been cut/,
    empty: /^No write has succeeded/,
  },
  refused: {
    nearMiss: [
      [1000, cut('n1', 'n2 n3 n4 n5')],
      [1000, put('phone', CART, 'ink', 'n3')],
      [2000, get('laptop', CART, 'n3')],
    ],
    reason: /a write quorum, so the put by phone succeeded/,
    empty: /^You have not sent a put/,
  },
  'strict-and-stale': {
    nearMiss: [
      [1000, put('phone', CART, 'old')],
      [1000, put('phone', CART, 'new', 'n1')],
      [1000, get('laptop', CART, 'n3')],
    ],
    reason: /^The get returned “new”. The get needed R=2/,
    empty: /^No write has succeeded/,
  },
  'living-dead': {
    nearMiss: [[1000, cut('n1', 'n2')]],
    reason: /gossip takes another route/,
    empty: /^No link is cut/,
  },
  'keep-writing': {
    nearMiss: [
      [1000, cut('n1 n2', 'n3 n4 n5')],
      [1000, put('phone', CART, 'pen', 'n1')],
      [1000, put('laptop', CART, 'ink', 'n3')],
      [1000, heal('n1 n2', 'n3 n4 n5')],
      [15_000, put('tablet', CART, 'pen and ink')],
    ],
    reason: /without a context, so the write added a sibling/,
    empty: /^No link has been cut/,
  },
  'lost-by-the-clock': {
    nearMiss: [
      [1000, setClock('n3', 10_000)],
      [1000, put('phone', CART, 'pen', 'n1')],
      [1000, put('phone', CART, 'ink', 'n3')],
    ],
    reason: /^“ink” was written last and won: .* n3’s clock had to be behind n1’s by more than the 1\.000 s/,
    empty: /^No write has succeeded/,
  },
  explosion: {
    nearMiss: [
      ...Array.from({ length: 9 }, (_, i) => [1000, put(i % 2 === 0 ? 'phone' : 'laptop', CART, `${i}`)] as const),
      [1000, get('laptop', CART)],
      [1000, put('laptop', CART, '9')],
    ],
    reason: /holds 1 of 10 siblings of cart:alice: laptop read the key/,
    empty: /^No write has succeeded/,
  },
  'false-alarm': {
    nearMiss: [
      [1000, put('phone', CART, 'pen', 'n1')],
      [1000, kill('n4')],
      [1000, put('phone', CART, 'ink', 'n1')],
      [1000, start('n4')],
    ],
    reason: /^The vector clock was not truncated/,
    empty: /^No write has succeeded/,
  },
  zombie: {
    nearMiss: [
      [1000, kill('n4')],
      [1000, remove('phone', CART)],
      [1000, start('n4')],
    ],
    reason: /tombstone reached every replica before/,
    empty: /^No delete has succeeded/,
  },
  'even-load': {
    nearMissChoice: 2,
    nearMiss: [],
    reason: /The limit is 1\.15/,
    empty: /The limit is 1\.15/,
  },
  'any-one-may-die': {
    nearMissChoice: 2,
    nearMiss: [],
    reason: /With n1 down, a put could reach 2 replicas, fewer than W = 3/,
    empty: /stored only on n1. With n1 down/,
  },
  'read-your-own': {
    nearMissChoice: 1,
    nearMiss: [],
    reason: /and missed.* R \+ W ≤ N/,
    empty: /^10 of 10 gets missed/,
  },
  'cheap-rescue': {
    nearMissChoice: 4,
    nearMiss: [
      [1000, wipe('n4')],
      [100, get('phone', 'user:1')],
      [0, get('phone', 'user:2')],
      [0, get('phone', 'user:3')],
    ],
    reason: /^Read repair restored user:/,
    empty: /^No disk has been wiped/,
  },
  'find-the-liar': {
    nearMiss: [
      [1000, kill('n4')],
      [1000, kill('n1')],
    ],
    reason: /^You crashed n1, whose clock was correct/,
    empty: /^You have not crashed a node yet/,
  },
  'crash-recovery': {
    nearMiss: [
      [1000, put('phone', CART, 'pen')],
      [1000, kill('n4')],
      [1000, start('n4')],
    ],
    reason: /^n4 restarted with no SSTable/,
    empty: /^Only a full memtable/,
  },
  'save-the-cart': {
    nearMissChoice: 1,
    nearMiss: [],
    reason: /“cup” is missing although laptop added it/,
    empty: /“pen” reappeared although phone removed it/,
  },
};

export const REFERENCE_ATTEMPTS: Readonly<Record<string, ReferenceSolution & NearMiss>> = Object.fromEntries(
  Object.entries(NEAR_MISSES).map(([name, miss]) => [name, { solution: [], ...SOLUTIONS[name], ...miss }]),
);

/** Builds the attempt of a student who performs these steps after the setup. */
export const workOf = ({ name }: Exercise, steps: Steps, choice = 0): StudentWork =>
  workFromSteps(requireTask(`exercise=${name}`), { ...SOLUTIONS[name], solution: steps, choice });
