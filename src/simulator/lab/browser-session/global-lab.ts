// Makes the object that programs know as `window.ringside`, and notices when one begins to use it or sends a request.

import type { LabClient, ObservableLab } from '../api/lab-api';
import { AwaitedPromise } from '../facade/awaited-promise';

type RequestListener = (lab: ObservableLab, key: string) => void;
type Method = (...given: unknown[]) => unknown;

const REQUEST_METHODS: readonly PropertyKey[] = ['put', 'get', 'delete'];

const handles = new WeakMap<object, object>();
let hasBeenCalled = false;
let firstCallListener: (() => void) | undefined;
let requestListener: RequestListener | undefined;
/** A program can begin before the page has loaded its listener. */
let missedRequest: Parameters<RequestListener> | undefined;

/** Whether a program has used a method of `window.ringside` since the page loaded. */
export const hasProgram = (): boolean => hasBeenCalled;

/** Sets the only listener. It runs before that method does. */
export function onFirstProgramCall(listen: () => void): void {
  firstCallListener = listen;
}

/** Sets the only listener. It runs before each request that a program sends while it has no other one open. */
export function onProgramRequest(listen: RequestListener): void {
  requestListener = listen;
  if (missedRequest !== undefined) listen(...missedRequest);
  missedRequest = undefined;
}

/** Returns the lab as programs get it. The page itself uses the plain lab. */
export function handleForPrograms<Lab extends ObservableLab>(lab: Lab): Lab {
  if (!handles.has(lab)) handles.set(lab, createHandle(lab));
  return handles.get(lab) as Lab;
}

function createHandle(lab: ObservableLab): object {
  let openRequests = 0;

  const send = (request: () => unknown, key: unknown): unknown => {
    if (openRequests === 0 && typeof key === 'string') {
      if (requestListener === undefined) missedRequest = [lab, key];
      else requestListener(lab, key);
    }

    const result = request();
    if (result instanceof AwaitedPromise) {
      openRequests++;
      result.onSettled(() => openRequests--);
    }
    return result;
  };

  const watch = (sender: ObservableLab | LabClient): object =>
    new Proxy(sender, {
      get(target, name) {
        const member: unknown = Reflect.get(target, name);
        if (typeof member !== 'function') return member;

        noticeCall();
        if (name === 'client') return (client: string) => watch(lab.client(client));
        if (!REQUEST_METHODS.includes(name)) return member;
        return (...given: unknown[]) => send(() => (member as Method).apply(target, given), given[0]);
      },
    });
  return watch(lab);
}

function noticeCall(): void {
  if (hasBeenCalled) return;
  hasBeenCalled = true;
  firstCallListener?.();
}
