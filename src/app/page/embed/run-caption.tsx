// The heading of an embedded run, or of a branch that the visitor has opened from the embed's content.

import { activeExercise, activeLesson, returnToLesson } from '#course/page/session/commands.ts';
import { useSession } from '#course/page/session/store.ts';
import { Button } from '#laboratory/components/button.tsx';
import { SettingsChip } from '#laboratory/settings/settings-chip.tsx';
import { closeRun, type OpenRun, type Runs, showRun, useRuns } from '#laboratory/state/runs.ts';

/** Returns the id of the run that the embed was made to show. An exercise gets a new run on each restart. */
const embeddedRunId = ({ runs }: Runs): string | undefined => activeExercise()?.run ?? runs[0]?.id;

/** Shows the embed's lesson, exercise or run again, and closes the runs that were opened from it. */
function returnToEmbeddedRun(): void {
  const lesson = activeLesson();
  const kept = [embeddedRunId(useRuns.getState()) ?? '', ...(lesson?.beside ?? [])];
  if (lesson === undefined) showRun(kept[0] ?? '');
  else returnToLesson();
  for (const { id } of useRuns.getState().runs) if (!kept.includes(id)) closeRun(id);
}

/** The embed's own run leaves the frame to the picture, until the side column is opened. */
export function RunCaption({ run, hasPanel }: { readonly run: OpenRun; readonly hasPanel: boolean }) {
  const isContent = useRuns(embeddedRunId) === run.id;
  const activity = useSession((session) => session.activity.is);
  if (isContent && run.isSame && !hasPanel) return null;

  return (
    <section aria-label="Run" className="flex flex-wrap items-center gap-x-3 gap-y-1 border-b border-line px-3 py-0.5">
      <h2 className="min-w-0 flex-1 basis-40 truncate text-[0.9375rem] font-semibold" title={run.name}>
        {run.name}
      </h2>
      <SettingsChip />
      {!isContent && (
        <Button look="primary" onClick={returnToEmbeddedRun}>
          Back to the {activity === 'laboratory' ? 'run' : activity}
        </Button>
      )}
      {!run.isSame && <p className="basis-full">{run.mismatch ?? 'This branch diverged from the original run.'}</p>}
    </section>
  );
}
