// The place of the guarantees indicator, which loads after the first paint and is absent from a first visit.

import { prefetchedComponent } from '../browser/lazy-component';
import { useShows } from '../screen/use-screen';

const GuaranteeIndicator = prefetchedComponent(async () => (await import('./guarantee-indicator')).GuaranteeIndicator);

export function GuaranteeSlot() {
  const isShown = useShows('guarantees');
  if (!isShown) return null;
  return (
    <div className="flex min-h-7 min-w-0 max-sm:max-w-[48%] max-sm:shrink-0 low:max-w-32 low:shrink-0">
      <GuaranteeIndicator />
    </div>
  );
}
