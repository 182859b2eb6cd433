// A node that dies while it joins must not become a replica just to be removed (rule 33).
// @module-tag long
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { parseScript, runScript } from '#simulator/lab/scripts/script.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { createPopulatedLab, expectAllKeys } from '../testing/populated-lab';
import { eventsOf, membersOf, violationsOf } from '../testing/queries';

async function play(name: string, config: SettingsInput = {}): Promise<ObservableLab> {
  const { script } = parseScript(readFileSync(fixturePath('protocol', `${name}.json`), 'utf8'));
  const lab = await create({ ...script.config, ...config }, { seed: script.seed });
  await runScript(lab, script);
  return lab;
}

const storyOf = (lab: ObservableLab): string =>
  beatsOf(lab.events())
    .map(({ text }) => text)
    .join('\n');

/** Kills the newest node before it can copy its ranges, and waits until it is marked down. */
async function killWhileJoining(lab: ObservableLab, node: string): Promise<void> {
  await lab.runFor(12);
  await lab.kill(node);
  await lab.runFor(15_000);
}

async function withDeadNewcomer(config: SettingsInput): Promise<ObservableLab> {
  const lab = await createPopulatedLab({ nodes: 5, ...config });
  await killWhileJoining(lab, await lab.addNode());
  return lab;
}

const ownersIn = (lab: ObservableLab, changes = lab.view('ring').changes): string[] =>
  ringOf(lab.config, changes).tokens.map(({ token, node }) => `${token} ${node}`);

const wasEverOwner = (lab: ObservableLab, node: string): boolean =>
  eventsOf(lab, 'RingAdopted').some(({ changes }) => ringOf(lab.config, changes).nodes.some((one) => one === node));

describe('removing a node that died while joining drops its join (rule 33)', () => {
  it.each(['ap', 'cp'] as const)(
    'so a key stays readable in %s mode while one replica is down',
    async (consistency) => {
      const lab = await play('remove-dead-joiner', { consistency });

      expect(eventsOf(lab, 'RequestAnswered').at(-1)).toMatchObject({ request: 'r3', outcome: 'ok' });
      expect((await lab.get('order', { via: 'n1' })).siblings).toEqual(['placed']);
      expect(membersOf(lab)).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
      expect(lab.view('ring')).toMatchObject({ change: undefined, queue: [], joining: [], leaving: [] });
      expect(violationsOf(lab)).toEqual([]);
    },
  );

  it.each(['virtual-nodes', 'equal-partitions', 'modulo'] as const)('so no range moves with %s', async (placement) => {
    const lab = await withDeadNewcomer({ placement });
    await lab.removeNode('n6');
    await lab.runFor(5000);

    expect(lab.view('ring').changes).toHaveLength(2);
    expect(ownersIn(lab)).toEqual(ownersIn(lab, []));
    expect(wasEverOwner(lab, 'n6')).toBe(false);
    await expectAllKeys(lab);
  });

  it('and the node leaves if it restarts', async () => {
    const lab = await withDeadNewcomer({});
    await lab.removeNode('n6');
    await lab.start('n6');
    await lab.runFor(20_000);

    expect(lab.view('ring').left).toEqual(['n6']);
    expect(wasEverOwner(lab, 'n6')).toBe(false);
    await expectAllKeys(lab);
  });

  it('and the story says so', async () => {
    const story = storyOf(await play('dead-joiner-story'));

    expect(story).toContain('n1 drops the unfinished join of n6, so every key keeps its replicas.');
    expect(story).not.toContain('has joined');
  });
});

describe.each(['virtual-nodes', 'equal-partitions'] as const)('a dead newcomer with %s (rule 33)', (placement) => {
  it('is replaced by a node that joins at its positions', async () => {
    const lab = await withDeadNewcomer({ placement });
    const planned = ownersIn(
      lab,
      [lab.view('ring').change].flatMap((change) => change ?? []),
    );
    await lab.replaceNode('n6');
    await lab.runFor(5000);

    expect(ownersIn(lab)).toEqual(planned.map((owner) => owner.replace('n6', 'n7')));
    expect(wasEverOwner(lab, 'n6')).toBe(false);
    await expectAllKeys(lab);
  });

  it('leaves the ring as it was if its replacement dies and is removed too', async () => {
    const lab = await withDeadNewcomer({ placement });
    await lab.replaceNode('n6');
    await killWhileJoining(lab, 'n7');
    await lab.removeNode('n7');
    await lab.runFor(5000);

    expect(lab.view('ring').changes).toHaveLength(3);
    expect(ownersIn(lab)).toEqual(ownersIn(lab, []));
    expect(wasEverOwner(lab, 'n7')).toBe(false);
  });
});

it('a claimant that inherited the join completes it, and the story says that the data is missing (rule 33)', async () => {
  const lab = await withDeadNewcomer({});
  await lab.kill('n1');
  await lab.runFor(20_000);
  await lab.start('n1');
  await lab.removeNode('n6');
  await lab.runFor(20_000);

  expect(wasEverOwner(lab, 'n6')).toBe(true);
  expect(storyOf(lab)).toContain('n6 has joined the ring without its data');
  expect(membersOf(lab)).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
  await expectAllKeys(lab);
});
