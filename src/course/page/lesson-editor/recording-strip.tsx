// The strip above a copy of the draft lesson's cluster, in which the teacher records more actions.

import { X } from 'lucide-react';
import { lazyComponent } from '#laboratory/browser/lazy-component.ts';
import { Button } from '#laboratory/components/button.tsx';
import { IconButton } from '#laboratory/components/icon-button.tsx';
import { closeSafely } from '#laboratory/saved-runs/close-and-reopen.ts';
import { useRuns } from '#laboratory/state/runs.ts';
import { openDialog } from '#laboratory/state/ui-store.ts';
import { LESSON_EDITOR } from '../state/routes';

const LastAction = lazyComponent(async () => (await import('./last-action')).LastAction);

export const RecordingStrip = ({ className }: { readonly className: string }) => (
  <section aria-label="Recording" className={className}>
    <p role="status" className="line-clamp-3 min-w-0 flex-1 wrap-anywhere sm:line-clamp-1">
      Each action adds a step to your lesson. <LastAction />
    </p>
    <Button look="primary" onClick={() => openDialog(LESSON_EDITOR)}>
      Back to the editor
    </Button>
    <IconButton icon={X} label="Close this run" onClick={() => void closeSafely(useRuns.getState().shown)} />
  </section>
);
