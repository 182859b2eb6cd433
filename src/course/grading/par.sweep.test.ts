// Checks that no exercise can be solved in fewer commands than its par (its target number of commands). Tries all short
// command sequences, varying the client, node and delay.
import { beforeAll, expect, inject, it } from 'vitest';
import type { Action } from '#laboratory/guidance/parts.ts';
import type { LoggedCommand } from '#simulator/cluster/conductor/commands/command.ts';
import { EXERCISES } from '../content/exercises/index';
import { cut, get, heal, kill, put, remove, type Step, setClock, start, wipe } from '../exercises/commands';
import { checkGoalWithSeed, countCommands, type StudentWork } from './attempt';
import { prepareGrading } from './grading';
import { REFERENCE_ATTEMPTS, workOf } from './testing/solutions';

beforeAll(prepareGrading);

const KEY = 'cart:alice'; // its home replicas are n1, n3 and n4
const CLIENTS = ['phone', 'laptop'];
const ENTRY_NODES = ['n1', 'n4'];

const REQUESTS: readonly Step[] = CLIENTS.flatMap((person) =>
  ENTRY_NODES.flatMap((node) => [
    put(person, KEY, `${person} via ${node}`, node),
    get(person, KEY, node),
    remove(person, KEY, node),
  ]),
);
const STEPS: Readonly<Partial<Record<Action, readonly Step[]>>> = {
  kill: ['n1', 'n4'].flatMap((node) => [kill(node), start(node)]),
  cut: [
    cut('n1', 'n2 n3 n4 n5'),
    cut('n4', 'n1 n2 n3 n5'),
    cut('n1 n2', 'n3 n4 n5'),
    heal('n1 n2 n3', 'n4 n5'),
    heal('n1', 'n2 n3 n4 n5'),
  ],
  clock: ['n1', 'n4'].flatMap((node) => [setClock(node, 10_000), setClock(node, -10_000)]),
  wipe: ['n1', 'n4'].map(wipe),
  quorum: [put('phone', KEY, 'ink', 'n4', { w: 1 }), get('laptop', KEY, 'n1', { r: 3 })],
};

/**
 * Delays between commands: one short enough to interrupt replication, and one long enough for the cluster to settle.
 */
const GAPS_MS = [3, 9000];

/**
 * The longest command sequence to try; longer ones are too many to enumerate. `npm test` tries only the empty sequence.
 */
const MAX_LENGTH = inject('sweeps') === 'whole' ? 2 : 0;

function* listsOf(steps: readonly Step[], length: number): Generator<readonly (readonly [number, Step])[]> {
  if (length === 0) yield [];
  else
    for (const rest of listsOf(steps, length - 1))
      for (const gap of length === 1 ? [1000] : GAPS_MS) for (const step of steps) yield [...rest, [gap, step]];
}

const searched = EXERCISES.filter(
  ({ par, choices, name }) => par - 1 <= MAX_LENGTH && choices === undefined && name !== 'find-the-liar',
);

it.each(searched)('no solution of $name uses fewer commands than its par of $par', (exercise) => {
  const steps = [...REQUESTS, ...exercise.actions.flatMap((action) => STEPS[action] ?? [])];
  const found: (readonly LoggedCommand[])[] = [];
  for (const list of listsOf(steps, exercise.par - 1)) {
    const work: StudentWork = workOf(exercise, list);
    if ([1, 2, 3].every((seed) => checkGoalWithSeed(work, seed).holds)) found.push(work.commands);
  }
  expect(found).toEqual([]);
  const solved = workOf(exercise, REFERENCE_ATTEMPTS[exercise.name]?.solution ?? []);
  expect(countCommands(solved)).toBe(exercise.par);
});
