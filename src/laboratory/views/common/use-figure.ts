// Which figure the Overview has open: the one that the user keeps, or else that of the lesson's step or of the caption.
import type { Mechanism } from '#base/view-names.ts';
import { useLab } from '../../context/lab-context';
import { useNarration } from '../../context/use-narration';
import { useScreen } from '../../screen/use-screen';

/** Returns the figure that is open unless the user keeps another. A lesson's step may have none. */
export function useFollowedFigure(): Mechanism | undefined {
  const hasSlots = useLab().config.placement === 'modulo';
  const figure = useNarration((story) => story.figure);

  return useScreen(({ guide, hidden, stages, shows }) => {
    // An exercise leaves out the views that it does not need, and a live class can hide what students typed.
    if (guide === undefined) return stages.includes(figure) && shows['user-text'] ? figure : 'ring';

    const hidesRing = hidden.includes('ranges') || (hasSlots && hidden.includes('slots'));
    return figure === 'ring' && hidesRing ? undefined : figure;
  });
}
