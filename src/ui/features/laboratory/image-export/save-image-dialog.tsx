// Dialog for saving any visible diagram as an image.
import { useState } from 'react';
import { STAGE_NAMES, STAGES } from '../../../../base/view-names';
import { DialogFrame } from '../../../components/dialog-frame';
import { useView } from '../../../context/lab-context';
import { clockText } from '../../../format/numbers';
import { useUiStore } from '../../../state/ui-store';
import { SaveImageButtons } from './save-image-buttons';

const DIAGRAMS: readonly { readonly diagram: string; readonly name: string; readonly elsewhere: string }[] = [
  ...STAGES.map((stage) => ({ diagram: stage, name: STAGE_NAMES[stage], elsewhere: 'Open this view first.' })),
  { diagram: 'timeline', name: 'Timeline', elsewhere: 'Open the timeline first.' },
];

const isOnPage = (diagram: string): boolean => document.querySelector(`[data-diagram="${diagram}"]`) !== null;

export function SaveImageDialog({ onClose }: { readonly onClose: () => void }) {
  const { at } = useView();
  const key = useUiStore((ui) => ui.selectedKey);
  const [visible] = useState(() => new Set(DIAGRAMS.map(({ diagram }) => diagram).filter(isOnPage)));
  const moment = clockText(at);
  return (
    <DialogFrame
      title="Save a diagram"
      description="Saves the diagram as currently shown. SVG files keep text and lines editable."
      onClose={onClose}
    >
      <ul>
        {DIAGRAMS.map(({ diagram, name, elsewhere }) => (
          <li key={diagram} className="flex min-h-11 items-center gap-2 border-t border-line py-1.5 first:border-t-0">
            <span className="mr-auto">
              {name}
              {!visible.has(diagram) && <span className="block text-xs text-ink-2">{elsewhere}</span>}
            </span>
            {visible.has(diagram) && (
              <SaveImageButtons
                diagram={diagram}
                name={`${name.toLowerCase()}${diagram === 'versions' && key !== undefined ? ` of ${key}` : ''} at ${moment}`}
              />
            )}
          </li>
        ))}
      </ul>
    </DialogFrame>
  );
}
