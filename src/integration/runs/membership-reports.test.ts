// What the lab says and does about removed nodes, blocked ring changes and nodes that come back.
import { readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { nodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { parseScript, runScript } from '#simulator/lab/scripts/script.ts';
import { wordingsOf } from '#simulator/trace/story/statements/statement.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { eventsOf } from '../testing/queries';

async function open(config: unknown) {
  const lab = await create(config, { seed: 1 });
  const warnings: string[] = [];
  lab.on('warning', (warning) => warnings.push(warning));
  onTestFinished(() => lab.close());
  return { lab, warnings };
}

async function play(name: string) {
  const { script } = parseScript(readFileSync(new URL(`../fixtures/story/${name}.json`, import.meta.url), 'utf8'));
  const opened = await open(script.config);
  await runScript(opened.lab, script);
  return opened;
}

const storyOf = (lab: ObservableLab): string[] => beatsOf(lab.events()).map(({ text }) => text);

const NUMBERED: SettingsInput = {
  nodes: [1, 2, 3, 4, 5].map((i) => ({ id: `n${i}`, tokens: [10 * i] })),
  tokenRange: [0, 99],
  keyTokens: { k: 5 },
};

describe('a removed node (rule 32)', () => {
  it('does not keep the token that its replacement took', async () => {
    const { lab } = await play('token-of-replaced-node');

    expect(lab.view('ring').members[0]).toMatchObject({ id: 'y', tokens: [10] });
    await expect(lab.addNode({ tokens: [10] })).rejects.toThrow('already belongs to y');
  });

  it('frees its token while it is down', async () => {
    const { lab } = await open(NUMBERED);
    await lab.kill('n2');
    await lab.removeNode('n2');
    await lab.whenIdle();

    await lab.addNode({ id: 'x', tokens: [20] });
    await lab.whenIdle();

    expect(lab.view('ring').members.at(-1)).toMatchObject({ id: 'x', tokens: [20] });
  });

  it('passes its token on through a replacement that dies before it joins', async () => {
    const { lab } = await open(NUMBERED);
    await lab.replaceNode('n2', { id: 'x' });
    await lab.kill('x');

    await lab.replaceNode('x', { id: 'y' });
    await lab.whenIdle();

    expect(lab.view('ring').members[1]).toMatchObject({ id: 'y', tokens: [20] });
  });

  it('hands off its data after a restart, before whenIdle returns', async () => {
    const { lab } = await play('idle-before-handoff');

    const reads = eventsOf(lab, 'RequestAnswered').filter(({ op }) => op === 'get');
    expect(reads.map(({ siblings }) => siblings?.[0]?.value?.preview)).toEqual(['v', 'v']);
  });

  it('does not hold up whenIdle while it is cut off, but does after the heal', async () => {
    const { lab, warnings } = await open({});
    await lab.partition([['n5']]);
    await lab.removeNode('n5');
    await lab.whenIdle();
    expect(warnings).toEqual([]);

    await lab.heal();
    await lab.whenIdle();

    expect(eventsOf(lab, 'NodeLeft')).toHaveLength(1);
  });
});

it('a request without `via` avoids an abandoned cp node that has restarted (rule 33)', async () => {
  const { lab } = await open({ ...NUMBERED, consistency: 'cp' });
  for (const node of ['n1', 'n4']) await lab.kill(node);
  await lab.runFor(8000);
  await lab.removeNode('n1');
  await lab.runFor(5000);
  await lab.removeNode('n1');
  await lab.start('n1');
  await lab.runFor(3000);

  expect(await lab.put('k', 'after')).toMatchObject({ outcome: 'ok', coordinator: 'n2' });
});

describe('a waiting ring change', () => {
  it('names the dead source, and not the node that is being replaced', { tags: 'long' }, async () => {
    const { lab, warnings } = await play('ring-wait-hides-cause');

    expect(storyOf(lab)).toContain('The ring change is delayed because n4 is down.');
    expect(warnings.at(-1)).toContain('The ring change is delayed because n4 is down.');
  });

  it.each<[string, (lab: ObservableLab) => Promise<unknown>]>([
    ['the link n2–n6 is cut', (lab) => lab.cut('n6', 'n2', { oneWay: true })],
    ['n6 is paused', (lab) => lab.pauseNode('n6')],
    ['the links n1–n3, n1–n4 and n1–n5 are cut', (lab) => lab.partition([['n3', 'n4', 'n5']])],
  ])('says that %s', async (cause, injectFault) => {
    const { lab } = await open({});
    await lab.addNode();
    await injectFault(lab);
    await lab.runFor(4000);

    expect(storyOf(lab)).toContain(`The ring change is delayed because ${cause}.`);
  });
});

it('a node has the new heartbeat at the moment when the story says that it sees one', async () => {
  const { lab } = await play('resumed-node-never-up');
  const beat = beatsOf(lab.events()).findLast(({ kind }) => kind === 'seen-up');
  if (beat?.statement.kind !== 'seen-up') throw new Error('The story has no recovery.');

  const { node, of } = beat.statement;
  expect(lab.trace.atIndex(beat.index).membership.get(node)?.get(of)?.roseAt).toBe(beat.at);
});

it('the story says that a resumed node is marked up again', async () => {
  const { lab } = await play('resumed-node-never-up');

  expect(storyOf(lab).at(-1)).toMatch(/so it marks n3 as up again/);
});

it.each([
  ['suspected', 'stops suspecting n7'],
  ['down', 'marks n7 as up again'],
] as const)('an old heartbeat of a node that was %s changes only that belief', (was, reaction) => {
  const [text] = wordingsOf({ kind: 'seen-up', node: nodeId('n1'), of: nodeId('n7'), isDown: true, was });

  expect(text).toBe(`n7 is down, but an old heartbeat of it reaches n1, which ${reaction}.`);
});
