// What `lab` says of runs that once got two answers. The sweep in request-accounting tests each kind at random.
import { afterEach, expect, test, vi } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { lab } from './testing/plain-lab';

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

async function outputOf(name: string, ...options: string[]): Promise<string> {
  const log = vi
    .spyOn(console, 'log')
    .mockClear()
    .mockImplementation(() => undefined);
  vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  await lab([fixturePath('requests', `${name}.json`), ...options]);
  return log.mock.calls.join('\n');
}

test('a pause shows in the latency of the load, of Compare and of the story', { tags: 'long' }, async () => {
  expect(await outputOf('pause-latency', '--seeds', '1')).toMatch(/p99 latency +2\.9 s/);

  const story = await outputOf('pause-latency', '--story');
  expect(story).toContain('With n2 paused, 19 of 62 requests got no response.');
  expect(story).toContain('p99 2916.4 ms');
});

test.each([[[]], [['--json']], [['--seeds', '1']], [['--seeds', '1', '--json']]])(
  'only a closed loop is reported with a note on coordinated omission (options %j)',
  { tags: 'long' },
  async (options) => {
    expect(await outputOf('pause-closed-loop', ...options)).toContain('coordinated omission');
    expect(await outputOf('pause-latency', ...options)).not.toContain('coordinated omission');
  },
);

test('requests that hang for ever are counted, and the verdict is not clean', { tags: 'long' }, async () => {
  const output = await outputOf('hung-requests', '--story', '--check');
  expect(output).toMatch(/load1: 81 requests.*11 ok.*70 unanswered/);
  expect(output).toContain('examined 11 requests; left out 70 (no response came, because n2 was paused)');
  expect(output).toMatch(/The run went on until 12\d{4}\.\d+ ms for pending work/);
  expect(output).toMatch(/Inconclusive: 70 of 81 requests never got a response[^\n]*$/);
});

test('designs are compared by their shares of failures', { tags: 'long' }, async () => {
  const output = await outputOf('share-vs-count', '--vary', 'consistency=ca,cp');
  expect(output).toMatch(/“linearizable.*fewer unsuccessful requests than “all replicas.*\(32 % against 100 %\)/);
  expect(output).toContain('This is one run of each design');
});

test('writes that are lost on a few seeds come first in the verdict', { tags: 'nightly' }, async () => {
  const { tradeOff } = JSON.parse(
    await outputOf('some-seeds', '--vary', 'conflicts=siblings,last-write-wins', '--seeds', '40', '--json'),
  );
  expect(tradeOff).toMatch(/^“last-write-wins” lost acknowledged writes on 8 of 40 seeds; “siblings” lost none\./);
});

test.each([
  ['wiped-cause', ['--why', 'load:1'], /n2 .*Stored “a”.*Disk wiped/],
  ['two-loads', ['--story'], /At 52 operations per second/],
  ['failed-latency', [], /load1: .*p50 22\.3 ms.*38 refused/],
  ['lww-blamed', ['--check'], /acknowledged-writes-present .*does not hold \(not guaranteed: n3 is down\)/],
  ['more-count', ['--check'], /\n {2}and 256 more\n/],
])('%s gets its real cause and count', { tags: 'long' }, async (name, options, expected) => {
  expect(await outputOf(name, ...options)).toMatch(expected);
});
