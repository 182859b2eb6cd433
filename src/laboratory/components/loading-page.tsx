// Stands in for a page while its code or its cluster loads.

import { Loader } from 'lucide-react';
import { useFailedLoads } from '../browser/chunk-retry';

export function LoadingPage() {
  const hasFailed = useFailedLoads(({ loads }) => loads.length > 0); // chunk-error.tsx offers the retry
  return (
    <p role="status" className="relative z-10 flex h-full items-center justify-center gap-2 bg-stage p-4 text-ink-2">
      {!hasFailed && <Loader aria-hidden size="1rem" />}
      {hasFailed ? 'This page is not loaded, because a download failed.' : 'Loading the page…'}
    </p>
  );
}
