// The strip above a copy of the draft lesson's cluster, in which the teacher records more actions.

import { X } from 'lucide-react';
import { lazyComponent } from '../../../browser/lazy-component';
import { Button } from '../../../components/button';
import { IconButton } from '../../../components/icon-button';
import { useRuns } from '../../../state/runs';
import { openDialog } from '../../../state/ui-store';
import { closeSafely } from '../../laboratory/saved-runs/close-and-reopen';

const LastAction = lazyComponent(async () => (await import('./last-action')).LastAction);

export const RecordingStrip = ({ className }: { readonly className: string }) => (
  <section aria-label="Recording" className={className}>
    <p role="status" className="line-clamp-3 min-w-0 flex-1 wrap-anywhere sm:line-clamp-1">
      Each action adds a step to your lesson. <LastAction />
    </p>
    <Button look="primary" onClick={() => openDialog('make-lesson')}>
      Back to the editor
    </Button>
    <IconButton icon={X} label="Close this run" onClick={() => void closeSafely(useRuns.getState().shown)} />
  </section>
);
