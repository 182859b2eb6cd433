import { describe, expect, it } from 'vitest';
import { nodeId } from '../../base/ids';
import { create } from '../../lab/node-lab';
import { faultHistory, restoreDisk, restoreLinks, snapshotDisk } from './fault-history';

describe('undoing a link fault', () => {
  it('restores exactly the previous cuts, including one-way cuts', async () => {
    const lab = await create();
    const cutLinks = () => [...lab.view('links').cut.keys()].sort();
    await lab.cut('n1', 'n2', { oneWay: true });
    await lab.cut('n3', 'n4');
    const before = cutLinks();
    await lab.partition([['n1', 'n2']]);
    await lab.heal('n3', 'n4');
    await restoreLinks(lab, new Set(before));
    expect(cutLinks()).toEqual(before);
    expect(before).toEqual(['n1>n2', 'n3>n4', 'n4>n3']);
    const { length } = lab.commandLog();
    await restoreLinks(lab, new Set());
    expect(cutLinks()).toEqual([]);
    expect(lab.commandLog()).toHaveLength(length + 1); // one command heals all links; one per link would be very slow
    await lab.close();
  });
});

it('the undo history has a size limit and is kept separately for each lab', async () => {
  const lab = await create();
  const other = await create();
  for (let i = 0; i < 60; i++) faultHistory.push(lab, `fault ${i}`, undefined);
  expect(faultHistory.last(lab)?.label).toBe('fault 59');
  for (let i = 0; i < 50; i++) faultHistory.remove(lab, faultHistory.last(lab));
  expect(faultHistory.last(lab)).toBeUndefined();
  faultHistory.push(lab, 'kill n1', undefined);
  expect(faultHistory.last(other)).toBeUndefined();
  faultHistory.push(other, 'kill n2', undefined);
  expect(faultHistory.last(lab)?.label).toBe('kill n1');
  await lab.close();
  await other.close();
});

describe('undoing a disk fault', () => {
  it('restores data that no other replica has', async () => {
    const lab = await create({ nodes: 1, n: 1, r: 1, w: 1 });
    const [node = nodeId('n1')] = lab.view('nodes').keys();
    await lab.put('only here', 'pen');
    const zip = await snapshotDisk(lab, node);
    await lab.wipe(node);
    expect((await lab.get('only here')).siblings).toEqual([]);
    await restoreDisk(lab, node, zip ?? new Uint8Array());
    expect((await lab.get('only here')).siblings).toEqual(['pen']);
    await lab.close();
  });

  it('keeps the newest disk snapshots within the memory limit', async () => {
    const lab = await create();
    const undo = {
      kind: 'disk',
      node: nodeId('n1'),
      zip: new Uint8Array(40 * 1024 * 1024),
      before: { at: lab.now(), commands: 0 },
    } as const;
    for (const label of ['old', 'new']) faultHistory.push(lab, label, undo);
    expect(faultHistory.last(lab)?.undo).toBe(undo);
    faultHistory.remove(lab, faultHistory.last(lab));
    expect(faultHistory.last(lab)).toMatchObject({ label: 'old', undo: undefined });
    await lab.close();
  });
});
