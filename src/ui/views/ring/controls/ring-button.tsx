// The middle of the small hash ring, which enlarges it, and the way back.
import { Minimize2 } from 'lucide-react';
import { Button } from '../../../components/button';
import { boxStyle } from '../cards/card-text';
import { boxAround } from '../geometry/label-placement';
import { hasNodeColours } from '../layout/ring-mode';
import type { RingFrame } from '../scene/use-ring-frame';

interface RingButtonProps {
  readonly frame: RingFrame;
  readonly onEnlarge: (isEnlarged: boolean) => void;
}

/** In a smaller picture, such as on a phone held sideways, the cards fill the bottom row. In px. */
const CRAMPED = { width: 600, height: 280 };

export function RingButton({ frame, onEnlarge }: RingButtonProps) {
  const { layout } = frame;
  if (frame.isCompact) return null;

  const isCramped = layout.width < CRAMPED.width && layout.height < CRAMPED.height;
  const corner = isCramped ? 'top-1.5 right-1.5' : 'bottom-1.5 left-1.5';
  if (frame.mode !== 'beside')
    return (
      hasNodeColours(frame.mode) &&
      frame.canShrink && (
        <div data-controls="" className={`absolute z-1 flex! ${corner}`}>
          <Button
            size="small"
            aria-label="Shrink the hash ring"
            title="Shrink the hash ring"
            className="min-h-0!"
            onClick={() => onEnlarge(false)}
          >
            <Minimize2 aria-hidden size="0.875rem" />
          </Button>
        </div>
      )
    );

  const side = 1.35 * layout.inner;
  return (
    <button
      type="button"
      aria-label="Enlarge the hash ring"
      title="Enlarge the hash ring"
      className="absolute min-h-0! min-w-0! cursor-zoom-in! rounded-full hover:bg-ink/5"
      style={boxStyle(boxAround(layout.centre, side, side), 0)}
      onClick={() => onEnlarge(true)}
    />
  );
}
