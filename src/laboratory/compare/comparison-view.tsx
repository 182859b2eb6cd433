// A comparison with its trade-off, its picture and the controls that change it. The page and embeds both show it.
import { type ReactNode, useState } from 'react';
import { countOf } from '#base/text/count-of.ts';
import {
  type Comparison,
  type Design,
  hasLoad,
  MAX_DESIGNS,
  seedsOf,
} from '#simulator/analysis/comparison/comparison.ts';
import { summarise } from '#simulator/analysis/comparison/report.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { ignoreDoubleClick } from '../browser/single-click';
import { Button } from '../components/button';
import { Checkbox } from '../components/fields';
import { SegmentedControl } from '../components/segmented-control';
import { DesignDialog } from './design-dialog';
import { DesignRows } from './design-rows';
import { runShowing, type Target } from './open-design';
import { OutcomeTable } from './outcome-table';
import type { Results } from './use-results';

interface ComparisonViewProps {
  readonly comparison: Comparison;
  readonly results: Results;
  readonly onChange: (comparison: Comparison) => void;
  readonly onOpenRun: (run: Run) => void;
  /** Ends the footer. */
  readonly children?: ReactNode;
}

const REPEATED_SEEDS = 20;
const PLOTS = [
  { value: 'requests', label: 'Requests', title: 'Each request by its time and latency' },
  { value: 'replicas', label: 'Replicas', title: 'The keys whose replicas differ, and the time until they agree' },
] as const;

export function ComparisonView({ comparison, results, onChange, onOpenRun, children }: ComparisonViewProps) {
  const { scenario, designs, about, plot = 'requests' } = comparison;
  /** The index of the design in the form. One past the last adds a design. */
  const [edited, setEdited] = useState<number>();
  const [showsAll, setShowsAll] = useState(false);
  const summary = summarise(comparison, results.rows);
  const isFinished = results.status === 'finished';
  const isTable = !hasLoad(scenario) && results.rows.every(({ drawn }) => !drawn || drawn.outcomes !== undefined);
  const title = comparison.title ?? `The same workload and faults under ${countOf(designs.length, 'design')}`;

  const replaceDesign = (index: number, ...by: readonly Design[]) =>
    onChange({ ...comparison, designs: designs.toSpliced(index, 1, ...by) });

  const onOpen = (index: number, target: Target) => {
    const drawn = results.rows[index]?.drawn;
    if (drawn !== undefined) onOpenRun(runShowing(drawn, summary.designs[index]?.name ?? '', target));
  };

  const actionsOf = (index: number) => (
    <>
      <Button look="link" onClick={() => setEdited(index)}>
        Edit
      </Button>
      <Button look="link" disabled={results.rows[index]?.drawn === undefined} onClick={() => onOpen(index, {})}>
        Open in the lab
      </Button>
    </>
  );
  const picture = { summary, results, actionsOf, onOpen };

  return (
    <>
      <main className="min-h-0 flex-1 overflow-y-auto bg-panel" data-comparison={results.status}>
        <div data-diagram="comparison" className="relative flex min-h-full flex-col px-4 pt-2.5 pb-1 max-sm:px-3">
          <div className="flex flex-wrap items-baseline gap-x-3 wrap-anywhere">
            <h2 className="text-xl font-semibold max-sm:text-lg">{title}</h2>
            {about !== undefined && <p className="text-ink-2">{about}</p>}
          </div>
          <div role="status" className="mt-0.5 mb-2 min-h-6 wrap-anywhere">
            {isFinished && <p className="sm:text-[0.9375rem]">{summary.tradeOff?.replaceAll(' %', '\u00a0%')}</p>}
            {isFinished && <SeedsNote seeds={seedsOf(comparison)} noise={summary.noise} />}
            {isFinished && summary.note && <p className="text-xs text-ink-2">{summary.note}</p>}
          </div>
          {isTable ? (
            <OutcomeTable {...picture} />
          ) : (
            <DesignRows
              {...picture}
              summary={showsAll ? summary : { ...summary, metrics: summary.columns }}
              plot={plot}
            />
          )}
        </div>
      </main>
      <footer className="flex shrink-0 flex-wrap items-center gap-x-3 gap-y-1 border-t border-line bg-bg px-4 py-1.5 max-sm:gap-x-2 max-sm:px-3 max-sm:text-xs">
        {designs.length < MAX_DESIGNS && <Button onClick={() => setEdited(designs.length)}>Add a design</Button>}
        <RunControl comparison={comparison} results={results} onChange={onChange} />
        <span className="ml-auto text-xs text-ink-2 max-lg:hidden">
          {!isTable && plot === 'requests' && 'Select a mark or a figure to see its request in the lab.'}
        </span>
        {!isTable && (
          <Checkbox className="gap-1 text-xs" checked={showsAll} onChange={setShowsAll}>
            All figures
          </Checkbox>
        )}
        {!isTable && (
          <SegmentedControl
            small
            label="Plot"
            value={plot}
            options={PLOTS}
            onChange={(chosen) => onChange({ ...comparison, plot: chosen })}
          />
        )}
        {children}
      </footer>
      {edited !== undefined && (
        <DesignDialog
          scenario={scenario}
          design={designs[edited] ?? {}}
          isNew={edited === designs.length}
          onApply={(design) => replaceDesign(edited, design)}
          onRemove={designs.length > 1 && edited < designs.length ? () => replaceDesign(edited) : undefined}
          onClose={() => setEdited(undefined)}
        />
      )}
    </>
  );
}

function SeedsNote({ seeds, noise }: { readonly seeds: readonly number[]; readonly noise: string | undefined }) {
  return (
    <p className="text-xs text-ink-2">
      {seeds.length > 1 &&
        `The figures are medians and ranges of ${seeds.length} seeds; the picture is seed ${seeds[0]}. `}
      {noise}
    </p>
  );
}

/** One button that changes its action, so that it keeps the focus. */
function RunControl({ comparison, results, onChange }: Omit<ComparisonViewProps, 'onOpenRun'>) {
  const { status, done, canRetry, cancel, resume } = results;
  const isRepeated = (comparison.seeds ?? 1) > 1;
  const toggleSeeds = () => onChange({ ...comparison, seeds: isRepeated ? undefined : REPEATED_SEEDS });

  let action = { label: isRepeated ? 'Show one seed' : `Repeat with ${REPEATED_SEEDS} seeds`, run: toggleSeeds };
  if (status === 'cancelled' || canRetry) action = { label: 'Run again', run: resume };
  if (status === 'running') action = { label: 'Cancel', run: isRepeated ? toggleSeeds : cancel };

  return (
    <>
      <Button onClick={ignoreDoubleClick(action.run)}>{action.label}</Button>
      {status === 'running' && (
        <progress
          aria-label="Running the designs"
          value={done || undefined}
          className="h-1.5 w-24 accent-accent sm:w-48"
        />
      )}
    </>
  );
}
