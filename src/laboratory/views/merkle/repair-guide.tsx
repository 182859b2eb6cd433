// The steps by which the user makes two replicas differ and repairs them, and how to read a round that descends.
import { Check } from 'lucide-react';
import { truncateMiddle } from '#base/text/truncate.ts';
import type { Target } from './merkle-actions';
import { Sign } from './sign';

const FRAME = 'flex size-full flex-wrap content-center items-center justify-center gap-x-3 gap-y-1.5 text-sm';

export function RepairGuide({ target, keyName }: { readonly target: Target; readonly keyName: string }) {
  const steps = [
    `Cut off ${target.node}`,
    `Put a new value for ${truncateMiddle(keyName, 14)}; ${target.node} misses it`,
    'Repair now, level by level',
  ];
  const current = Number(target.isCutOff);

  return (
    <ol aria-label="Steps of a repair" data-controls="" className={FRAME}>
      {steps.map((text, i) => (
        <li
          key={text}
          aria-current={i === current ? 'step' : undefined}
          className={`flex items-center gap-2 rounded-full py-1.25 pr-3.5 pl-1.5 ${i === current ? 'bg-accent-soft font-semibold' : 'text-ink-2'}`}
        >
          <span
            className={`flex size-6 items-center justify-center rounded-full border text-xs ${i === current ? 'border-accent bg-accent text-panel' : 'border-line-strong'}`}
          >
            {i < current ? <Check aria-label="Done" size="1em" /> : i + 1}
          </span>
          {text}
        </li>
      ))}
    </ol>
  );
}

export function DescentLegend() {
  return (
    <p className={`${FRAME} gap-x-8!`}>
      <span className="flex items-center gap-1.5 text-ok">
        <Sign state="matches" /> all keys below match: skip them
      </span>
      <span className="flex items-center gap-1.5 text-warn">
        <Sign state="differs" /> a key below differs: go one level down
      </span>
    </p>
  );
}
