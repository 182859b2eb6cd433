// What surrounds the nodes: the labels, the clients, the messages, the toolbar and the hash ring's button.

import { useContext } from 'react';
import { isFillKey } from '../../../trace/story/fill-writes';
import { isGeneratedKey } from '../../../trace/views/load-views';
import { prefetchedComponent } from '../../browser/lazy-component';
import { useLab } from '../../context/lab-context';
import { visibleComparisonRuns } from '../../session/active-lesson';
import { shownLessonOf } from '../../session/session';
import { useSession } from '../../session/store';
import { useScreen, useShows } from '../../session/use-screen';
import { useRequestSettings } from '../../state/request-quorum';
import { useUiStore } from '../../state/ui-store';
import type { ResolvedTheme } from '../common/use-theme';
import { ClientLayer } from './cards/client-layer';
import { requestArrows } from './cards/client-routes';
import type { LayerProps } from './cards/use-network';
import { RingButton } from './controls/ring-button';
import { RingToolbar } from './controls/ring-toolbar';
import { TokenHandle } from './controls/token-handle';
import { type Label, NODE_LOOKS, type NodeLook } from './geometry/label';
import { alongBand, boxAround } from './geometry/label-placement';
import { angleOf, pointAtAngle } from './geometry/ring-geometry';
import { LabelLayer } from './labels/label-layer';
import { describeLabels } from './labels/label-text';
import { type LabelContext, layOutLabels } from './labels/ring-labels';
import { MessageCanvas } from './messages/message-canvas';
import { transferArrows } from './messages/transfer-lines';
import { annotationsOf } from './scene/annotations';
import { MovableTokenContext } from './scene/movable-token';
import { keyChip } from './scene/moving-keys';
import { keyNames, ringFontPx } from './scene/selected-key';
import { useStableValue } from './scene/use-stable-value';

const RegionLayer = prefetchedComponent(async () => (await import('./regions/region-layer')).RegionLayer);

interface RingAnnotationsProps extends LayerProps {
  readonly theme: ResolvedTheme;
  /** The id of the message under the pointer. */
  readonly hovered: string | undefined;
  /** Gives the hash ring the stage, or takes it away. */
  readonly onEnlarge: ((isEnlarged: boolean) => void) | undefined;
}

