// Draws a data model, a conflict and a function from right and wrong merges of every type. The headline, the list and
// `--own` must never be green on a wrong result, nor red on a right one. The merges here do not use the checker's rules.
import { expect, it } from 'vitest';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import { sweep } from '#base/testing/sweep.ts';
import { runDebugCall } from '#debugger/conflicts/calls/debug-run.ts';
import { runOwnCheck } from '#debugger/conflicts/checker/check-merge.ts';
import { judgeList } from '#debugger/conflicts/checker/judge-list.ts';
import { checkOwnConflict } from '#debugger/conflicts/checker/own-check.ts';
import type { FieldSpec, FieldType, ModelSpec } from '#debugger/conflicts/model/model-spec.ts';
import type { Json } from '#store/protocol/value.ts';

/** One field of a conflict. `fields` has its declarations, by their paths below it. */
interface Drawn {
  readonly fields: Readonly<Record<string, FieldType | FieldSpec>>;
  readonly base: Json;
  readonly sides: readonly Json[];
  readonly right: readonly Json[];
  readonly wrong: readonly Json[];
}

/** `steps` has a different whole number from 1 to 9 for each side, in random order. `start` is from 20 to 60. */
type Draw = (steps: readonly number[], start: number) => Drawn;

const sum = (numbers: readonly number[]) => numbers.reduce((total, one) => total + one, 0);
const timeAt = (minute: number) => `2026-11-01T08:0${minute}:00Z`;
const latest = (steps: readonly number[]) => Math.max(...steps);
const earliest = (steps: readonly number[]) => Math.min(...steps);
const WORDS = ['isolate', 'open', 'flush', 'close', 'test', 'sign'];

const counter: Draw = (steps, start) => ({
  fields: { '': 'counter' },
  base: start,
  sides: steps.map((step) => start + step),
  right: [start + sum(steps)],
  wrong: [start + latest(steps), start, start + sum(steps) + 1],
});

