// Tracks whether the embed can be seen: inside the host's viewport, in the foreground tab, and on the current slide.
import { create } from 'zustand';

const useVisibility = create(() => ({ isInViewport: false, isInForeground: !document.hidden, isOnSlide: true }));

export const useIsVisible = (): boolean => useVisibility((conditions) => Object.values(conditions).every(Boolean));

export function trackVisibility(root: HTMLElement): void {
  const set = useVisibility.setState;
  new IntersectionObserver((entries) => set({ isInViewport: entries.at(-1)?.isIntersecting === true })).observe(root);
  document.addEventListener('visibilitychange', () => set({ isInForeground: !document.hidden }));
  // reveal.js may hide a slide by making it transparent, which an IntersectionObserver does not report.
  window.addEventListener('message', ({ source, data }) => {
    if (source === window.parent && (data === 'slide:start' || data === 'slide:stop'))
      set({ isOnSlide: data === 'slide:start' });
  });
  window.addEventListener('pointerdown', () => set({ isOnSlide: true }), true);
}
