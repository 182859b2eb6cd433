// What a screen reader gets in place of lines, arrows and positions.
import { expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { ringSummary } from './network/scene/node-status';
import { partitionSides } from './network/scene/partition-sides';
import { describeClock, describeVersion } from './versions/version-text';

it('the ring’s summary names the key, the nodes that are down, the sides and the other cut links', async () => {
  const lab = await create({}, { seed: 1 });
  const summary = () => {
    const view = lab.trace.latest();
    const nodes = [...view.nodes.keys()];
    return ringSummary(view, { nodes, sides: partitionSides(nodes, view) }, true, 'cart');
  };

  await lab.partition([['n1', 'n2']]);
  expect(summary()).toBe(
    'Ring of 5 nodes, showing the key “cart”. A partition separates n1 and n2 from n3, n4 and n5.',
  );

  await lab.heal();
  await lab.kill('n5');
  await lab.cut('n3', 'n4');
  await lab.cut('n2', 'n1', { oneWay: true });
  expect(summary()).toContain(
    'n5 is down. The link between n3 and n4 is cut. The link from n2 to n1 is cut in that direction only.',
  );
  await lab.close();
});

it('a version has the clock that is drawn, and names what it replaces as the picture does', async () => {
  const lab = await create({ nodes: 3 }, { seed: 1 });
  await lab.client('phone').put('cart', 'pen', { via: 'n1' });
  await lab.client('phone').put('cart', 'ink', { via: 'n2' });
  const key = lab.trace.latest().versions.get('cart');
  const [first, second] = key?.versions.values() ?? [];
  if (key === undefined || first === undefined || second === undefined)
    throw new Error('The second put made no version.');

  const heading = { label: 'D2', parents: [first], writer: 'by phone', tag: undefined };
  expect(describeVersion(second, key, heading)).toBe('D2, “ink”, written by phone. Replaces D1.');
  expect(describeVersion(second, key, { ...heading, label: undefined })).toBe(
    '“ink”, written by phone. Replaces “pen”.',
  );
  expect(describeClock({ clock: second.clock }, ['n1', 'n2', 'n3'])).toBe('Vector clock n1:1 n2:1 n3:0.');
  expect(describeClock({ clock: second.context, dot: second.dot }, ['n1'])).toBe('Context n1:1, dot n2:1.');
  await lab.close();
});
