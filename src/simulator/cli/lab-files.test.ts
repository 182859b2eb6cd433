// What the `lab` command makes of files that resemble another type, and when it refuses an export.
import { readFileSync, truncateSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { TRACE_LIMITS } from '../trace/log/trace-log';
import { commandFolder } from './testing/command-folder';
import { lab } from './testing/plain-lab';

const script = (...steps: object[]): string => JSON.stringify({ config: { nodes: 3 }, steps });

it.each([
  ['list.json', '[{"id":"a","stats":{"views":3}},{"id":"b","stats":{"views":5}}]', '2 keys put'],
  ['moves.jsonl', '{"id":"a","from":{"x":1},"to":{"x":3}}\n{"id":"b","from":{"x":5},"to":{"x":7}}\n', '2 keys put'],
  ['recipes.txt', '{"id":"tea","steps":["boil"]}\n{"id":"jam","steps":["stir"]}\n', '2 keys put'],
  ['table.csv', 'PK,name\na,Pen\nb,Ink\n', '2 keys put'],
  ['cut-off.csv', 'id,name,price\na,Pen,1\nb,Ink,2\nc,Cu', 'Row 4 has 2 of 3 cells'],
  ['cut-off-keys.csv', 'key,type,value\na,text,Pen\nb,text', 'row 3: it has 2 of 3 cells'],
])('%s is imported as data', async (name, text, expected) => {
  expect((await commandFolder({ [name]: text }).run(lab, `./${name}`)).stdout).toContain(expected);
});

it.each([
  ['{"users":[{"id":"a","age":3,"city":"Oslo"}],"total":1}', ['a'], 'beside the list are ignored: “total”'],
  ['{"cart":[{"id":"a","price":3}],"owner":"Ann"}', ['cart', 'owner'], '2 keys put'],
])('%s has the keys %j', async (text, keys, report) => {
  const { run, read } = commandFolder({ 'data.json': text });

  expect((await run(lab, '--data ./data.json --keys-csv ./keys.csv')).stdout).toContain(report);
  expect(read('keys.csv').match(/(?<=\n)\w+/g)).toEqual(keys);
});

it('--data reads an object of objects on one line', async () => {
  const { run } = commandFolder({
    'get.json': script({ get: 'alice' }),
    'ages.json': '{"alice":{"age":30},"bob":{"age":41}}',
  });

  expect((await run(lab, './get.json --data ./ages.json')).stdout).toMatch(/2 keys put.*\{"age":30\}/s);
});

const nested = (depth: number): string => '['.repeat(depth) + ']'.repeat(depth);

it.each([
  ['deep.edn', `[{:process 0 :type :invoke :f :write :value ${nested(20_000)}}]`, 'nested more than 1000 deep'],
  ['deep.jsonl', `{"process":0,"type":"invoke","value":${nested(20_000)}}\n`.repeat(2), 'nested more than 1000 deep'],
  ['cut-off.txt', '[{"id":"a","stats":{"views":3}},{"id":"b","stats":{"views":5}},{"id', 'invalid JSON'],
  ['screenshot.png', readFileSync('public/screenshot.png'), 'it is a picture'],
])('%s is refused for its real cause', async (name, content, cause) => {
  await expect(commandFolder({ [name]: content }).run(lab, `./${name}`)).rejects.toThrow(cause);
});

it('a very large data file is refused with the limit for data', async () => {
  const { run, path } = commandFolder({ 'large.csv': 'id,name\n' });
  truncateSync(path('large.csv'), 129 * 2 ** 20);
  await expect(run(lab, './large.csv')).rejects.toThrow('larger than 64 MiB');
});

it('a history without a verdict exits with 3, and a ShiViz log with 0', async () => {
  const { run } = commandFolder({
    'unchecked.edn': ['invoke', 'ok']
      .map((type) => `{:process 0 :type :${type} :f :txn :value [[:append 1 1]]}`)
      .join('\n'),
    'hosts.log': 'send\na {"a":1}\nreceive\nb {"a":1,"b":1}\n',
  });

  expect(await run(lab, './unchecked.edn')).toMatchObject({ code: 3, stdout: expect.stringContaining('Not checked') });
  expect(await run(lab, './hosts.log')).toMatchObject({ code: 0, stdout: expect.stringContaining('ShiViz') });
});

it('a negative number is exported as it is, and a formula that begins like one is escaped', async () => {
  const { run, read } = commandFolder({ 'script.json': script({ put: ['a', -5] }, { put: ['b', '-5+A1'] }) });
  await run(lab, './script.json --keys-csv ./keys.csv --save-csv ./requests.csv');

  expect(read('keys.csv')).toContain("a,json,-5\nb,text,'-5+A1\n");
  expect(read('requests.csv')).toMatch(/,a,-5,.*,b,'-5\+A1,/s);
});

it('exports and the story have the whole run, although the trace has dropped its start', { tags: 'long' }, async () => {
  const load = { perSecond: 100, durationMs: 1000, keys: 5, valueBytes: 8 };
  const { run, read } = commandFolder({ 'load.json': script({ put: ['first', 'pen'] }, { load }) });
  const outputsOf = async (input: string) => {
    await run(lab, `${input} --save-csv ./r.csv --jepsen ./h.edn --elle ./e.edn`);
    await run(lab, `${input} --perfetto ./p.json --shiviz ./s.log`);
    const { stdout } = await run(lab, `${input} --story`);
    return [...['r.csv', 'h.edn', 'e.edn', 'p.json', 's.log'].map(read), stdout.replace(/lab time .*/, '')];
  };
  await run(lab, './load.json --save ./run.json');
  const whole = await outputsOf('./load.json');
  expect(whole[0]).toContain('put,first,pen');

  const limits = { ...TRACE_LIMITS };
  onTestFinished(() => void Object.assign(TRACE_LIMITS, limits));
  Object.assign(TRACE_LIMITS, { events: 1000 });

  expect(await outputsOf('./load.json')).toEqual(whole);
  expect(await outputsOf('./run.json')).toEqual(whole);
});

it('the export of a saved run has the requests before its reloads', { tags: 'long' }, async () => {
  const { run, read } = commandFolder({ 'run.json': readFileSync(fixturePath('sessions/overnight.json')) });
  await run(lab, './run.json --save-csv ./requests.csv');

  expect(read('requests.csv').match(/^r[\d.]+/gm)).toEqual(['r1', 'r2', 'r2.1', 'r3.1']);
});

it.each(['counts', 2])('nothing is written for a load with the trace %j', async (trace) => {
  const { run, has } = commandFolder({ 'load.json': script({ load: { perSecond: 20, durationMs: 200, trace } }) });

  await expect(run(lab, './load.json --jepsen ./h.edn --save ./run.json')).rejects.toThrow('load1 were only counted');
  expect([has('h.edn'), has('run.json')]).toEqual([false, false]);
  await run(lab, './load.json --keys-csv ./keys.csv --save ./run.json');
  expect([has('keys.csv'), has('run.json')]).toEqual([true, true]);
});
