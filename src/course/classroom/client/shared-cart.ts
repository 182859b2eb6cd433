// Executes a student's request as ordinary gets and puts on the cluster. An edit follows the Dynamo shopping cart
// (DeCandia et al., section 4.4): read, take the union of the siblings, change it, and write with the read's context.
import type { Lab, OperationResult, PlainValue } from '#simulator/lab/api/lab-api.ts';
import { CART_KEY, SUGGESTED_ITEMS } from '../wire/cart';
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

/** An edit that took the union of several carts. `returned` are the items that one of them had removed. */
export interface CartMerge {
  readonly carts: number;
  readonly returned: readonly string[];
}

const MAX_NAMED_ITEMS = 3;

export function mergeText({ carts, returned }: CartMerge, hidesText: boolean): string {
  const merged = `An edit merged ${carts} carts`;
  if (returned.length === 0) return `${merged}.`;

  const isNamed =
    returned.length <= MAX_NAMED_ITEMS && returned.every((item) => !hidesText || SUGGESTED_ITEMS.includes(item));
  const count = returned.length === 1 ? 'an item' : `${returned.length} items`;
  const items = isNamed ? new Intl.ListFormat('en-GB').format(returned) : count;
  return `${merged}, and ${items} came back after being removed.`;
}

/** An item was removed if the siblings' common ancestor has it and one of them does not. */
function mergeOf(
  { siblings = [] }: OperationResult,
  base: PlainValue | undefined,
  kept: readonly string[],
): CartMerge | undefined {
  if (siblings.length < 2) return undefined;

  const carts = siblings.map(cartItemsOf);
  const isRemoved = (item: string): boolean => carts.some((cart) => !cart.includes(item));
  return {
    carts: carts.length,
    returned: cartItemsOf(base ?? []).filter((item) => kept.includes(item) && isRemoved(item)),
  };
}

interface CartOptions {
  readonly hidesText?: boolean | undefined;
  /** Returns the value of the common ancestor of a read's siblings, if it is known. */
  readonly ancestorOf?: (read: OperationResult) => PlainValue | undefined;
  readonly onMerge?: (merge: CartMerge) => void;
}

export async function executeCartRequest(
  lab: Pick<Lab, 'client'>,
  name: string,
  via: string,
  request: CartRequest,
  { hidesText = false, ancestorOf, onMerge }: CartOptions = {},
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
  if (write.outcome === 'ok') {
    const merge = mergeOf(read, ancestorOf?.(read), others);
    if (merge !== undefined) onMerge?.(merge);
    const note = merge === undefined ? '' : ` ${mergeText(merge, hidesText)}`;
    return { outcome: 'ok', message: `Written through ${via}.${note}`, cart: cartFromSiblings(write) };
  }
  const result = write.outcome === 'failed' ? 'failed' : 'may or may not have taken effect';
  return {
    outcome: write.outcome,
    message: `The write through ${via} ${result}${reasonSuffix(write)}.`,
    cart: cartFromSiblings(read),
  };
}