const DRAWS: Readonly<Record<Exclude<FieldType, 'tombstones'>, readonly Draw[]>> = {
  counter: [
    counter,
    (steps, start) => ({
      ...counter(
        steps.map(() => 15),
        start,
      ),
      wrong: [start + 15],
    }),
  ],
  register: [
    (steps, start) => {
      const { base, sides, right } = counter(steps, start);
      return { fields: { '': 'register' }, base, sides, right: sides, wrong: [base, ...right] };
    },
    (steps) => {
      const sides = steps.map((step) => ['a', `b${step}`]);
      return { fields: { '': 'register' }, base: ['a'], sides, right: sides, wrong: [[...new Set(sides.flat())]] };
    },
  ],
  constant: [
    (steps) => ({
      fields: { '.code': 'constant' },
      base: { code: 'x', n: 0 },
      sides: steps.map((_, side) => ({ code: 'x', n: Number(side === 0) })),
      right: [{ code: 'x', n: 1 }],
      wrong: [{ code: 'y', n: 1 }],
    }),
  ],
  max: [
    (steps, start) => ({
      ...counter(steps, start),
      fields: { '': 'max' },
      right: [start + latest(steps)],
      wrong: [start + earliest(steps), start + sum(steps)],
    }),
  ],
  min: [
    (steps, start) => ({
      fields: { '': 'min' },
      base: start,
      sides: steps.map((step) => start - step),
      right: [start - latest(steps)],
      wrong: [start - earliest(steps), start - sum(steps)],
    }),
  ],
  text: [
    (steps) => {
      const edit = (...sides: number[]) =>
        WORDS.map((word, i) => (sides.includes(i / 2) ? `re${word}` : word)).join(' ');
      const sides = steps.map((_, side) => edit(side));
      return { fields: { '': 'text' }, base: edit(), sides, right: [edit(...steps.keys())], wrong: [edit(), ...sides] };
    },
  ],
  timestamp: [
    (steps) => ({
      fields: { '': 'timestamp' },
      base: timeAt(0),
      sides: steps.map(timeAt),
      right: [timeAt(latest(steps))],
      wrong: [timeAt(earliest(steps)), timeAt(0)],
    }),
  ],
  version: [
    (steps, start) => ({
      ...counter(steps, start),
      fields: { '': 'version' },
      right: [start + latest(steps), start + latest(steps) + 1],
      wrong: [start + earliest(steps), start],
    }),
  ],
  writer: [
    (steps) => {
      const sides = steps.map((step) => `device${step}`);
      return { fields: { '': 'writer' }, base: 'office', sides, right: sides, wrong: ['office', sides.join('+')] };
    },
  ],
  lww: [
    (steps) => {
      const version = (step: number) => ({ a: step % 2, b: step, at: timeAt(step) });
      const wrong = [version(earliest(steps)), { ...version(latest(steps)), b: sum(steps) }];
      const sides = steps.map(version);
      return {
        fields: { '': { type: 'lww', by: 'at' } },
        base: version(0),
        sides,
        right: [version(latest(steps))],
        wrong,
      };
    },
  ],
  'per-client-counter': [
    (steps, start) => {
      const counts = (shared: number, raised: readonly number[]) => ({
        shared: start + shared,
        ...Object.fromEntries(steps.map((step, side) => [`c${side}`, raised.includes(side) ? 1 + step : 1])),
      });
      const all = [...steps.keys()];
      return {
        fields: { '': 'per-client-counter' },
        base: counts(0, []),
        sides: steps.map((step, side) => counts(step, [side])),
        right: [counts(latest(steps), all)],
        wrong: [counts(sum(steps), all), counts(latest(steps), [0])],
      };
    },
  ],
  set: [
    (steps) => {
      const added = steps.map((step) => `t${step}`);
      const sides = added.map((tag, side) => (side === 0 ? ['z', 'y', tag] : ['x', 'y', 'z', tag]));
      const merged = ['y', 'z', ...added];
      const wrong = [['x', ...merged], merged.slice(0, -1), [...merged, 'y']];
      return { fields: { '': 'set' }, base: ['x', 'y', 'z'], sides, right: [merged, merged.toReversed()], wrong };
    },
    (steps) => {
      const merged = [0, ...steps].toSorted();
      const sides = steps.map((step) => [0, step]);
      return {
        fields: { '': { type: 'set', sorted: true } },
        base: [0],
        sides,
        right: [merged],
        wrong: [[0, ...merged.slice(1).toReversed()]],
      };
    },
    (steps) => {
      const version = (items: readonly string[], removedIds: readonly string[]) => ({ items, removedIds });
      const added = steps.slice(1).map((step) => `t${step}`);
      return {
        fields: { '.items': { type: 'set', tombstones: 'removedIds' } },
        base: version(['x', 'y'], []),
        sides: [version(['y'], ['x']), ...added.map((tag) => version(['x', 'y', tag], []))],
        right: [version(['y', ...added], ['x'])],
        wrong: [version(['y', ...added], []), version(['x', 'y', ...added], ['x'])],
      };
    },
  ],
  'ordered-list': [
    (steps) => {
      const insert = (...sides: number[]) => WORDS.flatMap((word, i) => (sides.includes(i) ? [word, `new${i}`] : word));
      const merged = insert(...steps.keys());
      const wrong = [merged.toSorted(), [...new Set(steps.flatMap((_, side) => insert(side)))], insert(0)];
      return {
        fields: { '': 'ordered-list' },
        base: WORDS,
        sides: steps.map((_, side) => insert(side)),
        right: [merged],
        wrong,
      };
    },
  ],
  'keyed-list': [
    (steps, start) => {
      const version = (floor: number, qty: number) => [
        { id: 1, floor, qty: 1 },
        { id: 2, floor: 0, qty },
      ];
      const total = start + sum(steps);
      return {
        fields: { '': { type: 'keyed-list', key: 'id' }, '[].qty': 'counter', '[].floor': 'register' },
        base: version(0, start),
        sides: steps.map((step) => version(step, start + step)),
        right: [version(latest(steps), total), version(earliest(steps), total).toReversed()],
        wrong: [version(sum(steps), total), version(latest(steps), start + latest(steps))],
      };
    },
  ],
  map: (['remove-wins', 'update-wins'] as const).map(
    (conflict): Draw =>
      (steps) => {
        const [removed, updated] = [{ bo: { n: 1 } }, { bo: { n: 1 }, al: { n: 2 } }];
        const base = { bo: { n: 1 }, al: { n: 1 } };
        const [right, wrong] = conflict === 'remove-wins' ? [removed, updated] : [updated, removed];
        const sides = [removed, updated, base].slice(0, steps.length);
        return { fields: { '': { type: 'map', conflict } }, base, sides, right: [right], wrong: [wrong, base] };
      },
  ),
  record: [
    (steps) => {
      const point = (...sides: number[]) =>
        Object.fromEntries([...'xyz'].map((name, i) => [name, Number(sides.includes(i))]));
      const sides = steps.map((_, side) => point(side));
      return {
        fields: { '': { type: 'record', atomic: true } },
        base: point(),
        sides,
        right: sides,
        wrong: [point(0, 1), point()],
      };
    },
    (steps) => {
      const version = (step: number, time = step) => ({ title: `v${step}`, titleAt: timeAt(time) });
      return {
        fields: { '': { type: 'record', by: '*At' } },
        base: version(0),
        sides: steps.map((step) => version(step)),
        right: [version(latest(steps))],
        wrong: [version(earliest(steps), latest(steps))],
      };
    },
    (steps) => ({
      fields: { '.0': 'max', '.1': 'counter' },
      base: [0, 10],
      sides: steps.map((step) => [step, 10 + step]),
      right: [[latest(steps), 10 + sum(steps)]],
      wrong: [
        [sum(steps), 10 + sum(steps)],
        [latest(steps), 10 + latest(steps)],
      ],
    }),
  ],
  custom: [
    (steps) => {
      const sides = steps.map((step) => ({ n: step, double: 2 * step }));
      const wrong = [
        { n: latest(steps), double: 2 * earliest(steps) },
        { n: sum(steps), double: 2 * latest(steps) },
      ];
      return { fields: { '': 'custom' }, base: { n: 0, double: 0 }, sides, right: sides, wrong };
    },
  ],
  ignore: [(steps) => ({ fields: { '': 'ignore' }, base: 0, sides: steps, right: [0, 'other', [1]], wrong: [] })],
};

