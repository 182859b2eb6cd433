// A menu item, loaded lazily like the menu popup.
import type { ComponentProps } from 'react';
import { prefetchedComponent } from '../browser/lazy-component';
import { useCanAct } from '../context/page-context';

export const MenuItem = prefetchedComponent(async () => (await import('./menu-item-content')).MenuItemContent);

/** A menu item that changes the cluster. It is disabled while the cluster is read-only, e.g. when viewing history. */
export const ClusterActionMenuItem = (props: Omit<ComponentProps<typeof MenuItem>, 'disabled'>) => (
  <MenuItem {...props} disabled={!useCanAct()} />
);
