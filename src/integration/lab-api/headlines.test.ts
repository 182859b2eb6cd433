// Checks the views' headlines under random faults, against the nodes' own records and the clients' results.
import { expect, it } from 'vitest';
import { type NodeId, nodeId } from '../../base/ids';
import { pick, randomStream } from '../../base/random';
import { create } from '../../lab/node-lab';
import { comparisonHeadline } from '../../trace/headlines/merkle-headline';
import { requestHeadline } from '../../trace/headlines/request-headline';
import { storageHeadline } from '../../trace/headlines/storage-headline';
import { versionsHeadline } from '../../trace/headlines/versions-headline';
import { createModelSelector } from '../../ui/views/versions/key-model';

const NODES = ['n1', 'n2', 'n3'].map(nodeId);
const KEYS = ['a', 'b', 'c', 'd'];

it('the headlines of Messages, Versions, Merkle and Storage are true', { tags: 'long' }, async () => {
  const random = randomStream(1, 'headlines');
  const lab = await create({ nodes: 3, memtableBytes: 512, antiEntropy: false, hintedHandoff: false }, { seed: 1 });
  const seen = new Set<string>();
  const dotsOn = async (node: NodeId, key: string) => {
    const { result } = await lab.inspect({ kind: 'Records', key, nodes: [node] });
    return (result.nodes[0]?.replica?.siblings ?? []).map(({ dot }) => `${dot.actor}:${dot.counter}`).sort();
  };

  for (let step = 0; step < 80; step++) {
    if (random.chance(0.2)) await (random.chance(0.5) ? lab.heal() : lab.partition([[pick(random, NODES)]]));
    const key = pick(random, KEYS);
    const node = pick(random, NODES);
    const client = lab.client(random.chance(0.85) ? 'phone' : 'laptop');
    const isRead = step > 8 && random.chance(0.4);
    const result = await (isRead
      ? client.get(key, { via: node })
      : client.put(key, `${step}`.repeat(40), { via: node }));
    await lab.runFor(300);
    const view = lab.trace.latest();

    const request = view.requests.recent.get(result.request);
    const sent = request && requestHeadline(request, view);
    expect(sent?.kind).toBe(result.outcome !== 'ok' ? result.outcome : isRead ? 'read' : 'written');
    if (sent?.kind === 'read') expect(sent.values).toBe(result.siblings?.length ?? 0);

    const held = await Promise.all(NODES.map((each) => dotsOn(each, key)));
    const versions = versionsHeadline(createModelSelector(lab, key)(view, undefined));
    if (versions.kind === 'agree') expect(held).toEqual(NODES.map(() => [versions.version.id]));
    if (versions.kind === 'stale-replicas') expect(new Set(held.map(String)).size).toBeGreaterThan(1);
    if (versions.kind === 'siblings') {
      const labels = held.flat().map((id) => view.versions.get(key)?.versions.get(id)?.label);
      expect(labels).toEqual(expect.arrayContaining([...versions.labels]));
    }

    const { comparison } = (await lab.inspect({ kind: 'Merkle', changes: [], nodes: NODES })).result;
    const merkle = comparison && comparisonHeadline(comparison, true);
    let differing = 0;
    for (const name of KEYS) {
      const [mine, theirs] = await Promise.all((merkle?.pair ?? []).map((each) => dotsOn(each, name)));
      if (`${mine}` !== `${theirs}`) differing++;
    }
    expect(merkle?.kind === 'differ' ? merkle.differing : 0).toBe(differing);

    const { result: contents } = await lab.inspect({ kind: 'Engine', node, key: `d/${key}` });
    const storage = storageHeadline({ view, node, contents, read: undefined, followsPuts: true });
    if (storage.kind === 'put') expect(contents?.memtable.listing.entries).toContainEqual(storage.entry);
    if (storage.kind === 'flushed') expect(contents?.tables.map(({ table }) => table)).toContain(storage.table);

    for (const headline of [sent, versions, merkle, storage]) seen.add(headline?.kind ?? '');
  }

  expect([...seen]).toEqual(
    expect.arrayContaining(['read', 'written', 'agree', 'siblings', 'differ', 'put', 'flushed']),
  );
  await lab.close();
});
