// The items of the menu of runs: those that are open, and then the latest saved ones that are not.

import { MenuItem } from '../components/menu-item';
import { useShows } from '../screen/use-screen';
import { dateText } from '../sharing/run-names-and-links';
import { MAIN_RUN, showRun, useRuns } from '../state/runs';
import { openDialog } from '../state/ui-store';
import { openSavedRun } from './close-and-reopen';
import { savedRunName, useSavedRuns } from './use-saved-runs';

const MAX_SAVED = 5;
const NAME_CLASS = 'block max-w-[min(22rem,80vw)] truncate';

export function RunsMenuItems() {
  const { mainLab, runs, shown } = useRuns();
  const hasSavedRuns = useShows('saved-runs');
  const open = [...(mainLab === undefined ? [] : [{ id: MAIN_RUN, name: 'My cluster' }]), ...runs];

  return (
    <>
      {open.map(({ id, name }) => (
        <MenuItem key={id} checked={id === shown} onSelect={() => showRun(id)}>
          <span className={NAME_CLASS}>{name}</span>
        </MenuItem>
      ))}
      {hasSavedRuns && <SavedRunItems />}
    </>
  );
}

function SavedRunItems() {
  const open = useRuns(({ runs }) => runs);
  const { runs = [] } = useSavedRuns();
  const closed = runs.filter(({ id }) => !open.some(({ record }) => record?.id === id));

  return (
    <>
      <hr className="my-1 border-line" />
      {closed.slice(0, MAX_SAVED).map((saved) => (
        <MenuItem key={saved.id} onSelect={() => void openSavedRun(saved)}>
          <span className={`${NAME_CLASS} pt-1`}>{savedRunName(saved)}</span>
          <span className="block pb-1 text-xs text-ink-2">
            Closed{saved.about && ` · saved ${dateText(saved.about.savedAt)}`}
          </span>
        </MenuItem>
      ))}
      <MenuItem onSelect={() => openDialog('runs')}>Open a run…</MenuItem>
    </>
  );
}
