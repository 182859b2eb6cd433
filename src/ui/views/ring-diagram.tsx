// The main picture: the network, in which each node is a card with its data, beside the clients and the hash ring.

import { useContext, useEffect, useState } from 'react';
import { isLargeCluster } from '../../base/cluster-size';
import { lazyComponent } from '../browser/lazy-component';
import { type Size, useSize } from '../browser/use-size';
import { ErrorBoundary } from '../components/error-boundary';
import { useQuietView } from '../context/lab-context';
import { useNodes } from '../context/nodes';
import { useScreen } from '../session/use-screen';
import { RingLayers } from './ring/ring-layers';
import { MovableTokenContext } from './ring/scene/movable-token';
import { useRingFrame } from './ring/scene/use-ring-frame';
import { useRingScene } from './ring/scene/use-ring-scene';

const GridDiagram = lazyComponent(async () => (await import('./grid/grid-diagram')).GridDiagram);

/** `compact` draws the small picture beside another view, with tiles for nodes and no labels. */
export function RingDiagram({ compact = false }: { readonly compact?: boolean }) {
  return (
    <ErrorBoundary name="The Ring view">
      <SizedRing compact={compact} />
    </ErrorBoundary>
  );
}

function SizedRing({ compact }: { readonly compact: boolean }) {
  const [container, size] = useSize<HTMLDivElement>();
  // Nodes, links and cards glide when a partition regroups them, but must follow a resize or a drag at once.
  const [settledSize, setSettledSize] = useState(size);
  useEffect(() => {
    const request = requestAnimationFrame(() => setSettledSize(size)); // React commits this after the frame is drawn
    return () => cancelAnimationFrame(request);
  }, [size]);
  const glides = useContext(MovableTokenContext) === undefined && size === settledSize;
  const Picture = isLargeCluster(useNodes().length) ? GridDiagram : SmallCluster;
  return (
    <div data-diagram="ring" className={`flex h-full min-h-0 w-full flex-col ${glides ? '' : '**:transition-none!'}`}>
      <div ref={container} data-ring="" className="relative isolate min-h-0 flex-1 overflow-hidden select-none">
        {size !== undefined && <Picture size={size} isCompact={compact} />}
      </div>
    </div>
  );
}

function SmallCluster({ size, isCompact }: { readonly size: Size; readonly isCompact: boolean }) {
  const { view } = useQuietView();
  const lesson = useScreen(({ guide }) => guide);

  // The user's choice lasts until a ring change begins or ends, or the lesson moves on.
  const occasion = `${view.ring.change === undefined} ${lesson?.step}`;
  const [choice, setChoice] = useState<{ readonly occasion: string; readonly isEnlarged: boolean }>();
  if (choice !== undefined && choice.occasion !== occasion && (lesson !== undefined || !choice.isEnlarged))
    setChoice(undefined);
  const enlarge = (isEnlarged: boolean) => setChoice({ occasion, isEnlarged });

  const frame = useRingFrame(size, view, isCompact, choice?.isEnlarged);
  const scene = useRingScene(frame, view);
  return <RingLayers {...{ frame, scene, view }} onEnlarge={enlarge} />;
}
