// The Cluster menu's button. Its items load after the first paint.

import { ChevronDown } from 'lucide-react';
import { prefetchedComponent } from '../../browser/lazy-component';
import { Button } from '../../components/button';
import { Menu } from '../../components/menu';

const ClusterMenuItems = prefetchedComponent(async () => (await import('./cluster-menu-items')).ClusterMenuItems);

export function ClusterMenu({ compact = false }: { readonly compact?: boolean }) {
  const trigger = (
    <Button className={compact ? 'max-sm:px-1.5! max-sm:text-xs max-sm:tracking-tight' : ''}>
      Cluster {!compact && <ChevronDown aria-hidden size="0.875rem" />}
    </Button>
  );

  return (
    <Menu trigger={trigger}>
      <ClusterMenuItems compact={compact} />
    </Menu>
  );
}
