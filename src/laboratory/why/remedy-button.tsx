// The button of a remedy. A setting opens in What if, where that is available. Any other remedy plays its experiment.

import type { FindingsText } from '#simulator/analysis/remedies/findings.ts';
import { changesOfRemedy } from '#simulator/analysis/what-if/remedy-changes.ts';
import { withChunkRetry } from '../browser/chunk-retry';
import { showError } from '../browser/toast';
import { Button } from '../components/button';
import { useLab } from '../context/lab-context';
import { useShows } from '../screen/use-screen';
import { endingOfLab } from '../state/what-if';
import { WatchButton } from './watch-button';

export function RemedyButton({ findings: { design, experiment } }: { readonly findings: FindingsText }) {
  const lab = useLab();
  const changes = design && changesOfRemedy(lab.config, design, experiment?.run?.settings);
  if (!useShows('what-if') || changes === undefined) return experiment ? <WatchButton experiment={experiment} /> : null;

  // In the other ending, the remedy adds to the changes that led there.
  const tryRemedy = () =>
    withChunkRetry(() => import('../what-if'))
      .then(({ tryChanges }) => tryChanges({ ...endingOfLab(lab)?.plan.asked, ...changes }))
      .catch(showError);

  return (
    <Button look="primary" data-controls="" className="min-h-6" onClick={() => void tryRemedy()}>
      Try in What if
    </Button>
  );
}
