// Rule 32 across a page reload: added nodes restart and resume streaming, and departed nodes stay gone.
import { expect, it } from 'vitest';
import type { NodeId } from '#base/ids.ts';
import { openWorkerConductor } from '#simulator/lab/conductor-client/worker-conductor.ts';
import { ClusterLab } from '#simulator/lab/facade/cluster-lab.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { listDatabases } from '#store/storage/indexeddb/list-databases.ts';

const NAME = 'reload-changes';
const KEYS = Array.from({ length: 12 }, (_, i) => `k${i}`);

const CLUSTER = {
  settings: settingsFrom({ nodes: 3, antiEntropy: false }, 'workers'),
  seed: 5,
  executor: 'workers',
} as const;

async function reload(lab: ClusterLab): Promise<ClusterLab> {
  await lab.close();
  const resume = { earlier: undefined, seen: undefined, isUnreadable: false };
  return ClusterLab.open({ name: NAME, cluster: { ...CLUSTER, seed: 6 }, resume }, openWorkerConductor);
}

const members = (lab: ClusterLab): NodeId[] => lab.view('ring').members.map(({ id }) => id);

it('a ring change in progress resumes after a reload (rules 32, 33)', async () => {
  let lab = await ClusterLab.open({ name: NAME, cluster: CLUSTER }, openWorkerConductor);
  for (const key of KEYS) await lab.put(key, key);
  const name = await lab.addNode({ capacity: 2 });
  await lab.runFor(25);
  expect(lab.view('ring').change).toMatchObject({ kind: 'add', member: { id: name } });
  expect(members(lab)).not.toContain(name);

  lab = await reload(lab);
  expect(lab.seed).toBe(5);
  expect(lab.view('nodes').get(name)).toMatchObject({ state: 'live', capacity: 2 });
  await lab.runFor(2000);
  await lab.whenIdle();
  expect(members(lab)).toEqual(['n1', 'n2', 'n3', name]);
  for (const key of KEYS) expect((await lab.get(key, { via: name })).siblings).toEqual([key]);

  await lab.removeNode('n1');
  await lab.whenIdle();
  lab = await reload(lab);
  expect([...lab.view('nodes').keys()]).toEqual(['n2', 'n3', name]);
  expect(members(lab)).toEqual(['n2', 'n3', name]);
  await expect(lab.start('n1')).rejects.toMatchObject({ code: 'no-such-node' });
  await expect(lab.addNode({ id: 'n1' })).rejects.toMatchObject({ code: 'bad-node' });
  for (const key of KEYS) expect((await lab.get(key)).siblings).toEqual([key]);
  expect(await listDatabases(`ringside/${NAME}/n1`)).toEqual([]);
  await lab.close();
});

it('a dead node excluded from voting on ring changes stays excluded after a reload (rule 33)', async () => {
  let lab = await ClusterLab.open({ name: NAME, cluster: CLUSTER }, openWorkerConductor);
  for (const node of ['n1', 'n2']) await lab.kill(node);
  for (const node of ['n1', 'n2']) await lab.replaceNode(node);
  await lab.removeNode('n1');
  lab = await reload(lab);
  await lab.removeNode('n2');
  await lab.runFor(20_000);
  expect(members(lab)).toEqual(['n4', 'n5', 'n3']);
  await lab.close();
});
