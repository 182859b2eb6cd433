// The main picture of a large cluster: a grid of all nodes, beside the cards of those that work on the selected key.
import { useState } from 'react';
import type { NodeId } from '../../../base/ids';
import type { ClusterView } from '../../../trace/views/views';
import type { Size } from '../../browser/use-size';
import { useView } from '../../context/lab-context';
import { truncateMiddle } from '../../format/truncate';
import { useShows } from '../../session/use-screen';
import { useUiStore } from '../../state/ui-store';
import { RingToolbar } from '../ring/controls/ring-toolbar';
import { RingLayers } from '../ring/ring-layers';
import { useRingFrame } from '../ring/scene/use-ring-frame';
import { type RingScene, useRingScene } from '../ring/scene/use-ring-scene';
import { useStableValue } from '../ring/scene/use-stable-value';
import { useGrouping } from './cell-groups';
import { type KeyNodes, keyPicture, transferPicture } from './cluster-picture';
import { computeHeatSlices } from './heat-slices';
import { KeyCards } from './key-cards';
import { NodeGrid } from './node-grid';

const MAX_CARDS = 12;
const MAX_KEY_CHARACTERS = 24;
/** The cards stand beside the grid if the stage is at least this much wider than high, and otherwise above it. */
const MIN_WIDE_RATIO = 1.3;

export function GridDiagram({ size, isCompact }: { readonly size: Size; readonly isCompact: boolean }) {
  const { view } = useView();
  const [showsRing, setShowsRing] = useState(false);
  const frame = useRingFrame(size, view, isCompact, showsRing);
  const scene = useRingScene(frame, view);
  const grouping = useGrouping(view);
  const hasToolbar = useShows('ring-toolbar') && scene.controls !== 'none';

  const key = keyNodesOf(scene, view);
  const selected = useUiStore((ui) => ui.selectedNode);
  const featured = [...(key?.home ?? []), ...(key?.helpers ?? [])].slice(0, MAX_CARDS - 1);
  const hosts = useStableValue(
    [...new Set([...featured, ...(selected ? [selected] : [])])].filter((node) => view.nodes.has(node)),
  );

  const { moves, joining, leaving } = view.ring;
  const isAfterChange = scene.beat?.topic === 'ring' && joining.length + leaving.length === 0;
  const isMoving = moves !== undefined && (scene.transfers !== undefined || isAfterChange);
  const picture = isMoving ? transferPicture(grouping.nodes, view, moves) : keyPicture(grouping.nodes, view, key);

  const toolbar = hasToolbar && <RingToolbar {...{ frame, scene, view }} onEnlarge={setShowsRing} />;
  if (isCompact)
    return (
      <>
        <div className="absolute inset-1.5 flex" style={{ left: frame.stage.network.x }}>
          <NodeGrid {...{ grouping, picture, isCompact }} />
        </div>
        {toolbar}
      </>
    );

  if (showsRing)
    return (
      <>
        <RingLayers frame={frame} scene={{ ...scene, heat: computeHeatSlices(frame.ring, view) }} view={view} />
        {toolbar}
      </>
    );

  const isWide = size.width >= MIN_WIDE_RATIO * size.height;
  const hasCards = isWide || key !== undefined; // selecting a cell must not move the grid
  return (
    <>
      <div
        className={`absolute inset-0 flex ${isWide ? '' : 'flex-col'}`}
        style={{ top: frame.stage.corners[0]?.height }}
      >
        <div className={`relative shrink-0 ${hasCards ? 'basis-[45%]' : ''}`}>
          {hasCards && hosts.length > 0 && <KeyCards {...{ hosts, frame, scene, view }} />}
          {isWide && hosts.length === 0 && (
            <p className="absolute inset-3 content-center rounded-xl border border-dashed border-line-strong p-8 text-center text-base text-ink-2">
              After a put or a get, the nodes that work on its key appear here.
            </p>
          )}
        </div>
        <div className={`flex min-h-0 min-w-0 flex-1 flex-col ${isWide ? 'p-3' : 'p-1.5'}`}>
          <h2 className={`font-semibold ${isWide ? 'text-base' : ''}`}>{picture.headline}</h2>
          <NodeGrid grouping={grouping} picture={picture} />
        </div>
      </div>
      {toolbar}
    </>
  );
}

function keyNodesOf({ selectedKey, request }: RingScene, view: ClusterView): KeyNodes | undefined {
  if (selectedKey === undefined) return undefined;

  const { name, isNamed, replicas } = selectedKey;
  const latest =
    request?.key === name ? request : [...view.requests.recent.values()].findLast(({ key }) => key === name);
  const asked = [...(latest?.targets ?? []), ...(latest?.replicas ?? [])].map(({ node }) => node);
  const helpers = [latest?.via, latest?.coordinator, ...replicas.fallbacks, ...asked].filter(
    (node): node is NodeId => node !== undefined && node !== 'lab',
  );
  return {
    name: isNamed ? truncateMiddle(name, MAX_KEY_CHARACTERS) : 'The key',
    home: replicas.home,
    helpers: [...new Set(helpers)].filter((node) => !replicas.home.includes(node)),
  };
}
