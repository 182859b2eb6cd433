// Reference solutions. When a teacher builds an assignment, they are replayed to verify that each exercise is solvable.
import { cut, get, heal, kill, put, remove, type Step, setClock, start, wipe } from '../../exercises/commands';

export interface ReferenceSolution {
  readonly choice?: number;
  readonly solution: readonly (readonly [gapMs: number, step: Step])[];
  /** Lab time to wait after the last step before the goal is checked. Default: the exercise's `takesMs`, or 1000. */
  readonly waitMs?: number;
}

const CART = 'cart:alice';

/** Solutions by exercise name. They assume the first attempt (`variant: 1`) and the default key and node names. */
export const SOLUTIONS: Readonly<Record<string, ReferenceSolution>> = {
  'two-truths': {
    solution: [
      [1000, put('phone', CART, 'pen')],
      [1000, put('laptop', CART, 'ink')],
      [1000, get('phone', CART)],
    ],
  },
  'back-to-one': {
    solution: [
      [1000, get('phone', CART)],
      [1000, put('phone', CART, ['pen'])],
    ],
  },
  'stale-reads': {
    solution: [
      [1000, put('phone', CART, 'old')],
      [1000, kill('n4')],
      [1000, put('phone', CART, 'new', 'n1')],
      [1000, start('n4')],
      [1000, get('laptop', CART, 'n4')],
    ],
  },
  'read-the-past': {
    solution: [
      [1000, put('phone', CART, 'old')],
      [1000, cut('n4', 'n1 n2 n3 n5')],
      [1000, put('phone', CART, 'new', 'n1')],
      [1000, get('laptop', CART, 'n4')],
    ],
  },
  'read-quorums': {
    solution: [
      [1000, cut('n4', 'n1 n2 n3 n5')],
      [1000, put('phone', CART, 'ink', 'n4', { w: 'one' })],
      [1000, heal('n4', 'n1 n2 n3 n5')],
      [5000, get('laptop', CART, 'n1', { r: 2 })],
      [1000, get('laptop', CART, 'n1', { r: 3 })],
    ],
  },
  'isolated-datacenters': {
    solution: [
      [1000, cut('n1 n2 n3 n4', 'n5 n6 n7 n8')],
      [1000, put('phone', CART, 'pen', 'n1', { w: 'local_quorum' })],
      [1000, put('laptop', CART, 'ink', 'n5', { w: 'local_quorum' })],
      [1000, heal('n1 n2 n3 n4', 'n5 n6 n7 n8')],
      [1000, get('phone', CART, 'n1', { r: 'each_quorum' })],
    ],
  },
  'bring-it-home': {
    solution: [
      [1000, kill('n4')],
      [1000, put('phone', CART, 'pen')],
      [1000, start('n4')],
    ],
  },
  refused: {
    solution: [
      [1000, cut('n1', 'n2 n3 n4 n5')],
      [1000, put('phone', CART, 'ink', 'n1')],
      [2000, get('laptop', CART, 'n3')],
    ],
  },
  'strict-and-stale': {
    solution: [
      [1000, put('phone', CART, 'old')],
      [1000, cut('n1 n2', 'n3 n4 n5')],
      [1000, put('phone', CART, 'new', 'n1')],
      [1000, get('laptop', CART, 'n3')],
    ],
  },
  'living-dead': {
    solution: [[1000, cut('n1 n2', 'n3 n4 n5')]],
  },
  'keep-writing': {
    solution: [
      [1000, cut('n1 n2', 'n3 n4 n5')],
      [1000, put('phone', CART, 'pen', 'n1')],
      [1000, put('laptop', CART, 'ink', 'n3')],
      [1000, heal('n1 n2', 'n3 n4 n5')],
      [15_000, get('phone', CART)],
      [1000, put('phone', CART, 'pen and ink')],
    ],
  },
  'lost-by-the-clock': {
    solution: [
      [1000, setClock('n1', 10_000)],
      [1000, put('phone', CART, 'pen', 'n1')],
      [1000, put('phone', CART, 'ink', 'n3')],
    ],
  },
  explosion: {
    solution: Array.from(
      { length: 10 },
      (_, i) => [1000, put(i % 2 === 0 ? 'phone' : 'laptop', CART, `${i}`)] as const,
    ),
  },
  'false-alarm': {
    solution: [
      [1000, put('phone', CART, 'pen', 'n4')],
      [1000, kill('n4')],
      [1000, put('phone', CART, 'ink', 'n1')],
      [1000, start('n4')],
    ],
  },
  zombie: {
    solution: [
      [1000, kill('n4')],
      [1000, remove('phone', CART)],
      [8000, start('n4')],
    ],
  },
  'even-load': {
    choice: 3,
    solution: [],
  },
  'any-one-may-die': {
    choice: 3,
    solution: [],
  },
  'read-your-own': {
    choice: 3,
    solution: [],
  },
  'cheap-rescue': {
    choice: 4,
    solution: [[1000, wipe('n4')]],
  },
  'find-the-liar': {
    solution: [
      [1000, kill('n4')],
      [1000, kill('n6')],
    ],
  },
  'crash-recovery': {
    solution: [
      [1000, put('phone', CART, 'x'.repeat(1100))],
      [1000, put('phone', CART, 'pen')],
      [1000, kill('n4')],
      [1000, start('n4')],
    ],
  },
  'save-the-cart': {
    choice: 3,
    solution: [],
  },
};
