// What surrounds the nodes: the labels, the clients, the messages, the toolbar and the hash ring's button.

import { useContext, useMemo } from 'react';
import { prefetchedComponent } from '../../browser/lazy-component';
import { useLab } from '../../context/lab-context';
import { useGuidance } from '../../guidance/guidance';
import { useScreen, useShows } from '../../screen/use-screen';
import { useRequestSettings } from '../../state/request-quorum';
import { useUiStore } from '../../state/ui-store';
import type { ResolvedTheme } from '../common/use-theme';
import { type Label, NODE_LOOKS } from '../picture/geometry/label';
import { alongBand } from '../picture/geometry/label-placement';
import { angleOf, clamp } from '../picture/geometry/ring-geometry';
import { useStableValue } from '../picture/use-stable-value';
import { BandWalk, boxesOfWalk, layOutBandWalk } from './band/band-walk';
import type { LayerProps } from './cards/use-network';
import { ClientLayer } from './clients/client-layer';
import { ContextCards } from './clients/context-cards';
import { wallAlong } from './clients/dock-areas';
import { type Dock, useDocks } from './clients/use-docks';
import { NetworkHeader } from './controls/network-header';
import { NetworkToolbar } from './controls/network-toolbar';
import { ShrinkButton } from './controls/shrink-button';
import { TokenHandle } from './controls/token-handle';
import { LabelLayer } from './labels/label-layer';
import { describeLabels } from './labels/label-text';
import { type LabelContext, layOutLabels } from './labels/network-labels';
import { panelHeadings } from './labels/panel-headings';
import { fillSideLabel, placeSideLabels } from './labels/side-labels';
import { hasShrinkButton } from './layout/network-mode';
import { MessageCanvas } from './messages/message-canvas';
import { transferArrows } from './messages/transfer-lines';
import { annotationsOf } from './scene/annotations';
import { MovableTokenContext } from './scene/movable-token';
import { keyChip } from './scene/moving-keys';
import { ringFontPx } from './scene/selected-key';

const RegionLayer = prefetchedComponent(async () => (await import('./regions/region-layer')).RegionLayer);

interface NetworkAnnotationsProps extends LayerProps {
  readonly theme: ResolvedTheme;
  /** The id of the message under the pointer. */
  readonly hovered: string | undefined;
  readonly hasHeader: boolean;
}

