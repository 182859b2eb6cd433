// A partition with more links than the views list one by one.
// @module-tag long
import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { linksAcrossGroups } from '#simulator/lab/api/arguments.ts';
import { packLinks, unpackLinks } from '#simulator/lab/conductor-client/packed-links.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { exactSidesOf, sidesOf } from '#simulator/trace/facts/partition.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';

const namesUpTo = (count: number) => Array.from({ length: count }, (_, i) => nodeId(`n${i + 1}`));

it('shows the sides of over 100,000 cut links, also after healing and rewinding', async () => {
  const nodes = namesUpTo(450);
  const sides = [nodes.slice(0, 225), nodes.slice(225)];
  const lab = await create({ nodes: nodes.length, tokensPerNode: 1 });
  await lab.put('cart', 'pen');
  const cutAt = lab.now();
  await lab.partition(sides);
  await lab.runFor(50);
  expect(exactSidesOf(lab.trace.latest())).toEqual(sides);
  expect(lab.view('traffic').periods.at(-1)?.conditions).toMatchObject({ sides, cutLinks: 101_250 });
  expect(lab.view('links').cut).toBeInstanceOf(Map);
  expect(beatsOf(lab.events()).findLast(({ kind }) => kind === 'link-cut')?.text).toContain('The network splits');

  await lab.heal('n1', 'n450');
  expect(sidesOf(nodes, lab.trace.latest())).toEqual([]);
  await lab.heal();
  expect(lab.view('links').cut.size).toBe(0);
  expect(exactSidesOf(lab.trace.at(cutAt))).toEqual(sides);
  expect(lab.trace.at(cutAt).links.cut.get('n1>n450')).toEqual({ from: 'n1', to: 'n450', since: cutAt });
  await lab.close();
}, 120_000);

it('heals in the order of the nodes, including cuts that are still queued', async () => {
  const lab = await create({ nodes: 1001, tokensPerNode: 1 });
  await lab.cut('n9', 'n100');
  await lab.runFor(1);
  await Promise.all([lab.cut('n9', 'n2'), lab.heal()]);

  const healed = lab.events().flatMap((event) => (event.kind === 'LinkHealed' ? `${event.from}>${event.to}` : []));
  expect(healed).toEqual(['n2>n9', 'n9>n2', 'n9>n100', 'n100>n9']);
  await lab.close();
}, 120_000);

it('heals a large datacenter by naming only its cut links to other datacenters', async () => {
  const nodes = namesUpTo(1001).map((id, i) => ({ id, dc: i < 500 ? 'east' : 'west' }));
  const lab = await create({ nodes, replicasPerDc: { east: 2, west: 1 }, tokensPerNode: 1 });
  await Promise.all([lab.cut('n1', 'n2'), lab.cut('n1', 'n900'), lab.healDatacenter('east')]);

  expect([...lab.view('links').cut.keys()]).toEqual(['n1>n2', 'n2>n1']);
  const command = lab.commandLog().at(-1)?.command;
  expect(command?.kind === 'Heal' && command.links.length).toBe(2);
  await lab.close();
}, 120_000);

it('keeps the membership tables of the past while verdicts arrive', async () => {
  const lab = await create({ nodes: 150, tokensPerNode: 1, suspectAfterMs: 3000, antiEntropy: false });
  await lab.partition([namesUpTo(75)]);
  await lab.runFor(12_000);
  const at = lab.now() - 1;
  const table = new Map(lab.view('membership', at).get(nodeId('n1')));
  expect(table.size).toBeGreaterThan(64);

  await lab.heal();
  await lab.runFor(3000);
  expect(lab.view('membership', lab.now()).get(nodeId('n1'))).not.toEqual(table);
  expect(lab.view('membership', at).get(nodeId('n1'))).toEqual(table);
  await lab.close();
}, 120_000);

it('packs links for the worker without changing them', () => {
  const command = { kind: 'Cut', links: linksAcrossGroups(namesUpTo(100), [namesUpTo(50)]) } as const;
  expect(packLinks(command)).not.toHaveProperty('links');
  expect(unpackLinks(packLinks(command))).toEqual(command);
});
