// Tests importing data files as editors, programs and spreadsheets save them.
import { expect, it } from 'vitest';
import type { ImportOptions, ParsedData } from '../data/data-file';
import { detectFile } from './detect-file';

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
const utf16 = (text: string): Uint8Array =>
  new Uint8Array(Uint16Array.from(`\ufeff${text}`, (sign) => sign.charCodeAt(0)).buffer);
const encodeWindows1252 = (text: string): Uint8Array => Uint8Array.from(text, (sign) => sign.charCodeAt(0));

async function read(
  given: string | Uint8Array,
  options: ImportOptions = {},
  name = 'data',
  encoding?: string,
): Promise<ParsedData> {
  const file = detectFile(name, typeof given === 'string' ? utf8(given) : given, { encoding });
  if (file.is !== 'data') throw new Error(`it is a ${file.is}`);
  return file.data.read(options);
}

const values = ({ entries }: ParsedData): Readonly<Record<string, unknown>> =>
  Object.fromEntries(
    entries.map(({ key, values: [first, ...others] }) => [key, others.length === 0 ? first : [first, ...others]]),
  );

const PEOPLE = 'id,name,age\nu1,Zoë,30\nu2,"Smith, Jo",41\n';
const EXPECTED = { u1: { name: 'Zoë', age: 30 }, u2: { name: 'Smith, Jo', age: 41 } };

it.each<[string, string | Uint8Array]>([
  ['in plain UTF-8', PEOPLE],
  ['with a byte order mark', `\ufeff${PEOPLE}`],
  ['in UTF-16', utf16(PEOPLE)],
  ['with CRLF line endings', PEOPLE.replaceAll('\n', '\r\n')],
  ['with CR line endings', PEOPLE.replaceAll('\n', '\r')],
  ['with mixed line endings', PEOPLE.replace('\n', '\r\n')],
  ['with semicolons', 'id;name;age\nu1;Zoë;30\nu2;Smith, Jo;41'],
  ['with tabs', 'id\tname\tage\nu1\tZoë\t30\nu2\tSmith, Jo\t41'],
  ['with pipes', 'id|name|age\nu1|Zoë|30\nu2|Smith, Jo|41'],
  ['with a space after each comma', 'id, name, age\nu1, Zoë, 30\nu2,"Smith, Jo", 41\n'],
  ['with its separator on the first line', 'sep=;\r\nid;name;age\r\nu1;Zoë;30\r\nu2;"Smith, Jo";41\r\n'],
  ['with a title above it', `Customers of 2024,,\n,,\n${PEOPLE}`],
  ['with empty rows and columns', 'id,name,,age,\n\nu1,Zoë,,30,\n,,,,\nu2,"Smith, Jo",,41,\n'],
  ['with a units row', PEOPLE.replace('\n', '\n,,years\n')],
  ['with bracketed units', PEOPLE.replace('\n', '\n(text),(text),(years)\n')],
  ['with a total row', `${PEOPLE}Total,,71\n`],
  ['with an unlabelled total row', `${PEOPLE},,71\n`],
  ['in a code fence with prose around it', `Here it is:\n\n~~~csv\n${PEOPLE}~~~\nAnything else?`],
  ['with the key in another column', 'name,age,ID\nZoë,30,u1\n"Smith, Jo",41,u2'],
])('the importer reads a table %s', async (_form, given) => {
  expect(JSON.parse(JSON.stringify(values(await read(given))).replaceAll('"ID"', '"id"'))).toEqual(EXPECTED);
});

it('Windows-1252 text is rejected, unless the encoding is given', async () => {
  await expect(read(encodeWindows1252(PEOPLE))).rejects.toThrow('its encoding is not UTF-8');
  expect(values(await read(encodeWindows1252(PEOPLE), {}, 'data', 'windows-1252'))).toEqual(EXPECTED);
});

