import { describe, expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { describeUnseenVersions, siblingsOf } from './sibling-text';

it('sibling descriptions give the client, time and route, including for tombstones', async () => {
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
  const cards = read === undefined ? [] : siblingsOf(read, siblings ?? [], view.versions.get('cart'));
  expect(cards.map(({ label, value, origin }) => [label, value, origin?.replace(/\d+\.\d{3} s/, 'TIME')])).toEqual([
    ['D1', 'ink', `written by alice at TIME via ${first}`],
    ['D2', 'ink', `written by bob at TIME via ${second}`],
    ['D3', undefined, `deleted by carol at TIME via ${third}`],
  ]);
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
