// Generator versions, and the ways in which a teacher adapts a problem.
import { expect, it } from 'vitest';
import { createRing } from '#store/protocol/ring/ring.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { ringConfig, upTo } from './clusters';
import { getProblemKind, getProblemVersion, PROBLEM_KINDS } from './kinds/index';
import { MOVED_KEYS } from './kinds/moved-keys/kind';
import { isJoin, nodesAfter } from './kinds/moved-keys/numbers';
import { parseAddressFields } from './kinds/parse-address';
import { answerKey, markAnswers } from './marking';
import { addressFields, problemFrom } from './problem-address';

const RING = { range: '0 to 63', nodes: 'A 22 51, B 5, C 45 58, D 13', keys: 'lamp 41', n: '3' };

function open(address: string | Record<string, string>) {
  const { kind, source } = parseAddressFields(new URLSearchParams(address));
  return problemFrom(kind, source);
}

it('an address without a version keeps the numbers of version 1', () => {
  expect(answerKey(open('problem=moved-keys&seed=417'))).toEqual([
    'lamp → B, sofa → A',
    'lamp → A',
    'lamp → B, tea → A',
  ]);
});

it('an address keeps the version, the parts and the wording', () => {
  const source = { seed: 417, parts: ['ring', 'range'], wording: '{n1} & <b>\n100 % + #1' };
  const opened = open({ problem: 'moved-keys', ...addressFields(MOVED_KEYS, source) });

  expect([opened.wording, answerKey(opened)]).toEqual([source.wording, answerKey(MOVED_KEYS.generated(417, source))]);
});

it.each([
  ['version=9', 'needs version 9'],
  ['parts=rings', 'Its parts are modulo, ring'],
  ['order=any', 'no replicas to accept'],
  [`wording=${'x'.repeat(1001)}`, 'at most 1000'],
  [`${new URLSearchParams({ ...RING, n: '1', change: 'D leaves' })}&parts=replicas`, 'at least one part'],
])('an invalid address is rejected with its cause (case %#)', (fields, message) => {
  expect(() => open(`problem=moved-keys&${fields}`)).toThrow(message);
});

it('hash mod n moves more keys than the ring does, even with two replicas', () => {
  for (const seed of upTo(64)) {
    const [modulo = 0, single = 0, replicated = 0] = MOVED_KEYS.generated(seed).parts.map(
      ({ expected }) => expected.length,
    );
    expect([single > 0, replicated > single, modulo > replicated], `seed ${seed}`).toEqual([true, true, true]);
  }
});

it('the moved range has exactly the hashes whose owner changes in the protocol’s ring', () => {
  const keys = upTo(64).map((token) => ({ name: `k${token}`, token }));

  for (const seed of upTo(16)) {
    const numbers = MOVED_KEYS.numbersOf(seed);
    const [before = [], after = []] = [numbers.nodes, nodesAfter(numbers)].map((nodes) => {
      const ring = createRing(settingsFrom(ringConfig({ ...numbers, nodes, keys })));
      return keys.map(({ name }) => ring.ownerOf(ring.tokenOf(name)));
    });
    const moved = upTo(64).filter((hash) => before[hash] !== after[hash]);
    const first = moved.find((hash) => !moved.includes((hash + 63) % 64)) ?? 0;
    const last = (first + moved.length - 1) % 64;

    expect(answerKey(MOVED_KEYS.generated(seed, { parts: ['range'] }))).toEqual([
      `${first} to ${last}`,
      (isJoin(numbers) ? before : after)[first],
    ]);
  }
});

it.each(PROBLEM_KINDS)('$name asks each of its topics alone', (kind) => {
  for (const { name } of kind.topics) {
    const problem = kind.generated(1, { parts: [name] });
    expect(new Set(problem.parts.map(({ topic }) => topic))).toEqual(new Set([name]));
    expect(markAnswers(problem, answerKey(problem)).score).toBe(1);
  }
});

it('a dropped part takes its rule and its demonstration with it', () => {
  expect(JSON.stringify(MOVED_KEYS.generated(1, { parts: ['ring'] }))).not.toMatch(/mod n|N replicas/);
});

it.each([
  ['B A C', 1, ''],
  ['A D C', 2 / 3, 'The next replica is B'],
  ['A B C D', 2 / 3, 'the list ends at B'],
])('in any order, the replicas %s score %d', (typed, score, text) => {
  const marking = markAnswers(getProblemKind('preference-list').fromTexts(RING, { anyOrder: true }), [typed]);
  expect([marking.score, marking.mistake?.text ?? '']).toEqual([score, expect.stringContaining(text)]);
});

it.each([
  [2, '2 3 2', [0, 1, 1]],
  [2, '2 2 2', [0, 0, 1]],
  [2, '9 2 2', [0, 1, 1]],
  [undefined, '2 3 2', [0, 1, 1]],
  [1, '2 3 2', [0, 0, 1]],
  [1, '2 2 2', [0, 1, 1]],
])('version %s of quorum-sizes marks the wrong R in %s as %j', (version, typed, scores) => {
  const problem = getProblemVersion('quorum-sizes', version).fromTexts({ n: '5', quorum: 'W = 3' });
  expect(markAnswers(problem, typed.split(' ')).parts.map(({ score }) => score)).toEqual(scores);
});

it.each(['[2,1,1]', '[2,1,1,0]', 'A2 B1 C1 D0'])(
  'a clock may leave out a node that the problem never names: %s',
  (clock) => {
    expect(markAnswers(open('problem=compare-clocks&seed=417'), ['before', clock]).score).toBe(1);
  },
);
