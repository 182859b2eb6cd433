// Everything around the ring's drawing that has text: the labels, the cards and the toolbar.

import type { ClusterView } from '../../../trace/views/views';
import { useLab } from '../../context/lab-context';
import { useGuidedLesson, useShownLesson, visibleComparisonRuns } from '../../state/lesson-player';
import { useRequestSettings } from '../../state/request-quorum';
import { useStoryStore } from '../../state/story-store';
import { RingCards } from './cards/ring-cards';
import { RingToolbar } from './controls/ring-toolbar';
import { RingLabels } from './labels/ring-labels';
import { annotationsOf, withoutUserText } from './scene/annotations';
import { type RingFrame, type RingScene, useLessonStepScene } from './scene/use-ring-scene';
import { useStableValue } from './scene/use-stable-value';

interface RingAnnotationsProps {
  readonly frame: RingFrame;
  readonly scene: RingScene;
  readonly view: ClusterView;
  readonly scale: number;
}

export function RingAnnotations({ frame, scene, view, scale }: RingAnnotationsProps) {
  const config = useRequestSettings(useLab().config);
  const hidesAvailability = useIsQuestionPending();
  const isWatching = useStoryStore((story) => story.watched !== undefined);
  const lesson = useShownLesson();
  const isGuided = useGuidedLesson() !== undefined;
  // The clients' last requests would distract from the keys that a ring change moves.
  const isMovingKeys = (scene.transfers === 'keys' || scene.beat?.topic === 'ring') && scene.request === undefined;
  const hidden = [...(useLessonStepScene()?.hide ?? []), ...(isMovingKeys ? ['request'] : [])];
  const shown = annotationsOf(view, config, frame, scene.selectedKey?.name, {
    hidesAvailability,
    since: lesson?.story.steps[lesson.step]?.from,
    hidden,
    narrated: isGuided ? undefined : scene.request,
    isAlone: isWatching,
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
      {scene.controls !== 'none' && !isWatching && <RingToolbar {...{ frame, scene, view }} />}
      {frame.cards !== undefined && <RingCards {...{ frame, scene, view, annotations, hidden }} area={frame.cards} />}
    </>
  );
}

/** Whether the lesson is asking a question or is about to. A partition side's availability could reveal the answer. */
function useIsQuestionPending(): boolean {
  const lesson = useShownLesson();
  if (lesson === undefined) return false;
  const { step, story, answers } = lesson;
  const isUnanswered = (index: number) => story.steps[index]?.ask !== undefined && !answers.has(index);
  return lesson.phase === 'asking' || isUnanswered(step + 1);
}
