// Resolves the theme's CSS variables for canvas drawing. Updates when the theme, projector mode or system colour scheme
// changes.
import { useSyncExternalStore } from 'react';
import { VERSION_COLOURS } from '../../format/version-colours';

export type ResolvedTheme = Readonly<ReturnType<typeof readTheme>>;

const DEFAULT_FONT_PX = 16;

let current: ResolvedTheme | undefined;
const listeners = new Set<() => void>();
let stop: (() => void) | undefined;

function readTheme() {
  const style = getComputedStyle(document.documentElement);
  const cssVariable = (name: string) => style.getPropertyValue(name).trim();
  return {
    /** Root font size relative to the default; above 1 in projector mode. */
    scale: Number.parseFloat(style.fontSize) / DEFAULT_FONT_PX || 1,
    ink: cssVariable('--ink'),
    ink2: cssVariable('--ink-2'),
    line: cssVariable('--line'),
    lineStrong: cssVariable('--line-strong'),
    stage: cssVariable('--stage'),
    bg: cssVariable('--bg'),
    accent: cssVariable('--accent'),
    ok: cssVariable('--ok'),
    warn: cssVariable('--warn'),
    bad: cssVariable('--bad'),
    warnSoft: cssVariable('--warn-soft'),
    badSoft: cssVariable('--bad-soft'),
    accentSoft: cssVariable('--accent-soft'),
    stale: cssVariable('--stale'),
    siblings: cssVariable('--node-2-ink'),
    /** By colour index. */
    versions: Array.from({ length: VERSION_COLOURS }, (_, i) => ({
      ink: cssVariable(`--version-${i}`),
      soft: cssVariable(`--version-${i}-soft`),
    })),
    sans: cssVariable('--font-sans') || 'sans-serif',
  };
}

function refreshTheme(): void {
  current = readTheme();
  for (const listener of listeners) listener();
}

function watchTheme(): () => void {
  const observer = new MutationObserver(refreshTheme);
  observer.observe(document.documentElement, {
    attributes: true,
    attributeFilter: ['data-theme', 'data-projector', 'data-presents', 'class'],
  });
  const system = ['(prefers-color-scheme: dark)', '(forced-colors: active)'].map((query) => matchMedia(query));
  for (const query of system) query.addEventListener('change', refreshTheme);
  const onResize = () => {
    if (readTheme().scale !== current?.scale) refreshTheme(); // presentation mode scales text with the window
  };
  window.addEventListener('resize', onResize);
  return () => {
    observer.disconnect();
    window.removeEventListener('resize', onResize);
    for (const query of system) query.removeEventListener('change', refreshTheme);
  };
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  if (stop === undefined) {
    stop = watchTheme();
    current = readTheme(); // the theme may have changed while unobserved
  }
  return () => {
    listeners.delete(listener);
    if (listeners.size > 0) return;
    stop?.();
    stop = undefined;
  };
}

function getThemeSnapshot(): ResolvedTheme {
  current ??= readTheme();
  return current;
}

export const useTheme = (): ResolvedTheme => useSyncExternalStore(subscribe, getThemeSnapshot);
