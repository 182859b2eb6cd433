// Twenty correct merges and a subtly buggy variant of each, written from docs/merge-reference.md without reading the checker.
// @module-tag nightly
import { describe, expect, test } from 'vitest';
import { checkMerge } from '#app/entrypoints/testing.ts';

const HELPERS = `
const text = (x) => String(JSON.stringify(x));
const register = (o, a, b) => text(a) === text(o) ? b : text(b) === text(o) ? a : text(a) > text(b) ? a : b;
const union = (a, b) => [...new Set([...a, ...b])];
const set = (o, a, b) => union(a, b).filter((x) => !o.includes(x) || (a.includes(x) && b.includes(x)));
const map = (o, a, b, f) => Object.fromEntries(set(...[o, a, b].map(Object.keys)).map((k) =>
  [k, k in a && k in b ? f(o[k], a[k], b[k]) : k in a ? a[k] : b[k]]));
const list = (id, o, a, b, f) => Object.values(map(...[o, a, b].map((l) => Object.fromEntries(l.map((x) => [id(x), x]))), f));
`;

type Case = [name: string, baseAndSiblings: string, fields: object, merge: string, correct: string, bug: string];

const CASES: Case[] = [
  [
    'overdraft',
    '[{"eur":40.25},{"eur":30.1},{"eur":55.75}]',
    { eur: 'counter' },
    '({ eur: a.eur + b.eur - o.eur })',
    'a.eur + b.eur - o.eur',
    'Math.max(0, a.eur + b.eur - o.eur)',
  ],
  [
    'equal increments',
    '[{"laps":4},{"laps":5},{"laps":7}]',
    { laps: 'counter' },
    '({ laps: a.laps + b.laps - o.laps })',
    'laps: ',
    'laps: a.laps === b.laps ? a.laps : ',
  ],
  [
    'rounded litres',
    '[10.125,11.5,9.375]',
    { $: 'counter' },
    'a + b - o',
    'a + b - o',
    'Math.round((a + b - o) * 100) / 100',
  ],
  [
    'high score',
    '[{"best":20},{"best":35},{"best":41}]',
    { best: 'max' },
    '({ best: Math.max(a.best, b.best) })',
    'Math.max(a.best, b.best)',
    '[a.best, b.best].sort()[1]',
  ],
  [
    'coldest reading',
    '[{"low":5},{"low":3},{"low":2}]',
    { low: 'min' },
    '({ low: Math.min(a.low, b.low) })',
    'a.low, b.low',
    'a.low || 99, b.low || 99',
  ],
  [
    'parcel status',
    '["new","packed","sent"]',
    { $: { type: 'max', values: ['new', 'packed', 'sent', 'delivered'] } },
    '["delivered", "sent", "packed", "new"].find((s) => s === a || s === b)',
    '"delivered", "sent"',
    '"sent", "delivered"',
  ],
  [
    'cleared nickname',
    '[{"nick":"Al"},{"nick":"Ally"},{"nick":"Al"}]',
    { nick: 'register' },
    '({ nick: register(o.nick, a.nick, b.nick) })',
    'b.nick)',
    'b.nick) || o.nick',
  ],
  [
    'mute switch',
    '[{"mute":false},{"mute":true},{"mute":false}]',
    { mute: 'register' },
    '({ mute: register(o.mute, a.mute, b.mute) })',
    'register(o.mute, a.mute, b.mute)',
    'a.mute || b.mute',
  ],
  [
    'unassigned ticket',
    '[{"who":"kim"},{"who":"lee"},{"who":"kim"}]',
    { who: { type: 'register', nullable: true } },
    '({ who: register(o.who, a.who, b.who) })',
    'b.who)',
    'b.who) ?? o.who',
  ],
  [
    'coordinates',
    '[{"lat":1.5,"lon":2.5},{"lat":3.5,"lon":4.5},{"lat":5.5,"lon":6.5}]',
    { $: 'register' },
    'register(o, a, b)',
    'register(o, a, b)',
    'map(o, a, b, register)',
  ],
  [
    'sorted ports',
    '[[22,80],[22,80,81],[22,25,80]]',
    { $: { type: 'set', sorted: true } },
    'set(o, a, b).sort((x, y) => x - y)',
    '(x, y) => x - y',
    '',
  ],
  [
    'last role revoked',
    '[["dev","ops"],["dev"],["dev","ops","qa"]]',
    { $: 'set' },
    'set(o, a, b)',
    'a, b',
    'a.length ? a : o, b.length ? b : o',
  ],
  [
    'badges',
    '[["gold"],["gold","iron"],["gold","tin"]]',
    { $: { type: 'set', growOnly: true } },
    'union(a, b)',
    'union(a, b)',
    '[...a, ...b.filter((x) => !o.includes(x))]',
  ],
  [
    'poll',
    '[{"tea":2},{"tea":3,"cola":1},{"tea":2,"milk":4}]',
    { $: 'map', '*': 'counter' },
    'map(o, a, b, (z = 0, x, y) => x + y - z)',
    '(z = 0, x, y) => x + y - z',
    '(z, x, y) => x + y - (z ?? Math.min(x, y))',
  ],
  [
    'group members',
    '[{"red":["a"]},{"red":["a","b"]},{"red":["a"],"blue":["c"]}]',
    { $: 'map', '*': 'set' },
    'map(o, a, b, (z = [], x, y) => set(z, x, y))',
    'set(z, x, y)',
    'union(x, y)',
  ],
  [
    'site totals',
    '[{"eu":1,"us":1},{"eu":3,"us":1},{"eu":1,"us":2}]',
    { $: 'per-client-counter' },
    'map({}, a, b, (_, x, y) => Math.max(x, y))',
    'map({}',
    'map({ ...a, ...b }',
  ],
  [
    'thermostat tie',
    '[{"set":19,"t":100},{"set":21,"t":105},{"set":18,"t":107}]',
    { $: { type: 'lww', by: 't' }, set: 'register' },
    '(a.t - b.t || a.set - b.set) > 0 ? a : b',
    ' || a.set - b.set',
    '',
  ],
  [
    'seats by row and number',
    '[[{"row":"A","no":1,"guest":"x"}],[{"row":"A","no":1,"guest":"y"}],[{"row":"A","no":1,"guest":"x"},{"row":"B","no":2,"guest":"z"}]]',
    { $: { type: 'keyed-list', key: ['row', 'no'] }, '[].guest': 'register' },
    'list((s) => text([s.row, s.no]), o, a, b, register)',
    's.row, s.no',
    's.row',
  ],
  [
    'recipe',
    '[[{"food":"rye","g":50,"note":"a"}],[{"food":"rye","g":70,"note":"a"}],[{"food":"rye","g":50,"note":"a"},{"food":"oat","g":5,"note":"b"}]]',
    { $: { type: 'keyed-list', key: 'food' }, '[].g': 'counter', '[].note': 'register' },
    'list((i) => i.food, o, a, b, (z, x, y) => ({ ...x, g: x.g + y.g - (z?.g ?? 0), note: register(z?.note, x.note, y.note) }))',
    'z?.note',
    'undefined',
  ],
  [
    'first seen',
    '[{"at":"2024-05-20T10:00:00Z"},{"at":"2024-05-18T10:00:00Z"},{"at":"2024-05-11T10:00:00Z"}]',
    { at: 'min' },
    'a.at < b.at ? a : b',
    'a.at < b.at',
    'a.at.slice(8) < b.at.slice(8)',
  ],
];

describe.each(CASES)('%s', (_, values, fields, merge, correct, bug) => {
  const [base, ...siblings] = JSON.parse(values);
  const check = (body: string) =>
    checkMerge({
      base,
      siblings,
      model: { fields } as never,
      mergeFunction: `(o, [a, b]) => { ${HELPERS} return ${body}; }`,
    });

  test('the correct merge passes the check', async () => {
    const { verdict, text } = await check(merge);
    expect(verdict, text).toBe('passed');
  });

  test('the buggy merge gives a counterexample', async () => {
    const { verdict, text } = await check(merge.replace(correct, bug));
    expect(verdict, text).toBe('counterexample');
  });
});
