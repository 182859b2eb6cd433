// Which figure the Overview has open: the one that the user keeps, or else that of the lesson's step or of the caption.
import type { Mechanism } from '../../../base/view-names';
import { DIAGRAM_PARTS, type DiagramPart } from '../../../course/parts';
import { useLab } from '../../context/lab-context';
import { useNarration } from '../../context/use-narration';
import { currentScene } from '../../session/active-lesson';
import { useScreen } from '../../session/use-screen';
import type { Scene } from '../../state/lesson-scene';

/** A step that highlights one of these parts opens its figure. Hiding the first part hides the figure. */
const FIGURE_PARTS: readonly (readonly [Mechanism, readonly DiagramPart[]])[] = [
  ['versions', ['graph', 'version', 'sibling']],
  ['gossip', ['gossip', 'matrix', ...DIAGRAM_PARTS.gossipStates]],
  ['merkle', ['tree', 'root', 'differing']],
  ['ring', ['ranges', 'preference-list']],
];

/** Returns the figure that the step is about. Its picture must make room for that. */
export const highlightedFigure = ({ highlight, hide = [] }: Scene): Mechanism | undefined =>
  FIGURE_PARTS.find(
    ([, parts]) => parts.some((part) => highlight.includes(part)) && !hide.some((part) => part === parts[0]),
  )?.[0];

/** Returns the figure that is open unless the user keeps another. A lesson's step may have none. */
export function useFollowedFigure(): Mechanism | undefined {
  const hasSlots = useLab().config.placement === 'modulo';
  const figure = useNarration((story) => story.figure);

  return useScreen(({ guide, hidden, stages, shows }) => {
    // An exercise leaves out the views that it does not need, and a live class can hide what students typed.
    if (guide === undefined) return stages.includes(figure) && shows['user-text'] ? figure : 'ring';

    const chosen = highlightedFigure(currentScene(guide)) ?? 'ring';
    const hidesRing = hidden.includes('ranges') || (hasSlots && hidden.includes('slots'));
    return chosen === 'ring' && hidesRing ? undefined : chosen;
  });
}
