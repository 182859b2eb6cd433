// Menu of cluster-wide actions. On small screens it also holds the items that do not fit in the top bar.

import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { navigate } from '../../browser/address';
import { Button } from '../../components/button';
import { Menu } from '../../components/menu';
import { ClusterActionMenuItem, MenuItem } from '../../components/menu-item';
import { useActions, useLab } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { useScreen } from '../../session/use-screen';
import { useLastFault } from '../../state/fault-history';
import { COMPARE_ROUTE, COURSE_ROUTE, DEBUG_CONFLICT_ROUTE } from '../../state/routes';
import { type Dialog, useUiStore } from '../../state/ui-store';
import { AppearanceItems } from './appearance-menu';

export function ClusterMenu({ compact = false }: { readonly compact?: boolean }) {
  const lab = useLab();
  const { loadSamples, healAll, undoLastFault, branchHere } = useActions();
  const choose = useUiStore((ui) => ui.choose);
  const canAct = useCanAct();
  const isDesk = useScreen(({ size }) => size === 'desk');
  const lastFault = useLastFault(lab);

  const createDialogOpener = (dialog: Dialog) => () => choose({ dialog });
  const trigger = (
    <Button className={compact ? 'max-sm:px-1.5! max-sm:text-xs max-sm:tracking-tight' : ''}>
      Cluster {!compact && <ChevronDown aria-hidden size="0.875rem" />}
    </Button>
  );

  return (
    <Menu trigger={trigger}>
      <div className="gap-x-2 sm:columns-2">
        <MenuGroup label="Add data">
          <ClusterActionMenuItem onSelect={() => void loadSamples()}>Load sample data</ClusterActionMenuItem>
          <MenuItem onSelect={createDialogOpener('data')}>Import data…</MenuItem>
        </MenuGroup>
        <MenuGroup label="Break and repair">
          <ClusterActionMenuItem onSelect={createDialogOpener('cut')} hint="c">
            Cut a link…
          </ClusterActionMenuItem>
          <ClusterActionMenuItem onSelect={createDialogOpener('partition')} hint="p">
            Make a partition…
          </ClusterActionMenuItem>
          <ClusterActionMenuItem onSelect={() => void healAll()}>Heal every link</ClusterActionMenuItem>
          <MenuItem disabled={!canAct || lastFault === undefined} onSelect={() => void undoLastFault()}>
            {lastFault === undefined ? 'Undo last fault' : `Undo: ${lastFault}`}
          </MenuItem>
        </MenuGroup>
        <MenuGroup label="Configure">
          <ClusterActionMenuItem onSelect={createDialogOpener('add-node')}>Add a node…</ClusterActionMenuItem>
          <MenuItem onSelect={createDialogOpener('new-cluster')}>New cluster…</MenuItem>
          <MenuItem onSelect={createDialogOpener('switch-executor')}>Workers or Simulation…</MenuItem>
          <MenuItem onSelect={createDialogOpener('settings')}>All settings</MenuItem>
        </MenuGroup>
        <MenuGroup label="Investigate">
          <MenuItem onSelect={() => navigate(COMPARE_ROUTE)}>Compare designs</MenuItem>
          <MenuItem onSelect={() => navigate(DEBUG_CONFLICT_ROUTE)}>Debug a conflict</MenuItem>
          <MenuItem onSelect={() => void branchHere()} hint="b">
            Branch from here
          </MenuItem>
          <MenuItem onSelect={createDialogOpener('find-seed')}>Find a seed in which …</MenuItem>
          <MenuItem onSelect={createDialogOpener('what-if')}>What if …</MenuItem>
          <MenuItem onSelect={createDialogOpener('placement')}>Compare placement strategies</MenuItem>
        </MenuGroup>
        <MenuGroup label="Save and open">
          <MenuItem onSelect={createDialogOpener('share')}>Share…</MenuItem>
          <MenuItem onSelect={createDialogOpener('save-image')}>Save a diagram…</MenuItem>
          <MenuItem onSelect={createDialogOpener('runs')}>Open a run…</MenuItem>
          <MenuItem onSelect={createDialogOpener('make-lesson')}>Create or edit a lesson…</MenuItem>
        </MenuGroup>
      </div>
      <hr className="my-1 border-line" />
      {!isDesk && <MenuItem onSelect={() => navigate(COURSE_ROUTE)}>Lessons</MenuItem>}
      <MenuItem onSelect={createDialogOpener('palette')} hint="Ctrl K">
        Command palette…
      </MenuItem>
      {compact && (
        <>
          <hr className="my-1 border-line" />
          <AppearanceItems />
        </>
      )}
      {compact && <MenuItem onSelect={createDialogOpener('help')}>Help</MenuItem>}
    </Menu>
  );
}

function MenuGroup({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <fieldset className="break-inside-avoid pb-1 sm:w-56">
      <legend className="px-2 pt-1.5 pb-0.5 text-xs font-semibold text-ink-2">{label}</legend>
      {children}
    </fieldset>
  );
}