it.each<[string, string, unknown]>([
  ['decimal commas', 'id;price\na;1.234,50\nb;0,99', { a: 1234.5, b: 0.99 }],
  ['commas between thousands', 'id,price\na,"1,234.50"\nb,12', { a: 1234.5, b: 12 }],
  ['spaces between thousands', 'id;count\na;1 234 567\nb;12', { a: 1234567, b: 12 }],
  ['a Unicode minus sign', 'id,balance\na,−12.25\nb,−3', { a: -12.25, b: -3 }],
  ['leading zeros', 'id,zip\na,01067\nb,99999', { a: '01067', b: '99999' }],
  ['more digits than a double holds', 'id,card\na,12345678901234567890\nb,1', { a: '12345678901234567890', b: '1' }],
  ['text among them', 'id,size\na,10\nb,large', { a: '10', b: 'large' }],
  ['whole floats', 'id,price\na,7.0\nb,3.25', { a: 7, b: 3.25 }],
  ['chapters', 'id,chapter\na,1.9\nb,1.10', { a: '1.9', b: '1.10' }],
  ['numbers marked as text', 'id,zip\na,"=""01067"""\nb,="5"', { a: '01067', b: '5' }],
  ['a year as the name of a column', 'id,2023,2024\na,1,2', { a: { 2023: 1, 2024: 2 } }],
  ['empty cells', 'id,a,b\nx,,1\ny,2,', { x: { b: 1 }, y: { a: 2 } }],
  [
    'line breaks and quotation marks',
    'id,note\na,"say ""hi""\r\nthere"\nb,5" disk',
    { a: 'say "hi"\r\nthere', b: '5" disk' },
  ],
  ['no header and only text', 'cart:ann,pen\ncart:bob,ink', { 'cart:ann': 'pen', 'cart:bob': 'ink' }],
  [
    'no header and a sparse last column',
    'a,1,\nb,2,\nc,3,x',
    { a: { 'column B': 1 }, b: { 'column B': 2 }, c: { 'column B': 3, 'column C': 'x' } },
  ],
  ['dates as column names', 'city,2024-01-01\nUlm,3', { Ulm: 3 }],
  ['a key named total', 'name,n\na,1\nb,2\ntotal,9', { a: 1, b: 2, total: 9 }],
  ['text in the first row of a numeric column', 'id,n\na,none\nb,2', { a: 'none', b: '2' }],
  ['a backslash before the closing quote', 'id,path\na,"C:\\temp\\"', { a: 'C:\\temp\\' }],
  ['backslash quoting', 'id,note\na,"say \\"hi\\", C:\\\\"', { a: 'say "hi", C:\\' }],
  ['a code fence inside a value', 'id,note\na,"see\n```\nx\n```\n"', { a: 'see\n```\nx\n```\n' }],
  ['lists', 'id,cart\na,"[""pen"",2]"\nb,[sic]', { a: ['pen', 2], b: '[sic]' }],
  ['no header', 'cart:1,17\ncart:2,18', { 'cart:1': 17, 'cart:2': 18 }],
])('the importer reads cells with %s', async (_what, text, expected) => {
  expect(values(await read(text))).toEqual(expected);
});

it('an ambiguous number is imported as text until the user chooses a number format', async () => {
  const text = 'id;total\na;1.234\nb;2.500';
  const guessed = await read(text);
  expect(values(guessed)).toEqual({ a: '1.234', b: '2.500' });
  expect(guessed.notes).toEqual(['1.234 may be 1.234 or 1234, so such numbers are imported as text.']);
  expect(values(await read(text, { numbers: 'comma' }))).toEqual({ a: 1234, b: 2500 });
});

it('a guessed decimal comma is reported, and the text can be kept', async () => {
  const text = 'id,lift,floors\nl1,north,3\nl2,south,"1,4"\nl3,west,2';
  expect((await read(text)).notes).toEqual([expect.stringMatching(/decimal marks, as in 1,4.*--numbers text/)]);
  expect((await read(text, { numbers: 'comma' })).notes).toEqual([]);
  expect(values(await read(text, { numbers: 'text' }))).toMatchObject({ l2: { floors: '1,4' } });
  expect((await read('id,floors\na,"1,4"\nb,"01"')).notes).toEqual([expect.stringContaining('leading zero')]);
});

it.each([
  ['a word', 'id,n\na,1\nb,\nc,n/a\nd,2', '“n/a” in row 4 is not a number'],
  ['a word among decimal commas', 'id;n\na;4,25\nb;-\nc;1,50', '“-” in row 3 is not a number'],
  ['a leading zero', 'id,n\na,10115\nb,01067', '“01067” in row 3 would lose its leading zero'],
  ['a 64-bit id', 'id,n\na,1\nb,1700000000000000256', '“1700000000000000256” in row 3 would lose precision'],
  ['a version', 'id,n\na,1.9\nb,1.10', '“1.10” in row 3 may be a version number'],
])('a note names the column and the row if %s turns numbers into text', async (_what, text, cause) => {
  expect((await read(text)).notes).toEqual([`The column “n” is imported as text, because ${cause}.`]);
  expect((await read(text, { numbers: 'text' })).notes).toEqual([]);
});

