// Responsive breakpoints for the desktop, tablet and phone layouts. Short or zoomed windows also get the phone layout.
// Projector mode scales the breakpoints with its larger text.
import { useSyncExternalStore } from 'react';
import { useUiStore } from './ui-store';

export type Screen = 'desk' | 'tablet' | 'phone';

const breakpointsFor = (scale: number) => {
  const minSizeQuery = (width: number, height: number) =>
    matchMedia(`(min-width: ${width * scale}px) and (min-height: ${height * scale}px)`);
  return {
    desk: minSizeQuery(1200, 560),
    tablet: minSizeQuery(640, 560),
    /** Wide enough for the full ring beside another view. */
    double: minSizeQuery(1700, 560),
  };
};
type Breakpoint = keyof ReturnType<typeof breakpointsFor>;

const DEFAULT_BREAKPOINTS = breakpointsFor(1);
const PROJECTOR_BREAKPOINTS = breakpointsFor(19 / 16);
const ALL = [...Object.values(DEFAULT_BREAKPOINTS), ...Object.values(PROJECTOR_BREAKPOINTS)];

function subscribe(listener: () => void): () => void {
  for (const query of ALL) query.addEventListener('change', listener);
  return () => {
    for (const query of ALL) query.removeEventListener('change', listener);
  };
}

export function useBreakpoint(breakpoint: Breakpoint): boolean {
  const projector = useUiStore((ui) => ui.projector);
  return useSyncExternalStore(
    subscribe,
    () => (projector ? PROJECTOR_BREAKPOINTS : DEFAULT_BREAKPOINTS)[breakpoint].matches,
  );
}

export function useScreen(): Screen {
  const desk = useBreakpoint('desk');
  const tablet = useBreakpoint('tablet');
  return desk ? 'desk' : tablet ? 'tablet' : 'phone';
}
