import { describe, expect, it } from 'vitest';
import { labTime } from '../../../base/ids';
import type { ObservableLab, OperationResult } from '../../../lab/api/lab-api';
import { create } from '../../../lab/node-lab';
import { preferenceListOf } from '../../../lab/settings/ring-queries';
import { waterfallOf } from './waterfall';

function waterfallFor(lab: ObservableLab, { request }: OperationResult, until = lab.now()) {
  const view = lab.view('requests').recent.get(request);
  if (view === undefined) throw new Error('the request is not in the trace');
  return waterfallOf(view, lab.events({ from: view.startedAt, to: until }), until, {
    nodes: lab.view('nodes'),
    cluster: lab.view('cluster'),
  });
}

const marksOf = ({ rows }: ReturnType<typeof waterfallOf>, node: string | undefined) =>
  rows.find((row) => row.node === node)?.marks.map(({ what }) => what);

describe('a request’s waterfall diagram', () => {
  it('shows the fan-out, the quorum time and late responses', async () => {
    const lab = await create();
    const [first, second, third] = preferenceListOf(lab.config, 'cart');
    const put = await lab.put('cart', 1, { via: first as string });
    await lab.whenIdle();
    const fall = waterfallFor(lab, put);
    expect(fall.rows.map(({ node }) => node).sort()).toEqual([first, second, third].sort());
    expect(fall.quorumAt).toBe(fall.answeredAt);
    expect([marksOf(fall, second), marksOf(fall, third)].sort()).toEqual([['counted'], ['late']]);
    for (const { node, legs } of fall.rows) {
      expect(legs.map(({ what }) => what)).toEqual(node === first ? ['works'] : ['asked', 'works', 'answers']);
      expect(legs.every(({ from, to = -1 }) => from >= fall.from && to >= from && to <= fall.to)).toBe(true);
    }
    await lab.close();
  });

  it('starts with the node that received the write and forwarded it to the primary', async () => {
    const lab = await create({ nodes: 3, replication: 'primary-secondary' });
    const [primary, , entry = ''] = preferenceListOf(lab.config, 'cart');
    const { rows } = waterfallFor(lab, await lab.put('cart', 1, { via: entry }));
    expect(rows.slice(0, 2)).toMatchObject([
      { node: entry, role: 'secondary' },
      { node: primary, role: 'primary' },
    ]);
    expect(rows[1]?.legs[0]).toMatchObject({ what: 'forwarded', peer: entry });
    await lab.close();
  });

  it('groups the nodes by datacenter, starting with the local one', async () => {
    const nodes = ['east', 'west', 'east', 'west'].map((dc, i) => ({ id: `n${i + 1}`, dc }));
    const lab = await create({ nodes, replicasPerDc: { east: 2, west: 2 } });
    const { rows } = waterfallFor(lab, await lab.put('cart', 1, { via: 'n2', w: 'all' }));
    expect(rows.map(({ dc }) => dc)).toEqual(['west', 'west', 'east', 'east']);
    await lab.close();
  });

  it('extends the time axis to the arrival of a message that is still in flight', async () => {
    const lab = await create({ nodes: 3 });
    await lab.setLink('n1', 'n3', { latency: { minMs: 80, maxMs: 80 } });
    const { rows, now, to } = waterfallFor(lab, await lab.put('cart', 1, { via: 'n1' }), labTime(50_000));
    const [slow] = rows.find(({ node }) => node === 'n3')?.legs ?? [];
    expect(slow).toMatchObject({ to: undefined, due: to, from: to - 80_000 });
    expect(now).toBeLessThan(to);
    await lab.close();
  });

  it('shows a timeout with its fallback, and read repair', async () => {
    const lab = await create({ hintedHandoff: true, antiEntropy: false });
    const [first = '', , third = ''] = preferenceListOf(lab.config, 'cart');
    await lab.cut(first, third);
    const put = await lab.put('cart', 1, { via: first });
    await lab.runFor(300);
    const fall = waterfallFor(lab, put);
    expect(marksOf(fall, third)).toEqual(['timed-out']);
    expect(fall.rows.find(({ node }) => node === third)?.legs).toMatchObject([{ what: 'asked', isLost: true }]);
    expect(fall.rows.find(({ role }) => role === `fallback for ${third}`)?.marks).toHaveLength(1);

    await lab.heal(first, third);
    const get = await lab.get('cart', { via: first });
    await lab.runFor(100);
    const repair = waterfallFor(lab, get);
    expect(marksOf(repair, third)?.at(-1)).toBe('repaired');
    expect(repair.rows.find(({ node }) => node === third)?.legs.at(-1)).toMatchObject({
      what: 'repaired',
      isLost: false,
    });
    await lab.close();
  });
});
