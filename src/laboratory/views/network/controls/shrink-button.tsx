// The button that gives the stage back to the network.
import { Minimize2 } from 'lucide-react';
import { Button } from '#laboratory/components/button.tsx';
import { type StageLayout, shrinkButtonBox } from '../layout/stage-layout';
import { setRingEnlarged } from '../scene/large-ring';

export function ShrinkButton({ stage }: { readonly stage: StageLayout }) {
  const { x: left, y: top, ...size } = shrinkButtonBox(stage);

  return (
    <div data-controls="" className="absolute z-1 flex! items-center justify-center" style={{ left, top, ...size }}>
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
