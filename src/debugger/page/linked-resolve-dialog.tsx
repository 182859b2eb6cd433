// The laboratory's Resolve dialog, with a button that opens its siblings in the debugger and the result that comes back.

import { reportUnlessCancelled, withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { type MergeTool, ResolveDialog } from '#laboratory/resolve/resolve-dialog.tsx';
import { debuggedResult, forgetDebuggedResult } from './cluster-conflict';

const DEBUGGER_TOOL: MergeTool = {
  label: 'Debug this conflict',

  open({ lab, key, ids, values, ancestry }) {
    withChunkRetry(() => import('./open-siblings')).then(
      ({ debugConflict, conflictFromRead }) => debugConflict(lab, key, conflictFromRead(values, ancestry), ids),
      reportUnlessCancelled,
    );
  },

  resultFor: ({ lab, key, ids, values }) => debuggedResult(lab, key, ids, values),
  forgetResult: forgetDebuggedResult,
};

export function LinkedResolveDialog({ onClose }: { readonly onClose: () => void }) {
  return <ResolveDialog tool={DEBUGGER_TOOL} onClose={onClose} />;
}