it('a column of text gets no note for a number in it, and a wide table gets a limited number of notes', async () => {
  expect((await read('id,title\na,Emma\nb,1984\nc,Dune')).notes).toEqual([]);

  const { notes } = await read(`id,${[...'abcdefg']}\nx${',1'.repeat(7)}\ny${',?'.repeat(7)}`);
  expect(notes).toHaveLength(6);
  expect(notes.at(-1)).toBe('The numbers of 2 more columns are imported as text.');
});

it.each([
  ['JSON', '[{"id":"a","name":"Ann"},{"id":"b"},{"id":"c","name":""}]', 'item 2'],
  ['JSON Lines', '{"id":"a","name":"Ann"}\n{"id":"b"}\n{"id":"c","name":""}', 'line 2'],
  ['CSV', 'id,name\na,Ann\nb\nc,', 'row 3'],
])('a record of %s without a value is skipped, and an empty text is kept', async (_format, text, location) => {
  const parsed = await read(text);
  expect(values(parsed)).toEqual({ a: 'Ann', c: '' });
  expect(parsed.skipped).toEqual([{ location, reason: 'it has no “name”' }]);
});

it('a key without a value in Ringside’s JSON is not taken for null', async () => {
  const fileWith = (key: object) => JSON.stringify({ format: 'ringside-data', version: 1, keys: [key] });
  expect(values(await read(fileWith({ key: 'a', value: null })))).toEqual({ a: null });
  await expect(read(fileWith({ key: 'a', vaule: 1 }))).rejects.toThrow('a key needs “value”, “bytes” or “siblings”');
  await expect(read(fileWith({ key: 'a', siblings: [{}] }))).rejects.toThrow('a sibling needs “value” or “bytes”');
});

it('a table with the columns key, type and value is an ordinary one if it has types of its own', async () => {
  const parsed = await read('key,type,value\ntitle,text,Shop\nmotto,text,Hi\nlimit,number,5\nopen,boolean,true');
  expect(parsed.skipped).toEqual([]);
  expect(values(parsed)).toEqual({
    title: { type: 'text', value: 'Shop' },
    motto: { type: 'text', value: 'Hi' },
    limit: { type: 'number', value: '5' },
    open: { type: 'boolean', value: 'true' },
  });
});

it('the importer reports each skipped row with the reason', async () => {
  const { entries, skipped, notes } = await read('key,x,x\na,1,1\n,2,2\nb,Smith, Jo,3\na,4,4\n');
  expect(entries).toEqual([{ location: 'row 5', key: 'a', values: [{ x: 4, 'x (2)': 4 }] }]);
  expect(skipped.map(({ location, reason }) => `${location}: ${reason}`)).toEqual([
    'row 4: it has 4 cells for 3 columns: quote any text that contains the separator',
    'row 3: it has no key',
    'row 2: row 5 has the same key and replaces it',
  ]);
  expect(notes).toEqual(['Several columns are named “x”. The second is imported as “x (2)”.']);
});

it.each<[string, string, unknown]>([
  ['a list of objects', '[{"id":1,"name":"Zoë"},{"id":2,"name":"Jo"}]', { 1: 'Zoë', 2: 'Jo' }],
  ['a list in an object', '{"total":1,"users":[{"id":"u1","name":"Zoë","age":3}]}', { u1: { name: 'Zoë', age: 3 } }],
  [
    'keys with their values',
    '{"cart:1":["pen"],"cart:2":{"__proto__":1}}',
    { 'cart:1': ['pen'], 'cart:2': JSON.parse('{"__proto__":1}') },
  ],
  ['a list of pairs', '[["a",1],["b",null]]', { a: 1, b: null }],
  ['an id that ends in .0', '{"a":1700000000000000256.0,"b":1.7e18}', { a: '1700000000000000256.0', b: 1.7e18 }],
  ['one object per line', '{"id":"a","n":1}\r\n{"id":"b","n":2}\r\n', { a: 1, b: 2 }],
  [
    'long numbers',
    '{"a":12345678901234567890,"b":"12345678901234567890 x"}',
    { a: '12345678901234567890', b: '12345678901234567890 x' },
  ],
])('the importer reads JSON with %s', async (_what, text, expected) => {
  expect(values(await read(text))).toEqual(expected);
});

