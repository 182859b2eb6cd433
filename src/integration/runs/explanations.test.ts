// Runs in which the nodes behave correctly, but which the story, `--check` or an export once described falsely.
// @module-tag long
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { exportCsv, exportDecimalCommaCsv } from '#simulator/interop/exporters/csv.ts';
import { exportJepsen } from '#simulator/interop/exporters/jepsen.ts';
import { checkLab, formatCheckReport } from '#simulator/lab/guarantees/check-report.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { parseScript, runScript } from '#simulator/lab/scripts/script.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import { whyRequest } from '#simulator/trace/why/why.ts';
import { answerLines } from '#simulator/trace/why/why-text.ts';

async function play(name: string) {
  const { script } = parseScript(
    readFileSync(new URL(`../fixtures/explanations/${name}.json`, import.meta.url), 'utf8'),
  );
  const lab = await create(script.config, { seed: script.seed ?? 1 });
  await runScript(lab, script);
  const events = lab.events();
  const report = checkLab(lab);
  const { periods } = lab.view('traffic');
  const { trace } = lab;
  await lab.close();

  const story = beatsOf(events).flatMap(({ text, detail }) => [text, detail ?? []].flat());
  return { events, trace, report, periods, text: [...story, ...formatCheckReport(report)].join('\n') };
}

it.each([
  [
    'late-attempt-cp',
    [
      '“v1-3” takes effect again',
      'linearizability (rule 18): does not hold (not guaranteed: a client retried a write',
      '“v1-14” was discarded',
      'Stale: ',
    ],
    /No lost write/,
  ],
  ['late-attempt-lww-cause', ['was discarded', 'examined 11 acknowledged'], /examined 15 ack/],
  ['discarded-by-itself', ['“v1-4” took effect again'], /“(v1-\d+)” was discarded: “\1”/],
  ['rejected-but-stored', ['Unknown: put r1', 'is stored on n1, n2 and n3'], /Failed|could not reach/],
  ['reachable', ['it needed 3 replicas, and 2 seemed up'], /are reachable/],
  ['load-uses-removed-node', ['requests succeeded'], /no response/],
  ['replace-blocked', ['is delayed because n3 is down', 'n6 has taken its place'], /blocked/],
  [
    'lww-excuse',
    ['present (rules 10, 26, 30): does not hold (not guaranteed: a replica that missed'],
    /does not hold.*timestamps/,
  ],
  ['caught-up-early', ['west lacks acknowledged writes', 'That misses “2”'], /has the surviving/],
  ['healthy-region-missed', ['c lacks acknowledged writes'], /\bb (lacks|has the|to \d)/],
  [
    'wrong-region-missed-delete',
    ['west lacks acknowledged writes', 'The deleted “v” returns'],
    /east lacks|has the surviving/,
  ],
  ['catch-up-time-reset', ['dr has the surviving writes that it missed.'], /dr lacks[\s\S]*dr lacks/],
  ['catches-up-with-repair-off', ['west lacks acknowledged writes'], /has the surviving/],
  ['replaced-by-unknown-write', ['and west lacks writes to 1 key', 'west has the surviving writes'], /BROKEN/],
  [
    'discarded-write-returns',
    [
      'an attempt of put load1/lab/66',
      'monotonic-reads (rule 18): does not hold',
      'kept (rules 10, 34): does not hold',
    ],
    /ms {2}put .* did not/,
  ],
  ['join-bridges-a-cut', ['No link of n8 is cut', 'n5 hands o1 to 6 nodes', 'has the surviving writes'], /BROKEN/],
  ['unknown-but-stored', ['In fact 15 reached a disk'], /files on disk remain/],
  ['paused-claimant', ['which begins each change, is paused'], /unknown outcome: conflict/],
  ['missed-write-discarded', ['east has the surviving writes that it missed.'], /east has the.*by read repair/],
  [
    'wipe-of-another-node',
    ['LOST 3 acknowledged writes, beyond the guarantee: n1 was removed', 'An acknowledged write of'],
    /disk was lost/,
  ],
  ['removed-node-is-behind', ['Hinted handoff has finished'], /Some replicas still differ/],
  ['wiped-with-copies-in-flight', ['n1’s disk'], /is lost|returns as the value|after all/],
  ['cut-that-delays-nothing', ['delayed because n3 is down'], /n1–n4 is cut[\s\S]*n3 is no longer in the ring/],
  ['discarded-by-its-coordinator', ['Unknown: put r6'], /reached a disk/],
  ['partition-with-a-replacement', ['The network splits'], /is on the side of/],
  ['killed-while-catching-up', ['west lacks acknowledged writes'], /west has the surviving/],
  [
    'client-changes-node',
    ['read-your-writes (rule 18): does not hold', 'monotonic-reads (rule 18): does not hold'],
    /BROKEN/,
  ],
  ['majority-confirms-late', ['announces a'], /a majority must adopt/],
  ['read-after-one-replica-discarded', ['was discarded'], /“v1-10[^”]*” was discarded/],
  ['wiped-then-repaired-twice', ['n1 now has “ink” in place of “pen”'], /had missed/],
  ['no-node-runs-after-restart', ['No node runs in b'], /n2 restarts[\s\S]*No node runs/],
])('%s is described as it happened', async (name, says, never) => {
  const { text, report } = await play(name);

  for (const sentence of says) expect(text).toContain(sentence);
  expect(text).not.toMatch(never);
  expect(report.passed).toBe(true);
});

