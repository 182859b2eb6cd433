// Draws the selected main view. Each fills a flex column.
import type { ComponentType } from 'react';
import { STAGE_NAMES, type Stage } from '../../base/view-names';
import { prefetchedComponent } from '../browser/lazy-component';
import { ErrorBoundary } from '../components/error-boundary';
import { Overview } from './overview';

const COMPONENTS: Readonly<Record<Stage, ComponentType>> = {
  ring: Overview,
  traffic: prefetchedComponent(async () => (await import('./traffic/traffic-view')).TrafficView),
  messages: prefetchedComponent(async () => (await import('./messages/messages-view')).MessagesView),
  versions: prefetchedComponent(async () => (await import('./versions/versions-view')).VersionsView),
  gossip: prefetchedComponent(async () => (await import('./gossip/gossip-view')).GossipView),
  merkle: prefetchedComponent(async () => (await import('./merkle/merkle-view')).MerkleView),
  storage: prefetchedComponent(async () => (await import('./storage/storage-view')).StorageView),
};

export function StageView({ stage }: { readonly stage: Stage }) {
  const View = COMPONENTS[stage];
  return (
    <ErrorBoundary name={`The ${STAGE_NAMES[stage]} view`} resetKey={stage}>
      <View />
    </ErrorBoundary>
  );
}
