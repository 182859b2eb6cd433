// @module-tag long
// The diagnosis and remedy of first-week incidents, for which Why? once gave poor advice.
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { requestId } from '#base/ids.ts';
import { fixturePath } from '#base/testing/fixtures.ts';
import { create, replay } from '../../lab/node-lab';
import { parseRun, serialiseRun } from '../../lab/runs/run-file';
import { parseScript, runScript } from '../../lab/scripts/script';
import { anomalyOf } from '../../trace/story/anomaly-text';
import { beatsOf } from '../../trace/story/story';
import { quorumDiagramOf } from '../../trace/why/quorum-diagram';
import { whyRequest } from '../../trace/why/why';
import { answerText } from '../../trace/why/why-text';
import { checkDesign } from '../comparison/designs';
import { findRemedies } from './find-remedies';
import { findingsText } from './findings';
import { type Question, questionOf } from './question';

async function play(name: string) {
  const { script } = parseScript(readFileSync(fixturePath('diagnosis', `${name}.json`), 'utf8'));
  const lab = await create(script.config, { seed: script.seed ?? 1 });
  onTestFinished(() => lab.close());
  await runScript(lab, script);
  return lab;
}

async function ask(name: string, request: string) {
  const lab = await play(name);
  const answer = whyRequest(lab.trace, requestId(request)) ?? expect.unreachable();
  const question = (await questionOf(lab, answer)) as Question;
  const shown = new Set<string>();
  const findings = await findRemedies({ ...question, namesContexts: true }, (_, soFar) =>
    shown.add(findingsText(soFar, answer).remedy),
  );

  return {
    ...findingsText(findings, answer),
    ...answerText(answer),
    run: question.run,
    shown,
    experiments: findings.experiments,
  };
}

