// Screen-reader and keyboard alternative to the network diagram. It is visually hidden until focused, and then overlays
// the side column so that the network stays visible.

import { memo, useState } from 'react';
import type { NodeId } from '#base/ids.ts';
import { prefetchedComponent } from '#laboratory/browser/lazy-component.ts';
import { Button } from '#laboratory/components/button.tsx';
import { useActions, useQuietView } from '#laboratory/context/lab-context.tsx';
import { useNodes } from '#laboratory/context/nodes.ts';
import { useCanAct } from '#laboratory/context/page-context.tsx';
import { useScreen, useShows } from '#laboratory/screen/use-screen.ts';
import { powerVerb } from '#laboratory/selectors/node-conditions.ts';
import { focusClientForm } from '#laboratory/state/clients.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { shownStatusOf } from '../scene/shown-scene';

const LinkButtons = prefetchedComponent(async () => (await import('./link-buttons')).LinkButtons);

const MAX_NODES = 100;

export function AccessibleNodeList() {
  const nodes = useNodes();
  const { view } = useQuietView();
  const hidden = useScreen((screen) => screen.hidden);
  const hasForm = useShows('form-shortcut');

  return (
    <nav
      aria-label="Cluster as a list"
      className="sr-only focus-within:not-sr-only focus-within:fixed focus-within:top-0 focus-within:bottom-0 focus-within:left-0 focus-within:z-30 focus-within:w-74 focus-within:max-w-full focus-within:overflow-auto focus-within:border-r focus-within:border-line focus-within:bg-panel focus-within:p-3"
    >
      <Button size="small" onClick={() => document.querySelector('main')?.focus()}>
        Skip this list
      </Button>
      {hasForm && (
        <Button size="small" className="ml-1" onClick={focusClientForm}>
          Go to the client form
        </Button>
      )}
      <h2 className="mt-2 text-sm font-semibold">Cluster as a list</h2>
      <ul className="mt-2 space-y-1">
        {nodes.slice(0, MAX_NODES).map((node) => (
          <AccessibleNodeRow
            key={node}
            node={node}
            nodes={nodes}
            statusText={shownStatusOf(node, view, hidden).text}
            isLive={view.nodes.get(node)?.state === 'live'}
          />
        ))}
      </ul>
    </nav>
  );
}

interface AccessibleNodeRowProps {
  readonly node: NodeId;
  readonly nodes: readonly NodeId[];
  readonly statusText: string;
  readonly isLive: boolean;
}

const AccessibleNodeRow = memo(({ node, nodes, statusText, isLive }: AccessibleNodeRowProps) => {
  const { toggleNode, isolateNode } = useActions();
  const select = useUiStore((ui) => ui.select);
  const canAct = useCanAct();
  const hasFaults = useShows('node-list-faults') || canAct;
  const [open, setOpen] = useState(false);
  return (
    <li>
      <span className="font-semibold">{node}</span> <span className="text-ink-2">{statusText}</span>
      <div className="flex flex-wrap gap-1">
        <Button size="small" onClick={() => select({ selectedNode: node })}>
          Select {node}
        </Button>
        {hasFaults && (
          <>
            <Button size="small" disabled={!canAct} onClick={() => void toggleNode(node)}>
              {powerVerb(isLive)} {node}
            </Button>
            <Button size="small" disabled={!canAct} onClick={() => void isolateNode(node)}>
              Isolate {node}
            </Button>
          </>
        )}
        <Button size="small" aria-expanded={open} onClick={() => setOpen(!open)}>
          Links of {node}
        </Button>
      </div>
      {open && <LinkButtons node={node} others={nodes.filter((each) => each !== node)} />}
    </li>
  );
});
