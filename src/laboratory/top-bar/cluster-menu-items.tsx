// The most used cluster-wide actions; the palette has all. The menu also takes what the top bar has no room for.

import { navigate } from '../browser/address';
import { ClusterActionMenuItem, MenuItem } from '../components/menu-item';
import { useActions } from '../context/lab-context';
import { useAllows } from '../screen/use-screen';
import { COMPARE_ROUTE, COURSE_ROUTE, DEBUG_CONFLICT_ROUTE, DEMO_ROUTE } from '../state/routes';
import { type Dialog, openDialog } from '../state/ui-store';

export interface ClusterMenuProps {
  /** On a phone, the menu also has the demo and the help. */
  readonly compact: boolean;
  /** Whether the menu has Course and Share, in place of the top bar. */
  readonly hasPages: boolean;
}

export function ClusterMenuItems({ compact, hasPages }: ClusterMenuProps) {
  const { loadSamples } = useActions();
  const mayChangeRing = useAllows('ring');

  const createDialogOpener = (dialog: Dialog) => () => openDialog(dialog);

  return (
    <>
      <MenuItem onSelect={createDialogOpener('new-cluster')}>New cluster…</MenuItem>
      {mayChangeRing && (
        <ClusterActionMenuItem onSelect={createDialogOpener('add-node')}>Add a node…</ClusterActionMenuItem>
      )}
      <ClusterActionMenuItem onSelect={() => void loadSamples()}>Load sample data</ClusterActionMenuItem>
      <MenuItem onSelect={createDialogOpener('data')}>Import data…</MenuItem>
      <MenuItem onSelect={createDialogOpener('runs')}>Open a run…</MenuItem>
      <hr className="my-1 border-line" />
      <MenuItem onSelect={() => navigate(COMPARE_ROUTE)}>Compare designs</MenuItem>
      {hasPages && (
        <>
          <MenuItem onSelect={() => navigate(COURSE_ROUTE)}>Course</MenuItem>
          <MenuItem onSelect={createDialogOpener('share')}>Share…</MenuItem>
        </>
      )}
      <MenuItem onSelect={() => navigate(DEBUG_CONFLICT_ROUTE)}>Debug a conflict</MenuItem>
      <hr className="my-1 border-line" />
      {compact && <MenuItem onSelect={() => navigate(DEMO_ROUTE)}>Watch the demo</MenuItem>}
      <MenuItem onSelect={createDialogOpener('palette')} hint="Ctrl K">
        Command palette…
      </MenuItem>
      {compact && <MenuItem onSelect={createDialogOpener('help')}>Help</MenuItem>}
    </>
  );
}
