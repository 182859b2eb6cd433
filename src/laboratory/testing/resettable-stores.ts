// Takes the place of `zustand` in tests, so that every global store can be reset without being listed.
import { create as createHook } from 'zustand/react';
import type { StateCreator } from 'zustand/vanilla';

/** @public */
export { useStore } from 'zustand/react';
/** @public */
export { createStore } from 'zustand/vanilla';

const resets: (() => void)[] = [];

function createResettable<State>(initialise: StateCreator<State>) {
  const store = createHook(initialise);
  resets.push(() => store.setState(store.getInitialState(), true));
  return store;
}

/** @public */
export const create = <State>(initialise?: StateCreator<State>) =>
  initialise === undefined ? createResettable : createResettable(initialise);

export function resetStores(): void {
  // A derived store is created after its sources, and must follow them and not return to its first value.
  for (const reset of resets.toReversed()) reset();
}
