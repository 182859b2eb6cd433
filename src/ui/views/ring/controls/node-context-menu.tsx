// Opens a node's menu beside its card, after a click or a right-click on it.

import { useMemo } from 'react';
import type { NodeId } from '../../../../base/ids';
import { MenuContent } from '../../../components/menu-content';
import { useScreen } from '../../../session/use-screen';
import { WholeValues } from '../cards/card-chips';
import { NodeMenuItems } from '../cards/node-menu-items';

interface NodeContextMenuProps {
  readonly node: NodeId;
  readonly anchor: HTMLElement;
  readonly hasDialogs: boolean;
  readonly hasDetails?: boolean;
  /** The key whose values the menu shows, because the node's tile cannot. */
  readonly keyName?: string | undefined;
  readonly onClose: () => void;
}

export function NodeContextMenu({ node, anchor, keyName, onClose, ...items }: NodeContextMenuProps) {
  const button = useMemo(() => ({ current: anchor }), [anchor]);
  const side = useScreen(({ size }) => (size === 'phone' ? 'bottom' : 'right'));

  return (
    <MenuContent {...{ button, side, onClose }} label={`Actions for ${node}`} align="start" byKey={false}>
      {keyName !== undefined && (
        <div data-node-values="" className="mb-1 max-w-72 space-y-1 border-b border-line px-2 pt-1 pb-2 text-xs">
          <WholeValues {...{ node, keyName }} />
        </div>
      )}
      <NodeMenuItems node={node} {...items} />
    </MenuContent>
  );
}
