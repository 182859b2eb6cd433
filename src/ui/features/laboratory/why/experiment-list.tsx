// The changes that were tried on a request's run, each with a button that plays the run that was tested.

import { type Experiment, type Group, priceLabelOf } from '../../../../analysis/remedies/findings';
import { labTime } from '../../../../base/ids';
import type { Run } from '../../../../lab/runs/run-file';
import { showError } from '../../../browser/toast';
import { Button } from '../../../components/button';
import { GlossaryText } from '../../../components/glossary-text';
import { playHistory } from '../../../playback/replay';
import { presentRerun } from '../../../playback/rerun-playback';
import { useShows } from '../../../session/use-screen';
import { closeRun, useRuns } from '../../../state/runs';
import { useUiStore } from '../../../state/ui-store';
import { hasOwnCommands } from '../saved-runs/autosave';
import { openSharedRun } from '../sharing/shared-view-state';
import { RuleText } from './rule-text';

/** Replaces the run that was watched last, unless the user has given it commands or is asking about it. */
async function watch(run: Run): Promise<void> {
  const { runs, shown } = useRuns.getState();
  const last = runs.find(({ id, origin }) => origin.answer !== undefined && id !== shown);
  if (last !== undefined && !hasOwnCommands(last)) closeRun(last.id);

  const fork = { run: shown, at: labTime(0) };
  const onShow = () => useUiStore.getState().choose({ question: undefined });
  if (!(await openSharedRun(run, { executor: 'in-process', fork, onShow }))) return;

  playHistory(run.shown?.at ?? labTime(0));
  presentRerun();
}

interface WatchButtonProps {
  readonly experiment: Experiment;
  readonly look: 'primary' | 'link';
}

export function WatchButton({ experiment: { change, run }, look }: WatchButtonProps) {
  if (!useShows('remedy-buttons') || run === undefined) return null;

  return (
    <Button
      look={look}
      data-controls=""
      aria-label={`Watch: ${change}`}
      className="min-h-6"
      onClick={() => void watch(run).catch(showError)}
    >
      Watch
    </Button>
  );
}

export function ExperimentList({ group: { title, lines } }: { readonly group: Group }) {
  return (
    <section className="mt-[0.6em]">
      <h3 className="font-semibold">{title}</h3>
      <ul className="divide-y divide-line border-t border-line wrap-break-word">
        {lines.map((changes) => (
          <ExperimentLine key={changes[0]?.change} changes={changes} />
        ))}
      </ul>
    </section>
  );
}

function ExperimentLine({ changes }: { readonly changes: readonly Experiment[] }) {
  const [first] = changes;
  if (first === undefined) return null;

  return (
    <li className="py-[0.15em]">
      <p className="flex flex-wrap gap-x-[1.5em]">
        {changes.map((experiment) => (
          <span key={experiment.change}>
            <GlossaryText text={experiment.change} skipTabStops /> <WatchButton experiment={experiment} look="link" />
          </span>
        ))}
      </p>
      <p className="text-[max(0.8125rem,0.85em)] text-ink-2">
        <RuleText rule={first} />{' '}
        <span className={`block ${first.isUsualPrice ? '' : 'text-bad'}`}>{priceLabelOf(first)}</span>
      </p>
    </li>
  );
}