it('the answer to "why?" says that the winning attempt was stamped after its client had given up', async () => {
  const { trace, report } = await play('late-attempt-lww-cause');
  const lost = report.statements.flatMap((statement) => (statement.kind === 'writes-lost' ? statement.writes : []));
  const answers = lost.flatMap(({ request }) => (request && whyRequest(trace, request)) ?? []);
  expect(answers.flatMap((answer) => answerLines(answer)).join('\n')).toMatch(/on n2, .*after its client had given up/);
});

it('counts the same lost writes in the traffic and in the summary, when a late attempt brings one back', async () => {
  const { report, periods } = await play('discarded-write-returns');
  const lost = report.statements.flatMap((statement) => (statement.kind === 'writes-lost' ? statement.writes : []));

  expect(lost).toHaveLength(9);
  expect(periods.reduce((sum, { counts }) => sum + counts.lost, 0)).toBe(9);
});

it('exports a request as its client saw it, and not as a node answered it later', async () => {
  const { events } = await play('csv-says-ok');
  const rows = exportCsv(events)
    .trim()
    .split('\n')
    .slice(1)
    .map((row) => row.split(','));

  expect(rows.map((row) => row[8])).toEqual(['unknown', 'unknown', 'unknown']);
  expect(Math.max(...rows.map((row) => Number(row[6])))).toBeLessThan(1000);
  expect(exportDecimalCommaCsv(events)).toMatch(/;\d+,\d+;/);
  expect(
    exportJepsen(events)
      .match(/:type :\w+/g)
      ?.sort(),
  ).toEqual([...Array(3).fill(':type :info'), ...Array(3).fill(':type :invoke')]);
});

it('says which side a new node is on, and not that the network splits again', async () => {
  const lab = await create({ nodes: 4 }, { seed: 1 });
  await lab.partition([
    ['n1', 'n2'],
    ['n3', 'n4'],
  ]);
  await lab.runFor(10);
  await Promise.all([lab.addNode({ id: 'n5', seed: 'n1' }), lab.cut('n5', 'n3'), lab.cut('n5', 'n4')]);
  const story = beatsOf(lab.events()).map(({ text }) => text);
  await lab.close();

  expect(story).toContain('n5 is on the side of n1 and n2, so it cannot reach the other nodes.');
  expect(story.filter((text) => text.includes('splits'))).toHaveLength(1);
});
