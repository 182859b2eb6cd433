// Everything around the ring's drawing that has text: the labels, the cards and the toolbar.

import type { ClusterView } from '../../../trace/views/views';
import { useLab } from '../../context/lab-context';
import { visibleComparisonRuns } from '../../session/active-lesson';
import { shownLessonOf } from '../../session/session';
import { useSession } from '../../session/store';
import { useScreen, useShows } from '../../session/use-screen';
import { useRequestSettings } from '../../state/request-quorum';
import { RingCards } from './cards/ring-cards';
import { RingToolbar } from './controls/ring-toolbar';
import { TokenHandle } from './controls/token-handle';
import { RingLabels } from './labels/ring-labels';
import { annotationsOf, withoutUserText } from './scene/annotations';
import type { RingFrame, RingScene } from './scene/use-ring-scene';
import { useStableValue } from './scene/use-stable-value';

interface RingAnnotationsProps {
  readonly frame: RingFrame;
  readonly scene: RingScene;
  readonly view: ClusterView;
  readonly scale: number;
}

export function RingAnnotations({ frame, scene, view, scale }: RingAnnotationsProps) {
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
    keepsEarlier: frame.cards?.kind === 'pair',
    hidden,
    narrated: isGuided ? undefined : scene.request,
    isAlone: !hasOtherRequests,
    clientCount: frame.cards?.clientSlots.length ?? 1,
    isStill: isGuided,
  });
  const annotations = useStableValue(scene.hidesUserText ? withoutUserText(shown) : shown);
  const isAlone = lesson === undefined || visibleComparisonRuns(lesson).length === 0;
  return (
    <>
      {scene.heat === undefined && (
        <RingLabels {...{ frame, scene, annotations, hidden, scale, isAlone }} isLesson={lesson !== undefined} />
      )}
      {scene.controls !== 'none' && hasToolbar && <RingToolbar {...{ frame, scene, view }} />}
      {frame.cards !== undefined && <RingCards {...{ frame, scene, view, annotations, hidden }} area={frame.cards} />}
      <TokenHandle frame={frame} />
    </>
  );
}
