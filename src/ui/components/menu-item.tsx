// A menu item, loaded lazily like the menu popup.
import type { ComponentProps } from 'react';
import { prefetchedComponent } from '../browser/lazy-component';
import { useCanAct } from '../context/page-context';

export const MenuItem = prefetchedComponent(async () => (await import('./menu-item-content')).MenuItemContent);

/** A menu item that acts on the cluster, and is disabled while that is not possible. */
export const ClusterActionMenuItem = (props: Omit<ComponentProps<typeof MenuItem>, 'disabled'>) => (
  <MenuItem {...props} disabled={!useCanAct()} />
);
