// Reads the responses of a real Riak cluster, as curl saved them, for an import and for the conflict debugger.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { readConflictExport, withoutHttpHeaders } from '#simulator/interop/data/database-export.ts';
import { detectFile } from '#simulator/interop/files/detect-file.ts';
import type { OpenOptions } from '#simulator/interop/files/input-formats.ts';
import { conflictFileReader } from './conflict-source';

const pathOf = (name: string) => fixturePath('riak/http', name);
const bytesOf = (name: string) => readFileSync(pathOf(name));
const textOf = (name: string) => bytesOf(name).toString();
const debug = (name: string) => conflictFileReader(pathOf(name), undefined)();

async function imported(content: string | Uint8Array, options?: OpenOptions) {
  const file = detectFile('cart.txt', typeof content === 'string' ? Buffer.from(content) : content, options);
  if (file.is !== 'data') throw new Error(`it is a ${file.is}`);

  const { entries } = await file.data.read({});
  return Object.fromEntries(entries.map(({ key, values }) => [key, values]));
}

const PEN = { items: ['pen'] };
const CUP = { items: ['pen', 'cup'] };
const INK = { items: ['pen', 'ink'] };

/** A tombstone is undefined. */
const READABLE: readonly [file: string, key: string, siblings: readonly unknown[]][] = [
  ['form-type-escaped-key-verbose.txt', 'a b+c', [{ n: 1 }, { n: 2 }]],
  ['one-sibling-by-vtag.txt', 'cart', [CUP]],
  ['one-value-accept-any.txt', 'cart', [PEN]],
  ['one-value.txt', 'cart', [PEN]],
  ['three-json.txt', 'cart', [{ items: ['map'] }, CUP, INK]],
  ['three-text.txt', 'cart', ['', 'Grüße\nline two\n', 'first\n\nthird']],
  ['tombstone-and-json.txt', 'cart', [undefined, INK]],
  ['tombstone-and-two-json.txt', 'cart', [undefined, CUP, INK]],
  ['two-equal-json.txt', 'cart', [{ n: 1 }, { n: 1 }]],
  ['two-json-body.txt', 'cart', [CUP, INK]],
  ['two-json-curl-v-redirected.txt', 'alice', [CUP, INK]],
  ['two-json-verbose.txt', 'alice', [CUP, INK]],
  ['two-json.txt', 'cart', [CUP, INK]],
];

const REJECTED: readonly [file: string, cause: RegExp][] = [
  ['deleted-404-body.txt', /404.*deleted/],
  ['deleted-404.txt', /404.*deleted/],
  ['one-value-accept-multipart-body.txt', /406.*no siblings.*q=0\.5/],
  ['one-value-accept-multipart.txt', /406.*no siblings.*q=0\.5/],
  ['two-binary-body.bin', /part 1 is binary.*image\/png/],
  ['two-binary.bin', /part 1 is binary.*image\/png/],
  ['two-gzip-json.bin', /part 1 is compressed with gzip/],
  ['two-json-no-accept-body.txt', /only the vtags/],
  ['two-json-no-accept.txt', /only the vtags/],
  ['two-short-binary.bin', /part 1 is binary/],
];

it('every saved response has an expected result', () => {
  expect([...READABLE, ...REJECTED].map(([name]) => name).sort()).toEqual(readdirSync(pathOf('')).sort());
});

it.each(READABLE)('%s gives the values of “%s”', async (name, key, siblings) => {
  const expected = { [key]: siblings.filter((value) => value !== undefined) };
  expect(await imported(bytesOf(name))).toEqual(expected);
  expect(await imported(bytesOf(name), { format: 'riak' })).toEqual(expected);
  expect(await imported(textOf(name).replace(/\r\n?/g, '\n'))).toEqual(expected);

  if (siblings.length === 1) await expect(debug(name)).rejects.toThrow('one value');
  else expect(await debug(name)).toMatchObject({ exported: { conflicts: [{ siblings }] } });
});

it.each(REJECTED)('%s is rejected with its cause', async (name, cause) => {
  for (const options of [{}, { format: 'riak' }, { encoding: 'windows-1252' }] as const)
    await expect(imported(bytesOf(name), options)).rejects.toThrow(cause);
  await expect(debug(name)).rejects.toThrow(cause);
  expect(() => readConflictExport(textOf(name))).toThrow(cause);
});

it('curl’s progress is removed from the middle of a value, where it appears in a long response', async () => {
  const text = textOf('two-json-curl-v-redirected.txt');
  const [progress = ''] = /\r100 .*\n.*intact\n/.exec(text) ?? [];
  expect(progress).not.toBe('');
  expect(await imported(text.replace(progress, '').replace('"cup', `"c${progress}up`))).toEqual({ alice: [CUP, INK] });
});

it('a transcript with one value is imported, and is one side of a conflict in the debugger', async () => {
  const [log = ''] = textOf('two-json-curl-v-redirected.txt').split('\r\n--');
  const head = log.replace('300 Multiple Choices', '200 OK').replace(/multipart\/mixed;.*/, 'application/json');
  const text = head + JSON.stringify(PEN);

  expect(await imported(text)).toEqual({ alice: [PEN] });
  expect(readConflictExport(text)).toBeUndefined();
  expect(JSON.parse(withoutHttpHeaders(text))).toEqual(PEN);
});

const single = (type: string, length: number, body: string): string =>
  `HTTP/1.1 200 OK\r\nX-Riak-Vclock: a85h\r\nContent-Type: ${type}\r\nContent-Length: ${length}\r\n\r\n${body}`;

it.each([
  ['text', single('text/plain', 6, '\n* 12\n'), '\n* 12\n'],
  ['text to which an editor added a line break', single('text/plain', 4, 'Zoë\n'), 'Zoë'],
  ['JSON after a header with colour codes', textOf('one-value.txt').replace('Date', '\x1b[1mDate\x1b[0m'), PEN],
  ['empty text', single('text/plain', 0, ''), ''],
  ['text that is stored as bytes', single('application/octet-stream', 3, 'pen'), 'pen'],
  ['JSON after a 100 response', `HTTP/1.1 100 Continue\r\n\r\n${single('application/json', 2, '12')}`, 12],
])('a single value may be %s', async (_, text, value) => {
  expect(await imported(text)).toEqual({ cart: [value] });
});

it.each([
  ['its Content-Length is 9', single('text/plain', 9, 'pen')],
  ['the body is binary', Buffer.from(single('image/png', 4, '\x89PNG'), 'latin1')],
  ['its encoding is not UTF-8', Buffer.from(single('text/plain', 3, 'Zoë'), 'latin1')],
  ['several HTTP responses', textOf('one-value.txt').repeat(2)],
  ['only the headers', 'HTTP/1.1 204 No Content\r\n\r\n'],
  ['(503 Service Unavailable): request timed out', 'HTTP/1.1 503 Service Unavailable\r\n\r\nrequest timed out\n'],
])('an unusable response is reported as “%s”', async (cause, content) => {
  await expect(imported(content)).rejects.toThrow(cause);
});
