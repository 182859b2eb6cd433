// The button that gives the stage back to the network.
import { Minimize2 } from 'lucide-react';
import type { Size } from '../../../browser/use-size';
import { Button } from '../../../components/button';
import { setRingEnlarged } from '../scene/large-ring';

/** In a smaller picture, such as on a phone held sideways, the cards fill the bottom row. In px. */
const CRAMPED = { width: 600, height: 280 };

export function ShrinkButton({ size: { width, height } }: { readonly size: Size }) {
  const isCramped = width < CRAMPED.width && height < CRAMPED.height;

  return (
    <div data-controls="" className={`absolute left-1.5 z-1 flex! ${isCramped ? 'top-1.5' : 'bottom-1.5'}`}>
      <Button
        size="small"
        aria-label="Shrink the hash ring"
        title="Shrink the hash ring"
        className="min-h-0!"
        onClick={() => setRingEnlarged(false)}
      >
        <Minimize2 aria-hidden size="0.875rem" />
      </Button>
    </div>
  );
}