export function NetworkAnnotations({
  frame,
  scene,
  view,
  network,
  theme,
  hovered,
  hasHeader,
}: NetworkAnnotationsProps) {
  const lab = useLab();
  const config = useRequestSettings(lab.config);
  const hasMessages = useShows('ring-details');
  const selected = useUiStore((ui) => ui.selectedMessage);
  const hidesAvailability = !useShows('availability');
  const hasOtherRequests = useShows('other-requests');
  const showsToolbar = useShows('ring-toolbar');
  const isTour = useGuidance(({ tour }) => tour !== undefined);
  const guide = useScreen((screen) => screen.guide);
  const isGuided = guide !== undefined;
  // The clients' last requests would distract from the keys that a ring change moves.
  const isMovingKeys = (scene.transfers === 'keys' || scene.beat?.topic === 'ring') && scene.request === undefined;
  const hidden = [...useScreen((screen) => screen.hidden), ...(isMovingKeys ? ['request' as const] : [])];
  const shown = annotationsOf(view, config, frame, scene.selectedKey?.name, {
    hidesAvailability,
    since: guide?.from,
    keepsEarlier: frame.stage.shape === 'wide',
    hidden,
    narrated: isGuided ? undefined : scene.request,
    isAlone: !hasOtherRequests,
    ...(frame.stage.shape === 'wide' && { clientCount: frame.stage.clientSlots.length }),
    isStill: isGuided,
    hasOneKey: !isGuided,
  });
  const annotations = useStableValue(scene.hidesUserText ? { ...shown, clients: [], resting: [] } : shown);

  const { clients } = annotations;
  const headings = network.partition ? [] : panelHeadings(network.panels);
  const key = scene.selectedKey;
  const walk = layOutBandWalk(frame, key);
  const walkBoxes = boxesOfWalk(walk);
  const walls = useMemo(() => network.partition?.lines.flatMap(wallAlong) ?? [], [network.partition]);
  const strips = network.partition?.regions.flatMap(({ heading }) => (heading ? { box: heading } : [])) ?? headings;
  const docks = useDocks({ frame, scene, network, view }, annotations, strips, [...walkBoxes, ...walls]);
  const sideLabels = useSidePlaces({ frame, network }, docks).flatMap((place) => {
    const summary = annotations.summaries[frame.sides.findIndex(({ number }) => number === place.side.number)];
    return fillSideLabel(place, frame.isCompact ? undefined : summary, scene.shows.sideNames);
  });

  const context: LabelContext = {
    ...{ frame, scene, network, headings, sideLabels, walkBoxes },
    docks,
    setting: isTour ? 'lesson' : 'laboratory',
    keys: () => lab.trace.latest().versions.keys(),
    summaries: annotations.summaries,
    transfers: scene.transfers === 'arrows' ? transferArrows({ view, frame, scene, network }) : [],
    dotLabels: dotLabels({ frame, scene, view }),
    movable: useContext(MovableTokenContext)?.node,
  };
  const placed = useStableValue(layOutLabels(context));
  const stepStart = !scene.shows.labels ? Number.POSITIVE_INFINITY : guide?.from;

  return (
    <>
      {describeLabels(context).map((text) => (
        <p key={text} role="img" aria-label={text} className="sr-only" />
      ))}
      {frame.mode === 'regions' && <RegionLayer {...{ frame, scene, network, view, docks }} />}
      {frame.stage.hasClients && frame.stage.shape === 'plain' && (
        <ClientLayer {...{ frame, scene, network, view, clients, docks }} />
      )}
      {frame.stage.shape === 'wide' && <ContextCards {...{ frame, network, view, clients }} />}
      {key && walk && <BandWalk {...{ frame, walk }} title={`${key.isNamed ? key.name : 'The key'} ${key.token}`} />}
      <LabelLayer placed={placed} />
      {hasHeader && (
        <NetworkHeader
          {...{ frame, scene, view }}
          hasTitle={frame.stage.shape === 'plain'}
          toolbar={scene.controls !== 'none' && showsToolbar && <NetworkToolbar {...{ frame, scene, network, view }} />}
        />
      )}
      {hasShrinkButton(frame) && <ShrinkButton stage={frame.stage} />}
      <TokenHandle frame={frame} />
      {hasMessages && (
        <MessageCanvas
          {...{ view, frame, scene, network, theme, selected, hovered }}
          taken={placed.taken}
          stepStart={guide?.choice.isPlaying ? undefined : stepStart}
        />
      )}
    </>
  );
}

/** How wide a dock becomes with a request and its result, in em. */
const USUAL_DOCK_EM = 24;

function useSidePlaces({ frame, network }: Pick<LayerProps, 'frame' | 'network'>, given: readonly Dock[]) {
  const { partition, slots } = network;
  const docks = useStableValue(
    given.map(({ box, area, fontPx }) => {
      const width = Math.min(area.box.width, USUAL_DOCK_EM * fontPx);
      const x = clamp(area.anchor.x - width / 2, area.box.x, area.box.x + area.box.width - width);
      return { box, reach: { ...box, x, width } };
    }),
  );

  return useMemo(() => {
    const style = { fontPx: frame.stage.fontPx, hasAvailability: !frame.isCompact, docks };
    return partition === undefined ? [] : placeSideLabels(partition, slots, style);
  }, [partition, slots, frame, docks]);
}

/** Names the key that a join follows. */
function dotLabels({ frame, scene, view }: Pick<LayerProps, 'frame' | 'scene' | 'view'>): readonly Label[] {
  const { layout, ring, join } = frame;
  if (join === undefined) return [];

  return scene.dots.map(({ key, at }) => ({
    fontPx: ringFontPx(frame),
    forms: [[{ text: keyChip(view, key).text, fill: NODE_LOOKS.acting.ink }]],
    zones: alongBand(layout, angleOf(ring.placeOf(ring.tokenOf(key)))),
    subject: at,
    frame: NODE_LOOKS.acting.frame,
  }));
}
