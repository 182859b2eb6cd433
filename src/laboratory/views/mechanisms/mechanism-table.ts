// Each mechanism's row and figure. They load after the first paint, so that they do not delay the first put.
import type { ComponentType } from 'react';
import type { Mechanism } from '#base/view-names.ts';
import { prefetchedComponent } from '../../browser/lazy-component';
import { prefetchedPicture } from '../common/prefetched-picture';

interface MechanismParts {
  readonly Row: ComponentType;
  readonly Figure: ComponentType;
}

export const MECHANISM_PARTS: Readonly<Record<Mechanism, MechanismParts>> = {
  ring: {
    Row: prefetchedComponent(async () => (await import('../ring/ring-row')).RingRow),
    Figure: prefetchedPicture(async () => (await import('../ring/walk-figure')).WalkFigure),
  },
  gossip: {
    Row: prefetchedComponent(async () => (await import('../gossip/gossip-row')).GossipRow),
    Figure: prefetchedPicture(async () => (await import('../gossip/gossip-figure')).GossipFigure),
  },
  versions: {
    Row: prefetchedComponent(async () => (await import('../versions/versions-row')).VersionsRow),
    Figure: prefetchedPicture(async () => (await import('../versions/versions-figure')).VersionsFigure),
  },
  merkle: {
    Row: prefetchedComponent(async () => (await import('../merkle/merkle-row')).MerkleRow),
    Figure: prefetchedPicture(async () => (await import('../merkle/merkle-figure')).MerkleFigure),
  },
};
