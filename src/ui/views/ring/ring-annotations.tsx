// What surrounds the nodes: the labels, the clients, the toolbar and the hash ring's button.

import type { ClusterView } from '../../../trace/views/views';
import { prefetchedComponent } from '../../browser/lazy-component';
import { useLab } from '../../context/lab-context';
import { visibleComparisonRuns } from '../../session/active-lesson';
import { shownLessonOf } from '../../session/session';
import { useSession } from '../../session/store';
import { useScreen, useShows } from '../../session/use-screen';
import { useRequestSettings } from '../../state/request-quorum';
import { ClientLayer } from './cards/client-layer';
import { requestArrows } from './cards/client-routes';
import type { Network } from './cards/use-network';
import { RingButton } from './controls/ring-button';
import { RingToolbar } from './controls/ring-toolbar';
import { TokenHandle } from './controls/token-handle';
import { boxAround } from './geometry/label-placement';
import { RingLabels } from './labels/ring-labels';
import { annotationsOf, withoutUserText } from './scene/annotations';
import type { RingFrame } from './scene/use-ring-frame';
import type { RingScene } from './scene/use-ring-scene';
import { useStableValue } from './scene/use-stable-value';

const RegionLayer = prefetchedComponent(async () => (await import('./regions/region-layer')).RegionLayer);

interface RingAnnotationsProps {
  readonly frame: RingFrame;
  readonly scene: RingScene;
  readonly view: ClusterView;
  readonly network: Network;
  /** Gives the hash ring the stage, or takes it away. */
  readonly onEnlarge: ((isEnlarged: boolean) => void) | undefined;
}

export function RingAnnotations({ frame, scene, view, network, onEnlarge }: RingAnnotationsProps) {
  const config = useRequestSettings(useLab().config);
  const hidesAvailability = !useShows('availability');
  const hasOtherRequests = useShows('other-requests');
  const hasToolbar = useShows('ring-toolbar');
  const lesson = useSession(shownLessonOf);
  const isGuided = useScreen(({ guide }) => guide) !== undefined;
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
  const annotations = useStableValue(scene.hidesUserText ? withoutUserText(shown) : shown);
  const isAlone = lesson === undefined || visibleComparisonRuns(lesson).length === 0;

  const { clients } = annotations;
  const { centre, outer } = frame.layout;
  const ring = frame.mode === 'beside' ? [boxAround(centre, 1.9 * outer, 1.9 * outer)] : [];
  const owners = scene.selectedKey?.marks?.badges.map(({ box }) => box) ?? [];
  const arrows = requestArrows(
    frame,
    frame.mode === 'heat' ? new Map(network.nodes.map(({ node, box }) => [node, box])) : network.boxes,
    clients,
    [...ring, ...owners],
    network.panels,
  );

  return (
    <>
      <ClientLayer
        {...{ frame, network, view, clients, arrows }}
        hasQuorums={scene.quorums.length > 0}
        narrated={isGuided ? undefined : scene.beat?.request}
      />
      {frame.mode === 'regions' && <RegionLayer {...{ frame, scene, network, view, clients }} />}
      {frame.mode !== 'heat' && (
        <RingLabels
          {...{ frame, scene, network, annotations, arrows, hidden, isAlone }}
          isLesson={lesson !== undefined}
        />
      )}
      {scene.controls !== 'none' && hasToolbar && onEnlarge && (
        <RingToolbar {...{ frame, scene, network, view, onEnlarge }} />
      )}
      {onEnlarge && <RingButton {...{ frame, scene, hidden, onEnlarge }} />}
      <TokenHandle frame={frame} />
    </>
  );
}
