// A line of a history, which moves the playhead to its time.
import type { ComponentProps } from 'react';
import type { LabTime, NodeId } from '#base/ids.ts';
import { clockText } from '../../format/numbers';
import { useUiStore } from '../../state/ui-store';

export function MomentRow({ at, children, ...rest }: ComponentProps<'button'> & { readonly at: number }) {
  return (
    <li>
      <button
        type="button"
        title="Go to this moment"
        {...rest}
        className="flex w-full items-baseline gap-2 rounded-md py-0.5 text-left hover:bg-raised aria-[current=true]:font-semibold"
      >
        <span className="min-w-13 shrink-0 text-right text-accent tabular-nums">{clockText(at)}</span>
        <span className="min-w-0 wrap-anywhere">{children}</span>
      </button>
    </li>
  );
}

export function goToNode(selectedNode: NodeId, at: LabTime): void {
  const { select, goTo } = useUiStore.getState();
  select({ selectedNode });
  goTo({ at });
}
