// What a view needs to share its subject with the page: the user's choices inside it, and the caption.
import { useCallback, useEffect, useMemo, useState } from 'react';
import type { Beat } from '#simulator/trace/story/beat.ts';
import { useLab } from '../../context/lab-context';
import { useNodes } from '../../context/nodes';
import { useNarration } from '../../context/use-narration';
import type { Subject } from '../../playback/playback';
import type { ShownView } from '../../playback/view-source';
import { useScreen, useShows } from '../../screen/use-screen';
import { useUiStore } from '../../state/ui-store';
import type { ViewChoices } from '../../state/view-choices';
import type { Moment } from './moment';
import { shownIndexOf } from './shown-index';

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
  const choose = useCallback((choice: ViewChoices[View]) => useUiStore.getState().choose({ [view]: choice }), [view]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the choice ends with its step and its scope
  useEffect(() => () => useUiStore.setState({ [view]: undefined }), [view, step, scope]);
  return [useUiStore((ui): ViewChoices[View] => ui[view]), choose] as const;
}

/** Returns the beat that the caption describes. A lesson's diagram has none, because the lesson has its own captions. */
export function useCaptionBeat(): Beat | undefined {
  const followsBeat = useShows('current-beat');
  return useNarration((story) => (followsBeat ? story.caption : undefined));
}

/** Returns what every part of the screen is to draw. */
export const useSubject = (): Subject => useNarration((story) => story.subject);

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
