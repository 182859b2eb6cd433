// The heading of an embedded run, or of a branch that the visitor has opened from the embed's content.

import { Button } from '#laboratory/components/button.tsx';
import { type EmbeddedContent, useActivities } from '#laboratory/context/products.ts';
import { SettingsChip } from '#laboratory/settings/settings-chip.tsx';
import { closeRun, type OpenRun, type Runs, showRun, useRuns } from '#laboratory/state/runs.ts';

/** Returns the id of the run that the embed was made to show. */
const embeddedRunId = ({ run }: EmbeddedContent, { runs }: Runs): string | undefined => run ?? runs[0]?.id;

/** Shows the embed's content again, and closes the runs that were opened from it. */
function returnToEmbeddedRun(content: EmbeddedContent): void {
  const run = embeddedRunId(content, useRuns.getState()) ?? '';
  if (content.show === undefined) showRun(run);
  else content.show();

  const kept = [run, ...(content.beside ?? [])];
  for (const { id } of useRuns.getState().runs) if (!kept.includes(id)) closeRun(id);
}

/** The embed's own run leaves the frame to the picture, until the side column is opened. */
export function RunCaption({ run, hasPanel }: { readonly run: OpenRun; readonly hasPanel: boolean }) {
  const activities = useActivities();
  const isContent = useRuns((runs) => embeddedRunId(activities.embeddedContent(), runs)) === run.id;
  const name = activities.useName() ?? 'run';
  if (isContent && run.isSame && !hasPanel) return null;

  return (
    <section aria-label="Run" className="flex flex-wrap items-center gap-x-3 gap-y-1 border-b border-line px-3 py-0.5">
      <h2 className="min-w-0 flex-1 basis-40 truncate text-[0.9375rem] font-semibold" title={run.name}>
        {run.name}
      </h2>
      <SettingsChip />
      {!isContent && (
        <Button look="primary" onClick={() => returnToEmbeddedRun(activities.embeddedContent())}>
          Back to the {name}
        </Button>
      )}
      {!run.isSame && <p className="basis-full">{run.mismatch ?? 'This branch diverged from the original run.'}</p>}
    </section>
  );
}
