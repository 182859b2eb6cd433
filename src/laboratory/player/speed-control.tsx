// Opens the player's options: speed, Every step and Wait.

import { ChevronUp, Hourglass } from 'lucide-react';
import { isLargeCluster } from '#base/cluster-size.ts';
import { lazyComponent, prefetchedComponent } from '../browser/lazy-component';
import { Button } from '../components/button';
import { Popover } from '../components/popover';
import { useViewSelector } from '../context/lab-context';
import { speedText } from '../format/numbers';
import { useUiStore } from '../state/ui-store';

const SpeedPanel = prefetchedComponent(async () => (await import('./speed-panel')).SpeedPanel);
const ActualSpeed = lazyComponent(async () => (await import('./actual-speed')).ActualSpeed);

export function SpeedControl({ compact }: { readonly compact: boolean }) {
  const speed = speedText(useViewSelector((_, status) => status.speed));
  const waits = useUiStore((ui) => ui.waitsBetweenActions);
  const isLarge = useViewSelector(({ view }) => isLargeCluster(view.nodes.size));
  return (
    <Popover
      label="Speed"
      className="max-h-(--radix-popover-content-available-height) w-72 overflow-y-auto p-4 pointer-coarse:w-80"
      trigger={
        <Button
          look="quiet"
          size="tiny"
          className={compact ? '' : 'text-xs'}
          title="Speed, captions and waiting"
          aria-label={`Speed ${speed}${waits ? ', waiting between actions' : ''}`}
        >
          {waits && <Hourglass aria-hidden size="0.875rem" className="text-accent" />}
          {compact ? speed : `Speed: ${speed}`}
          {isLarge && <ActualSpeed compact={compact} />}
          {!compact && <ChevronUp aria-hidden size="0.875rem" />}
        </Button>
      }
    >
      {() => <SpeedPanel />}
    </Popover>
  );
}
