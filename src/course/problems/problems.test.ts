import { describe, expect, it } from 'vitest';
import { hexOf, utf8 } from '#base/bytes.ts';
import { sha256Of } from '#base/sha256.ts';
import { validateLesson } from '../lessons/lesson';
import { narrateLesson } from '../lessons/narrate-lesson';
import { demonstrationOf } from '../lessons/problem-demonstration';
import { type AnswerFormat, readAnswer } from './answers';
import { getProblemKind, PROBLEM_KINDS, versionsOf } from './kinds/index';
import { answerKey, markAnswers } from './marking';
import type { FormTexts } from './problem';
import { answersOfCluster } from './testing/cluster-answers';

const names = ['A', 'B', 'C'];
const BRANCHES = 'a via A; b via A from 1; c via B from 1; d via A from 2; e via C from 3; f via B from D4 and D5';
const RING = { range: '0 to 63', nodes: 'A 22 51, B 5, C 45 58, D 13', keys: 'lamp 41', n: '3' };

describe('reading an answer', () => {
  const pairs: AnswerFormat = { type: 'pairs', names: ['lamp', 'pen'], targets: names };

  it.each<[AnswerFormat, string[], string[]]>([
    [
      { type: 'clock', names },
      ['[A:2 B:1]', 'a2, b1', '[2,1,0]', '([B,1],[A,2])', '{"A":2,"B":1,"C":0}'],
      ['A:2', 'B:1'],
    ],
    [{ type: 'clock', names: ['n1', 'n10'] }, ['n1:2 n10:3', '2 3'], ['n1:2', 'n10:3']],
    [{ type: 'list', names }, ['C, A, B', 'cab', 'C -> A, then B'], ['C', 'A', 'B']],
    [{ type: 'set', names }, ['C A', 'a and c'], ['A', 'C']],
    [{ type: 'list', names: ['N0', 'N32'] }, ['32, 0', 'n32 n0'], ['N32', 'N0']],
    [{ type: 'set', names }, ['none', '-', '[]'], []],
    [pairs, ['lamp→B, pen→B', 'pen, lamp to b'], ['lamp→B', 'pen→B']],
    [{ type: 'range', range: [0, 63] }, ['0 to 5', '0-5', '[0, 5]', '(63, 5]', '[0,6)', 'from 0 to 5'], ['0', '5']],
    [{ type: 'range', range: [-9, 9] }, ['-5 to −2', '-5 -2', '-5--2'], ['-5', '-2']],
    [{ type: 'number' }, ['3', 'R = 3', '3 nodes'], ['3']],
  ])('%j accepts %j', (format, texts, values) => {
    for (const text of texts) expect(readAnswer(format, text), text).toEqual({ values });
  });

  it.each<[AnswerFormat, string[]]>([
    [{ type: 'clock', names }, ['', '2 1', 'A:2 A:3', 'A:2 Z:1', 'A:-1', 'A:1.5']],
    [{ type: 'list', names }, ['A, Z', '?']],
    [{ type: 'set', names: ['N8', 'K8'] }, ['8', '9']],
    [pairs, ['lamp', 'B']],
    [{ type: 'range', range: [0, 63] }, ['5', '5 to 64', '(5, 9)']],
    [{ type: 'number' }, ['2 or 3', '-1']],
  ])('%j cannot read %j', (format, texts) => {
    for (const text of texts) expect(readAnswer(format, text), text).toHaveProperty('error');
  });
});

describe('feedback', () => {
  it.each<[string, FormTexts, string[], string, number]>([
    ['preference-list', RING, ['C A C'], 'C already has a replica', 2 / 3],
    ['preference-list', RING, ['A C B'], 'is before the key', 0],
    ['preference-list', RING, ['C A D'], 'wraps around', 2 / 3],
    ['preference-list', { ...RING, keys: 'lamp 22' }, ['C A B'], 'exactly A’s token', 0],
    ['moved-keys', { ...RING, change: 'E joins at 43', n: '1' }, ['none', 'lamp E'], '', 1],
    ['moved-keys', { ...RING, change: 'D leaves', n: '1' }, ['lamp C', 'lamp A'], 'stays there', 1 / 2],
    ['quorum-sizes', { n: '5', quorum: 'W = 3' }, ['2', '3', '2'], 'does not exceed N', 2 / 3],
    [
      'sloppy-quorum',
      { ...RING, w: '2', down: 'A' },
      ['succeeds', 'succeeds', 'none'],
      'even if fewer would meet W',
      2 / 3,
    ],
    ['write-clocks', { writes: 'a via A; b via B' }, ['A1', 'B1', 'D2'], 'A later write does not win', 2 / 3],
    ['compare-clocks', { nodes: 'A B', x: 'A3 B1', y: '[1,2]' }, ['concurrent', 'A4 B3'], 'neither adds', 1 / 2],
  ])('on %s with %j finds the mistake in %j', (name, texts, typed, text, score) => {
    const marking = markAnswers(getProblemKind(name).fromTexts(texts), typed);
    expect([marking.mistake?.text ?? '', marking.score]).toEqual([expect.stringContaining(text), score]);
  });
});

describe.each(PROBLEM_KINDS)('$name', (kind) => {
  it('accepts its answer key, and explains the answers of other variants', () => {
    const problems = [1, 2, 3, 4, 5, 6].map((seed) => kind.generated(seed));
    for (const problem of problems) {
      expect(markAnswers(problem, answerKey(problem))).toMatchObject({ score: 1, mistake: undefined });
      for (const other of problems)
        for (const [i, typed] of answerKey(other).slice(0, problem.parts.length).entries()) {
          const { mistake } = markAnswers(problem, answerKey(problem).with(i, typed));
          if (mistake !== undefined) expect(mistake.text).toMatch(/^(?!.*(undefined|NaN)).{10,}\.$/);
        }
    }
  });

  it('has a demonstration that plays as a lesson', { tags: ['long'] }, async () => {
    const { steps } = await narrateLesson(validateLesson(demonstrationOf(kind, kind.generated(1))));
    expect(steps.flatMap(({ wrong }) => wrong)).toEqual([]);
  });
});

