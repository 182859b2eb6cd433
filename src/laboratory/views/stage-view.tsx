// Draws the selected main view. Each fills a flex column.
import type { ComponentType } from 'react';
import { STAGE_NAMES, type Stage } from '#base/view-names.ts';
import { ErrorBoundary } from '../components/error-boundary';
import { prefetchedPicture } from './common/prefetched-picture';
import { Overview } from './overview';

const COMPONENTS: Readonly<Record<Stage, ComponentType>> = {
  ring: Overview,
  traffic: prefetchedPicture(async () => (await import('./traffic/traffic-view')).TrafficView),
  messages: prefetchedPicture(async () => (await import('./messages/messages-view')).MessagesView),
  versions: prefetchedPicture(async () => (await import('./versions/versions-view')).VersionsView),
  gossip: prefetchedPicture(async () => (await import('./gossip/gossip-view')).GossipView),
  merkle: prefetchedPicture(async () => (await import('./merkle/merkle-view')).MerkleView),
  storage: prefetchedPicture(async () => (await import('./storage/storage-view')).StorageView),
};

export function StageView({ stage }: { readonly stage: Stage }) {
  const View = COMPONENTS[stage];
  return (
    <ErrorBoundary name={`The ${STAGE_NAMES[stage]} view`} resetKey={stage}>
      <View />
    </ErrorBoundary>
  );
}