it.for<[name: string, request: string, screen: RegExp, others?: RegExp]>([
  ['local-majorities', 'r3', /share no replica.*each_quorum.*majority in the writer’s datacenter too/],
  ['cp-minority', 'r2', /only n1 seemed up.*partition.*side with most of this key’s replicas.*CAP.*ap with W=1/],
  ['ca-one-down', 'r2', /ca needs every replica.*Restart n3.*cp with R=2 and W=2/],
  ['ca-partition', 'r2', /ca needs every replica.*\| Heal the partition.*CAP.*Use /],
  ['single-copy-wiped', 'r2', /only copy.*N=3 with R=2 and W=2.*returns “a”/],
  ['dead-entry-node', 'r2', /entry node.*another node.*returns “a”/],
  ['slow-links', 'r1', /n2 and n3.*too slow.*\| Use timeouts.*Also repair the slow links\. \| (?!Repair)/],
  ['false-suspicion', 'r2', /believed to be down.*Wait longer before suspecting a node/],
  ['just-healed', 'r2', /believed to be down.*\| Retry after.*returns “a”/],
  ['single-copy-down', 'r2', /only replica.*Restart n1.*returns “a”.*N=3/],
  ['three-wipes', 'r2', /Every copy.*n1, n2 and n3.*backup.*not replayed.*No quorum helps/],
  ['no-context', 'r3', /“updated” had no context.*\| Read first.*returns “updated”/, /^(?!.*dropped)/],
  ['cp-conflict', 'r3', /after the client’s read.*\| Read again.*succeeds/],
  ['missed-write', 'r3', /need not overlap.*\| Repair n\d.*R=2 and W=2/],
  ['empty-fallback', 'r2', /counted the fallback n2, which did not have the write\. The quorums need not overlap/],
  ['new-owner-down', 'r1', /moving the key to n5, which was down.*old and the new replicas.*Restart n5.*succeeds/],
  ['new-owner-down', 'r3', /too few of the new replicas seemed up.*moving the key to n5.*Restart n5/],
  ['union-merge', 'r4', /built-in merge.*compares both sides with their ancestor/],
  ['two-copies', 'r2', /Restart n2.*N=3 with R=2 and W=2/],
  ['each-quorum', 'r2', /W=local_quorum/],
  ['four-crashes', 'r1', /Four of five nodes were down.*crashes of n1, n2, n3 and n4.*Restart/],
  ['unfinished-write', 'r5', /not rolled back.*Retry the write.*returns “v1”/],
  ['hint-limit', 'r2', /n4 had a full hint store.*hints drain/],
  [
    'slow-clock',
    'r2',
    /n3’s clock was 4 s behind.*\| Correct n3’s clock.*Also repeat the discarded write/,
    /^(?!.*“queued” is dropped)/,
  ],
  ['both-copies-removed', 'r2', /only copies.*n1 and n2.*removed.*Restart n1.*returns “a”/],
  ['plain-clocks', 'r9', /false siblings.*dotted version vectors/],
  ['conflict-with-small-clocks', 'r4', /had not seen “cup”.*\| Read the siblings/],
  ['entry-and-replica-down', 'r2', /n3, was down, and n2 was down, which left too few.*Restart n2 and n3/],
  ['remote-slow-disk', 'r1', /\| a1’s links to a2 and a3 were too slow for the timeout\. \|/],
  ['early-purge', 'r3', /confirms them.*Also delete the key again/],
  ['isolated-with-fallbacks', 'r1', /separated n1 from .*, which left it too few replicas/],
  ['put-beside-tombstone', 'r3', /^The put succeeded, with a tombstone as its sibling\./],
  ['local-read-in-partition', 'r2', /each_quorum.*fails instead.*Also heal the partition/],
  [
    'stopped-holder',
    'r2',
    /only copy left was on n2, which was down.*Restart n2, and repair n1.*returns “entry”.*R=\d \(the get fails instead\)/,
  ],
  ['local-read-after-wipes', 'r5', /R=each_quorum/],
  ['cp-lost-coordinator', 'r1', /forwarded to.*\| Read through a live replica.*succeeds.*Restart/],
  [
    'fast-clock-then-overwrite',
    'r4',
    /but another put of “ink” was discarded.*n1’s clock was 90 s ahead.*\| Correct n1’s clock/,
  ],
  ['restart-then-overwrite', 'r4', /n3, was down.*\| Restart n3/],
  ['expired-hint', 'r3', /n3 missed.*hint expired, and nothing had repaired.*1 \+ 2 ≤ 3.*\| Repair n3.*returns “new”/],
  ['removed-nodes', 'r3', /only copies of “new” are on n1 and n2.*Restart n1.*returns “new”/],
  ['wiped-while-down', 'r2', /\| Repair n3 with anti-entropy.*returns “v1”/],
  ['retry-through-dead-node', 'r4', /Retry the write through a live node.*returns “v2”/],
  ['lost-delete', 'r3', /\| Delete the key again.*returns no value.*Use W=2/],
  ['clock-corrected', 'r4', /^(?!.*(Correct n1|clock change)).*timestamp is still .* ahead.*\| Repeat the discarded/],
  ['overload-rule', 'r1', /Add capacity/],
  ['region-returns', 'r3', /nothing had repaired them.*\| Let the replicas in west catch up.*returns “paid”/],
  ['being-replaced', 'r2', /\| Restart n2\..*succeeds.*The replacement of n1 waits for n2/],
  ['hint-resurrects', 'r4', /n4 still had the deleted value as a hint.*no hint is left/],
  ['client-retry', 'r4', /A retry duplicated the put/],
  ['stall', 'r2', /\| Retry when the pauses are over.*succeeds.*why n2 and n3 stalled/],
  ['removal-against-edit', 'r4', /merge gave up.*one side removed the item .*pen.* and the other edited it/],
  ['stuck-removal', 'r2', /\| Give up n1, n4 and n5: remove them a second time.*succeeds.*\| Restart n1\.$/],
  ['past-grace', 'r3', /\| Wipe n3 before it restarts, because it was down for longer than the grace period/],
  ['former-member', 'r4', /\| Wipe n3 before it restarts/],
  ['truncated-clock', 'r6', /clock limit of 10.*a clock within the limit is not truncated/],
  ['dead-coordinator', 'r2', /forwarded to n1.*\| Read through a live replica/],
  ['other-side', 'r2', /W=local_quorum/, /other side, such as n3/],
])('advises on %s, %s', async ([name, request, screen, others = /^/]) => {
  const { outcome, gist, faults, remedy, replayed, rule, note, alternative, shown, experiments, design, run } =
    await ask(name, request);

  expect([outcome, gist, faults, remedy, replayed, rule?.reason, note, alternative].join(' | ')).toMatch(screen);
  expect(experiments.map(({ change, price }) => `${change}: ${price}`).join(' | ')).toMatch(others);
  expect([...shown].filter(Boolean)).toEqual([remedy]);
  expect(checkDesign(run, design ?? {}).accepted).toBe(true);
});

