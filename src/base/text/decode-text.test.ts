import { expect, it } from 'vitest';
import { decodeText } from './decode-text';

const TEXT = '{ "name": "Zoë – “x” €", "人": "一" }\r\n';
/** Encodes one byte per character. A character above U+00FF needs its byte value listed in `signs`. */
const oneByteEach = (text: string, signs: Record<string, number> = {}): Uint8Array =>
  Uint8Array.from(text, (sign) => signs[sign] ?? sign.charCodeAt(0));
const utf16 = (text: string, order: 'le' | 'be'): Uint8Array => {
  const bytes = new Uint8Array(2 * text.length);
  const view = new DataView(bytes.buffer);
  for (let i = 0; i < text.length; i++) view.setUint16(2 * i, text.charCodeAt(i), order === 'le');
  return bytes;
};
const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);

it.each([
  ['UTF-8', utf8(TEXT)],
  ['UTF-8 with a byte order mark', utf8(`\ufeff${TEXT}`)],
  ['little-endian UTF-16 with a byte order mark', utf16(`\ufeff${TEXT}`, 'le')],
  ['big-endian UTF-16 with a byte order mark', utf16(`\ufeff${TEXT}`, 'be')],
])('decodeText reads %s', (_name, bytes) => {
  expect(decodeText(bytes)).toBe(TEXT);
});

const WINDOWS = { '€': 0x80, '–': 0x96, '“': 0x93, '”': 0x94, Ÿ: 0x9f };

it('decodeText uses the `encoding` option unless the bytes start with a byte order mark', () => {
  const text = 'Zoë – “x” € Ÿ';
  expect(decodeText(oneByteEach(text, WINDOWS), { encoding: 'windows-1252' })).toBe(text);
  expect(decodeText(oneByteEach('Zoë'), { encoding: 'latin1' })).toBe('Zoë');
  expect(decodeText(Uint8Array.of(0x83, 0x65, 0x83, 0x58, 0x83, 0x67), { encoding: 'shift_jis' })).toBe('テスト');
  expect(decodeText(utf8('\ufeffZoë'), { encoding: 'latin1' }), 'a byte order mark overrides the option').toBe('Zoë');
});

it('decodeText names the encoding as the cause, and the option if there is one', () => {
  const bytes = oneByteEach('zoë');
  expect(() => decodeText(bytes)).toThrow(/^its encoding is not UTF-8\. Save it as UTF-8$/);
  expect(() => decodeText(bytes, { option: '--encoding' })).toThrow('give its encoding with --encoding, such as');
});

it('decodeText reads UTF-16 without a byte order mark only if it is chosen', () => {
  const bytes = utf16('id,name', 'le');
  expect(() => decodeText(bytes)).toThrow('it has zero bytes');
  expect(decodeText(bytes, { encoding: 'utf-16le' })).toBe('id,name');
});

it('decodeText keeps a zero character if the encoding is known', () => {
  expect(decodeText(utf8('a\0'), { encoding: 'utf-8' })).toBe('a\0');
  expect(decodeText(utf16('\ufeffa\0', 'le'))).toBe('a\0');
});

it.each([
  ['UTF-32', Uint8Array.of(0xff, 0xfe, 0, 0, 0x7b, 0, 0, 0)],
  ['UTF-32 without a byte order mark', Uint8Array.of(0x7b, 0, 0, 0)],
  ['a zip', Uint8Array.of(0x50, 0x4b, 3, 4, 0x14, 0, 0, 0)],
  ['half a character of UTF-16', Uint8Array.of(0xff, 0xfe, 0x41)],
])('decodeText rejects %s', (_name, bytes) => {
  expect(() => decodeText(bytes)).toThrow('Save it as UTF-8');
});

it('decodeText rejects an unknown encoding', () => {
  expect(() => decodeText(utf8('a'), { encoding: 'window-1252' })).toThrow("there is no encoding 'window-1252'");
});
