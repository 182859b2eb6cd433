// Solves each kind of problem from what the student sees: its texts and figure. Shares no code with the protocol.
import type { Problem } from '../problem';

export type Answers = readonly (readonly string[])[];

const numberAfter = (text: string, before: string): number => Number(new RegExp(`${before} (-?\\d+)`).exec(text)?.[1]);

function ringOf({ figure }: Problem) {
  if (figure.kind !== 'ring') throw new Error('expected a ring');
  const [low, high] = figure.range;
  /** Steps around the ring one number at a time. */
  const nodesFrom = (hash: number, without = ''): string[] => {
    const met: string[] = [];
    for (let step = 0; step <= high - low; step++) {
      const node = figure.tokens.find(({ token }) => token === low + ((hash - low + step) % (high - low + 1)))?.node;
      if (node !== undefined && node !== without && !met.includes(node)) met.push(node);
    }
    return met;
  };
  return { keys: figure.keys, states: figure.states ?? new Map<string, string>(), nodesFrom };
}

function rowsOf({ figure }: Problem, table = 0): string[][] {
  if (figure.kind !== 'tables') throw new Error('expected tables');
  return figure.tables[table]?.rows.map((row) => row.map(String)) ?? [];
}

type Counters = Record<string, number>;
const entries = (clock: Counters): string[] =>
  Object.entries(clock)
    .map(([node, count]) => `${node}:${count}`)
    .sort();
const isWithin = (a: Counters, b: Counters): boolean =>
  Object.entries(a).every(([node, count]) => count <= (b[node] ?? 0));

function maximum(clocks: readonly Counters[]): Counters {
  const result: Counters = {};
  for (const [node, count] of clocks.flatMap((clock) => Object.entries(clock)))
    result[node] = Math.max(result[node] ?? 0, count);
  return result;
}

export const NAIVE_SOLVERS: Readonly<Record<string, (problem: Problem) => Answers>> = {
  'preference-list'(problem) {
    const { keys, nodesFrom } = ringOf(problem);
    return keys.map(({ token }) => nodesFrom(token).slice(0, numberAfter(problem.question, 'N =')));
  },
  'moved-keys'(problem) {
    const { keys, states, nodesFrom } = ringOf(problem);
    const [[changed, how] = ['', '']] = states;
    const [missingBefore, missingAfter] = how === 'joins' ? [changed, ''] : ['', changed];
    const moved = (holders: (hash: number, without: string) => string[]) =>
      keys
        .flatMap(({ name, token }) =>
          holders(token, missingAfter).flatMap((node) =>
            holders(token, missingBefore).includes(node) ? [] : `${name}→${node}`,
          ),
        )
        .sort();
    const byRemainder = (hash: number, without: string) => {
      const nodes = nodesFrom(0, without).sort();
      return [nodes[hash % nodes.length] ?? ''];
    };
    return [moved(byRemainder), ...[1, 2].map((n) => moved((hash, without) => nodesFrom(hash, without).slice(0, n)))];
  },
  'quorum-sizes'({ question }) {
    const n = numberAfter(question, 'N =');
    const given = numberAfter(question, '[RW] =');
    const least = n - given + 1;
    return (question.includes('R =') ? [least, n - given, n - least] : [least, n - least, n - given]).map((one) => [
      String(one),
    ]);
  },
  'sloppy-quorum'(problem) {
    const { keys, states, nodesFrom } = ringOf(problem);
    const n = numberAfter(problem.question, 'N =');
    const w = numberAfter(problem.question, 'W =');
    const order = nodesFrom(keys[0]?.token ?? 0);
    const missing = order.slice(0, n).filter((node) => states.has(node));
    const spare = order
      .slice(n)
      .filter((node) => !states.has(node))
      .slice(0, missing.length);
    const isSloppyMet = n - missing.length + spare.length >= w;
    return [
      [n - missing.length >= w ? 'succeeds' : 'fails'],
      [isSloppyMet ? 'succeeds' : 'fails'],
      isSloppyMet ? spare.map((node, i) => `${node}→${missing[i]}`).sort() : [],
    ];
  },
  // The plain vector clocks of the Dynamo paper: a version is dropped if the new clock descends from it.
  'write-clocks'(problem) {
    const history: { name: string; clock: Counters }[][] = [[]];
    return rowsOf(problem).flatMap(([name = '', via = '', read = ''], i) => {
      const clock = maximum((history[Number(/\d+/.exec(read) ?? 0)] ?? []).map((version) => version.clock));
      clock[via] = (clock[via] ?? 0) + 1;
      const stored = [...(history[i] ?? []).filter((version) => !isWithin(version.clock, clock)), { name, clock }];
      history.push(stored);
      return i === 0 ? [entries(clock)] : [entries(clock), stored.map((version) => version.name)];
    });
  },
  'compare-clocks'(problem) {
    const [x = {}, y = {}] = rowsOf(problem).map(
      ([, text = '']): Counters =>
        Object.fromEntries([...text.matchAll(/(\w+):(\d+)/g)].map(([, node, count]) => [node, Number(count)])),
    );
    const relation = isWithin(x, y) ? (isWithin(y, x) ? 'equal' : 'before') : isWithin(y, x) ? 'after' : 'concurrent';
    return [[relation], entries(maximum([x, y]))];
  },
  'gossip-merge'(problem) {
    const now = numberAfter(problem.question, 'At');
    const later = numberAfter(problem.parts[2]?.label ?? '', ' at');
    const timeout = numberAfter(problem.rules.join(), 'for');
    const rows = rowsOf(problem).map(([name = '', own, time = ''], i) => {
      const sent = Number(rowsOf(problem, 1)[i]?.[1]);
      return {
        name,
        heartbeat: Math.max(Number(own), sent),
        time: sent > Number(own) ? now : Number.parseInt(time, 10),
      };
    });
    return [
      rows.map(({ name, heartbeat }) => `${name}:${heartbeat}`),
      rows.flatMap(({ name, time }) => (time === now ? name : [])),
      rows.flatMap(({ name, time }) => (later - time > timeout ? name : [])),
    ];
  },
  'merkle-descent'({ figure }) {
    if (figure.kind !== 'tree') throw new Error('expected a tree');
    const queue = [1];
    const leaves = [] as number[];
    for (const box of queue) {
      if (new Set(figure.boxes[box - 1]?.hashes).size === 1) continue;
      if (2 * box > figure.boxes.length) leaves.push(box);
      else queue.push(2 * box, 2 * box + 1);
    }
    return [queue.map(String), leaves.map(String)];
  },
  'read-path'(problem) {
    const key = /k\d+/.exec(problem.question)?.[0];
    const skipped = [] as string[];
    const read = [] as string[];
    for (const [title = '', contents = '', filter] of rowsOf(problem)) {
      const place = /T\d/.exec(title)?.[0] ?? '';
      if (filter === 'absent') skipped.unshift(place);
      if (filter === 'maybe') read.push(place);
      const value = new RegExp(`${key}\\s=\\s(\\w+)`).exec(contents)?.[1];
      if (value !== undefined) return [skipped, read, [value === 'tombstone' ? 'not found' : value]];
    }
    return [skipped, read, ['not found']];
  },
};
