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

/** Returns the home replica and the client's key of a hint's record. Undefined for other records. */
export function hintOfRecord(record: string): { readonly owner: string; readonly key: string } | undefined {
  const [, owner, key = ''] = /^h\/([^/]+)\/(.*)$/s.exec(record) ?? [];
  return owner === undefined ? undefined : { owner, key };
}

/** Labels a record, e.g. `cart:alice` or `hint for n3: cart:alice`. */
export function recordKeyLabel(key: string): string {
  const prefix = key.slice(0, 2);
  const rest = key.slice(2);
  if (prefix === 'd/') return rest;
  if (key === 'm/forgotten') return 'metadata: counter floor';
  if (prefix === 'm/' || prefix === 'a/') return `metadata: ${rest}`;
  if (prefix === 'r/') return `purged tombstone: ${rest}`;
  const hint = hintOfRecord(key);
  return hint === undefined ? key : `hint for ${hint.owner}: ${hint.key}`;
}

/** Labels both ends of a key range. An end that is not a client's key is labelled just "hints" or "metadata". */
export function rangeText(smallest: string, largest: string): readonly [string, string] {
  const boundLabel = (key: string) =>
    key.startsWith('d/') ? recordKeyLabel(key) : key.startsWith('h/') ? 'hints' : 'metadata';
  return [boundLabel(smallest), boundLabel(largest)];
}
