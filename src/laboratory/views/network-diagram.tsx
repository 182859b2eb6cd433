// The main picture: the network, in which each node is a card with its data, beside its clients.

import { useEffect } from 'react';
import { isLargeCluster } from '#base/cluster-size.ts';
import { lazyComponent, prefetchedComponent } from '../browser/lazy-component';
import { type Size, useSize } from '../browser/use-size';
import { ErrorBoundary } from '../components/error-boundary';
import { useQuietView, useViewSelector } from '../context/lab-context';
import { useNodes } from '../context/nodes';
import { useScreen, useShows } from '../screen/use-screen';
import { useUiStore } from '../state/ui-store';
import { NetworkLayers } from './network/network-layers';
import { setRingEnlarged } from './network/scene/large-ring';
import { useNetworkFrame } from './network/scene/use-network-frame';
import { useNetworkScene } from './network/scene/use-network-scene';

const GridDiagram = lazyComponent(async () => (await import('./grid/grid-diagram')).GridDiagram);
const RingShares = prefetchedComponent(async () => (await import('./network/band/ring-shares')).RingShares);

interface NetworkDiagramProps {
  /** Draws the small picture beside another view, with tiles for nodes and no labels. */
  readonly compact?: boolean;
  /** Gives the hash ring the stage, as the user can. */
  readonly enlarged?: true | undefined;
}

export function NetworkDiagram(props: NetworkDiagramProps) {
  return (
    <ErrorBoundary name="The Overview view">
      <SizedRing {...props} />
    </ErrorBoundary>
  );
}

function SizedRing({ compact = false, enlarged }: NetworkDiagramProps) {
  const [container, size] = useSize<HTMLDivElement>();
  const isLarge = isLargeCluster(useNodes().length);

  const step = useScreen(({ guide }) => guide?.step);
  const isChanging = useViewSelector(({ view }) => view.ring.change !== undefined);
  const choice = useUiStore((ui) => (compact ? undefined : ui.isRingEnlarged));
  const isEnlarged = enlarged ?? choice;
  // A ring that the user has shrunk returns for the next ring change.
  useEffect(() => {
    if (isChanging && useUiStore.getState().isRingEnlarged === false) setRingEnlarged(undefined);
  }, [isChanging]);
  // The shares could answer a lesson's question, or give away an exercise's hidden settings.
  const hasShares = useShows('settings') && isEnlarged && step === undefined && !isLarge && !isChanging;

  return (
    <div data-diagram="ring" className="flex h-full min-h-0 w-full flex-col">
      <div ref={container} data-ring="" className="relative isolate min-h-0 flex-1 overflow-hidden select-none">
        {size !== undefined && isLarge && <GridDiagram {...{ size, isEnlarged }} isCompact={compact} />}
        {size !== undefined && !isLarge && <SmallCluster {...{ size, isEnlarged }} isCompact={compact} />}
      </div>
      {hasShares && <RingShares />}
    </div>
  );
}

interface SmallClusterProps {
  readonly size: Size;
  readonly isCompact: boolean;
  readonly isEnlarged: boolean | undefined;
}

function SmallCluster({ size, isCompact, isEnlarged }: SmallClusterProps) {
  const { view } = useQuietView();
  const frame = useNetworkFrame(size, view, isCompact, isEnlarged);
  const scene = useNetworkScene(frame, view);
  return <NetworkLayers {...{ frame, scene, view }} hasHeader />;
}