export function RingAnnotations({ frame, scene, view, network, theme, hovered, onEnlarge }: RingAnnotationsProps) {
  const lab = useLab();
  const config = useRequestSettings(lab.config);
  const hasMessages = useShows('ring-details');
  const selected = useUiStore((ui) => ui.selectedMessage);
  const hidesAvailability = !useShows('availability');
  const hasOtherRequests = useShows('other-requests');
  const hasToolbar = useShows('ring-toolbar');
  const lesson = useSession(shownLessonOf);
  const guide = useScreen((screen) => screen.guide);
  const isGuided = guide !== undefined;
  // The clients' last requests would distract from the keys that a ring change moves.
  const isMovingKeys = (scene.transfers === 'keys' || scene.beat?.topic === 'ring') && scene.request === undefined;
  const hidden = [...useScreen((screen) => screen.hidden), ...(isMovingKeys ? ['request' as const] : [])];
  const shown = annotationsOf(view, config, frame, scene.selectedKey?.name, {
    hidesAvailability,
    since: lesson?.story.steps[lesson.step]?.from,
    keepsEarlier: frame.stage.shape === 'wide',
    hidden,
    narrated: isGuided ? undefined : scene.request,
    isAlone: !hasOtherRequests,
    clientCount: frame.isCompact ? 1 : (frame.mode === 'regions' ? frame.groups : frame.stage.clientSlots).length,
    characters: network.characters,
    isStill: isGuided,
  });
  const annotations = useStableValue(scene.hidesUserText ? { ...shown, clients: [] } : shown);

  const { clients } = annotations;
  const { centre, outer } = frame.layout;
  const ring = frame.mode === 'beside' ? [boxAround(centre, 1.9 * outer, 1.9 * outer)] : [];
  const { magnified, marks } = scene.selectedKey ?? {};
  const owners = magnified && frame.stage.lens ? [frame.stage.lens.walk] : (marks?.badges.map(({ box }) => box) ?? []);
  const arrows = requestArrows(
    frame,
    frame.mode === 'heat' ? new Map(network.nodes.map(({ node, box }) => [node, box])) : network.boxes,
    clients,
    [...ring, ...owners],
    network.panels,
  );

  const context: LabelContext = {
    ...{ frame, scene, network, hidden, arrows },
    setting: lesson === undefined ? 'laboratory' : visibleComparisonRuns(lesson).length === 0 ? 'lesson' : 'compared',
    keys: () => lab.trace.latest().versions.keys(),
    summaries: annotations.summaries,
    transfers: scene.transfers === 'arrows' ? transferArrows({ view, frame, network }) : [],
    dotLabels: dotLabels({ frame, scene, view }),
    movable: useContext(MovableTokenContext)?.node,
  };
  const placed = useStableValue(layOutLabels(context));
  const stepStart = hidden.includes('message') ? Number.POSITIVE_INFINITY : guide?.story.steps[guide.step]?.from;

  return (
    <>
      {describeLabels(context).map((text) => (
        <p key={text} role="img" aria-label={text} className="sr-only" />
      ))}
      <ClientLayer
        {...{ frame, network, view, clients, arrows }}
        hasQuorums={scene.quorums.length > 0}
        narrated={isGuided ? undefined : scene.beat?.request}
      />
      {frame.mode === 'regions' && <RegionLayer {...{ frame, scene, network, view, clients }} />}
      <LabelLayer placed={placed} />
      {scene.controls !== 'none' && hasToolbar && onEnlarge && (
        <RingToolbar {...{ frame, scene, network, view, onEnlarge }} />
      )}
      {onEnlarge && <RingButton {...{ frame, onEnlarge }} />}
      <TokenHandle frame={frame} />
      {hasMessages && (
        <MessageCanvas
          {...{ view, frame, scene, network, theme, selected, hovered }}
          taken={placed.taken}
          stepStart={guide?.phase === 'playing' ? undefined : stepStart}
        />
      )}
    </>
  );
}

/** More names than this would crowd the enlarged ring. */
const MAX_NAMED_KEYS = 10;

/** Names the key that a join follows or, on the enlarged ring, the user's latest keys. */
function dotLabels({ frame, scene, view }: Pick<LayerProps, 'frame' | 'scene' | 'view'>): readonly Label[] {
  const { layout, ring, join, isStudied } = frame;
  const labelOf = (key: string, look: NodeLook): Label => {
    const angle = angleOf(ring.placeOf(ring.tokenOf(key)));
    const names = join ? [keyChip(view, key).short.text] : keyNames(key, () => view.versions.keys());
    return {
      fontPx: ringFontPx(frame),
      forms: names.map((text) => [{ text, fill: look.ink }]),
      zones: alongBand(layout, angle),
      subject: scene.dots.find((dot) => dot.key === key)?.at ?? pointAtAngle(layout.centre, layout.inner, angle),
      frame: look.frame,
    };
  };
  if (join) return scene.dots.map(({ key }) => labelOf(key, NODE_LOOKS.acting));
  if (!isStudied || scene.hidesUserText) return [];

  const { name, magnified } = scene.selectedKey ?? {};
  const own = scene.dots.filter(({ key }) => key !== name && !isFillKey(view, key) && !isGeneratedKey(view.loads, key));
  return [
    ...(name !== undefined && magnified ? [labelOf(name, NODE_LOOKS.plain)] : []),
    ...own.slice(-MAX_NAMED_KEYS).map(({ key }) => labelOf(key, NODE_LOOKS.bystander)),
  ];
}
