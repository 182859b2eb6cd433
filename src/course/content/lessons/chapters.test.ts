// Plays each chapter's checked task as a learner would: idly, with mistakes, and with the solution.

import { describe, expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { dataKey } from '#store/protocol/records.ts';
import { bloomHash, buildBloomFilter } from '#store/storage/sstable/bloom-filter.ts';
import { validateLesson } from '../../lessons/lesson';
import { lessonProblem } from '../../lessons/lesson-problem';
import { narrateAttempt } from '../../lessons/narrate-lesson';
import type { Control, Move } from '../../lessons/task-schema';
import { retryOfWrite } from '../../lessons/write-steps';
import type { AnswerFormat } from '../../problems/answers';
import { answerKey, markAnswers } from '../../problems/marking';
import { CODING_EXERCISES } from '../coding';
import { EXERCISES } from '../exercises';
import { UNLISTED_LESSONS } from './chapter-names';
import { CHAPTERS, type ChapterName } from './chapters';
import consistentHashing from './consistent-hashing.json';
import { currentQuestionId } from './former-names';
import hintedHandoff from './hinted-handoff.json';
import { LESSONS } from './index';

const lessons = LESSONS.map((file) => validateLesson(file));
const tap = (...nodes: readonly string[]): readonly Move[] => nodes.map((victim) => ({ victim }));
const cut = (a: string, b: string): Move => ({ link: [a, b] });

/** Plausible wrong attempts, each with the fact from its run that the feedback must state. */
const MISTAKES: Partial<Record<ChapterName, readonly (readonly [readonly Move[], string])[]>> = {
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
  'cap-theorem': [
    [[{ side: [] }], 'Select the nodes'],
    [[{ side: ['n1', 'n2', 'n3', 'n4'] }], 'All four running nodes are still on one side'],
    [[{ side: ['n1', 'n2', 'n4'] }], 'n1’s side has three of the five'],
    [[{ side: ['n1'] }], 'n3’s side has three of the five'],
  ],
  'hinted-handoff': [
    [[{ down: ['E'] }], 'B, C and D, stored the put'],
    [[{ down: ['D', 'A'] }], 'E stores the hint'],
    [[{ down: ['C', 'D'] }], 'each store a hint'],
    [[{ down: ['A', 'C', 'D', 'E'] }], 'W = 3 needs three running nodes'],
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
};

/** The moves that repeat, in the final task, what the chapter last demonstrated with the same kind of control. */
const REPEATED_MOVES: Partial<Record<ChapterName, readonly (readonly Move[])[]>> = {
  // The chapter placed keys by their remainders mod 4, then mod 5, but never asked which stay.
  'modulo-partitioning': [[{ picked: ['jam', 'drum'] }], [{ picked: ['bell', 'soap'] }]],
  'cap-theorem': [[{ side: ['n3'] }]],
  'hinted-handoff': [[{ down: ['C'] }], [{ down: ['D'] }]],
  'merging-carts': [[{ items: ['pen'] }]],
  'failure-detection': [
    [cut('n1', 'n2'), { wait: true }],
    [cut('n1', 'n4'), { wait: true }],
  ],
};

/** The outcome of the chapter's last demonstration, as answers to its problem. A missing part is given as right. */
const REPEATED_ANSWERS: Partial<Record<ChapterName, readonly (string | undefined)[]>> = {
  'consistent-hashing': ['none'],
  replication: ['A, B, D'],
  'quorum-overlap': ['2', '1', '1'],
  'vector-clocks': [undefined, undefined, 'D2', undefined, 'D3', undefined, 'D4'],
  'merkle-trees': ['1, 2, 3, 6, 7'],
  'write-path': ['T3', 'T2'],
};

/** Solutions other than the lesson's own, with the text that each must show. */
const OTHER_SOLUTIONS: readonly (readonly [ChapterName, readonly Move[], RegExp])[] = [
  ['cap-theorem', [{ side: ['n1', 'n3'] }], /each side has only two/],
  ['hinted-handoff', [{ down: ['A', 'D', 'E'] }], /^D is down, and so is the first fallback, E/],
  [
    'failure-detection',
    [cut('n1', 'n2'), cut('n1', 'n3'), cut('n2', 'n4'), cut('n3', 'n4'), { wait: true }],
    /no route carries its heartbeat to n[23],/,
  ],
];

const NODES = ['n1', 'n2', 'n3', 'n4'];

/** Selects every option, cuts every link and presses every button. */
function maximalMoves({ type, name, options }: Control): readonly Move[] {
  if (type === 'checkboxes') return [{ [name]: options.map(({ value }) => value) }];
  if (type === 'cut') return NODES.flatMap((a, i) => NODES.slice(i + 1).map((b) => ({ [name]: [a, b] })));
  if (type === 'button') return [{ [name]: true }];
  throw new Error(`this test has no maximum for a ${type} control`);
}

function maximalAnswer(format: AnswerFormat, largest: number): string {
  if (format.type === 'number') return String(largest);
  if (format.type === 'range') return format.range.join(' to ');
  if (format.type === 'choice') return format.names.at(-1) ?? '';
  if (format.type === 'pairs') return `${format.names.join()} ${format.targets.at(-1)}`;
  return format.names.map((name) => (format.type === 'clock' ? `${name}:${largest}` : name)).join();
}

function lessonNamed(name: string) {
  const lesson = lessons.find((each) => each.name === name);
  if (lesson === undefined) throw new Error(`there is no lesson ${name}`);
  return lesson;
}

async function playFinalTask(name: string, moves: readonly Move[]) {
  const lesson = lessonNamed(name);
  const last = lesson.steps.length - 1;
  return (await narrateAttempt(lesson, last, new Map([[last, moves]])))[0];
}

// The thirteenth chapter has its own tests.
const chapters = CHAPTERS.slice(0, 12).map((chapter) => ({ ...chapter, last: lessonNamed(chapter.name).steps.at(-1) }));

it.each(chapters)(
  'chapter $number starts with an action, waits in every step, and explains every wrong answer',
  ({ name }) => {
    const { steps } = lessonNamed(name);
    expect(steps[0]?.task).toBeDefined();
    expect(steps.filter(({ ask, task, problem }) => (ask ?? task ?? problem) === undefined)).toEqual([]);
    for (const { ask } of steps)
      if (ask !== undefined) expect(ask.answers.filter(({ why }) => why === undefined)).toHaveLength(1);
  },
);

describe.each(chapters.filter(({ last }) => last?.problem === undefined))(
  'the task of chapter $number',
  ({ number, name, last }) => {
    const tags = number <= 2 ? [] : ['long'];
    const verdictAfter = async (moves: readonly Move[]) => (await playFinalTask(name, moves))?.task?.verdict;

    it('is checked, and doing nothing does not solve it, but the solution does', { tags }, async () => {
      expect(last?.task?.isChecked).toBe(true);
      expect(await verdictAfter([])).toBeUndefined();
      expect((await verdictAfter([{}]))?.isMet).not.toBe(true);
      expect((await verdictAfter(last?.task?.solution ?? []))?.isMet).toBe(true);
    });

    it('explains each mistake differently, from its run', { tags }, async () => {
      const texts = new Set<string | undefined>();
      for (const [moves, fact] of MISTAKES[name] ?? []) {
        const verdict = await verdictAfter(moves);
        expect(verdict).toEqual({ isMet: false, text: expect.stringContaining(fact) });
        texts.add(verdict?.text);
      }
      expect(texts.size).toBe(Math.max(2, MISTAKES[name]?.length ?? 0));
    });

    if (number > 1)
      it('fails if the last demonstration is repeated, or every control is at its maximum', { tags }, async () => {
        expect(REPEATED_MOVES[name]).toBeDefined();
        for (const moves of [...(REPEATED_MOVES[name] ?? []), last?.task?.controls.flatMap(maximalMoves) ?? []])
          expect([moves, (await verdictAfter(moves))?.isMet]).toEqual([moves, false]);
      });
  },
);

it('ends chapters 3, 4, 5, 8, 11 and 12 with a problem', () => {
  expect(chapters.flatMap(({ number, last }) => (last?.problem ? number : []))).toEqual([3, 4, 5, 8, 11, 12]);
});

describe.each(chapters.flatMap(({ last, ...chapter }) => (last?.problem ? { ...chapter, posed: last.problem } : [])))(
  'every try at the problem of chapter $number',
  ({ name, posed }) => {
    const problems = () => posed.seeds.map((_, round) => lessonProblem(posed, round));

    it('has new numbers, and its answer key solves it', { tags: 'long' }, () => {
      const all = problems();
      expect(new Set(all.map(({ question, figure }) => JSON.stringify([question, figure]))).size).toBe(all.length);
      for (const problem of all) expect(markAnswers(problem, answerKey(problem)).score).toBe(1);
    });

    it('fails if the last demonstration is repeated, or every answer is at its maximum', () => {
      for (const problem of problems()) {
        const { figure, parts } = problem;
        const key = answerKey(problem);
        const repeated = key.map((right, i) => REPEATED_ANSWERS[name]?.[i] ?? right);
        const maximal = parts.map(({ format }) => maximalAnswer(format, figure.kind === 'replicas' ? figure.count : 4));
        for (const typed of [repeated, maximal]) {
          const marking = markAnswers(problem, typed);
          expect(marking.parts.map(({ given }) => given)).not.toContain(undefined);
          expect(marking.score).toBeLessThan(1);
        }
      }
    });
  },
);

it('poses no read-path problem with a tombstone, which chapter 12 does not teach', () => {
  const posed = chapters[11]?.last?.problem;
  const figures = posed?.seeds.map((_, round) => lessonProblem(posed, round).figure);
  expect(JSON.stringify(figures)).not.toContain('tombstone');
});

it.each(OTHER_SOLUTIONS)(
  'the success text of %s fits another solution',
  { tags: ['long'] },
  async (name, moves, text) => {
    const step = await playFinalTask(name, moves);
    expect([step?.task?.verdict?.isMet, step?.wrong, step?.say]).toEqual([true, [], expect.stringMatching(text)]);
  },
);

// LevelDB's hash gives “user 2” and “user 3” the same bits in a small filter.
it('uses keys with different Bloom bits in the read path lesson', () => {
  const puts = lessonNamed('read-path').steps[0]?.do ?? [];
  const keys = puts.flatMap((action) => (action.kind === 'step' && 'put' in action.step ? action.step.put[0] : []));
  const filters = keys.map((key) => buildBloomFilter([bloomHash(utf8(dataKey(key)))]).join());
  expect(new Set(filters).size).toBe(22);
});

// Stored progress names a missed prediction by its lesson and step. One that moves needs `currentQuestionId`.
it('keeps each released question at its step', () => {
  const asked = chapters.map(({ name }) => lessonNamed(name).steps.flatMap(({ ask }, i) => (ask ? i : [])));
  const released = [[3, 4], [2, 3], [1], [3], [1, 4], [1, 4], [1, 3], [1, 4], [2], [2, 3], [1, 4], [2, 4]];
  expect(asked).toEqual(released.map((steps) => expect.arrayContaining(steps)));
});

it.each([
  ['modulo-partitioning/1', /How many of its ten keys must move/],
  ['merkle-trees/3', /How many values must the replicas send/],
  ['vector-clocks/3', /Which version replaces the other/],
  ['vector-clocks/5', /Does the laptop’s version replace the phone’s/],
])('finds the question that was stored as %s, and asks no other there', (stored, question) => {
  const questionAt = (id: string) => {
    const [name = '', step] = id.split('/');
    return lessonNamed(name).steps[Number(step)]?.ask?.question;
  };
  expect(questionAt(currentQuestionId(stored))).toMatch(question);
  expect(questionAt(stored)).toBeUndefined();
});

it('keeps as many steps in each chapter as released addresses name', () => {
  const released = [6, 5, 7, 6, 6, 6, 5, 7, 5, 5, 7, 7, 8];
  expect(CHAPTERS.filter(({ name }, i) => lessonNamed(name).steps.length < (released[i] ?? 0))).toEqual([]);
});

it.each(CHAPTERS)('chapter $number has no prompt of 40 words or more', ({ name }) => {
  const prompts = lessonNamed(name).steps.flatMap(({ ask, task }) => ask?.question ?? task?.prompt ?? []);
  expect(prompts).not.toEqual([]);
  expect(prompts.filter((prompt) => prompt.split(/\s+/).length >= 40)).toEqual([]);
});

it('does not speak of strict quorums or dots in the chapters that come before them', () => {
  const textOf = (name: ChapterName) => {
    const { steps, takeaway } = lessonNamed(name);
    const rules = steps.flatMap(({ problem }) => (problem ? lessonProblem(problem, 0).rules : []));
    return JSON.stringify([steps, takeaway, rules]);
  };
  expect(textOf('quorum-overlap') + textOf('cap-theorem')).not.toMatch(/strict|sloppy/i);
  expect(textOf('vector-clocks')).not.toMatch(/ dots?\b|\+X:/);
});

it('starts each attempt at the first step of chapter 7 afresh, so that only one node is down', async () => {
  const lesson = validateLesson(hintedHandoff);
  const [step] = await narrateAttempt(lesson, 0, new Map([[0, tap('n1', 'n4')]]));
  expect(step?.task?.verdict).toEqual({ isMet: false, text: expect.stringContaining('n4 is not one of') });
});

async function playStep(name: ChapterName, step: number, move: Move) {
  return (await narrateAttempt(lessonNamed(name), step, new Map([[step, [move]]])))[0];
}

it('shows the crash in chapter 7 before the put starts', async () => {
  const [crash, put] = (await playStep('hinted-handoff', 0, { victim: 'n3' }))?.captions ?? [];
  expect(crash?.kind).toBe('node-crashed');
  expect((put?.at ?? 0) - (crash?.at ?? 0)).toBeGreaterThanOrEqual(5000);
});

it('captions the gossip in the first step of chapter 10', async () => {
  const captions = (await playStep('failure-detection', 0, { tick: true }))?.captions;
  expect(captions?.map(({ text }) => text)).toEqual([
    'n2 raises its own counter to 3, and sends its table to one node.',
    'n3 copies the higher counters from n2’s table.',
    'n3 raises its own counter to 3, and sends its table to one node.',
    'n4 copies the higher counters from n3’s table.',
  ]);
});

it.each([
  [1, 'overloads the small disks'],
  [2, ''],
  [3, 'overloads its own disk'],
])('chapter 3 accepts only the capacity that matches the disk (%i)', async (capacity, fact) => {
  const verdict = (await playStep('consistent-hashing', 5, { capacity }))?.task?.verdict;
  expect(verdict).toEqual({ isMet: capacity === 2, text: expect.stringContaining(fact) });
});

it.each([
  [45, 'takes no keys from cairo'],
  [22, 'cairo still has 31 keys'],
  [28, 'Now tokyo has 29 keys'],
])('chapter 3 explains why a token at %i overloads a node', { tags: ['long'] }, async (token, fact) => {
  const verdict = (await playStep('consistent-hashing', 3, { token }))?.task?.verdict;
  expect(verdict).toEqual({ isMet: false, text: expect.stringContaining(fact) });
});

it.each([1, 2, 3, 4, 5, 6])(
  'chapter 3 accepts %i tokens for each node only if they spread the keys of the node that leaves',
  { tags: ['long'] },
  async (count) => {
    const step = await playStep('consistent-hashing', 4, { count });
    expect(step?.task?.verdict?.isMet).toBe(count >= 4);
    if (count >= 4) expect(step?.say).toContain('4 nodes shared tokyo’s keys');
  },
);

it('rejects a token control for a node whose token the scene does not take from it', () => {
  const changed = JSON.stringify(consistentHashing).replace('"options":["tokyo"]', '"options":["oslo"]');
  expect(() => validateLesson(JSON.parse(changed))).toThrow('a token control needs');
});

it('asks only about the ring at the end of chapter 3', () => {
  const posed = chapters[2]?.last?.problem;
  const problem = posed && lessonProblem(posed, 0);
  expect(problem?.parts.map(({ topic }) => topic)).toEqual(['ring']);
  expect(problem?.rules.join()).not.toContain('mod');
});

it('resumes chapter 8’s problem at the write that was failed, with another clock', () => {
  const posed = chapters[7]?.last?.problem;
  if (posed === undefined) throw new Error('chapter 8 has no problem');

  for (const round of posed.seeds.keys()) {
    const { writes = [] } = lessonProblem(posed, round);
    expect(writes.map(({ read }) => read.join())).toEqual(['', 'D1', 'D1', 'D2,D3']);

    for (const [failed, { name, clock }] of writes.entries()) {
      const retry = retryOfWrite(posed, round, failed);
      const problem = lessonProblem(posed, retry.round);
      const open = problem.parts[markAnswers(problem, retry.typed).mistake?.part ?? -1];
      expect(open?.label).toBe(`Clock of ${name}`);
      expect(open?.expected).not.toEqual(clock);
    }
  }

  // Seed 2 has no merge, so the merge of seed 1 is asked again.
  expect(retryOfWrite({ ...posed, seeds: [1, 2] }, 0, 3).round).toBe(2);
});

it('lists every exercise, and every other lesson that is not unlisted, under exactly one chapter', () => {
  const names = (items: readonly { readonly name: string }[]) => items.map(({ name }) => name).sort();
  expect([...CHAPTERS.flatMap(({ name, topics }) => [name, ...topics]), ...UNLISTED_LESSONS].sort()).toEqual(
    names(lessons),
  );
  expect([...CHAPTERS.flatMap(({ exercises }) => exercises), 'read-the-past'].sort()).toEqual(
    names([...EXERCISES, ...CODING_EXERCISES]),
  );
});

it.each(NODES)('chapter 10 detects the crash of %s without gossiping to every peer', { tags: 'long' }, async (node) => {
  const [crash, detection] = await narrateAttempt(lessonNamed('failure-detection'), 1, new Map([[1, tap(node)]]));
  expect(crash?.run.settings.fanout).toBeLessThan(NODES.length - 1);
  expect([crash?.wrong, detection?.say]).toEqual([[], expect.stringContaining(`marks ${node} down`)]);
});
