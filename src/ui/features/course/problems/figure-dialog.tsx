// Saves a problem's figure as an image, for slides and exams.
import type { Figure } from '../../../../course/problems/problem';
import { DialogFrame } from '../../../components/dialog-frame';
import { SaveImageButtons } from '../../laboratory/image-export/save-image-buttons';
import { StaticFigure } from './problem-figure';

interface FigureDialogProps {
  readonly figure: Figure;
  readonly name: string;
  readonly onClose: () => void;
}

export function FigureDialog({ figure, name, onClose }: FigureDialogProps) {
  return (
    <DialogFrame
      wide
      readOnly
      title="Save the figure"
      onClose={onClose}
      footer={<SaveImageButtons diagram="figure" name={name} />}
    >
      <div data-diagram="figure" className={`mx-auto ${figure.kind === 'ring' ? 'max-w-lg' : ''}`}>
        <StaticFigure figure={figure} />
      </div>
    </DialogFrame>
  );
}
