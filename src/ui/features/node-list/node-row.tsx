// One row of the node list: the node's colour, name and status, a kill or start button, and an actions menu.

import { Ellipsis } from 'lucide-react';
import type { NodeId } from '../../../base/ids';
import { prefetchedComponent } from '../../browser/lazy-component';
import { ignoreDoubleClick } from '../../browser/single-click';
import { Button } from '../../components/button';
import { IconButton } from '../../components/icon-button';
import { Menu } from '../../components/menu';
import { useActions, useLab, useViewSelector } from '../../context/lab-context';
import { colourIndexOf } from '../../context/nodes';
import { useCanAct } from '../../context/page-context';
import { useIsFirstScreen } from '../../context/use-first-screen';
import { nodeColour, nodePattern } from '../../format/node-colours';
import { summarizeNode } from '../../selectors/node-summary';
import { useUiStore } from '../../state/ui-store';

const NodeMenuItems = prefetchedComponent(async () => (await import('./node-menu-items')).NodeMenuItems);

interface NodeRowProps {
  readonly node: NodeId;
  readonly compact: boolean;
}

export function NodeRow({ node, compact }: NodeRowProps) {
  const lab = useLab();
  const index = colourIndexOf(lab, node);
  const text = useViewSelector(({ view }) => summarizeNode(view, node).text);
  const tone = useViewSelector(({ view }) => summarizeNode(view, node).tone);
  const isLive = useViewSelector(({ view }) => view.nodes.get(node)?.state === 'live');
  const { toggleNode } = useActions();
  const canAct = useCanAct();
  const selected = useUiStore((ui) => ui.selectedNode === node);
  const select = useUiStore((ui) => ui.select);
  const isFirstScreen = useIsFirstScreen();
  const Name = isFirstScreen ? 'span' : 'button';
  const toggleSelection = () => select({ selectedNode: selected ? undefined : node });
  return (
    <li className={`flex items-center gap-1 rounded-md pl-1.5 ${selected ? 'bg-raised' : 'hover:bg-raised'}`}>
      <Name
        {...(!isFirstScreen && { type: 'button', 'aria-pressed': selected, onClick: toggleSelection })}
        className={`flex min-w-0 flex-1 items-center gap-2 text-left ${compact ? 'min-h-6 text-xs' : 'min-h-7'}`}
      >
        <NodeSwatch index={index} isLive={isLive} />
        <span className="shrink-0 font-semibold">{node}</span>
        <span
          className={`truncate ${tone === 'warn' ? 'text-warn' : tone === 'bad' ? 'text-bad' : 'text-ink-2'}`}
          title={text}
        >
          {text}
        </span>
      </Name>
      <Button
        look="quiet"
        size={compact ? 'tiny' : 'small'}
        disabled={!canAct}
        aria-label={`${isLive ? 'Kill' : 'Start'} ${node}`}
        onClick={ignoreDoubleClick(() => void toggleNode(node))}
      >
        {isLive ? 'kill' : 'start'}
      </Button>
      {isFirstScreen ? (
        <span className="size-7" />
      ) : (
        <Menu
          trigger={<IconButton icon={Ellipsis} label={`More actions for ${node}`} small={!compact} tiny={compact} />}
        >
          <NodeMenuItems node={node} />
        </Menu>
      )}
    </li>
  );
}

const PATTERNS = {
  solid: '',
  striped: 'repeating-linear-gradient(45deg, var(--panel) 0 1.5px, transparent 1.5px 3.5px)',
  dotted: 'radial-gradient(var(--panel) 1px, transparent 1.2px) 0 0 / 4px 4px',
} as const;

/** A small square in a node's colour and pattern, filled while the node is live. */
function NodeSwatch({ index, isLive }: { readonly index: number; readonly isLive: boolean }) {
  const colour = nodeColour(index);
  const pattern = PATTERNS[nodePattern(index)];
  return (
    <span
      aria-hidden
      className="size-2.5 shrink-0 forced-color-adjust-none rounded-xs border-2"
      style={{
        borderColor: colour,
        background: isLive ? [pattern, colour].filter((layer) => layer !== '').join(', ') : 'none',
      }}
    />
  );
}
