// @module-tag long
// Incidents for which Why? once named a false cause, or gave advice that destroyed data.
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { requestId } from '#base/ids.ts';
import { fixturePath } from '#base/testing/fixtures.ts';
import type { ObservableLab } from '../../lab/api/lab-api';
import { create } from '../../lab/node-lab';
import { parseScript, runScript, validateScript } from '../../lab/scripts/script';
import { whyRequest } from '../../trace/why/why';
import { answerText } from '../../trace/why/why-text';
import { findRemedies } from './find-remedies';
import { findingsText } from './findings';
import { type Question, questionOf } from './question';
import { remediesFor } from './remedy-table';

const fixture = (name: string) => parseScript(readFileSync(fixturePath('diagnosis', `${name}.json`), 'utf8')).script;

async function play(script: ReturnType<typeof fixture>): Promise<ObservableLab> {
  const lab = await create(script.config, { seed: script.seed ?? 1 });
  onTestFinished(() => lab.close());
  await runScript(lab, script);
  return lab;
}

const open = (config: object, steps: readonly object[] = []) => play(validateScript({ config, seed: 3, steps }));

const answerOf = (lab: ObservableLab, request: string) =>
  whyRequest(lab.trace, requestId(request)) ?? expect.unreachable();

async function ask(lab: ObservableLab, request: string) {
  const answer = answerOf(lab, request);
  const question = (await questionOf(lab, answer)) as Question;
  const findings = await findRemedies({ ...question, namesContexts: true });
  return { ...answerText(answer), ...findingsText(findings, answer) };
}

/** Returns every usual remedy, whether or not it would help in a replay. */
async function allAdvice(lab: ObservableLab, request: string): Promise<string> {
  const question = (await questionOf(lab, answerOf(lab, request))) as Question;
  const variants = remediesFor(question).flat();
  return variants.map(({ advice, followUp = '' }) => `${advice}. ${followUp}`).join(' ');
}

it('keeps the value of a key that was created again, and that advice works', async () => {
  const lab = await play(fixture('recreated-key'));
  expect((await ask(lab, 'r4')).note).toBe(
    'Also write “second” back with the read’s context, which removes only “first”.',
  );

  const { context = '' } = await lab.get('lock');
  await lab.put('lock', 'second', { context });
  expect(await lab.get('lock')).toMatchObject({ siblings: ['second'] });
});

it.each([
  ['early-purge', 'r3', /delete the key again/],
  ['lost-delete', 'r3', /delete the key again/],
  ['three-wipes', 'r2', /write the value again/],
  ['slow-clock', 'r2', /repeat the discarded write/],
])(
  'in %s, no longer advises repeating the write behind %s once the key has a newer value',
  async (name, id, repeat) => {
    const lab = await play(fixture(name));
    expect(await allAdvice(lab, id)).toMatch(repeat);

    await lab.put(answerOf(lab, id).key, 'newer', { via: 'n1', w: 1 });
    expect(await allAdvice(lab, id)).not.toMatch(repeat);
  },
);

it('does not advise deleting siblings of which one was written after the delete', async () => {
  const lab = await open({ nodes: 3 }, [{ put: ['k', 'pen'] }, { delete: 'k' }, { get: 'k' }]);
  expect(await allAdvice(lab, 'r3')).toContain('delete again');

  await lab.put('k', 'ink');
  expect(await allAdvice(lab, 'r3')).not.toContain('delete again');
});

it.each([2, 3])('with W=%i, names a former member that answers from its old ring', async (w) => {
  const script = fixture('removed-node-answers');
  const { gist, remedy, replayed, rows } = await ask(
    await play({ ...script, config: { ...(script.config as object), w } }),
    'r3',
  );

  expect(gist).toMatch(
    /^n3 had been removed from the ring, but restarted with its old ring, and answered from its own/,
  );
  expect(`${remedy} ${replayed}`).toMatch(/^Send the request to a current member.*returns “new”/);
  expect(rows).toContainEqual(expect.objectContaining({ nodes: ['n3'], role: 'coordinator, former member' }));
});

it('calls a node that joined and left a former member', async () => {
  const { rows } = answerText(answerOf(await play(fixture('joined-and-left')), 'r2'));
  expect(rows).toContainEqual(expect.objectContaining({ nodes: ['n6'], role: 'former member' }));
});

it('counts a stopped newcomer among the new replicas, and not among the nodes', async () => {
  const { gist, remedy, replayed } = await ask(await play(fixture('joiner-and-replica-down')), 'r2');

  expect(gist).toMatch(/^Two of the three new replicas \(n1, n2, n6\) were down\./);
  expect(`${remedy} ${replayed}`).toBe('Restart n2 or n6. In the replay, the put succeeds.');
});

