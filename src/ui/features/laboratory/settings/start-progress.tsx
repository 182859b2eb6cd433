// Shows that a large cluster is starting. Its nodes start in one step, so there is no fraction to report.
import { Loader } from 'lucide-react';
import { useEffect, useState } from 'react';
import { countText } from '../../../format/numbers';

export function StartProgress({ nodeCount }: { readonly nodeCount: number }) {
  const [seconds, setSeconds] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setSeconds((before) => before + 1), 1000);
    return () => clearInterval(timer);
  }, []);

  return (
    <div className="flex basis-full items-center gap-2">
      <Loader
        role="progressbar"
        aria-label="Starting the cluster"
        size="1.125rem"
        className="shrink-0 text-accent motion-safe:animate-spin"
      />
      <p role="status">Starting {countText(nodeCount, 'node')}. Cancel keeps the current cluster.</p>
      <span className="text-ink-2 tabular-nums">{seconds} s</span>
    </div>
  );
}
