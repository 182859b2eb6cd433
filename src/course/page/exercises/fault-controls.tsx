// The faults that an exercise allows, as a row of buttons below a view that has no node cards.

import { ChevronDown } from 'lucide-react';
import { Button } from '#laboratory/components/button.tsx';
import { Menu } from '#laboratory/components/menu.tsx';
import { useActions, useQuietView } from '#laboratory/context/lab-context.tsx';
import { useCanAct } from '#laboratory/context/page-context.tsx';
import { useAllows } from '#laboratory/screen/use-screen.ts';
import { useRuns } from '#laboratory/state/runs.ts';
import { openDialog } from '#laboratory/state/ui-store.ts';
import { NodeMenuItems } from '#laboratory/views/network/cards/node-menu-items.tsx';
import { RedoButton, UndoButton } from '#laboratory/views/network/controls/undo-buttons.tsx';

/** In a small window, the buttons keep to one row, because a second would take the diagram's room. */
const MAX_NODES_WITH_ARROWS = 6;

export function FaultControls() {
  const { view } = useQuietView();
  const { healAll } = useActions();
  const disabled = !useCanAct();
  const mayCut = useAllows('cut');
  const isBeingReplaced = useRuns((runs) => runs.opening !== undefined); // a fault would go to the old cluster

  return (
    <fieldset
      aria-label="Faults"
      disabled={isBeingReplaced}
      className="flex min-w-0 shrink-0 flex-wrap items-center gap-1.5 px-3.5 pt-1.5 last:pb-1.5 small:flex-nowrap small:gap-1 small:overflow-x-auto small:px-2 small:py-0.5! small:[&>[aria-haspopup]]:min-w-fit! small:[&>[aria-haspopup]]:shrink small:[&>[aria-haspopup]]:basis-11 small:*:-outline-offset-2 small:[&>button]:gap-0 small:[&>button]:px-1"
    >
      {[...view.nodes.values()].map(({ node, state }) => (
        <Menu
          key={node}
          align="start"
          trigger={
            <Button size="small" disabled={isBeingReplaced}>
              <span className="small:grid small:leading-none">
                <span translate="no">{node}</span>{' '}
                {state !== 'live' && <span className="text-bad small:text-xs small:leading-none">down</span>}
              </span>
              <ChevronDown
                aria-hidden
                size="0.75rem"
                className={state === 'live' && view.nodes.size <= MAX_NODES_WITH_ARROWS ? '' : 'small:hidden'}
              />
            </Button>
          }
        >
          <NodeMenuItems node={node} />
        </Menu>
      ))}
      {mayCut && (
        <>
          <Button size="small" disabled={disabled} onClick={() => openDialog('partition')}>
            Partition
          </Button>
          <Button size="small" disabled={disabled || view.links.cut.size === 0} onClick={() => void healAll()}>
            Heal
          </Button>
        </>
      )}
      <UndoButton size="small" className="max-sm:hidden" />
      <RedoButton size="small" className="max-sm:hidden" />
    </fieldset>
  );
}
