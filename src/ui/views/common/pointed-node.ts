// The node under the pointer in the network. The figure of the hash ring marks all of its tokens.
import { useEffect } from 'react';
import { create } from 'zustand';
import type { NodeId } from '../../../base/ids';

export const usePointedNode = create<{ readonly node?: NodeId | undefined }>(() => ({}));

/** Publishes the node while the component is mounted. */
export function usePointAt(node: NodeId | undefined): void {
  useEffect(() => {
    usePointedNode.setState({ node });
    return () => usePointedNode.setState({ node: undefined });
  }, [node]);
}
