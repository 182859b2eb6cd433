// The last child of a scrolling element. It stays at the lower edge, and shows an arrow while more text follows.
import { ChevronDown } from 'lucide-react';
import { type ComponentProps, useEffect, useRef, useState } from 'react';

export function PinnedEnd({ className = '', children, ...rest }: ComponentProps<'div'>) {
  const end = useRef<HTMLDivElement>(null);
  const [hasMore, setMore] = useState(false);

  useEffect(() => {
    if (end.current === null) return undefined;

    const observer = new IntersectionObserver((entries) => setMore(entries.at(-1)?.isIntersecting === false), {
      root: end.current.parentElement,
    });
    observer.observe(end.current);
    return () => observer.disconnect();
  }, []);

  return (
    <>
      <div {...rest} className={`sticky bottom-0 z-10 ${className}`}>
        {hasMore && (
          <span
            data-scroll-cue=""
            data-controls=""
            className="pointer-events-none absolute inset-x-0 bottom-full flex h-5 items-end justify-center border-b border-line bg-linear-to-t from-panel"
          >
            <ChevronDown aria-hidden size="1.125rem" className="rounded-full border border-line-strong bg-panel" />
          </span>
        )}
        {children}
      </div>
      <div ref={end} className="relative -top-1 -mt-px h-px shrink-0" />
    </>
  );
}
