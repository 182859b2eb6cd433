// A design's name, the settings in which it differs, and its actions.
import type { ReactNode } from 'react';
import { countOf } from '#base/text/count-of.ts';
import type { DesignSummary } from '#simulator/analysis/comparison/report.ts';

interface DesignCardProps {
  readonly design: DesignSummary;
  readonly actions: ReactNode;
}

export function DesignCard({ design: { name, differences }, actions }: DesignCardProps) {
  const inName = name.toLowerCase().split(', ');
  const others = differences.filter((difference) => !inName.includes(difference.toLowerCase()));
  return (
    <div className="min-w-0 text-left font-normal wrap-anywhere">
      <h3 className="text-base leading-tight font-semibold">{name}</h3>
      {others.length > 0 && <p className="mt-0.5 text-xs text-ink-2">{others.join(' · ')}</p>}
      <div data-controls="" className="mt-1 flex flex-wrap gap-x-3 text-xs">
        {actions}
      </div>
    </div>
  );
}

/** Says what the figures leave out. */
export function Omissions({ design: { skipped } }: { readonly design: DesignSummary }) {
  const [first, ...more] = skipped;
  return (
    <div className="col-span-full text-left text-xs font-normal wrap-anywhere empty:hidden">
      {first !== undefined && <p className="text-warn">Skipped {first}</p>}
      {more.length > 0 && (
        <details className="text-warn">
          <summary>{countOf(more.length, 'more skipped command')}</summary>
          <p className="max-h-32 overflow-y-auto whitespace-pre-line">{more.join('\n')}</p>
        </details>
      )}
    </div>
  );
}
