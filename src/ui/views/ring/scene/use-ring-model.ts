// Reads the choices of `ringModel` from the page, so that the network and the figures beside it have one subject.
import type { ClusterView } from '../../../../trace/views/views';
import { currentScene } from '../../../session/active-lesson';
import { useScreen, useShows } from '../../../session/use-screen';
import { formOf } from '../../../state/clients';
import { useStoryStore } from '../../../state/story-store';
import { useUiStore } from '../../../state/ui-store';
import { useSubject } from '../../common/use-subject';
import { useShownBeat } from './large-ring';
import { type RingModel, ringModel } from './ring-model';

export function useRingModel(view: ClusterView): RingModel {
  const selection = useSubject();
  const typedKey = useStoryStore((story) => story.typedKey);
  const lesson = useScreen(({ guide }) => guide);
  const hidesUserText = !useShows('user-text');
  const { beat: caption, ringBeat } = useShownBeat();

  const hasForm = useShows('requests') && !hidesUserText && lesson === undefined;
  const isUnused = [view.requests.recent, view.records.open, view.versions, view.loads.all].every(
    ({ size }) => size === 0,
  );
  const isPreview = hasForm && isUnused && (view.ring.change ?? ringBeat) === undefined;
  const previewedKey = useUiStore((ui) => (isPreview && formOf(ui, ui.client).key) || undefined);

  const step = lesson && {
    from: lesson.story.steps[lesson.step]?.from ?? 0,
    request: lesson.phase === 'finished' ? currentScene(lesson).request : undefined,
  };
  const isPartitioned = view.links.cut.size > 0;
  return ringModel({ view, selection, caption }, { typedKey, previewedKey, hidesUserText, isPartitioned, step });
}
