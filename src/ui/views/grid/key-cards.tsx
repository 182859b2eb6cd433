// The cards beside the grid. They are the picture of a small cluster that consists of only the given nodes.
import { useMemo } from 'react';
import type { NodeId } from '../../../base/ids';
import { isRoutineMessage } from '../../../trace/events/routine';
import type { ClusterView, MessageView } from '../../../trace/views/views';
import { type Size, useSize } from '../../browser/use-size';
import { useTheme } from '../common/use-theme';
import { layoutStage } from '../ring/layout/stage-layout';
import { RingLayers } from '../ring/ring-layers';
import type { RingFrame } from '../ring/scene/use-ring-frame';
import type { RingScene } from '../ring/scene/use-ring-scene';

interface KeyCardsProps {
  /** REQUIRES: the same array while its nodes are the same. */
  readonly hosts: readonly NodeId[];
  readonly frame: RingFrame;
  readonly scene: RingScene;
  readonly view: ClusterView;
}

export function KeyCards(props: KeyCardsProps) {
  const [area, size] = useSize<HTMLDivElement>();
  return (
    <div ref={area} className="absolute inset-0">
      {size && <SizedCards {...props} size={size} />}
    </div>
  );
}

function SizedCards({ size, hosts, frame, scene, view }: KeyCardsProps & { readonly size: Size }) {
  const textScale = useTheme().scale;
  const cardsFrame = useMemo((): RingFrame => {
    const parts = { ring: 'none', toolbar: 'none', hasClients: true, hasTitle: false } as const;
    const stage = layoutStage({ ...size, ...parts, textScale, isPair: false, isCompact: false });
    return { ...frame, hosts, stage: { ...stage, fontPx: frame.stage.fontPx }, layout: stage.ring };
  }, [frame, hosts, size, textScale]);

  // The grid shows the transfers, and its headline names the key.
  const selectedKey = scene.selectedKey && { ...scene.selectedKey, isNamed: false };
  return (
    <RingLayers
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
