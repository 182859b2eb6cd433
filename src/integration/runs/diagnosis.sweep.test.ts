// @module-tag long
// Nearly every anomaly of a random run gets a diagnosis, and the referee accepts a diagnosis only where it is true.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { fixturePath } from '#base/testing/fixtures.ts';
import { sweep } from '#base/testing/sweep.ts';
import { randomIncident } from '#simulator/analysis/remedies/testing/random-incident.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { parseScript, runScript, type Script, validateScript } from '#simulator/lab/scripts/script.ts';
import { diagnosisClaims } from '#simulator/swarm/testing/referee/diagnosis-checks.ts';
import { falseClaimsOf, hearPlan } from '#simulator/swarm/testing/referee/referee.ts';
import { TraceLog } from '#simulator/trace/log/trace-log.ts';
import { hasAnomaly } from '#simulator/trace/why/answer.ts';
import { type Diagnosis, type DiagnosisKind, diagnose } from '#simulator/trace/why/diagnosis.ts';
import { whyRequest } from '#simulator/trace/why/why.ts';
import { answerText } from '#simulator/trace/why/why-text.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';

/** Returns the answer for each request of the script, with the truth about its run. */
async function hear(script: Script) {
  const lab = await create(script.config, { seed: script.seed ?? 1 });
  await runScript(lab, script);
  const run = { seed: lab.seed, steps: [...lab.commandLog()], healAt: lab.now() + 1000 };
  const requests = [...lab.view('requests').recent.keys()];
  await lab.close();

  const { outcome, end, utterances } = hearPlan({
    ...run,
    config: script.config as SettingsInput,
    mayLose: [],
    gone: [],
    isRefereed: true,
  });
  const trace = new TraceLog();
  trace.append(outcome.events);
  return { end, utterances, answers: requests.flatMap((request) => whyRequest(trace, request) ?? []) };
}

const fixture = (name: string) => parseScript(readFileSync(fixturePath('diagnosis', `${name}.json`), 'utf8')).script;

it('diagnoses at least 95 % of the anomalies of random runs, all of them truly', { timeout: 600_000 }, async ({
  annotate,
}) => {
  let [anomalies, diagnosed] = [0, 0];
  for (const seed of sweep({ whole: 200, sample: 20 })) {
    const { answers, end } = await hear(randomIncident(seed));
    for (const answer of answers.filter(hasAnomaly)) {
      const { gist } = answerText(answer);
      const claims = falseClaimsOf({ kind: 'why', ...answer, diagnosis: diagnose(answer) }, end);
      expect.soft(claims, `seed ${seed}, ${answer.request?.request}: ${gist}`).toEqual([]);

      anomalies++;
      if (diagnose(answer)) diagnosed++;
      else expect(gist).toMatch(/^No diagnosis/);
    }
  }
  await annotate(`${diagnosed} of ${anomalies} have a diagnosis`);
  expect(diagnosed / anomalies).toBeGreaterThanOrEqual(0.95);
});

it.each<[string, DiagnosisKind]>([
  ['cp-early-purge', 'early-purge'],
  ['delete-undone-by-clock', 'wrong-clock'],
  ['client-retry', 'duplicate-write'],
  ['clock-corrected', 'wrong-clock'],
  ['expired-hint', 'small-quorums'],
  ['hint-limit', 'hint-limit'],
  ['hint-resurrects', 'early-purge'],
  ['just-healed', 'false-suspicion'],
  ['local-majorities', 'local-quorums'],
  ['new-owner-down', 'new-owner-down'],
  ['plain-clocks', 'plain-clocks'],
  ['removed-nodes', 'all-copies-lost'],
  ['stopped-holder', 'copy-lost'],
  ['three-wipes', 'all-copies-lost'],
  ['unfinished-write', 'unfinished-write'],
  ['truncated-clock', 'truncated-clock'],
  ['former-member', 'early-purge'],
  ['replaced-later', 'early-purge'],
])('the referee accepts what is said of %s, with the diagnosis %s', async (name, kind) => {
  const { answers, utterances } = await hear(fixture(name));
  expect(answers.map((answer) => diagnose(answer)?.kind)).toContain(kind);
  expect(utterances.flatMap(({ statement, moment }) => falseClaimsOf(statement, moment))).toEqual([]);
});

