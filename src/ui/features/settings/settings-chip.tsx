// One-line summary of the settings and node count. Opens the settings dialog.

import { useLab } from '../../context/lab-context';
import { useNodes } from '../../context/nodes';
import { useIsFirstScreen } from '../../context/use-first-screen';
import { countText } from '../../format/numbers';
import { summarizeSettings } from '../../format/settings-summary';
import { useAreSettingsHidden } from '../../state/exercise-state';
import { MAIN_RUN, useRuns } from '../../state/runs';
import { openDialog } from '../../state/ui-store';

export function SettingsChip() {
  const lab = useLab();
  const isMainRun = useRuns(({ shown }) => shown === MAIN_RUN);
  const nodes = useNodes();
  const isHidden = useAreSettingsHidden();
  const isFirstScreen = useIsFirstScreen();
  const brief = summarizeSettings(lab.config);
  if (isHidden) return <span className="min-w-0 truncate px-1 text-ink-2">settings hidden</span>;
  return (
    <button
      type="button"
      title="All settings of this cluster"
      onClick={() => openDialog('settings')}
      className="min-w-0 truncate rounded-full bg-raised px-3 py-1 text-ink-2 hover:text-ink"
    >
      {isFirstScreen ? (
        `${countText(nodes.length, 'node')} · ${countText(lab.config.n, 'replica')} per key`
      ) : (
        <>
          <b className="font-semibold text-ink">{brief.quorum}</b> · {brief.mode} · {countText(nodes.length, 'node')}
        </>
      )}
      {isMainRun && lab.executor === 'in-process' && ' · Simulation'}
    </button>
  );
}
