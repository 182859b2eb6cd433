// Executes a student's request as ordinary gets and puts on the cluster. An edit follows the Dynamo shopping cart
// (DeCandia et al., section 4.4): read, take the union of the siblings, change it, and write with the read's context.
import type { Lab, OperationResult, PlainValue } from '../../lab/api/lab-api';
import { CART_KEY } from '../wire/cart';
import { MAX_CART_ITEMS, MAX_ITEM_LENGTH, MAX_LISTED_ITEMS } from '../wire/limits';
import type { CartRequest, CartResponse } from '../wire/schemas';
import type { RequestResult } from './request-queue';

/** The teacher can write any value to the cart's key, so a value that is not an array counts as an empty cart. */
const cartItemsOf = (value: PlainValue): readonly string[] =>
  Array.isArray(value) ? value.filter((item) => typeof item === 'string' && item.length <= MAX_ITEM_LENGTH) : [];

const unionOfItems = (siblings: readonly PlainValue[]): readonly string[] => [
  ...new Set(siblings.flatMap(cartItemsOf)),
];

function cartFromSiblings({ siblings = [] }: OperationResult): CartResponse['cart'] {
  const carts = siblings.map((sibling) => new Set(cartItemsOf(sibling)));
  const listed = unionOfItems(siblings).slice(0, MAX_LISTED_ITEMS);
  const isInEverySibling = (item: string): boolean => carts.every((cart) => cart.has(item));
  return {
    siblings: siblings.length,
    items: listed.filter(isInEverySibling),
    disputed: listed.filter((one) => !isInEverySibling(one)),
  };
}

const reasonSuffix = ({ reason }: OperationResult): string => (reason === undefined ? '' : `: ${reason}`);

export async function executeCartRequest(
  lab: Pick<Lab, 'client'>,
  name: string,
  via: string,
  request: CartRequest,
): Promise<RequestResult> {
  const client = lab.client(name);
  const read = await client.get(CART_KEY, { via });
  if (read.outcome !== 'ok')
    return { outcome: 'failed', message: `The read through ${via} failed${reasonSuffix(read)}.` };
  if (request.op === 'read') return { outcome: 'ok', message: `Read through ${via}.`, cart: cartFromSiblings(read) };

  const others = unionOfItems(read.siblings ?? []).filter((item) => item !== request.item);
  if (request.op === 'add' && others.length >= MAX_CART_ITEMS) {
    const message = `The cart has reached its limit of ${MAX_CART_ITEMS} items. Remove one first.`;
    return { outcome: 'failed', message, cart: cartFromSiblings(read) };
  }
  const { context } = read;
  const items = request.op === 'add' ? [...others, request.item] : others;
  const write = await client.put(CART_KEY, items, { via, ...(context === undefined ? { blind: true } : { context }) });
  if (write.outcome === 'ok')
    return { outcome: 'ok', message: `Written through ${via}.`, cart: cartFromSiblings(write) };
  const result = write.outcome === 'failed' ? 'failed' : 'may or may not have taken effect';
  return {
    outcome: write.outcome,
    message: `The write through ${via} ${result}${reasonSuffix(write)}.`,
    cart: cartFromSiblings(read),
  };
}
