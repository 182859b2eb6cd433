// Generates a merge function for a data model from one small helper per field type.

import { isDate } from '#base/text/date-text.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { hlcFields, isHlc } from './model/clock';
import { type Conflict, clockPath, entriesOf, type Field, fieldAt, isArray, keyFields } from './model/field';
import type { ModelSpec, RemovalPolicy } from './model/model-spec';
import { separatorOf } from './model/text-edits';

/** Each helper may call only the helpers listed before it. */
const HELPERS = {
  text: `// JSON with sorted fields, for comparing values.
function text(value) {
  const sorted = (_, v) => (v?.constructor === Object ? Object.fromEntries(Object.keys(v).sort().map((k) => [k, v[k]])) : v);
  return JSON.stringify(value, typeof value === 'object' ? sorted : null) ?? '';
}`,
  either: `// Breaks a tie the same way in both argument orders.
function either(base, a, b) {
  return text(a) > text(b) ? a : b;
}`,
  register: `// Takes the side that changed.
function register(base, a, b) {
  return text(a) === text(base) ? b : text(b) === text(base) ? a : either(base, a, b);
}`,
  counter: `// Applies both sides' increments and decrements.
function counter(base = 0, a, b) {
  return a + b - base;
}`,
  greatest: `function greatest(rank) {
  return (base, a, b) => (rank(a) === rank(b) ? either(base, a, b) : rank(a) > rank(b) ? a : b);
}`,
  parseTime: `// Parses a Postgres timestamp.
function parseTime(time) {
  return Date.parse(time.replace(' ', 'T').replace(' ', '').replace(/(:.*[+-]\\d\\d)$/, '$1:00'));
}`,
  sortable: `// Pads the wall time and the counter of a hybrid logical clock, so that clocks compare as text.
function sortable(clock) {
  return clock.replace(/^(.*?Z|\\d+)(.)([\\da-z]+)/i, (_, wall, gap, count) => wall.padStart(30, '0') + gap + count.padStart(12, '0'));
}`,
  lines: `// Merges text that differs in separate places. Otherwise one side wins.
function lines(separator) {
  return (base, a, b) => {
    if (typeof base !== 'string' || a === base || b === base) return register(base, a, b);
    const [old, ...sides] = [base, a, b].map((one) => (one === '' ? [] : one.split(separator)));
    const both = (unit) => sides.every((side) => side.includes(unit));
    // What each side has between the lines that both kept.
    const gaps = (units) => units.reduce((all, unit) => (old.includes(unit) && both(unit) ? all.push([unit], []) : all.at(-1).push(unit), all), [[]]);
    const [was, x, y] = [old, ...sides].map(gaps);
    if (x.length !== was.length || y.length !== was.length) return either(base, a, b);
    return was.flatMap((gap, i) => register(gap, x[i], y[i])).join(separator);
  };
}`,
  removeWins: `function removeWins(merge, absent) {
  return (base = absent, a, b) => {
    if (a !== absent && b !== absent) return merge(base === absent ? undefined : base, a, b);
    return base !== absent ? absent : a === absent ? b : a;
  };
}`,
  updateWins: `function updateWins(merge) {
  return (base, a, b) => {
    if (a !== undefined && b !== undefined) return merge(base, a, b);
    const kept = a === undefined ? b : a;
    if (base === undefined || kept === undefined) return kept;
    return text(merge(base, base, kept)) === text(merge(base, base, base)) ? undefined : kept;
  };
}`,
  record: `function record(fields, other = register) {
  const get = (object, name) => (Object.hasOwn(object, name) ? object[name] : undefined);
  return (base = {}, a, b) => {
    const names = Object.keys({ ...a, ...b }).sort();
    const entries = names.map((name) => [name, (get(fields, name) ?? other)(get(base, name), get(a, name), get(b, name))]);
    return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
  };
}`,
  laterFields: `// Takes each listed field from the side with the later timestamp for it.
function laterFields(ranks, merge) {
  return (base, a, b) => {
    const merged = merge(base, a, b);
    for (const [name, rank] of Object.entries(ranks))
      if (rank(a) !== rank(b)) merged[name] = (rank(b) === undefined || rank(a) > rank(b) ? a : b)[name];
      else merged[name] = either(base, a[name], b[name]);
    return merged;
  };
}`,
  union: `function union(base, a, b) {
  if (!Array.isArray(a)) return record({}, either)(base, a, b);
  return [...new Set([...a, ...b].map(text))].sort().map((item) => JSON.parse(item));
}`,
  tuple: `function tuple(fields) {
  return (base, a, b) => Object.values(record(fields)(base, a, b));
}`,
  perClientCounter: `function perClientCounter(base, a, b) {
  return record({}, (_, x = 0, y = 0) => Math.max(x, y))(base, a, b);
}`,
  list: `// Matches items by key and sorts the result.
function list(keyOf, mergeItem) {
  const index = (items = []) => Object.fromEntries(items.map((item) => [text(keyOf(item)), item]));
  const byKey = (x, y) => (keyOf(x) > keyOf(y)) - (keyOf(x) < keyOf(y));
  return (base, a, b) => Object.values(record({}, mergeItem)(index(base), index(a), index(b))).sort(byKey);
}`,
  orderedList: `// Starts from one side's order and inserts each of the other's items after its predecessor.
function orderedList(keyOf, mergeItem) {
  const idOf = (item) => text(keyOf(item));
  return (base = [], a, b) => {
    const [old, ...sides] = [base, a, b].map((items) => items.map(idOf));
    const moved = (ids) => text(ids.filter((id) => old.includes(id))) !== text(old.filter((id) => ids.includes(id)));
    const [order, other] = sides.sort((x, y) => moved(y) - moved(x) || (text(x) < text(y) ? -1 : 1));
    other.forEach((id, i) => order.includes(id) || order.splice(order.indexOf(other[i - 1]) + 1, 0, id));
    return list(keyOf, mergeItem)(base, a, b).sort((x, y) => order.indexOf(idOf(x)) - order.indexOf(idOf(y)));
  };
}`,
};

