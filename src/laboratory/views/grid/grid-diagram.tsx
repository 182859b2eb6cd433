// The main picture of a large cluster: a grid of all nodes, beside the cards of those that work on the selected key.
import { useMemo } from 'react';
import type { NodeId } from '#base/ids.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import { isRoutineMessage } from '#simulator/trace/events/routine.ts';
import type { ClusterView, MessageView } from '#simulator/trace/views/views.ts';
import { type Size, useSize } from '../../browser/use-size';
import { useView } from '../../context/lab-context';
import { useShows } from '../../screen/use-screen';
import { useUiStore } from '../../state/ui-store';
import { useTheme } from '../common/use-theme';
import { NetworkHeader } from '../network/controls/network-header';
import { NetworkToolbar } from '../network/controls/network-toolbar';
import { layoutStage } from '../network/layout/stage-layout';
import { NetworkLayers } from '../network/network-layers';
import { type NetworkFrame, useNetworkFrame } from '../network/scene/use-network-frame';
import { type NetworkScene, useNetworkScene } from '../network/scene/use-network-scene';
import { useStableValue } from '../picture/use-stable-value';
import { useGrouping } from './cell-groups';
import { type KeyNodes, keyPicture, transferPicture } from './cluster-picture';
import { computeHeatSlices } from './heat-slices';
import { NodeGrid } from './node-grid';

const MAX_CARDS = 12;
/** On a wider stage, the cards get more room than the grid. */
const MIN_ROOMY_PX = 700;
const MAX_KEY_CHARACTERS = 24;
/** The cards stand beside the grid if the stage is at least this much wider than high, and otherwise above it. */
const MIN_WIDE_RATIO = 1.3;

interface GridDiagramProps {
  readonly size: Size;
  readonly isCompact: boolean;
  readonly isEnlarged: boolean | undefined;
}

export function GridDiagram({ size, isCompact, isEnlarged }: GridDiagramProps) {
  const { view } = useView();
  const frame = useNetworkFrame(size, view, isCompact, isEnlarged);
  const scene = useNetworkScene(frame, view);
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

  const toolbar = hasToolbar && <NetworkToolbar {...{ frame, scene, view }} />;
  const header = <NetworkHeader {...{ frame, scene, view, toolbar }} hasTitle={false} />;
  if (isCompact)
    return (
      <>
        <div className="absolute inset-1.5 flex" style={{ left: frame.stage.network.x }}>
          <NodeGrid {...{ grouping, picture, isCompact }} />
        </div>
        {header}
      </>
    );

  if (frame.mode === 'heat')
    return (
      <>
        <NetworkLayers frame={frame} scene={{ ...scene, heat: computeHeatSlices(frame.ring, view) }} view={view} />
        {header}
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
        <div
          className={`relative shrink-0 ${hasCards ? (size.width < MIN_ROOMY_PX ? 'basis-[45%]' : 'basis-[55%]') : ''}`}
        >
          {hasCards && hosts.length > 0 && <KeyCards {...{ hosts, frame, scene, view }} />}
          {isWide && hosts.length === 0 && (
            <p className="absolute inset-3 content-center rounded-xl border border-dashed border-line-strong p-8 text-center text-base text-ink-2">
              After a put or a get, the nodes that work on its key appear here.
            </p>
          )}
        </div>
        <div className={`flex min-h-0 min-w-0 flex-1 flex-col ${isWide ? 'p-3 low:p-1' : 'p-1.5'}`}>
          <h2 className={`font-semibold ${isWide ? 'text-base low:text-xs' : ''}`}>{picture.headline}</h2>
          <NodeGrid grouping={grouping} picture={picture} />
        </div>
      </div>
      {header}
    </>
  );
}

/** So many of the key's clients keep a card to dock at. */
const MAX_ENTRY_NODES = 2;

function keyNodesOf({ selectedKey, request }: NetworkScene, view: ClusterView): KeyNodes | undefined {
  if (selectedKey === undefined) return undefined;

  const { name, isNamed, replicas } = selectedKey;
  const latest =
    request?.key === name ? request : [...view.requests.recent.values()].findLast(({ key }) => key === name);
  const asked = [...(latest?.targets ?? []), ...(latest?.replicas ?? [])].map(({ node }) => node);
  const entries = [...view.requests.entries.values()]
    .filter((entry) => view.requests.recent.get(entry.request)?.key === name)
    .slice(-MAX_ENTRY_NODES)
    .map(({ via }) => via);
  const helpers = [...entries, latest?.via, latest?.coordinator, ...replicas.fallbacks, ...asked].filter(
    (node): node is NodeId => node !== undefined && node !== 'lab',
  );
  return {
    name: isNamed ? truncateMiddle(name, MAX_KEY_CHARACTERS) : 'The key',
    home: replicas.home,
    helpers: [...new Set(helpers)].filter((node) => !replicas.home.includes(node)),
  };
}

interface KeyCardsProps {
  /** REQUIRES: the same array while its nodes are the same. */
  readonly hosts: readonly NodeId[];
  readonly frame: NetworkFrame;
  readonly scene: NetworkScene;
  readonly view: ClusterView;
}

function KeyCards(props: KeyCardsProps) {
  const [area, size] = useSize<HTMLDivElement>();
  return (
    <div ref={area} className="absolute inset-0">
      {size && <SizedCards {...props} size={size} />}
    </div>
  );
}

function SizedCards({ size, hosts, frame, scene, view }: KeyCardsProps & { readonly size: Size }) {
  const textScale = useTheme().scale;
  const cardsFrame = useMemo((): NetworkFrame => {
    const parts = { ring: 'none', toolbar: 'none', hasClients: true, hasTitle: false } as const;
    const stage = layoutStage({ ...size, ...parts, textScale, isPair: false, isCompact: false });
    return { ...frame, hosts, stage: { ...stage, fontPx: frame.stage.fontPx }, layout: stage.ring };
  }, [frame, hosts, size, textScale]);

  // The grid shows the transfers, and its headline names the key.
  const selectedKey = scene.selectedKey && { ...scene.selectedKey, isNamed: false };
  return (
    <NetworkLayers
      frame={cardsFrame}
      scene={{ ...scene, selectedKey, transfers: undefined }}
      view={viewAmong(hosts, view)}
    />
  );
}

/** Keeps only the links and messages between the nodes. The Gossip view shows what the others believe about them. */
function viewAmong(nodes: readonly NodeId[], view: ClusterView): ClusterView {
  const pairs = nodes.flatMap((from) => nodes.map((to) => `${from}>${to}`));
  const among = <Link,>(links: ReadonlyMap<string, Link>) =>
    new Map(pairs.filter((pair) => links.has(pair)).map((pair) => [pair, links.get(pair) as Link]));
  const isShown = ({ type, from, to }: MessageView) =>
    !isRoutineMessage(type) && nodes.includes(from) && nodes.includes(to);

  const { links, messages } = view;
  return {
    ...view,
    membership: new Map(),
    links: { cut: among(links.cut), changed: among(links.changed) },
    messages: {
      inFlight: new Map([...messages.inFlight].filter(([, message]) => isShown(message))),
      ended: messages.ended.filter(isShown),
    },
  };
}
