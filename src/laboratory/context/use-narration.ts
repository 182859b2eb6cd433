// Gives components the captions, and the subject of the screen.
import { createContext, useContext, useSyncExternalStore } from 'react';
import { shallow } from 'zustand/shallow';
import { getOrInsert } from '#base/collections.ts';
import { type Narrated, narrated } from '../playback/narrated';
import type { Choices, Subject } from '../playback/playback';
import { playbackOf } from '../playback/store';
import type { ViewSource } from '../playback/view-source';
import { useScreen } from '../screen/use-screen';
import { useUiStore } from '../state/ui-store';
import { useWhatIf } from '../state/what-if';
import { useViewSource } from './lab-context';

/** A slide's picture has its own subject, whatever the user has chosen on the page. */
export const SlideSubject = createContext<Subject | undefined>(undefined);

export function currentChoices(step = useScreen.getState().guide?.choice): Choices {
  const ui = useUiStore.getState();
  const { shows } = useScreen.getState();
  const { mode } = useWhatIf.getState();
  // A key that nobody has chosen is only the form's offer. A step without a key draws none, if its picture can do without.
  const isOffered = step === undefined ? shows.requests && shows['user-text'] : step.needsKey;

  return {
    key: ui.keyCause !== 'default' || isOffered ? ui.selectedKey || undefined : undefined,
    node: ui.selectedNode,
    request: ui.selectedRequest,
    stage: ui.stage,
    keptFigure: ui.keptFigure,
    heldFigure: ui.heldFigures[0],
    kept: mode.is === 'other' && ui.viewPosition === 'live' ? mode.kept : undefined,
    isSharing: ui.dialog === 'share',
    isExplaining: (ui.question ?? ui.explained ?? ui.watched) !== undefined,
    step,
  };
}

/** Computes `narrated` once for all the components of a lab, and again only when an input has changed. */
function narrationOf(source: ViewSource) {
  const { store } = playbackOf(source.narratedLab);
  let last: { readonly inputs: readonly unknown[]; readonly value: Narrated } | undefined;

  const read = (): Narrated => {
    const playback = store.getState();
    const { story, caption, steppedTo, choice, page } = playback;
    const inputs = [
      ...[story?.beats, story?.steps, story?.outline, story?.following === undefined],
      ...[page.position, caption, steppedTo, source.snapshot()],
      ...[choice, useUiStore.getState(), useScreen.getState()],
    ];
    if (last?.inputs.every((input, i) => input === inputs[i])) return last.value;

    const previous = last?.value.subject;
    const value = narrated(playback, currentChoices(), source.snapshot().view, previous);
    last = { inputs, value: previous && shallow(previous, value.subject) ? { ...value, subject: previous } : value };
    return last.value;
  };

  const subscribe = (listener: () => void) => {
    const stops = [
      // Under traffic, playback takes note of events far more often than it reads the story.
      store.subscribe(
        (now, before) => (now.story !== before.story || now.steppedTo !== before.steppedTo) && listener(),
      ),
      ...[source, useUiStore, useScreen].map((each) => each.subscribe(listener)),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  };
  return { read, subscribe };
}

const narrations = new WeakMap<ViewSource, ReturnType<typeof narrationOf>>();

/** Re-renders only when the identity of the selected value changes. */
export function useNarration<T>(select: (narration: Narrated) => T): T {
  const source = useViewSource();
  const { read, subscribe } = getOrInsert(narrations, source, () => narrationOf(source));
  const subject = useContext(SlideSubject);

  return useSyncExternalStore(subscribe, () => {
    const value = read();
    return select(subject ? { ...value, subject, caption: value.current, aside: undefined } : value);
  });
}
