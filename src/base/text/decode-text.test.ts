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
  ['little-endian UTF-16 without a byte order mark', utf16(TEXT, 'le')],
  ['big-endian UTF-16 without a byte order mark', utf16(TEXT, 'be')],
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

it('decodeText rejects text that is not UTF-8, and suggests Windows-1252 with a decoded sample', () => {
  const bytes = oneByteEach('{\r  "a": 1,\r  "b": "cart:zoë–2" }', WINDOWS);
  expect(() => decodeText(bytes, { option: '--encoding' })).toThrow(
    'it is not in UTF-8. If line 3 should have “zoë–2”, it is in Windows-1252 (or Latin-1): specify --encoding windows-1252.',
  );
});

it('decodeText names the line that has invalid bytes in an otherwise valid UTF-8 file', () => {
  const own = utf8('größer \ufffd\nschön\n');
  const bytes = Uint8Array.from([...own, ...oneByteEach('müde')]);
  expect(() => decodeText(bytes)).toThrow('it is in UTF-8, but line 3 has invalid bytes (“müde”');
});

it.each([
  ['UTF-32', Uint8Array.of(0xff, 0xfe, 0, 0, 0x7b, 0, 0, 0), 'it is in UTF-32: save it as UTF-8'],
  ['UTF-32 without a byte order mark', Uint8Array.of(0x7b, 0, 0, 0), 'it is in UTF-32'],
  ['a zip', Uint8Array.of(0x50, 0x4b, 3, 4, 0x14, 0, 0, 0), 'it is binary'],
  ['half a character of UTF-16', Uint8Array.of(0xff, 0xfe, 0x41), 'it is damaged, or not in UTF-16LE'],
])('decodeText rejects %s', (_name, bytes, message) => {
  expect(() => decodeText(bytes)).toThrow(message);
});

it('decodeText rejects an unknown encoding and suggests the closest name', () => {
  expect(() => decodeText(utf8('a'), { encoding: 'window-1252' })).toThrow("did you mean 'windows-1252'?");
});
