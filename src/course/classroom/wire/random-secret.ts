/** Returns 128 random bits in hex. Unlike `randomUUID`, `getRandomValues` is available over plain http. */
export const randomSecret = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');
