// Opens a node's menu beside its card, after a click or a right-click on it.

import { useMemo } from 'react';
import type { NodeId } from '../../../../base/ids';
import { MenuContent } from '../../../components/menu-content';
import { useScreen } from '../../../session/use-screen';
import { NodeMenuItems } from '../cards/node-menu-items';

interface NodeContextMenuProps {
  readonly node: NodeId;
  readonly anchor: HTMLElement;
  readonly hasDialogs: boolean;
  readonly hasDetails?: boolean;
  readonly onClose: () => void;
}

export function NodeContextMenu({ node, anchor, onClose, ...items }: NodeContextMenuProps) {
  const button = useMemo(() => ({ current: anchor }), [anchor]);
  const side = useScreen(({ size }) => (size === 'phone' ? 'bottom' : 'right'));

  return (
    <MenuContent {...{ button, side, onClose }} label={`Actions for ${node}`} align="start" byKey={false}>
      <NodeMenuItems node={node} {...items} />
    </MenuContent>
  );
}
