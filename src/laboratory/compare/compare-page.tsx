// "Compare designs", at `#compare`: the same run under other settings.

import { ChevronDown } from 'lucide-react';
import { type ReactNode, useRef, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import type { Comparison } from '#simulator/analysis/comparison/comparison.ts';
import { EXPERIMENTS } from '#simulator/analysis/comparison/experiments.ts';
import { navigate } from '../browser/address';
import { openTextFile } from '../browser/text-files';
import { toast } from '../browser/toast';
import { usePageTitle } from '../browser/use-page-title';
import { useRemovePlaceholder } from '../browser/use-remove-shell';
import { Button } from '../components/button';
import { FileInput } from '../components/fields';
import { Logo } from '../components/logo';
import { Menu } from '../components/menu';
import { MenuItem } from '../components/menu-item';
import { useProductList } from '../context/products';
import { useHeldClock } from '../playback/store';
import { CLUSTER_ROUTE, experimentRoute, isDesignRoute } from '../state/routes';
import { labOf, MAIN_RUN, shownRun, useRuns } from '../state/runs';
import { compareFile, comparisonOfRun, openComparison, useComparison } from './comparison-source';
import { ComparisonView } from './comparison-view';
import { LongComparison } from './long-comparison';
import { openInLaboratory } from './open-design';
import { ShareComparisonDialog } from './share-comparison-dialog';
import { useResults } from './use-results';

const showError = (thrown: unknown): void => void toast.error(thrownMessage(thrown));

/** `replayProgress` is shown while a design opens in the laboratory. */
export function ComparePage({ replayProgress }: { readonly replayProgress: ReactNode }) {
  useRemovePlaceholder();
  usePageTitle('Compare designs');
  const isOpening = useRuns(({ opening }) => opening !== undefined);
  const displayedLab = useRuns(({ shown }) => labOf(shown));
  useHeldClock(displayedLab, 'compare'); // which also frees its processors for the designs
  const [comparison, setComparison] = useComparison();
  // The address of the main cluster would leave the branch or shared run from which the user came.
  const origin = useRuns(shownRun);
  const isFromRun = origin !== undefined && origin.activity === undefined && !isDesignRoute(origin.route);
  const backRoute = isFromRun ? origin.route || '#' : CLUSTER_ROUTE;
  const [isSharing, setSharing] = useState(false);
  const links = useProductList('comparisonLinks');

  return (
    <div className="relative flex h-full flex-col">
      <header className="flex min-h-11 shrink-0 items-center gap-x-3 border-b border-line bg-bg px-4 py-1 max-sm:gap-x-2 max-sm:px-3">
        <a href={backRoute} title="To the cluster">
          <Logo />
        </a>
        <h1 className="font-semibold max-sm:sr-only">Compare designs</h1>
        <ScenarioMenu />
        {links.map(({ label, open }) => (
          <Button key={label} className="max-md:hidden" onClick={() => comparison && open(comparison)}>
            {label}
          </Button>
        ))}
        <Button onClick={() => setSharing(true)}>Share</Button>
        <a href={backRoute} className="font-medium whitespace-nowrap text-ink-2 hover:text-ink">
          Back<span className="max-sm:sr-only"> to {isFromRun ? 'the run' : 'my cluster'}</span>
        </a>
      </header>
      {comparison && (
        <LongComparison comparison={comparison} onCancel={() => navigate(CLUSTER_ROUTE)}>
          <RunningComparison
            comparison={comparison}
            onChange={setComparison}
            onCloseSharing={isSharing ? () => setSharing(false) : undefined}
          />
        </LongComparison>
      )}
      {isOpening && (
        <div className="absolute inset-x-0 bottom-0 flex border-t border-line bg-raised px-4 py-1.5">
          {replayProgress}
        </div>
      )}
    </div>
  );
}

interface RunningComparisonProps {
  readonly comparison: Comparison;
  readonly onChange: (comparison: Comparison) => void;
  /** Undefined unless the share dialog is open. */
  readonly onCloseSharing: (() => void) | undefined;
}

function RunningComparison({ comparison, onChange, onCloseSharing }: RunningComparisonProps) {
  const results = useResults(comparison);
  return (
    <>
      <ComparisonView
        comparison={comparison}
        results={results}
        onChange={onChange}
        onOpenRun={(run) => void openInLaboratory(run).catch(showError)}
      />
      {onCloseSharing && <ShareComparisonDialog comparison={comparison} results={results} onClose={onCloseSharing} />}
    </>
  );
}

function ScenarioMenu() {
  const input = useRef<HTMLInputElement>(null);
  const trigger = (
    <Button className="ml-auto">
      Scenario <ChevronDown aria-hidden size="0.875rem" />
    </Button>
  );
  return (
    <>
      <Menu trigger={trigger}>
        {[...EXPERIMENTS].map(([name, { title }]) => (
          <MenuItem key={name} onSelect={() => navigate(experimentRoute(name))}>
            {title}
          </MenuItem>
        ))}
        <hr className="my-1 border-line" />
        <MenuItem onSelect={() => void compareMainRun().catch(showError)}>My cluster’s run</MenuItem>
        <MenuItem onSelect={() => input.current?.click()}>Open a script, run or comparison…</MenuItem>
      </Menu>
      <FileInput ref={input} label="Scenario file" onFiles={(files) => void openTextFile(files, compareFile)} />
    </>
  );
}

async function compareMainRun(): Promise<void> {
  const comparison = await comparisonOfRun(MAIN_RUN);
  if (comparison === undefined) toast('Your cluster has had no request in this tab. Send some, or start traffic.');
  else openComparison(comparison);
}
