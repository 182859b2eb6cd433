// Web-standard globals for code that is compiled without DOM types. All exist in Node, browsers and workers.
declare class TextEncoder {
  encode(text: string): Uint8Array;
  encodeInto(text: string, bytes: Uint8Array): { written: number };
}
declare class TextDecoder {
  readonly encoding: string;
  constructor(label?: string, options?: { fatal?: boolean; ignoreBOM?: boolean });
  decode(bytes: Uint8Array): string;
}
declare function structuredClone<T>(value: T): T;

/** Encodes a string of Latin-1 characters as base64. */
declare function btoa(text: string): string;
declare function atob(base64: string): string;
