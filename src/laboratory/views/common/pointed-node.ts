// What the pointer shares between the network and the hash ring. Neither changes the selection or the cluster.
import { useEffect } from 'react';
import { create } from 'zustand';
import type { NodeId } from '#base/ids.ts';
import type { Place } from '../ring/walk/walk';

/** The node under the pointer in the network. The hash ring marks its tokens and ranges. */
export const usePointedNode = create<{ readonly node?: NodeId | undefined }>(() => ({}));

/** Publishes the node while the component is mounted. */
export function usePointAt(node: NodeId | undefined): void {
  useEffect(() => {
    usePointedNode.setState({ node });
    return () => usePointedNode.setState({ node: undefined });
  }, [node]);
}

/** A place that the user explores on the hash ring. The ring shows its walk, and the network lights up its replicas. */
export interface Probe extends Place {
  readonly replicas: readonly NodeId[];
  /** The name of the known key that is there. */
  readonly name?: string | undefined;
}

export const useProbe = create<{ readonly probe?: Probe | undefined }>(() => ({}));

export const endProbe = (): void => useProbe.setState({ probe: undefined });