it.each([
  ['one-way', '"kind":"one-way-cut"', '"kind":"partition"', 'namesTheDirection'],
  ['removed-node-answers', '"kind":"former-member"', '"kind":"small-quorums","r":1,"w":3', 'namesAFormerMember'],
  ['recreated-key', '"isSafe":false', '"isSafe":true', 'adviceDestroysNothing'],
  ['joiner-and-replica-down', '"replicas":["n1"', '"replicas":["n3"', 'diagnosis new-owner-down'],
])('in %s, the referee accepts %s and rejects %s', async (name, right, wrong, claim) => {
  const answers = (await hear(fixture(name))).utterances.filter(({ statement }) => statement.kind === 'why');
  const claimsWith = (text: string) =>
    answers.flatMap(({ statement, moment }) =>
      falseClaimsOf(JSON.parse(JSON.stringify(statement).replace(right, text)), moment),
    );

  expect(claimsWith(right)).toEqual([]);
  expect(claimsWith(wrong)).toContain(claim);
});

it('the Story says that a value stays under plain clocks, and the referee rejects that it is replaced', async () => {
  const { utterances } = await hear(fixture('plain-clocks'));
  const { statement, moment, word } =
    utterances.find((each) => each.statement.kind === 'write-replaces') ?? expect.unreachable();

  expect(word(statement)).toBe('a has seen “a1”, but with plain clocks it stays beside “a2”.');
  expect(falseClaimsOf({ ...statement, areKept: false } as typeof statement, moment)).toEqual(['saysWhetherTheyStay']);
});

it('the referee rejects a wrong holder of the only copy', async () => {
  const { answers, end } = await hear(fixture('stopped-holder'));
  const read = answers.at(-1) ?? expect.unreachable();
  const diagnosis = diagnose(read) as Diagnosis<'copy-lost'>;
  const moment = end.with({ at: read.at, key: read.key, request: 'r2' });

  expect(diagnosis.stoppedHolder).toBe('n2');
  expect(diagnosisClaims({ ...diagnosis, stoppedHolder: nodeId('n3') }, moment)).toEqual({
    'diagnosis copy-lost': false,
  });
});

it('the referee rejects every kind of diagnosis for a healthy read', async () => {
  const steps = [{ put: ['k', 'pen'], client: 'ann' }, { put: ['k', 'ink'], client: 'ann' }, { get: 'k' }];
  const { answers, end } = await hear(validateScript({ config: { nodes: 3 }, steps }));
  const [other, write] = answers.map(({ writes }) => writes.at(-1));
  const read = answers.at(-1);
  if (!other || !write || !read) expect.unreachable();

  const node = nodeId('n1');
  const nodes = [node];
  const wrong: { [Kind in DiagnosisKind]: Omit<Diagnosis<Kind>, 'kind'> } = {
    'entry-down': { nodes, others: [] },
    'replicas-down': { nodes },
    'new-owner-down': { nodes, replicas: [] },
    'coordinator-paused': { nodes },
    'one-way-cut': { nodes, sender: nodeId('n2'), direction: 'out', seesSenderUp: true },
    'former-member': { nodes },
    'stale-context': { write, read },
    'coordinator-lost': { nodes },
    partition: { nodes },
    'disk-full': { nodes },
    'hint-limit': { nodes },
    overloaded: { nodes },
    rebuilding: { nodes },
    'false-suspicion': { nodes },
    'lost-messages': { nodes },
    'slow-replicas': { nodes },
    'outdated-context': {},
    'outdated-ring': {},
    'no-context': { write },
    'concurrent-writes': { write, other, base: undefined, loser: undefined },
    'wrong-clock': { winner: other, loser: write, node, ms: 1000 },
    'small-quorums': { r: 2, w: 1 },
    'fallback-counted': { nodes, towards: 'read' },
    'local-quorums': { writtenIn: 'east', readIn: 'west' },
    'unfinished-write': { write },
    'copy-lost': { write, nodes, stoppedHolder: undefined },
    'all-copies-lost': { write, nodes },
    'replicas-moved': { write },
    'early-purge': { nodes, hintHolders: [] },
    'old-backup': { nodes },
    'plain-clocks': {},
    'truncated-clock': { nodes },
    'duplicate-write': { write },
    'merge-kept-removal': { items: ['pen'], removedBy: write.version, siblings: [], functionName: undefined },
  };

  const moment = end.with({ at: read.at, key: 'k', request: 'r3' });
  for (const [kind, fields] of Object.entries(wrong))
    expect(diagnosisClaims({ kind, ...fields } as Diagnosis, moment)).toEqual({ [`diagnosis ${kind}`]: false });
});