it('names the direction of a cut', async () => {
  const { gist, faults } = await ask(await play(fixture('one-way')), 'r2');
  expect(gist).toMatch(/one direction: n3 could send to n1 and n2, .*still saw it as up, but it heard nothing back/);
  expect(faults).toContain('the one-way cut from n1 to n3');

  const cuts = ['n1', 'n2'].map((node) => ({ cut: ['n3', node], oneWay: true }));
  const lab = await open({ nodes: 3 }, [...cuts, { get: 'k', via: 'n3' }]);
  expect(answerText(answerOf(lab, 'r1')).gist).toContain('n3 could hear n1 and n2, but its own messages were lost');
});

it('shows that a read before the put removes the tombstone of a key that is created again', async () => {
  const { remedy, replayed } = await ask(await play(fixture('put-after-delete')), 'r4');
  expect(`${remedy} ${replayed}`).toMatch(/^Read first.*the get returns only “second”\.$/);
});

it.each([
  ['n3', 2, 'The client’s entry node, n3, was paused.'],
  ['n1', 18, 'n3 was paused while coordinating the write.'],
])('names the pause of the coordinator of a put via %s', async (via, afterMs, cause) => {
  const nodes = ['n3', 'n4', 'n5', 'n1', 'n2'].map((id, i) => ({ id, tokens: [10 + 20 * i] }));
  const lab = await open({ nodes, tokenRange: [0, 99], placement: 'consistent-hash', keyTokens: { k: 5 } });
  const put = lab.put('k', 'pen', { via });
  await lab.runFor(afterMs);
  await lab.pauseNode('n3');
  await lab.runFor(3000);
  await lab.resumeNode('n3');
  await put;

  const { gist, remedy, rows } = await ask(lab, 'r1');
  expect(gist).toBe(cause);
  expect(remedy).toMatch(/another node|write again/);
  expect(JSON.stringify(rows.find((row) => row.nodes.includes('n3' as never)))).toContain('Paused since');
});

it('gives the cause and the remedy of the stale read on which a put was based', async () => {
  const lab = await open({ nodes: 3, r: 1, antiEntropy: false, hintedHandoff: false, readRepair: false }, [
    { kill: 'n3' },
    { put: ['k', 'pen'], via: 'n1', client: 'ann' },
    { start: 'n3' },
    { runFor: 2000 },
    { get: 'k', via: 'n3', client: 'ben' },
    { put: ['k', 'ink'], via: 'n1', client: 'ben' },
  ]);
  const { gist, remedy, replayed, note } = await ask(lab, 'r3');

  expect(gist).toMatch(/“ink” was based on the stale get r2, which found no value and missed “pen”.*R \+ W ≤ N/);
  expect(`${remedy} ${replayed}`).toMatch(/^(Repair n3|Use majorities).*leaves no sibling/);
  expect(note).toContain('Also read the siblings');
});

/** Crashes four of five nodes under traffic, restarts them, and explains the failures and the siblings. */
async function answersAfterFourCrashes(seed: number, gapMs: number) {
  const lab = await play(validateScript({ config: {}, seed, steps: [] }));
  await lab.startLoad({ perSecond: 24, keys: 40, failover: true, durationMs: 9 * gapMs });
  for (const act of [lab.kill, lab.start]) {
    for (const node of ['n1', 'n3', 'n4', 'n2']) {
      await lab.runFor(gapMs);
      await act(node);
    }
  }
  await lab.runFor(gapMs);

  return [...lab.view('requests').recent.values()]
    .filter(({ outcome, siblings = [] }) => outcome !== 'ok' || siblings.length > 1)
    .map(({ request }) => answerText(answerOf(lab, request)));
}

it('blames an empty read, and not the generated client that wrote after it', async () => {
  const causes = (await answersAfterFourCrashes(4, 1000)).map(({ gist }) => gist).join('\n');

  expect(causes).not.toContain('had no context');
  expect(causes).toMatch(/was based on the stale get .*, which found no value/);
});

it('counts as many stopped nodes as its rows show', async () => {
  const counts = (await answersAfterFourCrashes(6, 2000)).flatMap(({ gist, rows }) => {
    const [count] = /^\w+(?= of five nodes were down)/.exec(gist) ?? [];
    const down = rows.filter(({ sentences }) => sentences.some(({ text }) => text.startsWith('Down since')));
    return count ? `${count} ${down.flatMap(({ nodes }) => nodes).length}` : [];
  });

  expect(counts).toContain('Four 4');
  expect(['Two 2', 'Three 3', 'Four 4']).toEqual(expect.arrayContaining(counts));
});

it('sends a client to the side with most of the key’s replicas, although that side is smaller', async () => {
  const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'].map((id, i) => ({ id, tokens: [10 + 20 * i] }));
  const ring = { nodes, tokenRange: [0, 99], placement: 'consistent-hash', keyTokens: { k: 5 } };
  const lab = await open({ ...ring, hintedHandoff: false }, [{ partition: [['n1', 'n2']] }, { get: 'k', via: 'n5' }]);
  const { remedy, alternative, design } = await ask(lab, 'r1');

  expect(remedy).toBe('Send the request to the side with most of this key’s replicas, such as n1.');
  expect(alternative).toContain('R=1');
  expect(design).toBeUndefined();
});