it('the importer adds a note when it can only assume that the first row is a header', async () => {
  expect((await read('ann,pen\nbob,ink')).notes).toEqual([
    expect.stringContaining('Row 1 is assumed to be the header'),
  ]);
});

const LEAVES = [
  { _id: 'a', _rev: '2-x', n: 1 },
  { _id: 'a', _rev: '2-y', n: 2 },
];
const multipart = (...parts: readonly string[]): string =>
  `${parts.map((part) => `\r\n--B+1\r\nContent-Type: ${part}`).join('')}\r\n--B+1--\r\n`;

it.each([
  ['_bulk_get', JSON.stringify({ results: [{ id: 'a', docs: LEAVES.map((ok) => ({ ok })) }] })],
  ['rows that repeat a revision', JSON.stringify({ rows: [...LEAVES, ...LEAVES].map((doc) => ({ id: 'a', doc })) })],
  ['a line-delimited dump', LEAVES.map((doc) => JSON.stringify({ docs: [doc] })).join('\n')],
  ['a multipart response', multipart(...LEAVES.map((doc) => `application/json\r\n\r\n${JSON.stringify(doc)}`))],
])('conflicting CouchDB leaf revisions from %s are imported as siblings', async (_source, text) => {
  expect(values(await read(text))).toEqual({ a: [{ n: 1 }, { n: 2 }] });
});

it('a CouchDB import reports skipped ancestors and deletions, and conflicts missing from the file', async () => {
  const child = { _id: 'a', _rev: '3-z', n: 3, _revisions: { start: 3, ids: ['z', 'x'] }, _conflicts: ['2-y', '2-q'] };
  const parsed = await read(JSON.stringify([...LEAVES, child, { _id: 'a', _rev: '2-d', _deleted: true }]));
  expect(values(parsed)).toEqual({ a: [{ n: 2 }, { n: 3 }] });
  expect(parsed.skipped.map(({ reason }) => reason).join()).toMatch(/2-x.*ancestor.*2-d.*deletion/);
  expect(parsed.notes).toEqual([expect.stringContaining('open_revs=all')]);
});

it('Riak siblings are imported from a curl transcript, with the key taken from its URL', async () => {
  const body = multipart(
    'text/plain\r\n\r\n1\r\n\r\n2',
    'application/json\r\n\r\nnull',
    'text/plain\r\nX-Riak-Deleted: true\r\n\r\n',
  );
  const parsed = await read(`> GET /buckets/b/keys/cart%3Aann HTTP/1.1\n< HTTP/1.1 300\n${body}* Closing\n`);
  expect(values(parsed)).toEqual({ 'cart:ann': ['1\r\n\r\n2', null] });
  expect(parsed.skipped).toEqual([{ location: 'part 3', reason: 'it is a tombstone' }]);
  await expect(read(body.slice(0, -9))).rejects.toThrow('truncated');
  await expect(read('Siblings:\nabc\ndef\n')).rejects.toThrow('Accept: multipart/mixed');
});

it('a DynamoDB import decodes nested attributes and joins the partition and sort keys', async () => {
  const all = {
    L: [
      { BOOL: false },
      { NULL: true },
      { NS: ['1.5', '12345678901234567890'] },
      { M: { s: { SS: ['x'] } } },
      { B: 'AAE=' },
    ],
  };
  const items = [{ PK: { S: 'u' }, SK: { N: '1' }, all }, { PK: { S: 'u' }, SK: { N: '2' } }, { PK: 'untyped' }];
  for (const file of [
    { Items: items },
    { Responses: { users: items } },
    { users: items.map((Item) => ({ PutRequest: { Item } })) },
  ]) {
    const parsed = await read(JSON.stringify(file));
    expect(values(parsed)).toEqual({
      'u|1': { all: [false, null, [1.5, '12345678901234567890'], { s: ['x'] }, 'AAE='] },
      'u|2': {},
    });
    expect(parsed).toMatchObject({
      keySource: '“PK + SK”',
      skipped: [{ location: 'item 3' }],
      notes: [expect.stringContaining('precision')],
    });
  }
});

