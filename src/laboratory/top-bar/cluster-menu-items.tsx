// The most used cluster-wide actions; the palette has all. The menu also takes what the top bar has no room for.

import { navigate } from '../browser/address';
import { ClusterActionMenuItem, MenuItem } from '../components/menu-item';
import { useActions } from '../context/lab-context';
import { type ProductLink, useProductList } from '../context/products';
import { useAllows } from '../screen/use-screen';
import { COMPARE_ROUTE } from '../state/routes';
import { type Dialog, openDialog } from '../state/ui-store';

export interface ClusterMenuProps {
  /** On a phone, the menu also has the help and the products' `phoneMenuLinks`. */
  readonly compact: boolean;
  /** Whether the menu has Share and the products' `topBarLinks`, in place of the top bar. */
  readonly hasPages: boolean;
}

const linkItem = ({ label, open }: ProductLink) => (
  <MenuItem key={label} onSelect={open}>
    {label}
  </MenuItem>
);

export function ClusterMenuItems({ compact, hasPages }: ClusterMenuProps) {
  const { loadSamples } = useActions();
  const mayChangeRing = useAllows('ring');
  const topBarLinks = useProductList('topBarLinks');
  const menuLinks = useProductList('clusterMenuLinks');
  const phoneLinks = useProductList('phoneMenuLinks');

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
          {topBarLinks.map(linkItem)}
          <MenuItem onSelect={createDialogOpener('share')}>Share…</MenuItem>
        </>
      )}
      {menuLinks.map(linkItem)}
      <hr className="my-1 border-line" />
      {compact && phoneLinks.map(linkItem)}
      <MenuItem onSelect={createDialogOpener('palette')} hint="Ctrl K">
        Command palette…
      </MenuItem>
      {compact && <MenuItem onSelect={createDialogOpener('help')}>Help</MenuItem>}
    </>
  );
}
