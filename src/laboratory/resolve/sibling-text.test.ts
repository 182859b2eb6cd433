import { describe, expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { describeUnseenVersions, siblingOrigins } from './sibling-text';

it('sibling descriptions give the client, time and coordinator, including for tombstones', async () => {
  const lab = await create({}, { seed: 1 });
  const [first = '', second = '', third = ''] = preferenceListOf(lab.config, 'cart');
  await lab.partition([[first], [second], [third]]);
  await lab.client('alice').put('cart', 'ink', { via: first });
  await lab.client('bob').put('cart', 'ink', { via: second });
  await lab.client('carol').delete('cart', { via: third });
  await lab.heal();
  const { request, siblings } = await lab.get('cart', { all: true });
  const view = lab.trace.latest();
  const read = view.requests.recent.get(request);
  const { values, deletions } = read === undefined ? { values: [], deletions: [] } : siblingOrigins(read, view);
  expect(siblings).toEqual(['ink', 'ink']);
  expect(values.map((text) => text?.replace(/\d+\.\d{3} s/, 'TIME')).sort()).toEqual([
    `D1, written by alice at TIME via ${first}`,
    `D2, written by bob at TIME via ${second}`,
  ]);
  expect(deletions).toEqual([expect.stringMatching(new RegExp(`^D3, deleted by carol at .* via ${third}$`))]);
  await lab.close();
});

describe('the warning shown before resolving a conflict', () => {
  it('names the versions that a read missed because their node was unreachable', async () => {
    const lab = await create({}, { seed: 1 });
    const warningAfterRead = async (via: string) => {
      const { request } = await lab.get('cart', { via, all: true });
      const view = lab.trace.latest();
      const read = view.requests.recent.get(request);
      return read === undefined ? 'no such request' : describeUnseenVersions(read, view);
    };
    const [first = '', second = ''] = preferenceListOf(lab.config, 'cart');
    await lab.put('cart', 'pen', { via: first });
    expect(await warningAfterRead(first)).toBeUndefined();
    await lab.partition([[second]]);
    expect(await warningAfterRead(first)).toBe(`${second} could not be reached but has no other versions.`);
    await lab.put('cart', 'ink', { via: second });
    expect(await warningAfterRead(first)).toMatch(
      new RegExp(`^${second} could not be reached: D2 will remain concurrent with your value`),
    );
    await lab.heal();
    expect(await warningAfterRead(first)).toBeUndefined();
    await lab.close();
  });
});
