// Shows what was checked. The palette opens it, because the indicator is hidden while it has nothing to report.
import { DialogFrame } from '../../../components/dialog-frame';
import { GuaranteeList } from './guarantee-list';

export const GuaranteesDialog = ({ onClose }: { readonly onClose: () => void }) => (
  <DialogFrame
    title="Guarantees in detail"
    description="What these settings guarantee, checked against this run. Click a guarantee to read what it means."
    onClose={onClose}
  >
    <GuaranteeList onGo={onClose} />
  </DialogFrame>
);
