// For each coding exercise: two correct solutions that differ from the reference, and typical mistakes.

import type { Consequence } from '#course/coding/consequence.ts';
import type { CustomFunctionName } from '#store/protocol/settings.ts';

/** A typical mistake, made by replacing the text `from` with `to` in the first correct solution. */
type Mistake = readonly [title: string, from: string, to: string, consequence: Consequence['kind']];

export const SUBMISSIONS: Record<
  CustomFunctionName,
  { correct: readonly [string, string]; mistakes: readonly Mistake[] }
> = {
  compareClocks: {
    correct: [
      `function compareClocks(a, b) {
        let less = false, more = false;
        for (const k in { ...a, ...b }) {
          const x = a[k] || 0, y = b[k] || 0;
          if (x < y) less = true;
          if (x > y) more = true;
        }
        if (less && more) return 'concurrent';
        return less ? 'before' : more ? 'after' : 'equal';
      }`,
      `const descends = (x, y) => Object.entries(y).every(([k, v]) => x[k] >= v);
export const compareClocks = (a, b) => ['concurrent', 'after', 'before', 'equal'][descends(a, b) + 2 * descends(b, a)]`,
    ],
    mistakes: [
      ['ignores nodes that only b has', '{ ...a, ...b }', 'a', 'Wrong read'],
      ['compares with undefined', 'a[k] || 0, y = b[k] || 0', 'a[k], y = b[k]', 'Lost write'],
      ['stops at the first difference', 'more = true;', 'more = true; if (x !== y) break;', 'Lost write'],
      ['swaps before and after', "'before' : more ? 'after'", "'after' : more ? 'before'", 'Lost write'],
      [
        'compares sums',
        'let less',
        'const sum = (c) => ({ s: Object.values(c).reduce((s, v) => s + v) }); a = sum(a); b = sum(b); let less',
        'Lost write',
      ],
      ['counts a tie as less', 'x < y', 'x <= y', 'Wrong read'],
    ],
  },
  reconcile: {
    correct: [
      `function reconcile(local, incoming) {
        const id = (s) => s.node + ':' + s.counter;
        const kept = new Map();
        for (const [own, other] of [[incoming, local], [local, incoming]])
          for (const s of own.siblings) {
            const isNew = s.counter > (other.clock[s.node] || 0);
            const isShared = other.siblings.map(id).includes(id(s));
            if (isNew || isShared) kept.set(id(s), s);
          }
        return [...kept.values()];
      }`,
      `const same = (s) => (t) => s.node == t.node && s.counter == t.counter;
      const reconcile = (...both) => both.flatMap((r) => r.siblings)
        .filter((s, i, all) => all.findIndex(same(s)) === i)
        .filter((s) => !both.some((r) => r.clock[s.node] >= s.counter && !r.siblings.some(same(s))));`,
    ],
    mistakes: [
      ['keeps every version', 'isNew || isShared', 'true', 'Wrong read'],
      ['drops versions that both store', 'isNew || isShared', 'isNew', 'Lost write'],
      ['is off by one', 's.counter >', 's.counter >=', 'Wrong read'],
      ['compares with undefined', ' || 0', '', 'Lost write'],
      ['keeps one version per node', 'kept.set(id(s)', 'kept.set(s.node', 'Lost write'],
      ['drops tombstones', 'isNew || isShared', 's.value !== null && (isNew || isShared)', 'Wrong read'],
      ['deduplicates by value', 'kept.set(id(s)', 'kept.set(s.value', 'Wrong read'],
    ],
  },
  preferenceList: {
    correct: [
      `function preferenceList(ring, keyToken, n) {
        let start = 0;
        while (start < ring.length && ring[start].token < keyToken) start++;
        const list = [];
        for (let i = start; list.length < n; i++) {
          const { node } = ring[i % ring.length];
          if (!list.includes(node)) list.push(node);
        }
        return list;
      }`,
      `const preferenceList = (ring, key, n) => ring.sort((a, b) => ((a.token - key) >>> 0) - ((b.token - key) >>> 0))
        .map((v) => v.node).filter((node, i, all) => all.indexOf(node) === i).slice(0, n);`,
    ],
    mistakes: [
      ['repeats a physical node', '!list.includes(node)', 'true', 'Missing replica'],
      ['skips only adjacent repeats', '!list.includes(node)', 'list.at(-1) !== node', 'Missing replica'],
      ['does not wrap around', 'list.length < n', 'list.length < n && i < ring.length', 'Failed request'],
      ['skips a token equal to the key', '< keyToken', '<= keyToken', 'Misplaced replica'],
      ['starts at the predecessor', 'i = start', 'i = start + ring.length - 1', 'Misplaced replica'],
      ['returns N successors of the owner', 'list.length < n', 'list.length <= n && i < 99', 'Misplaced replica'],
    ],
  },
  sloppyTargets: {
    correct: [
      `function sloppyTargets(nodes, n, down) {
        const spare = nodes.slice(n).filter((x) => !down.includes(x));
        const targets = [];
        for (const node of nodes.slice(0, n)) {
          if (!down.includes(node)) targets.push({ node });
          else if (spare.length) targets.push({ node: spare.shift(), hintFor: node });
        }
        return targets;
      }`,
      `function sloppyTargets(nodes, n, down) {
        const owners = nodes.filter((x, i) => i < n && down.includes(x));
        return nodes.filter((x) => !down.includes(x)).slice(0, n)
          .map((node) => ({ hintFor: nodes.indexOf(node) < n ? null : owners.shift(), node }));
      }`,
    ],
    mistakes: [
      ['omits the hint', ', hintFor: node', '', 'Misplaced replica'],
      ['uses no fallbacks', 'spare.length', 'false', 'Failed request'],
      ['reuses one fallback', 'spare.shift()', 'spare[0]', 'Failed request'],
      ['uses fallbacks that are down', '.filter((x) => !down.includes(x))', '', 'Missing replica'],
      ['addresses all hints to one node', 'hintFor: node', 'hintFor: down[0]', 'Failed request'],
      ['assumes that fallbacks never run out', 'spare.length', 'true', 'Function error'],
    ],
  },
  readRepairTargets: {
    correct: [
      `function readRepairTargets(merged, responses) {
        const stale = [];
        for (const { node, isFallback, timedOut, clock } of responses) {
          if (isFallback || timedOut) continue;
          if (!clock || Object.keys(merged).some((k) => clock[k] !== merged[k])) stale.unshift(node);
        }
        return stale;
      }`,
      `const sum = (clock) => Object.values(clock ?? {}).reduce((a, b) => a + b, 0);
      const readRepairTargets = (merged, all) => all.flatMap((r) => r.timedOut || r.isFallback || sum(r.clock) === sum(merged) ? [] : r.node);`,
    ],
    mistakes: [
      ['repairs fallbacks', 'isFallback || ', '', 'Misplaced replica'],
      ['repairs nodes that timed out', ' || timedOut', '', 'Unnecessary messages'],
      ['skips replicas without the key', '!clock ||', 'clock &&', 'Missing replica'],
      ['ignores missing clock entries', 'keys(merged)', 'keys(clock)', 'Stale replica'],
      ['compares clocks by reference', '!clock ||', 'clock !== merged ||', 'Unnecessary messages'],
      ['requires every counter to be behind', '.some(', '.every(', 'Stale replica'],
    ],
  },
  merkleDiff: {
    correct: [
      `function merkleDiff(nodes, isLeafLevel) {
        const next = [];
        nodes.forEach(({ index, mine, theirs }) => {
          if (mine === theirs) return;
          if (isLeafLevel) next.push(index);
          else next.push(2 * index, 2 * index + 1);
        });
        return next;
      }`,
      'const merkleDiff = ([n, ...rest], leaf) => !n ? [] : merkleDiff(rest, leaf).concat(n.mine == n.theirs ? [] : leaf ? n.index : [n.index << 1 | 1, n.index << 1]);',
    ],
    mistakes: [
      ['skips empty subtrees', 'mine === theirs', '!mine || !theirs || mine === theirs', 'Missing replica'],
      ['uses the array position', '{ index, mine, theirs }', '{ mine, theirs }, index', 'Missing replica'],
      ['numbers children as in a heap', '2 * index, ', '2 * index + 2, ', 'Missing replica'],
      ['descends below the leaves', 'if (isLeafLevel)', 'if (false)', 'Missing replica'],
      ['descends everywhere', 'mine === theirs', 'isLeafLevel && mine === theirs', 'Unnecessary messages'],
      [
        'follows only the first difference',
        'mine === theirs',
        'next.length || mine === theirs',
        'Unnecessary messages',
      ],
    ],
  },
  mergeCarts: {
    correct: [
      `function mergeCarts(base, ours, theirs) {
        const items = Object.keys({ ...theirs, ...ours, ...base });
        const merge = (b = 0, o = 0, t = 0) => b + (o - b) + (t - b);
        return Object.fromEntries(items.map((k) => [k, merge(base[k], ours[k], theirs[k])]).filter(([, q]) => q > 0));
      }`,
      `function mergeCarts(base, ours, theirs) {
        for (const k in theirs) ours[k] = (ours[k] || 0) + theirs[k];
        for (const k in base) if (!((ours[k] -= base[k]) > 0)) delete ours[k];
        return ours;
      }`,
    ],
    mistakes: [
      ['takes the union', 'b + (o - b) + (t - b)', 'Math.max(o, t)', 'Wrong read'],
      ['counts the base twice', 'b + (o - b) + (t - b)', 'o + t', 'Wrong read'],
      ['applies equal changes once', '=> b +', '=> o === t ? o : b +', 'Wrong read'],
      ['misses items that only the other side added', '...theirs, ', '', 'Wrong read'],
      ['keeps negative quantities', 'q > 0', 'q !== 0', 'Wrong read'],
    ],
  },
};
