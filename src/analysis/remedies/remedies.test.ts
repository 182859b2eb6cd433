// @module-tag long
import { expect, it, onTestFinished } from 'vitest';
import { requestId } from '../../base/ids';
import type { ObservableLab } from '../../lab/api/lab-api';
import { create, replay } from '../../lab/node-lab';
import type { Answer } from '../../trace/why/answer';
import { whyRequest } from '../../trace/why/why';
import { findRemedies } from './find-remedies';
import { findingsText, type Remedy } from './findings';
import { type Question, questionOf } from './question';

async function open(config: object): Promise<ObservableLab> {
  const lab = await create({ nodes: 3, ...config }, { seed: 1 });
  onTestFinished(() => lab.close());
  return lab;
}

const ask = async (lab: ObservableLab, request: string) =>
  (await questionOf(lab, whyRequest(lab.trace, requestId(request)) as Answer)) as Question;

async function slowPut(): Promise<Question> {
  const lab = await open({ w: 3 });
  await lab.setDisk('n3', { latency: 200 });
  await lab.put('k', 'pen', { via: 'n1' });
  await lab.kill('n1');
  return ask(lab, 'r1');
}

it('a crash that followed a request still follows it when the request takes longer', async () => {
  const { remedies } = await findRemedies(await slowPut());
  const { run, result } = remedies.find(({ change }) => change === 'timeouts 10 times as long') as Remedy;
  const lab = await replay(run);

  expect(result).toBe('succeeds');
  expect(lab.events({ kind: 'NodeKilled' })[0]?.at).toBeGreaterThan(400_000);
  await lab.close();
});

it('reports lines as they are found, and says what the budget left untried', async () => {
  const question = await slowPut();
  const counts = new Set<number>();
  await findRemedies(question, (_, { remedies }) => counts.add(remedies.length));
  expect([...counts]).toEqual(expect.arrayContaining([0, 1, 2]));

  const { notes, others } = findingsText(await findRemedies(question, undefined, 1400));
  expect(notes.join()).toMatch(/The budget ran out.*Compare/);
  expect(others.join()).toMatch(/Not tried within the budget: .*timeouts/);
  expect(findingsText(await findRemedies(question, undefined, 100)).notes.join()).toMatch(/too long.*Compare/);
});

it('does not call faults harmless if no single change helps', async () => {
  const lab = await open({});
  await lab.put('k', 'pen');
  for (const node of ['n1', 'n2', 'n3', 'n1', 'n2', 'n3']) {
    await lab.wipe(node);
    await lab.runFor(2);
  }

  expect(findingsText(await findRemedies(await ask(lab, 'r1'))).notes).toEqual([
    'No single change that was tried helps.',
    'The faults were left out only one at a time, and may still cause this together.',
  ]);
});

it('drops the same message in every replay', async () => {
  const lab = await open({ w: 3 });
  const put = lab.put('k', 'pen', { via: 'n1' });
  await lab.runFor(4);
  const sent = lab.events().find((event) => event.kind === 'MessageSent' && event.type === 'ReplicatePut');
  if (sent?.kind === 'MessageSent') await lab.message(sent.id, 'drop');
  await put;

  const { remedies, seeds } = await findRemedies(await ask(lab, 'r1'));
  expect(remedies.map(({ change }) => change)).toEqual(['no dropped message', 'W=2']);
  expect(seeds).toEqual({ tried: 8, recurred: 8 });
});

it('tries nothing if the unchanged replay ends differently', async () => {
  const { status } = await findRemedies({ ...(await slowPut()), hasSucceeded: true });
  expect(status).toBe('not-reproduced');
});

it('points to Compare for a generated request', async () => {
  const lab = await open({ r: 3, w: 3 });
  await lab.kill('n3');
  await lab.load({ clients: 1, durationMs: 50, via: ['n1'] });

  const [request = ''] = lab.view('requests').recent.keys();
  expect(await ask(lab, request)).toMatch(/generated traffic.*Compare/);
});

it('does not credit a longer timeout for making the script wait for a slow replica', async () => {
  const lab = await open({ r: 1, antiEntropy: false });
  await lab.setLink('n1', 'n3', { latency: { minMs: 900, maxMs: 900 } });
  await lab.put('k', 'pen', { via: 'n1' });
  await lab.get('k', { via: 'n3' });

  const { others } = await findRemedies(await ask(lab, 'r2'));
  expect(others).toContainEqual({ change: 'timeouts 10 times as long', isFault: false, verdict: 'same' });
});

it('does not credit a conflict policy that still returns the deleted value', async () => {
  const lab = await open({ conflicts: 'last-write-wins', tombstoneGraceMs: 500, tombstoneReap: 'grace-only' });
  await lab.put('k', 'pen');
  await lab.kill('n3');
  await lab.delete('k');
  await lab.runFor(4000);
  await lab.start('n3');
  await lab.get('k', { via: 'n3' });

  const changes = (await findRemedies(await ask(lab, 'r3'))).remedies.map(({ change }) => change);
  expect(changes).toContain('tombstones last 10 days');
  expect(changes).not.toContain('keep siblings');
});
