// Writes the one helper of a copied test. It must overlook exactly what `compareWithExpected` does.
//
// The helper builds new values, and uses neither `instanceof` nor `constructor`, because in Jest the values that
// `structuredClone` returns have foreign prototypes.
import type { Json } from '../../../protocol/value';
import type { Tolerance } from '../checker/expected';
import { textOf } from '../model/field';
import { literalText, UNDEFINED } from '../model/tagged';
import { formsOfTime } from '../values/notes';

const tableText = (table: Tolerance['stamps']): string =>
  literalText(Object.fromEntries([...table].map(([path, value]) => [path, value === undefined ? UNDEFINED : value])));

const when = (isNeeded: boolean, code: string): string => (isNeeded ? code : '');

/** Leaves out the rules that this conflict does not need. */
export function normaliserSource(expected: Json, tolerance: Tolerance, nowMs: number): string {
  const { stamps, dates, cleared, hasUndefined } = tolerance;
  const hasCollections = /"\$js":"(Map|Set)"/.test(textOf(expected));
  const hasPaths = hasCollections || stamps.size + dates.size + cleared.size > 0;
  const path = when(hasPaths, ', path');
  const innerPath = when(hasPaths, `, ${when(hasCollections, 'path && ')}\`\${path}.\${key}\``);
  const isCleared = `${when(!hasUndefined, 'part === null && ')}${literalText([...cleared])}.includes(\`\${path}.\${key}\`)`;
  const isKept = `part != null${when(hasCollections, ' || !path')}${when(cleared.size > 0, ` || (${isCleared})`)}`;

  const stampRule = String.raw`
  const stamped = ${tableText(stamps)}; // these may have the current time instead
  const text = String(typeof value === 'object' ? value?.toJSON?.() : value);
  const time = text.includes(':') ? Date.parse(text.replace(/[T ][\d:.]+$/, '$&Z')) : Number(text);
  if (path in stamped && ${literalText(formsOfTime(nowMs))}.includes(time)) value = stamped[path];`;
  const collectionRule = `
  // Members and keys have no path, and must match exactly.
  const mark = (_, part) => (/object|string/.test(typeof part) || Number.isFinite(part) ? part : \`<\${part}>\`);
  const idOf = (member) => JSON.stringify(comparable(member, ''), mark);
  if (type === 'Set') return { $Set: [...value].map(idOf).sort() };
  if (type === 'Map') return { $Map: comparable(Object.fromEntries([...value].map(([key, part]) => [idOf(key), part])), path) };`;
  const dateText = when(dates.size > 0, `${tableText(dates)}[\`\${path} \${value.toJSON?.()}\`] ?? `);

  return String.raw`/** Ignores prototypes, a final newline, and whether an unedited field is null, undefined or absent. */
function comparable(value${when(hasPaths, ", path = '$'")}) {${when(stamps.size > 0, stampRule)}
  if (typeof value === 'string'${when(hasCollections, ' && path')}) return value.replace(/\r?\n$/, '');
  if (typeof value !== 'object' || value === null) return value === 0 ? 0 : value;
  if (Array.isArray(value)) return Array.from(value, (item${when(hasPaths, ', key')}) => comparable(item${innerPath}));
  const type = Object.prototype.toString.call(value).slice(8, -1);${when(hasCollections, collectionRule)}
  if (/^(Date|Map|Set|Promise)$/.test(type)) return ${dateText}{ $type: type, time: value.toJSON?.() };
  if (typeof value.toJSON === 'function') return comparable(value.toJSON()${path});
  const fields = Object.keys(value).sort().map((key) => [key, comparable(value[key]${innerPath})]);
  return Object.fromEntries(fields.filter(([${when(cleared.size > 0, 'key')}, part]) => typeof part !== 'function' && ${hasPaths ? `(${isKept})` : isKept}));
}
`;
}
