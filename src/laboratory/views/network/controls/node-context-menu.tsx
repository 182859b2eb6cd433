// Opens a node's menu beside its card, after a click on its name or frame, or a right-click.

import { useMemo } from 'react';
import type { NodeId } from '#base/ids.ts';
import { MenuContent } from '#laboratory/components/menu-content.tsx';
import { useScreen } from '#laboratory/screen/use-screen.ts';
import { WholeValues } from '../cards/card-chips';
import { NodeMenuItems } from '../cards/node-menu-items';

interface NodeContextMenuProps {
  readonly node: NodeId;
  readonly anchor: HTMLElement;
  /** The focus then goes to the menu's first item, and afterwards back to the node's name. */
  readonly byKey?: boolean;
  readonly hasDialogs: boolean;
  readonly hasDetails?: boolean;
  /** The key whose values the menu shows, because the node's tile cannot. */
  readonly keyName?: string | undefined;
  readonly onClose: () => void;
}

export function NodeContextMenu({ node, anchor, byKey = false, keyName, onClose, ...items }: NodeContextMenuProps) {
  const button = useMemo(
    () => ({ current: (byKey ? anchor.querySelector<HTMLElement>('[aria-haspopup=menu]') : null) ?? anchor }),
    [anchor, byKey],
  );
  const side = useScreen(({ size }) => (size === 'phone' ? 'bottom' : 'right'));

  return (
    <MenuContent {...{ button, side, byKey, onClose }} label={`Actions for ${node}`} align="start">
      {keyName !== undefined && (
        <div className="mb-1 max-w-72 space-y-1 border-b border-line px-2 pt-1 pb-2 text-xs">
          <WholeValues {...{ node, keyName }} />
        </div>
      )}
      <NodeMenuItems node={node} {...items} />
    </MenuContent>
  );
}
