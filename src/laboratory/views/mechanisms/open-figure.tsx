// One open figure, with the button that enlarges it to its full view.

import { Maximize2 } from 'lucide-react';
import { useContext, useEffect, useState } from 'react';
import { MECHANISM_NAMES, type Mechanism } from '#base/view-names.ts';
import { ErrorBoundary } from '../../components/error-boundary';
import { IconButton } from '../../components/icon-button';
import { useNarration } from '../../context/use-narration';
import { MainDiagram, OnSlide, useShows } from '../../screen/use-screen';
import { showTab, useUiStore } from '../../state/ui-store';
import { setRingEnlarged } from '../network/scene/large-ring';
import { MECHANISM_PARTS } from './mechanism-table';

export function OpenFigure({ mechanism }: { readonly mechanism: Mechanism }) {
  const { Figure } = MECHANISM_PARTS[mechanism];
  const name = MECHANISM_NAMES[mechanism];
  const isInLesson = useContext(MainDiagram);
  const isOnSlide = useContext(OnSlide);
  // Without tabs, there would be no way back from another view.
  const hasTabs = useShows('view-tabs') && !isInLesson;
  const canEnlarge = !isOnSlide && (mechanism === 'ring' || hasTabs);

  const [isPointedAt, setPointedAt] = useState(false);
  const [isFocused, setFocused] = useState(false);
  useHeldFigure(isPointedAt || isFocused);

  return (
    <div
      data-figure={mechanism}
      className="relative min-h-0 min-w-0 flex-1 basis-0"
      onPointerMove={() => setPointedAt(true)}
      onPointerLeave={() => setPointedAt(false)}
    >
      <div className="absolute inset-0 flex flex-col">
        <ErrorBoundary name={`The figure “${name}”`} resetKey={mechanism}>
          <Figure />
        </ErrorBoundary>
      </div>
      {canEnlarge && (
        <IconButton
          small
          data-enlarges=""
          icon={Maximize2}
          label={`Enlarge ${name}`}
          className="absolute top-2 right-2 pointer-coarse:top-0 pointer-coarse:right-0"
          onFocus={() => setFocused(true)}
          onBlur={() => setFocused(false)}
          onClick={() => (mechanism === 'ring' ? setRingEnlarged(true) : showTab(mechanism))}
        />
      )}
    </div>
  );
}

/** Keeps the captions from replacing a figure that the user is looking at. */
function useHeldFigure(isHeld: boolean): void {
  const figure = useNarration((story) => story.figure);
  useEffect(() => {
    if (!isHeld) return undefined;

    useUiStore.setState(({ heldFigures }) => ({ heldFigures: [...heldFigures, figure] }));
    return () => useUiStore.setState(({ heldFigures }) => ({ heldFigures: heldFigures.slice(1) }));
  }, [isHeld, figure]);
}
