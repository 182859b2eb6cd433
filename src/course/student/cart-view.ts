// Renders the student's assigned node and the shopping cart from the latest response.
import type { CartOperation } from '../classroom/client/student-client';
import { assignedSideAndNode, SUGGESTED_ITEMS } from '../classroom/wire/cart';
import type { StudentSnapshot } from '../classroom/wire/events';
import type { Side } from '../classroom/wire/schemas';
import { createButton, newElement, requireElement, setChildren, setText } from './dom';

interface CartViewProps {
  readonly sides: readonly Side[];
  readonly view: StudentSnapshot;
  readonly isSending: boolean;
  readonly request: (operation: CartOperation) => void;
}

export function renderCart({ sides, view, isSending, request }: CartViewProps): void {
  const { number, response, state } = view;
  const { side, node } = assignedSideAndNode(number, sides);
  const isWaiting = isSending || view.request !== undefined;
  const cart = response?.cart;
  const partition = `The network is partitioned. You are on ${side.name}. `;
  setText('seat', `${sides.length > 1 ? partition : ''}Your requests go to ${node}.`);
  requireElement<HTMLFieldSetElement>('cart-controls').disabled = isWaiting || state.isFrozen;
  setText('cart-status', isWaiting ? 'Waiting for the cluster…' : (response?.message ?? 'Add an item, or refresh.'));
  requireElement('cart-status').dataset.outcome = isWaiting ? '' : (response?.outcome ?? '');
  const count = (cart?.items.length ?? 0) + (cart?.disputed.length ?? 0);
  setText(
    'cart-heading',
    cart === undefined ? 'Cart not read yet' : `Last response: ${count} item${count === 1 ? '' : 's'}`,
  );
  const conflict = `The cart has ${cart?.siblings} siblings. Your next edit merges them by union.`;
  setText('siblings', (cart?.siblings ?? 0) > 1 ? conflict : '');
  setChildren('suggestions', [], () =>
    SUGGESTED_ITEMS.map((item) => createButton(`+ ${item}`, () => request({ op: 'add', item }))),
  );
  const itemRow = (item: string, note: string): HTMLElement => {
    const text = state.hidesText && !SUGGESTED_ITEMS.includes(item) ? '(hidden)' : item;
    const remove = createButton('Remove', () => request({ op: 'remove', item }));
    remove.setAttribute('aria-label', `Remove ${text}`);
    const line = newElement('li');
    line.append(Object.assign(newElement('bdi', text), { translate: false }), newElement('small', note), remove);
    return line;
  };
  setChildren('items', [cart, state.hidesText], () => [
    ...(cart?.disputed.map((item) => itemRow(item, 'not in every sibling')) ?? []),
    ...(cart?.items.map((item) => itemRow(item, '')).reverse() ?? []),
  ]);
}