it.each([
  ['missed-write', 'r3'],
  ['wiped-while-down', 'r2'],
])('tests the repair of %s with the command, and leaves the settings as they are', async (name, request) => {
  const { experiment, run } = await ask(name, request);

  expect(experiment?.run?.settings).toEqual(run.settings);
  expect(experiment?.run?.commands.map(({ command }) => command.kind)).toContain('Repair');
  expect(parseRun(serialiseRun(experiment?.run ?? run)).commands).toEqual(experiment?.run?.commands);
});

it('opens the replay of a confirmed purge before the original purge', async () => {
  const [purge] = (await play('early-purge')).events({ kind: 'TombstoneReaped' });
  const { experiment } = await ask('early-purge', 'r3');

  expect(experiment?.run?.shown?.at).toBeGreaterThan(10_000_000);
  expect(experiment?.run?.shown?.at).toBeLessThan(purge?.at ?? 0);
});

it.each([
  ['durability-rule', 'r1', { config: { w: 2 } }],
  ['local-majorities', 'r3', { quorum: 'each_quorum' }],
  ['early-purge', 'r3', { config: { tombstoneReap: 'confirmed' } }],
  ['dead-entry-node', 'r2', undefined],
])('gives Compare the setting or quorum that helps in %s', async (name, request, expected) => {
  const { design } = await ask(name, request);
  expect({ design }).toMatchObject({ design: expected });
});

it.each([
  ['former-member', 'r4'],
  ['replaced-later', 'r3'],
])(
  'in %s, the former member missed the delete and restarted, and the newcomer missed nothing',
  async (name, request) => {
    const { rows } = answerText(whyRequest((await play(name)).trace, requestId(request)) ?? expect.unreachable());
    const historyOf = (node: string) => JSON.stringify(rows.find(({ nodes }) => nodes.join() === node)?.sentences);

    expect(historyOf('n3')).toMatch(/Missed the delete.*Restarted/);
    expect(historyOf('n5')).not.toMatch(/Missed/);
  },
);

it('blames a truncated clock for false siblings, and not the client', async () => {
  const lab = await play('truncated-clock');
  const story = beatsOf(lab.events()).map(({ text }) => text);
  const { writes } = answerText(whyRequest(lab.trace, requestId('r6')) ?? expect.unreachable());

  expect(story.join('\n')).toContain('“v4” descends from “v1”, but a truncated clock hides that');
  expect([...story, ...writes.map(({ text }) => text)].join('\n')).not.toMatch(/without having (read|seen)/);
});

it('saves a client’s remedy as a run that can be continued', async () => {
  const { experiment } = await ask('no-context', 'r3');
  const lab = await replay(parseRun(serialiseRun(experiment?.run ?? expect.unreachable())));
  onTestFinished(() => lab.close());

  expect([...lab.view('requests').recent.values()].map(({ op }) => op)).toEqual(['put', 'get', 'put', 'get']);
  expect(await lab.get('user')).toMatchObject({ request: 'r5', outcome: 'ok' });
});

it.each([
  ['early-purge', 'r3', 'resurrected'],
  ['unfinished-write', 'r5', 'goes backwards'],
])('marks the get of %s in the Story', async (name, request, label) => {
  const view = (await play(name)).trace.latest();
  expect(anomalyOf(view.requests.recent.get(requestId(request)) ?? expect.unreachable(), view)?.label).toBe(label);
});

it('marks a replica that acknowledged one coordinator, although the other gave up on it', async () => {
  const lab = await play('two-coordinators');
  const answer = whyRequest(lab.trace, requestId('r10')) ?? expect.unreachable();

  expect(answerText(answer).outcome).toContain('1 of 2 required replicas acknowledged');
  expect(quorumDiagramOf(answer)?.marks).toMatchObject([{ nodes: ['n3'] }]);
});

it('does not call a fallback late that has only just been asked', async () => {
  const lab = await play('fallback-not-late');
  expect(lab.view('requests').recent.get(requestId('r1'))?.reason).toMatch(/; n2, n3 did not answer in time$/);
});