const INVARIANT =
  '(merged) => Object.values(merged).every((field) => field?.double === undefined || field.double === 2 * field.n)';
const ALL_DRAWS = Object.values(DRAWS).flat();

/** The first field is `first`. If `isWrong`, the result is wrong in that field alone. */
function drawCase(random: RandomStream, first: Draw, wantsWrong: boolean) {
  const sideCount = random.chance(0.5) ? 2 : 3;
  const others = Array.from({ length: random.integer(0, 2) }, () => pick(random, ALL_DRAWS));
  const drawn = [first, ...others].map((draw) =>
    draw(random.sample([1, 2, 3, 4, 5, 6, 7, 8, 9], sideCount), random.integer(20, 60)),
  );
  const isWrong = wantsWrong && drawn[0]?.wrong.length !== 0;
  const recordOf = (partOf: (field: Drawn, index: number) => Json | undefined) =>
    Object.fromEntries(drawn.map((field, i) => [`f${i}`, partOf(field, i) ?? null]));

  const hasExtra = random.chance(0.3);
  const merged = recordOf(({ right, wrong }, i) => pick(random, isWrong && i === 0 ? wrong : right));
  const declarations = drawn.flatMap(({ fields }, i) =>
    Object.entries(fields).map(([path, type]) => [`f${i}${path}`, type]),
  );
  const model: ModelSpec = {
    fields: Object.fromEntries(declarations),
    invariant: INVARIANT,
    ...(hasExtra && { extraFields: true }),
  };
  const input = {
    base: recordOf(({ base }) => base),
    siblings: Array.from({ length: sideCount }, (_, side) => recordOf(({ sides }) => sides[side])),
    mergeFunction: `() => (${JSON.stringify({ ...merged, ...(hasExtra && { mergedBy: 'server' }) })})`,
    call: 'merge(base, siblings)',
    model,
    conflicts: 100,
  };
  return { input, isWrong };
}

async function verdictsOn(input: ReturnType<typeof drawCase>['input']) {
  const { base, siblings, conflicts, ...shared } = input;
  const { observed, call } = await runDebugCall(input);
  const [listed] = await judgeList({ ...shared, conflicts: [{ key: 'k', base, siblings }] });
  return {
    headline:
      observed &&
      checkOwnConflict({ ...observed, call }, { model: input.model, readsJson: false, isPlain: true }).verdict,
    list: listed,
    own: (await runOwnCheck(input)).own.verdict,
  };
}

it.for(sweep({ whole: 40, sample: 2 }))(
  'no verdict is green on a wrong merge or red on a right one (seed %i)',
  { tags: 'long' },
  async (seed) => {
    const random = randomStream(seed, 'one judge');
    for (const draw of ALL_DRAWS)
      for (const wantsWrong of [false, true]) {
        const { input, isWrong } = drawCase(random, draw, wantsWrong);
        for (const [name, verdict] of Object.entries(await verdictsOn(input))) {
          const tones = isWrong ? ['bad'] : ['good', 'warning'];
          expect.soft(tones, `${name} says "${verdict?.text}" of ${JSON.stringify(input)}`).toContain(verdict?.tone);
        }
      }
  },
);
