// Code splitting for components that the first paint does not need.
import { type ComponentType, createElement, type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react';
import { isCancellation, withChunkRetry } from './chunk-retry';
import { useTypeAhead } from './type-ahead';
import { useRethrow } from './use-rethrow';

type Load<Props> = () => Promise<ComponentType<Props>>;

/** A component that is given `onClose` counts as an open dialog or menu: key presses are buffered while it loads. */
interface OverlayProps {
  readonly onClose?: (() => void) | undefined;
}

const preloads: (() => Promise<unknown>)[] = [];

/**
 * Loads the component on first render and shows `fallback` until then. A failed download can be retried in place; any
 * other exception goes to the error boundary.
 */
export const lazyComponent = <Props extends object>(load: Load<Props>, fallback?: ReactNode): ComponentType<Props> =>
  createLazyLoader(load, fallback).Part;

/** Loads the component when the browser is idle after the first paint, so that it is ready when needed. */
export function prefetchedComponent<Props extends object>(
  load: Load<Props>,
  fallback?: ReactNode,
): ComponentType<Props> {
  const { Part, fetched } = createLazyLoader(() => firstPaint.then(load), fallback);
  preloads.push(fetched);
  fetched().catch(() => undefined); // a failed load is retried and reported when the component renders
  return Part;
}

let resolveFirstPaint = (): void => undefined;
/** Resolves when the browser is idle after the first paint. */
export const firstPaint = new Promise<void>((resolve) => {
  resolveFirstPaint = resolve;
});

/** The longest wait for an idle callback. A page that renders no frames may never get one. */
const IDLE_TIMEOUT_MS = 300;

export function markFirstPaint(): void {
  if ('requestIdleCallback' in window) window.requestIdleCallback(resolveFirstPaint, { timeout: IDLE_TIMEOUT_MS });
  else setTimeout(resolveFirstPaint); // Safari has no requestIdleCallback
}

function createLazyLoader<Props extends object>(load: Load<Props>, fallback?: ReactNode) {
  let loaded: ComponentType<Props> | undefined;
  const fetched = async () => {
    loaded ??= await load();
    return loaded;
  };
  const loadWithOtherPrefetches = async () => {
    const Fetched = await fetched();
    // Its children may be prefetched too. A menu item can get the focus only if it renders together with its menu.
    if (preloads.includes(fetched)) await Promise.allSettled(preloads.map((preload) => preload()));
    return Fetched;
  };
  // Avoids `React.lazy`, because Suspense throttling delays the content by about 300 ms.
  // biome-ignore lint/correctness/noComponentHookFactories: called once per lazy component
  function Part(props: Props) {
    const [Shown, setShown] = useState(() => loaded);
    const { onClose }: OverlayProps = props;
    const isOpen = onClose !== undefined;
    const close = useEffectEvent(() => onClose?.());
    const rethrow = useRethrow();
    const hasStarted = useRef(false);
    useTypeAhead(Shown === undefined && isOpen, () => onClose?.());
    useEffect(() => {
      // This effect reruns when a dialog or menu closes. Do not restart the load then: the user may have cancelled it.
      if (Shown !== undefined || (hasStarted.current && !isOpen)) return undefined;
      hasStarted.current = true;
      const needed = new AbortController();
      // A prefetched component may appear on its own, as a guarantee's chip does when its first result arrives.
      const isBackground = preloads.includes(fetched) && !isOpen;
      withChunkRetry(loadWithOtherPrefetches, { signal: needed.signal, onCancel: () => close(), isBackground }).then(
        (Fetched) => setShown(() => Fetched),
        (thrown: unknown) => isCancellation(thrown) || rethrow(thrown),
      );
      return () => needed.abort();
    }, [Shown, isOpen, rethrow]);
    return Shown === undefined ? fallback : createElement(Shown, props);
  }
  return { Part, fetched };
}
