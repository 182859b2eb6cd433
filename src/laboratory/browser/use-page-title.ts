// Names the page in the browser's tab and history, and for screen readers (WCAG 2.4.2).
import { useEffect } from 'react';

/** Without a name, and once the page has gone, the title is that of index.html. */
export function usePageTitle(name: string | undefined): void {
  useEffect(() => {
    if (name === undefined) return undefined;

    const before = document.title;
    document.title = `${name} · Ringside`;
    return () => {
      document.title = before;
    };
  }, [name]);
}
