// Makes the object that programs know as `window.ringside`, and notices when one begins to use it.

const handles = new WeakMap<object, object>();
let hasBeenCalled = false;
let listener: (() => void) | undefined;

/** Whether a program has used a method of `window.ringside` since the page loaded. */
export const hasProgram = (): boolean => hasBeenCalled;

/** Sets the only listener. It runs before that method does. */
export function onFirstProgramCall(listen: () => void): void {
  listener = listen;
}

/** Returns the lab as programs get it. The page itself uses the plain lab. */
export function handleForPrograms<Lab extends object>(lab: Lab): Lab {
  if (!handles.has(lab)) handles.set(lab, new Proxy(lab, { get: noticeMethod }));
  return handles.get(lab) as Lab;
}

function noticeMethod(lab: object, name: string | symbol): unknown {
  const member: unknown = Reflect.get(lab, name);
  if (!hasBeenCalled && typeof member === 'function') {
    hasBeenCalled = true;
    listener?.();
  }
  return member;
}
