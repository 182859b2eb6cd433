// The hooks through which views ask whether a part shows or an action is allowed.

import { createContext, useContext } from 'react';
import { create } from 'zustand';
import { shallow } from 'zustand/shallow';
import { useGuidance } from '../guidance/guidance';
import { type Action, type DiagramPart, NO_PARTS, type PagePart } from '../guidance/parts';
import { type Screen, screenOf, showsInMainDiagram } from './screen';
import { readViewport, watchViewport } from './viewport';

const useViewport = create(readViewport);

const currentScreen = (): Screen => screenOf(useGuidance.getState(), useViewport.getState());

export const useScreen = create(currentScreen);

for (const input of [useGuidance, useViewport]) input.subscribe(() => useScreen.setState(currentScreen()));
watchViewport(() => {
  const viewport = readViewport();
  if (!shallow(viewport, useViewport.getState())) useViewport.setState(viewport);
});

/** True inside a lesson's main diagram, which is drawn larger. A second view beside it appears as in the laboratory. */
export const MainDiagram = createContext(false);

/** True while a diagram is drawn for a slide, which is a still picture with only its caption's messages. */
export const OnSlide = createContext(false);

export function useShows(part: PagePart): boolean {
  const isMainDiagram = useContext(MainDiagram);
  return useScreen((screen) => (isMainDiagram ? showsInMainDiagram(screen, part) : screen.shows[part]));
}

/** Returns the parts that the lesson step hides in the enclosing view. */
export function useHiddenParts(): readonly DiagramPart[] {
  const isMainDiagram = useContext(MainDiagram);
  return useScreen(({ hidden }) => (isMainDiagram ? hidden : NO_PARTS));
}

export const useAllows = (action: Action): boolean =>
  useScreen(({ actions }) => actions === 'all' || actions.includes(action));