const isIdentifier = (name: string): boolean => /^[a-z$][\w$]*$/i.test(name);
const accessorCode = (path: string): string =>
  `item${path
    .split('.')
    .map((name) => (isIdentifier(name) ? `.${name}` : `[${JSON.stringify(name)}]`))
    .join('')}`;

/** How to call the generated function, which merges two siblings at a time. */
export const TEMPLATE_CALL = 'merge(base, [local, remote])';

export function mergeFunctionSourceFor(root: Field, { base, siblings }: Conflict, { deletes }: ModelSpec): string {
  const body = removableMergeCode(
    nullableMergeCode(root, [base, ...siblings], '  '),
    deletes === 'update-wins' ? deletes : undefined,
  );
  const parts = [
    `function merge(base, [ours, theirs]) {\n  const mergeValue = ${body};\n  return mergeValue(base, ours, theirs);\n}`,
  ];
  for (const [name, source] of Object.entries(HELPERS).reverse())
    if (parts.some((part) => new RegExp(`\\b${name}[(),]`).test(part))) parts.push(source);
  return `// Generated from the data model.\n${parts.join('\n\n')}\n`;
}

const removableMergeCode = (merge: string, policy?: RemovalPolicy): string =>
  `${policy === 'update-wins' ? 'updateWins' : 'removeWins'}(${merge})`;

function nullableMergeCode(field: Field, values: readonly OptionalJson[], indent: string): string {
  const merge = mergeCode(field, indent);
  return merge !== 'register' && (field.spec.nullable || values.includes(null)) ? `removeWins(${merge}, null)` : merge;
}

function sortKeyCode({ spec, samples }: Field, value: string): string {
  if (spec.values !== undefined) return `${JSON.stringify(spec.values)}.indexOf(${value})`;
  if (samples.some(isHlc)) {
    const parts = hlcFields(samples[0])?.map((name) => `${value}[${JSON.stringify(name)}]`);
    return `sortable(${parts === undefined ? value : `[${parts.join(', ')}].join()`})`;
  }
  if (!samples.some(isDate)) return value;
  return samples.some((one) => / /.test(String(one))) ? `parseTime(${value})` : `Date.parse(${value})`;
}

function mergeCode(field: Field, indent: string): string {
  const { spec, samples, children, item } = field;
  const entries = samples.map((sample) => entriesOf(spec, sample));
  const items = entries.flatMap((one) => [...one.values()]);
  const mergeItem =
    item === undefined ? 'register' : removableMergeCode(nullableMergeCode(item, items, indent), spec.conflict);

  switch (spec.type) {
    case 'counter':
      return 'counter';
    case 'per-client-counter':
      return 'perClientCounter';
    case 'register':
    case 'constant':
    case 'writer':
    case 'custom':
    case 'ignore':
      return 'register';
    case 'text':
      return `lines(${JSON.stringify(separatorOf(samples.map(String)))})`;
    case 'tombstones':
      return 'union';

    case 'max':
    case 'min':
    case 'version':
    case 'timestamp':
      return `greatest((value) => ${spec.type === 'min' ? '-' : ''}${sortKeyCode(field, 'value')})`;
    case 'lww':
      return `greatest((item) => ${sortKeyCode(fieldAt(field, spec.by ?? '') ?? field, accessorCode(spec.by ?? ''))})`;

    case 'map':
      return `record({}, ${mergeItem})`;
    case 'set':
    case 'keyed-list':
    case 'ordered-list': {
      const keys = keyFields(spec).map(accessorCode);
      const key = keys.length > 1 ? `[${keys.join(', ')}]` : (keys[0] ?? 'item');
      return `${spec.type === 'ordered-list' ? 'orderedList' : 'list'}((item) => ${key}, ${mergeItem})`;
    }

    case 'record': {
      const lines = [...children].map(([name, child]) => {
        const values = entries.map((one) => one.get(name));
        const merge = nullableMergeCode(child, values, `${indent}  `);
        const isOptional = merge !== 'register' && (child.spec.optional || values.includes(undefined));
        return `${indent}  ${isIdentifier(name) ? name : `[${JSON.stringify(name)}]`}: ${isOptional ? removableMergeCode(merge) : merge},\n`;
      });
      if (spec.atomic) return 'register';

      const merge = `${isArray(samples[0]) ? 'tuple' : 'record'}({\n${lines.join('')}${indent}})`;
      const ranks = [...children.keys()].flatMap((name) => {
        const path = spec.by?.includes('*') ? clockPath(field, name) : undefined;
        if (path === undefined) return [];
        const clock = fieldAt(field, path) ?? fieldAt(field, spec.by?.slice(0, -2) ?? '')?.item ?? field;
        return `${indent}  ${JSON.stringify(name)}: (item) => ${accessorCode(path)} && ${sortKeyCode(clock, accessorCode(path))},\n`;
      });
      return ranks.length === 0 ? merge : `laterFields({\n${ranks.join('')}${indent}}, ${merge})`;
    }
  }
}
