// Encodes the bytes in commands as base64. Commands must be plain JSON so that logs can be stored, shared and replayed.
// Stands in for `Uint8Array.prototype.toBase64` and `Uint8Array.fromBase64`, which the page's oldest browsers lack.

const CHUNK_BYTES = 0x8000;

export function toBase64(bytes: Uint8Array): string {
  let text = '';
  for (let i = 0; i < bytes.length; i += CHUNK_BYTES)
    text += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(i, i + CHUNK_BYTES)); // a spread is much slower
  return btoa(text);
}

/** Throws a DOMException on invalid base64. */
export function fromBase64(text: string): Uint8Array {
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}
