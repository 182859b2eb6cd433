// Gives tests the page's lab without making them a program, unless they send a request. The page changes its playback
// once a method has been read from `window.ringside`, and tests should see the playback that a user has.
import type { JSHandle, Page } from 'playwright';
import type { Lab } from '#simulator/lab/api/lab-api.ts';

/** Runs in the page. `window.ringside` notices reads of its properties, but not of their descriptors. */
export function observe(handle: Lab | undefined): Lab | undefined {
  if (handle === undefined) return undefined;

  return new Proxy(handle, {
    get(target, name, receiver) {
      // A program's request sets the key.
      if (['put', 'get', 'delete', 'client'].includes(String(name))) return Reflect.get(target, name);

      const own = Object.getOwnPropertyDescriptor(target, name);
      return own === undefined ? Reflect.get(Object.getPrototypeOf(target), name, receiver) : own.value;
    },
  });
}

/** An expression for the displayed lab, or undefined if there is none. */
export const OBSERVED_LAB = `(${observe.toString()})(window.ringside)`;

/** Returns a handle to a function that gives the lab which is displayed when it is called. */
export const labReader = (page: Page): Promise<JSHandle<() => Lab | undefined>> =>
  page.evaluateHandle(`(() => () => ${OBSERVED_LAB})()`);
