// Stays on a student's page for as long as some work could not be saved.
import { useFailedSaves } from '#laboratory/state/work-document.ts';

export function SaveFailure({ advice = 'Save a submission' }: { readonly advice?: string }) {
  const hasFailed = useFailedSaves((failed) => failed.length > 0);

  return (
    hasFailed && (
      <p className="basis-full font-medium text-bad">
        Your latest work is not saved in this browser, because its storage is full or blocked. {advice} before you close
        this tab.
      </p>
    )
  );
}
