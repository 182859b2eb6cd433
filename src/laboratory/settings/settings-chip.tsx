// One-line summary of the settings and node count. Opens the settings dialog.

import { countOf } from '#base/text/count-of.ts';
import { useLab } from '../context/lab-context';
import { useNodes } from '../context/nodes';
import { summarizeSettings } from '../format/settings-summary';
import { useShows } from '../screen/use-screen';
import { datacenterNames } from '../selectors/datacenters';
import { MAIN_RUN, useRuns } from '../state/runs';
import { openDialog } from '../state/ui-store';
import { ownLabOf } from '../state/what-if';

/** With `hasSteppers`, the chip ends with N and omits R and W, because the steppers follow it. */
export function SettingsChip({ hasSteppers = false }: { readonly hasSteppers?: boolean }) {
  const lab = useLab();
  const isMainRun = useRuns(({ shown }) => shown === MAIN_RUN);
  const nodes = useNodes();
  const isHidden = !useShows('settings');
  const hasMode = useShows('mode');
  const regions = datacenterNames(lab.config).length;
  const isSimplified = !useShows('quorum-summary');
  const isSimulation = isMainRun && ownLabOf(lab).executor === 'in-process';
  const isLastWriteWins = lab.config.conflicts === 'last-write-wins' && lab.config.consistency !== 'cp';
  const brief = summarizeSettings(lab.config);
  // The picture shows the nodes too, so their number makes way for the settings.
  const isLong = !isSimplified && hasMode && (isLastWriteWins || isSimulation);
  const countClass = isLong && regions < 2 ? '@max-[100rem]:sr-only' : '';

  if (isHidden) return <span className="min-w-0 truncate px-1 text-ink-2">settings hidden</span>;
  return (
    <button
      type="button"
      title="All settings of this cluster"
      onClick={() => openDialog('settings')}
      className="flex min-w-12 items-center gap-[0.3em] rounded-full bg-raised px-3 py-1 text-ink-2 hover:text-ink"
    >
      <span className="truncate">
        <span className={`${isSimplified && regions < 2 && !isSimulation ? '' : 'max-sm:hidden'} ${countClass}`}>
          {regions > 1 && `${regions} regions · `}
          {countOf(nodes.length, 'node')} ·{' '}
        </span>
        {isSimplified ? `${countOf(lab.config.n, 'replica')} per key` : hasMode && brief.mode}
        {hasMode && isLastWriteWins && ' · last-write-wins'}
        {isSimulation && ' · Simulation'}
        {!isSimplified && hasMode && ' ·'}
      </span>{' '}
      {!isSimplified && (
        <b className="shrink-0 font-semibold text-ink">{hasSteppers ? `N${lab.config.n}` : brief.quorum}</b>
      )}
    </button>
  );
}
