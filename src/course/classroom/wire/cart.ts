// The shared cart: its key, the items that students can add without typing, and the node that each student uses.
import { assert } from '#base/assert.ts';
import type { Side } from './schemas';

export const CART_KEY = 'cart:class';
/** These items stay visible when the teacher hides text typed by students. */
export const SUGGESTED_ITEMS: readonly string[] = ['pen', 'ink', 'book', 'lamp', 'mug', 'tea'];

/**
 * Assigns a student to a side of the network partition and to a node on that side, both round-robin in joining order.
 * The teacher's page and the phones compute the same result.
 */
export function assignedSideAndNode(
  student: number,
  sides: readonly Side[],
): { readonly side: Side; readonly node: string } {
  const index = student - 1;
  const side = sides[index % sides.length];
  const node = side?.nodes[Math.floor(index / sides.length) % side.nodes.length];
  assert(side !== undefined && node !== undefined, 'there must be a side, and every side must have a node');
  return { side, node };
}
