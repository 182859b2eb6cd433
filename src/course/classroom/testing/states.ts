// Sample class activities (polls, lessons and the shared cart) for tests and benchmarks.
import type { Activity, Poll } from '../wire/schemas';

export const pollWithId = (id: number): Poll => ({ id, question: 'Does it succeed?', answers: ['yes', 'no', 'maybe'] });

export const lessonWith = (poll: Poll): Activity => ({
  kind: 'lesson',
  title: 'Quorums',
  step: 1,
  steps: 3,
  text: '',
  poll,
});

export const OPEN_CART: Activity = { kind: 'cart', sides: [{ name: 'Cluster', nodes: ['n1'] }] };
