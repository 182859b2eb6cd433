// Converts between JavaScript values and tagged JSON, in which `{ "$js": "Date", "value": "2026-…" }` stands for a Date.
// biome-ignore-all lint/style/noRestrictedGlobals: converts given times and does not read the clock
import type { Json } from '#store/protocol/value.ts';

// The sandbox runs the source text of both functions, so they must not refer to anything but themselves and built-ins.

/**
 * A class instance becomes its `toJSON()` or its own data properties. Throws a TypeError for what is not data.
 */
export function encodeValue(value: unknown, depthLeft = 200): Json {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return value;
  if (typeof value === 'number') return Number.isFinite(value) ? value : { $js: 'Number', value: String(value) };
  if (typeof value === 'bigint') return { $js: 'BigInt', value: String(value) };
  if (value === undefined) return { $js: 'undefined', value: null };
  if (typeof value !== 'object') throw new TypeError(`a ${typeof value} is not data`);
  if (depthLeft === 0) throw new TypeError('the value contains itself, or is nested too deeply');

  if (Array.isArray(value)) {
    const items: Json[] = [];
    for (let i = 0; i < value.length; i++) items[i] = encodeValue(value[i], depthLeft - 1);
    return items;
  }

  if (value.constructor !== Object) {
    const type = Object.prototype.toString.call(value).slice('[object '.length, -1);
    if (type === 'Promise') throw new TypeError('the value contains a Promise: is an “await” missing?');
    if (type === 'Date') return { $js: type, value: (value as Date).toJSON() ?? 'Invalid Date' };
    if (type === 'Map' || type === 'Set') return { $js: type, value: encodeValue([...(value as [])], depthLeft) };
  }
  if ('toJSON' in value && typeof value.toJSON === 'function') return encodeValue(value.toJSON(), depthLeft - 1);

  const fields: Record<string, unknown> = { ...value };
  for (const name of Object.keys(fields)) {
    if (typeof fields[name] === 'function') delete fields[name];
    else fields[name] = encodeValue(fields[name], depthLeft - 1);
  }
  return fields as Json;
}

/** Returns a new value, which shares no object with `part`. */
export function decodeValue(part: unknown): unknown {
  if (typeof part !== 'object' || part === null) return part;
  if (Array.isArray(part)) return part.map(decodeValue);

  const fields: Record<string, unknown> = { ...part };
  for (const name of Object.keys(fields)) fields[name] = decodeValue(fields[name]);

  const value = fields.value as never;
  if (fields.$js === 'undefined') return undefined;
  if (fields.$js === 'Number') return Number(value);
  if (fields.$js === 'BigInt') return BigInt(value);
  if (fields.$js === 'Date') return new Date(value);
  if (fields.$js === 'Map') return new Map(value);
  return fields.$js === 'Set' ? new Set(value) : fields;
}
