// The most used cluster-wide actions; the palette has all. On a phone, the demo, the lessons and the help take the
// place of three of them.

import { navigate } from '../../browser/address';
import { ClusterActionMenuItem, MenuItem } from '../../components/menu-item';
import { useActions } from '../../context/lab-context';
import { useScreen } from '../../session/use-screen';
import { COMPARE_ROUTE, COURSE_ROUTE, DEBUG_CONFLICT_ROUTE, DEMO_ROUTE } from '../../state/routes';
import { type Dialog, openDialog } from '../../state/ui-store';

export function ClusterMenuItems({ compact }: { readonly compact: boolean }) {
  const { loadSamples } = useActions();
  const isDesk = useScreen(({ size }) => size === 'desk');

  const createDialogOpener = (dialog: Dialog) => () => openDialog(dialog);

  return (
    <>
      <MenuItem onSelect={createDialogOpener('new-cluster')}>New cluster…</MenuItem>
      {!compact && <MenuItem onSelect={createDialogOpener('switch-executor')}>Workers or Simulation…</MenuItem>}
      <ClusterActionMenuItem onSelect={() => void loadSamples()}>Load sample data</ClusterActionMenuItem>
      <MenuItem onSelect={createDialogOpener('data')}>Import data…</MenuItem>
      <hr className="my-1 border-line" />
      <MenuItem onSelect={() => navigate(COMPARE_ROUTE)}>Compare designs</MenuItem>
      <MenuItem onSelect={() => navigate(DEBUG_CONFLICT_ROUTE)}>Debug a conflict</MenuItem>
      <hr className="my-1 border-line" />
      <MenuItem onSelect={createDialogOpener('share')}>Share…</MenuItem>
      {!compact && <MenuItem onSelect={createDialogOpener('save-image')}>Save a diagram…</MenuItem>}
      <MenuItem onSelect={createDialogOpener('runs')}>Open a run…</MenuItem>
      {!compact && <MenuItem onSelect={createDialogOpener('make-lesson')}>Create or edit a lesson…</MenuItem>}
      <hr className="my-1 border-line" />
      {compact && <MenuItem onSelect={() => navigate(DEMO_ROUTE)}>Watch the demo</MenuItem>}
      {!isDesk && <MenuItem onSelect={() => navigate(COURSE_ROUTE)}>Lessons</MenuItem>}
      <MenuItem onSelect={createDialogOpener('palette')} hint="Ctrl K">
        Command palette…
      </MenuItem>
      {compact && <MenuItem onSelect={createDialogOpener('help')}>Help</MenuItem>}
    </>
  );
}
