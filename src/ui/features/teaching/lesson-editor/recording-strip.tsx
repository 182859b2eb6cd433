// The strip above a copy of the draft lesson's cluster, in which the teacher records more actions.

import { X } from 'lucide-react';
import { create } from 'zustand';
import { Button } from '../../../components/button';
import { IconButton } from '../../../components/icon-button';
import { closeRun, useRuns } from '../../../state/runs';
import { openDialog } from '../../../state/ui-store';

/** The id of that copy's run. */
export const useRecordingRun = create<string | undefined>()(() => undefined);

export const RecordingStrip = ({ className }: { readonly className: string }) => (
  <section aria-label="Recording" className={className}>
    <p className="min-w-0 flex-1">This is your lesson’s cluster after its last step. Each action adds a step.</p>
    <Button look="primary" onClick={() => openDialog('make-lesson')}>
      Back to the editor
    </Button>
    <IconButton icon={X} label="Close this run" onClick={() => closeRun(useRuns.getState().shown)} />
  </section>
);
