// What a view needs to share its subject with the page: the user's choices inside it, and the caption.
import { useCallback, useEffect, useMemo, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import type { Beat } from '../../../trace/story/beat';
import { useLab, useViewSelector } from '../../context/lab-context';
import { useNodes } from '../../context/nodes';
import { useNarration } from '../../context/use-narration';
import type { Subject } from '../../playback/playback';
import { subjectIn, subjectOfStep } from '../../playback/subject';
import type { ShownView } from '../../playback/view-source';
import { currentScene } from '../../session/active-lesson';
import type { Screen } from '../../session/screen';
import { useScreen, useShows } from '../../session/use-screen';
import { formOf } from '../../state/clients';
import type { Scene } from '../../state/lesson-scene';
import { type UiState, useUiStore } from '../../state/ui-store';
import { useViewChoices, type ViewChoices } from '../../state/view-choices';
import type { Moment } from './moment';
import { shownIndexOf } from './shown-index';
import { highlightedFigure } from './use-figure';

/** Holds a choice that the user makes inside a view. A lesson's next step clears it, and so does another `scope`. */
export function useChoice<Choice>(scope: unknown): readonly [Choice | undefined, (choice: Choice | undefined) => void] {
  const step = useScreen(({ guide }) => guide?.step);
  const [held, setHeld] = useState<{ step: number | undefined; scope: unknown; choice: Choice | undefined }>();
  const isCurrent = held !== undefined && held.step === step && held.scope === scope;
  if (held !== undefined && !isCurrent) setHeld(undefined);

  const choose = useCallback((choice: Choice | undefined) => setHeld({ step, scope, choice }), [step, scope]);
  return [isCurrent ? held.choice : undefined, choose];
}

/** Like `useChoice`, for a choice that the story follows. Closing the view clears it too. */
export function useNarratedChoice<View extends keyof ViewChoices>(view: View, scope?: unknown) {
  const step = useScreen(({ guide }) => guide?.step);
  const choose = useCallback((choice: ViewChoices[View]) => useViewChoices.setState({ [view]: choice }), [view]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the choice ends with its step and its scope
  useEffect(() => () => choose(undefined), [choose, step, scope]);
  return [useViewChoices((choices) => choices[view]), choose] as const;
}

/** Returns the beat that the caption describes. A lesson's diagram has none, because the lesson has its own captions. */
export function useCaptionBeat(): Beat | undefined {
  const followsBeat = useShows('current-beat');
  return useNarration((story) => (followsBeat ? story.caption : undefined));
}

/** Returns the key in the client's form, if the screen has that form and may name its key. */
export const shownFormKey = (ui: UiState, { shows, guide }: Screen): string | undefined =>
  shows.requests && shows['user-text'] && guide === undefined ? formOf(ui, ui.client).key : undefined;

/** Returns what every part of the screen is to draw. */
export function useSubject(): Subject {
  const followed = useNarration((story) => story.subject);
  const { key, request } = useGivenSubject(followed);
  const node = useUiStore((ui) => ui.selectedNode);
  return useMemo(() => ({ node, ...followed, key, request }), [node, followed, key, request]);
}

/** Playback decides the subject, except in a lesson's steps and before the narration has loaded. */
function useGivenSubject(followed: Subject | undefined): Pick<Subject, 'key' | 'request'> {
  const lesson = useScreen(({ guide }) => guide);
  const isOwn = lesson !== undefined || followed === undefined;
  const key = useUiStore((ui) => (isOwn ? ui.selectedKey : undefined));
  const selectedRequest = useUiStore((ui) => (isOwn ? ui.selectedRequest : undefined));
  const formKey = useUiStore((ui) =>
    isOwn && ui.stage === 'ring' ? shownFormKey(ui, useScreen.getState()) : undefined,
  );
  const caption = useNarration((story) => lesson && story.current);
  const lastNarrated = useNarration(
    ({ steps }) => caption && steps.findLast(({ request, index }) => request && index <= caption.index)?.request,
  );

  return useViewSelector(
    useShallow(({ view }: ShownView) => {
      if (lesson === undefined) return followed ?? subjectIn(view, { key, selectedRequest, formKey });

      const step = { isPlaying: lesson.phase === 'playing', needsKey: drawsVersions(currentScene(lesson)) };
      return subjectOfStep(view, { key, selectedRequest, caption, lastNarrated, ...step });
    }),
  );
}

const drawsVersions = (scene: Scene): boolean =>
  [scene.stage, scene.tab, scene.view, highlightedFigure(scene)].includes('versions');

/** Returns the input of a view's model. It is the same object until one of its parts changes. */
export function useMoment(shown: ShownView): Moment {
  const { trace, config: settings } = useLab();
  const nodes = useNodes();
  const selection = useSubject();
  const caption = useCaptionBeat();
  const index = useMemo(() => shownIndexOf(trace, shown), [trace, shown]);

  return useMemo(
    () => ({ trace, settings, view: shown.view, at: shown.at, index, nodes, selection, caption }),
    [trace, settings, shown, index, nodes, selection, caption],
  );
}
