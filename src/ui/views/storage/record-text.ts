// Turns the storage engine's prefixed record keys (data, hints, metadata) into readable labels.

/** Returns the client's key for a data record, with the engine's hex escapes undone. Undefined for other records. */
export function clientKeyOfRecord(key: string): string | undefined {
  if (!key.startsWith('d/')) return undefined;
  const decodeHexEscapes = (escapes: string) =>
    new TextDecoder('utf-8', { ignoreBOM: true }).decode(
      Uint8Array.from(escapes.split('\\x').slice(1), (hex) => Number.parseInt(hex, 16)),
    );
  return key.slice(2).replace(/(?:\\x[0-9a-f]{2})+/g, decodeHexEscapes);
}

/** Labels a record, e.g. `cart:alice` or `hint for n3: cart:alice`. */
export function recordKeyLabel(key: string): string {
  const prefix = key.slice(0, 2);
  const rest = key.slice(2);
  if (prefix === 'd/') return rest;
  if (key === 'm/forgotten') return 'metadata: counter floor';
  if (prefix === 'm/' || prefix === 'a/') return `metadata: ${rest}`;
  if (prefix === 'r/') return `purged tombstone: ${rest}`;
  const slash = rest.indexOf('/');
  return prefix === 'h/' && slash > 0 ? `hint for ${rest.slice(0, slash)}: ${rest.slice(slash + 1)}` : key;
}

/** Labels both ends of a key range. An end that is not a client's key is labelled just "hints" or "metadata". */
export function rangeText(smallest: string, largest: string): readonly [string, string] {
  const boundLabel = (key: string) =>
    key.startsWith('d/') ? recordKeyLabel(key) : key.startsWith('h/') ? 'hints' : 'metadata';
  return [boundLabel(smallest), boundLabel(largest)];
}