it('the first six kinds pose the same problem from their form', () => {
  for (const kind of PROBLEM_KINDS.slice(0, 6))
    for (const seed of [1, 2, 3])
      expect(JSON.stringify(kind.fromTexts(kind.textsOf(seed)))).toBe(JSON.stringify(kind.generated(seed)));
});

it.each([
  ['preference-list', 'Dynamo’s Figure 2', 'B, C, D'],
  [
    'write-clocks',
    'Dynamo’s Figure 3',
    '[Sx:1]; [Sx:2]; D2; [Sx:2 Sy:1]; D3; [Sx:2 Sz:1]; D3, D4; [Sx:3 Sy:1 Sz:1]; D5',
  ],
  ['write-clocks', 'Two clients, one cart', '[A:1]; [A:2]; D1, D2; [A:3]; D2, D3; [A:4]; D3, D4; [A:5]; D4, D5'],
])('%s presents %s', async (name, title, answers) => {
  const kind = getProblemKind(name);
  const problem = kind.fromTexts(kind.examples[title] ?? {});
  expect(answerKey(problem).join('; ')).toBe(answers);
  expect(await answersOfCluster(kind, problem, 1)).toEqual(problem.parts.map(({ expected }) => expected));
});

it.each<[string, FormTexts]>([
  [
    'moved-keys',
    { range: '-50 to 49', nodes: '-40, -3, 20', keys: '-45, 0, 49', change: 'X joins at 5 and -44', n: '2' },
  ],
  ['sloppy-quorum', { ...RING, w: '1', down: 'C, A', cut: 'B' }],
  ['compare-clocks', { nodes: 'b, A', x: 'A:2', y: 'b:30' }],
  ['compare-clocks', { nodes: 'A B', x: 'A2 B1', y: '2 1' }],
  ['compare-clocks', { nodes: 'A B', x: 'B2', y: 'B1' }],
  ['write-clocks', { writes: BRANCHES }],
  ['quorum-sizes', { n: '1', quorum: 'r=1' }],
])('the cluster agrees on %s with the numbers %j', async (name, texts) => {
  const problem = getProblemKind(name).fromTexts(texts);
  expect(await answersOfCluster(getProblemKind(name), problem, 1)).toEqual(
    problem.parts.map(({ expected }) => expected),
  );
});

it('the last two reachable nodes of a sloppy quorum do not suspect each other', async () => {
  const seed = 594266382;
  const kind = getProblemKind('sloppy-quorum');
  expect(await answersOfCluster(kind, kind.generated(seed), seed)).toEqual([['fails'], ['succeeds'], ['D→A']]);
});

it.each<[string, FormTexts, string]>([
  ['preference-list', { ...RING, nodes: 'A 5, B 5, C 9' }, 'token 5 of B already belongs to A'],
  ['preference-list', { ...RING, nodes: 'A 5, a 6' }, 'Nodes and their tokens: “a” is used twice'],
  ['preference-list', { ...RING, range: 'big' }, 'Token range: enter the lowest'],
  ['moved-keys', { ...RING, change: 'Z leaves' }, 'not one of the nodes'],
  ['write-clocks', { writes: 'a via A; b via A after 2' }, 'only come after an earlier write'],
  ['write-clocks', { writes: 'a via A; b via A from 2' }, 'only be from earlier writes'],
  ['write-clocks', { writes: 'a via A; b via A; c via B from 2' }, 'would also cover D1'],
  ['read-path', {}, 'only generated numbers'],
])('%s rejects %j', (name, texts, message) => {
  expect(() => getProblemKind(name).fromTexts(texts)).toThrow(message);
});

it('write-clocks keeps two branches of several writes apart until a client reads both', () => {
  expect(answerKey(getProblemKind('write-clocks').fromTexts({ writes: BRANCHES })).join('; ')).toBe(
    '[A:1]; [A:2]; D2; [A:1 B:1]; D2, D3; [A:3]; D3, D4; [A:1 B:1 C:1]; D4, D5; [A:3 B:2 C:1]; D6',
  );
});

// Submissions are graded by generating their problems again. If this fails, give the changed kind a new version.
it('a version fixes what each seed generates', () => {
  const digests = PROBLEM_KINDS.flatMap(versionsOf).map((kind) => {
    const variants = [1, 2, 3, 2 ** 40].map((seed) => [kind.numbersOf(seed), answerKey(kind.generated(seed))]);
    return `${kind.name} ${kind.version} ${hexOf(sha256Of(utf8(JSON.stringify(variants)))).slice(0, 8)}`;
  });
  expect(digests).toMatchInlineSnapshot(`
    [
      "preference-list 1 1c4b157d",
      "moved-keys 2 0fd5e510",
      "moved-keys 1 3d96c255",
      "quorum-sizes 2 e37ff928",
      "quorum-sizes 1 e37ff928",
      "sloppy-quorum 1 35297849",
      "write-clocks 1 86aa52cb",
      "compare-clocks 1 86e555b5",
      "gossip-merge 1 3e49f78b",
      "merkle-descent 1 aecabe4a",
      "read-path 2 6270fe9b",
      "read-path 1 7e922c18",
    ]
  `);
});
