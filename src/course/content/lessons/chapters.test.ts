// Plays each chapter's checked task as a learner would: idly, with mistakes, and with the solution.
import { describe, expect, it } from 'vitest';
import { validateLesson } from '../../lessons/lesson';
import { narrateAttempt } from '../../lessons/narrate-lesson';
import type { Move } from '../../lessons/task-schema';
import { CODING_EXERCISES } from '../coding';
import { EXERCISES } from '../exercises';
import { CHAPTERS, type ChapterName } from './chapters';
import hintedHandoff from './hinted-handoff.json';
import { LESSONS } from './index';

const lessons = LESSONS.map((file) => validateLesson(file));
const tap = (...nodes: readonly string[]): readonly Move[] => nodes.map((victim) => ({ victim }));
const cut = (a: string, b: string): Move => ({ link: [a, b] });
const edits = [{ left: true }, { right: true }] as const;

/** Plausible wrong attempts, each with the fact from its run that the feedback must state. */
const MISTAKES: Readonly<Record<ChapterName, readonly (readonly [readonly Move[], string])[]>> = {
  'key-value-model': [
    [tap('n1'), 'The get of “price” failed, because only n1 stores it'],
    [tap('n3', 'n2'), 'The get of “cart” failed, because only n2 stores it'],
    [tap('n3', 'n3', 'n4'), 'a node that it does not need is still running'],
  ],
  'modulo-partitioning': [
    [[{ picked: ['jam', 'bowl'] }], '“jam” moved from n0 to n1'],
    [[{ picked: ['hat', 'book'] }], '“book” moved from n3 to n4'],
    [[{ picked: ['hat'] }], 'You selected 1'],
  ],
  'consistent-hashing': [
    [[{ count: 256 }], 'n5 owns 21 % of the ring, which is 1.88 times its fair share'],
    [[{ first: 4, fourth: 2 }], 'n1 owns 52 % of the ring, which is 1.17 times its fair share'],
  ],
  replication: [
    [[{ copies: 2 }], 'the cart was only on paris and tokyo'],
    [[{ copies: 4 }], '2 replicas left where one is enough'],
  ],
  'quorum-overlap': [
    [[{ w: 2 }], 'R + W = 3 is not more than N'],
    [[{ r: 2 }], 'The earlier ones passed by luck'],
    [[{ w: 3 }], 'got only 2 of its W = 3 acknowledgements'],
    [[{ r: 3 }], 'heard from only 2 of its R = 3 replicas'],
  ],
  'cap-theorem': [
    [
      [{ policy: 'CP' }, { write: true }, cut('n1', 'n3'), cut('n2', 'n3'), { write: true }, { read: true }],
      'An earlier put of Bob’s was stored',
    ],
    [[cut('n1', 'n3'), cut('n2', 'n3'), { write: true }], 'Under AP one replica is enough'],
    [[{ policy: 'CP' }, cut('n1', 'n3'), { write: true }], 'it could still reach a majority'],
    [
      [{ policy: 'CP' }, cut('n1', 'n3'), cut('n2', 'n3'), cut('n1', 'n2'), { write: true }, { read: true }],
      'n1 could not reach a majority either',
    ],
  ],
  'hinted-handoff': [
    [[...tap('n4'), { write: true }], 'No node holds a hint'],
    [[...tap('n2'), { write: true }], 'n2 is still down'],
    [[...tap('n3'), { write: true }, ...tap('n4', 'n3')], 'n4 itself is down'],
  ],
  'vector-clocks': [
    [[...edits, { both: true }], 'returned only “blue”. Its writer had seen the previous version'],
    [[cut('X', 'Y'), ...edits, { both: true }], 'the link is cut'],
    [[cut('X', 'Y'), ...edits, { both: true }, cut('X', 'Y')], 'It is healed now'],
  ],
  'merging-carts': [
    [[{ items: ['tea', 'jam', 'pen', 'ink', 'hat'] }], 'the phone removed it. Your cart brings it back'],
    [[{ items: ['pen'] }], 'the phone added it. Your cart loses it'],
    [[{ items: ['jam', 'pen', 'ink', 'hat'] }], 'The jam is in the common ancestor but not in the laptop’s'],
    [[{ items: ['pen', 'ink'] }], 'The hat is not in the common ancestor'],
    [[{ items: ['ink', 'hat'] }], 'Neither device touched the pen'],
  ],
  'failure-detection': [
    [[cut('n1', 'n4'), { wait: true }], 'n4 still has a link to n2'],
    [[{ wait: true }, cut('n1', 'n4'), cut('n2', 'n4'), cut('n3', 'n4')], 'need five seconds of silence'],
  ],
  'merkle-trees': [
    [[{ buckets: 4 }], 'the bucket that differs holds 20 keys'],
    [[{ buckets: 256 }], 'the search compared 17 hashes'],
  ],
  'write-path': [
    [[{ crash: true }], 'it has stored no orders'],
    [[{ add: true }, { crash: true }], 'there is no SSTable'],
  ],
};

describe.each(CHAPTERS)('chapter $number, $name', ({ number, name }) => {
  const tags = number <= 3 ? [] : ['long'];
  const lesson = lessons.find((each) => each.name === name);
  if (lesson === undefined) throw new Error(`there is no lesson ${name}`);
  const last = lesson.steps.length - 1;
  const verdictAfter = async (moves: readonly Move[]) =>
    (await narrateAttempt(lesson, last, new Map([[last, moves]])))[0]?.task?.verdict;

  it('starts with an action, waits for the learner in every step, and explains every wrong answer', () => {
    expect(lesson.steps[0]?.task).toBeDefined();
    expect(lesson.steps.filter(({ ask, task }) => (ask ?? task) === undefined)).toEqual([]);
    for (const { ask } of lesson.steps)
      if (ask !== undefined) expect(ask.answers.filter(({ why }) => why === undefined)).toHaveLength(1);
  });

  it('ends with a checked task that doing nothing does not solve, but the solution does', { tags }, async () => {
    const task = lesson.steps[last]?.task;
    expect(task?.isChecked).toBe(true);
    expect(await verdictAfter([])).toBeUndefined();
    expect((await verdictAfter([{}]))?.isMet).not.toBe(true);
    expect((await verdictAfter(task?.solution ?? []))?.isMet).toBe(true);
  });

  it('explains each mistake differently, from its run', { tags }, async () => {
    const texts = new Set<string | undefined>();
    for (const [moves, fact] of MISTAKES[name]) {
      const verdict = await verdictAfter(moves);
      expect(verdict).toEqual({ isMet: false, text: expect.stringContaining(fact) });
      texts.add(verdict?.text);
    }
    expect(texts.size).toBe(Math.max(2, MISTAKES[name].length));
  });
});

it('starts each attempt at the first step of chapter 7 afresh, so that only one node is down', async () => {
  const lesson = validateLesson(hintedHandoff);
  const [step] = await narrateAttempt(lesson, 0, new Map([[0, tap('n1', 'n4')]]));
  expect(step?.task?.verdict).toEqual({ isMet: false, text: expect.stringContaining('n4 is not one of') });
});

it('lists every other lesson and every exercise under exactly one chapter', () => {
  const names = (items: readonly { readonly name: string }[]) => items.map(({ name }) => name).sort();
  expect(CHAPTERS.flatMap(({ name, topics }) => [name, ...topics]).sort()).toEqual(names(lessons));
  expect(CHAPTERS.flatMap(({ exercises }) => exercises).sort()).toEqual(names([...EXERCISES, ...CODING_EXERCISES]));
});
