// The button of the menu that lists the open runs and the latest saved ones. Its items load after the first paint.

import { ChevronUp } from 'lucide-react';
import { prefetchedComponent } from '../browser/lazy-component';
import { Button } from '../components/button';
import { Menu } from '../components/menu';
import { useShows } from '../screen/use-screen';
import { useRuns } from '../state/runs';

const RunsMenuItems = prefetchedComponent(async () => (await import('./runs-menu-items')).RunsMenuItems);

export function RunsMenu() {
  const count = useRuns(({ mainLab, runs }) => runs.length + (mainLab === undefined ? 0 : 1));
  if (!useShows('saved-runs') && count < 2) return null;

  const trigger = (
    <Button look="quiet" size="tiny" className="text-xs" title="Your cluster, its branches and saved runs">
      Runs{count > 1 && ` · ${count}`}
      <ChevronUp aria-hidden size="0.875rem" className="max-sm:hidden" />
    </Button>
  );
  return (
    <Menu trigger={trigger}>
      <RunsMenuItems />
    </Menu>
  );
}
