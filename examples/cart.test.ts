// A cart service, tested against a partition: `npm run unit -- examples/cart.test.ts` in a checkout. In
// your own project, import the test helpers from 'ringside-lab/testing'.
import { expect, test } from 'vitest';
import type { LabClient } from '#app/entrypoints/index.ts';
import { withCluster } from '#app/entrypoints/testing.ts';

type Cart = readonly string[];

async function add(client: LabClient, item: string, via: string): Promise<void> {
  const { siblings = [] } = await client.get('cart:alice', { via });
  const cart = mergedCart(siblings as Cart[]);
  await client.put('cart:alice', [...cart, item], { via });
}

/**
 * Merges sibling carts by set union. Replace it with `([cart = []]) => cart` to see the test fail with a link to the
 * run.
 */
const mergedCart = (carts: readonly Cart[]): Cart => [...new Set(carts.flat())];

test(
  'a cart keeps items added on both sides of a partition',
  withCluster(
    { nodes: 5 },
    async (lab) => {
      const phone = lab.client('phone');
      const laptop = lab.client('laptop');
      await add(phone, 'pen', 'n1');
      await lab.partition([['n1', 'n2']]);
      await add(phone, 'ink', 'n1');
      await add(laptop, 'cup', 'n4');
      await lab.heal();
      await lab.whenIdle();
      await add(phone, 'book', 'n1');
      const { siblings } = await laptop.get('cart:alice');
      expect(siblings?.map((cart) => [...(cart as Cart)].sort())).toEqual([['book', 'cup', 'ink', 'pen']]);
    },
    { seeds: 5 },
  ),
);