it('the importer detects JSON Lines by content and reports errors by line', async () => {
  const list = '[\n  { "id": "a", "n": 1 },\n  { "id": "b", "n": 2 }\n]';
  expect(values(await read(list, {}, 'x.jsonl'))).toEqual({ a: 1, b: 2 });
  await expect(read('# people\n{"id":"a","n":1}\n', {}, 'x.jsonl')).rejects.toThrow(
    'line 1 is not valid JSON: “# people”',
  );
  await expect(read('{"id":"a"}\n{"id":"b","n":NaN}', {}, 'x.jsonl')).rejects.toThrow(
    /line 2 .*column 15: invalid symbol at “NaN”/,
  );
});

it.each<[string, string | Uint8Array, string]>([
  ['an open quotation mark', 'a,b\n1,"x\n2,y\n', 'row 2 has an unclosed quote'],
  ['one column', 'name\nZoë\nJo\n', 'it has only one column'],
  ['nothing', ' \n', 'it is empty'],
  ['a header without rows', 'id,name\n', 'no rows below the header'],
  ['damaged JSON', '{"a":1,\n"b":}', 'invalid JSON at line 2, column 5'],
  ['damaged JSON after a long id', '[1700000000000000256,]', 'line 1, column 22'],
  ['a damaged line after a long id', '[1]\n[1700000000000000256,]', '“[1700000000000000256,]” (column 22'],
  ['a workbook', Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0), 'export it as CSV'],
  ['too many rows', 'a,b\n'.repeat(100_200), 'it has more than 100,000 rows'],
  ['far too many rows with CRLF', 'a, b\r\n'.repeat(300_000), 'it has more than 100,000 rows'],
  ['too many lines', '["a",1]\n'.repeat(100_001), 'it has more than 100,000 lines'],
  ['too many items, without reading on', `[${'["a,b",1],'.repeat(100_001)}?`, 'it has more than 100,000 items'],
  ['too many keys, without reading on', `{${'"a":{},'.repeat(100_001)}?`, 'it has more than 100,000 keys'],
])('the importer rejects %s', async (_what, given, message) => {
  await expect(read(given)).rejects.toThrow(message);
});

it('the limit of an import counts entries, and not the lines or commas inside them', async () => {
  const note = 'a,"\n'.repeat(1000);
  const keys = Array.from({ length: 250 }, (_, i) => `k${i}`);
  const csv = ['id,note', ...keys.map((key) => `${key},"${note.replaceAll('"', '""')}"`)].join('\n');
  const json = JSON.stringify(keys.map((key) => [key, note]));

  for (const text of [csv, json])
    expect(values(await read(text))).toEqual(Object.fromEntries(keys.map((key) => [key, note])));
});

it('detectFile distinguishes runs and scripts from data', () => {
  const detectedType = (text: string): string => detectFile('x.json', utf8(text)).is;
  expect(detectedType('{ "format": "ringside-run", "version": 2 }')).toBe('run');
  expect(detectedType('[{"at":0,"command":{"kind":"Kill","node":"n1"}}]')).toBe('run');
  expect(detectedType('{"commands":[{"at":0}],"format":"ringside-run","version":1}')).toBe('run'); // sorted JSON fields
  expect(detectedType('{"seed":1,"steps": []}')).toBe('script');
  expect(detectedType('[{"at":"noon","command":"run"}]')).toBe('data');
  expect(detectedType('{"pancake":{"steps": ["mix","fry"]}}')).toBe('data');
});

it.each([
  ['{"name":"Pancakes","steps":["mix","fry"]}', 'data'],
  ['{"name":"Soup","steps":[{"cut":"onions"},{"start":"oven"}]}', 'data'],
  ['{"name":"Draft","steps":[]}', 'data'],
  ['{"steps":["mix","fry"]}', 'data'],
  ['{"steps":[{"id":1,"text":"mix"}]}', 'data'],
  ['{"steps":[]}', 'script'],
  ['{"steps":[{"put":"a"},{"runfor":3}]}', 'script'],
  ['{"seed":1,"steps":[{"runfor":3}]}', 'script'],
  ['{"confg":{},"steps":[{"put":["a",1]}]}', 'script'],
  ['{"steps":[{"put":["a",1]},]}', 'script'],
])('the object with steps %s is detected as %s', (text, kind) => {
  expect(detectFile('x.json', utf8(text)).is).toBe(kind);
});
