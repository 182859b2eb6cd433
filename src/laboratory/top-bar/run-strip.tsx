// Strip below the top bar that identifies the displayed run and shows replay progress.

import { GitBranch, X } from 'lucide-react';
import { navigate } from '../browser/address';
import { Button } from '../components/button';
import { IconButton } from '../components/icon-button';
import { useActions } from '../context/lab-context';
import { useProductList } from '../context/products';
import { clockText } from '../format/numbers';
import { useReplay, useTakeOverTitle } from '../playback/rerun-playback';
import { closeSafely } from '../saved-runs/close-and-reopen';
import { useShows } from '../screen/use-screen';
import { backRouteOf, isDesignRoute, isRunRoute, LAST_COMPARISON_ROUTE } from '../state/routes';
import {
  changeRun,
  type Fork,
  hasUsedOwnCluster,
  MAIN_RUN,
  type OpenRun,
  type Origin,
  originRun,
  shownRun,
  showRun,
  unsavedReason,
  useRuns,
} from '../state/runs';
import { setKey } from '../state/selected-key';
import { useUiStore } from '../state/ui-store';
import { ReplayProgress } from './replay-progress';

export const STRIP_CLASS =
  'flex items-center gap-x-3 border-b border-line bg-raised px-4 py-1.5 small:gap-x-2 small:px-3 low:py-0.5 low:*:min-h-0!';

/** CSS classes that, on phones, move a button to a second line below the run's name. */
const SECOND_LINE = 'max-sm:order-1 max-sm:grow';

/** Each choice in an exercise opens a run. A strip above the card would move the choices under the pointer. */
const OVER_TOP_BAR = 'fixed inset-x-0 top-0 z-30 min-h-12';

/** `hidesName` is set if another strip says what the displayed run is. */
export function RunStrip({ hidesName = false }: { readonly hidesName?: boolean }) {
  const shown = useRuns(shownRun);
  const isOpening = useShows('replay-progress');
  const hasCard = useShows('course-card');
  const hasTitle = useShows('run-title');
  return (
    <>
      {shown !== undefined && hasTitle && !hidesName && <ShownRunStrip run={shown} />}
      {isOpening && (
        <section aria-label="Opening a run" className={`${STRIP_CLASS} ${hasCard ? OVER_TOP_BAR : ''}`}>
          <ReplayProgress />
        </section>
      )}
    </>
  );
}

function ShownRunStrip({ run }: { readonly run: OpenRun }) {
  const { playFromStart, backToNow, takeOver } = useActions();
  const takeOverTitle = useTakeOverTitle();
  const replay = useReplay();
  const { id, name, fork, isSame, skippedCommands } = run;
  const whyUnsaved = useRuns((state) => unsavedReason(run, state));
  const isSaved = run.record !== undefined && whyUnsaved === undefined;
  const hasOwnCluster = useRuns(hasUsedOwnCluster);
  const conclusionLinks = useProductList('conclusionLinks');

  return (
    <section aria-label="Run" className={`${STRIP_CLASS} flex-wrap gap-y-1`}>
      <GitBranch aria-hidden size="1rem" className="shrink-0 text-ink-2 max-sm:hidden" />
      <input
        aria-label="Name of this run"
        title="Rename"
        value={name}
        maxLength={200}
        onChange={(event) => changeRun(id, { name: event.target.value, isRecordKept: true })}
        onBlur={() => name.trim() === '' && changeRun(id, { name: id })}
        className="field-sizing-content max-w-72 min-w-16 truncate low:max-w-[24vw] max-sm:max-w-none max-sm:flex-1 max-sm:basis-1/2 rounded-sm border border-transparent bg-transparent px-1 font-semibold hover:border-line focus:border-accent"
      />
      {run.lab.executor === 'in-process' && (
        <span
          title="This run’s nodes share one thread and have their disks in memory. The results are the same as in Web Workers."
          className="shrink-0 rounded-sm border border-line px-1.5 text-xs text-ink-2"
        >
          Simulation
        </span>
      )}
      <p className="min-w-0 flex-1 text-ink-2 max-lg:truncate max-sm:hidden low:truncate">
        {runOriginText(fork)} {isSaved ? 'Saved automatically.' : hasOwnCluster && 'Your own cluster is not affected.'}
      </p>
      {replay === 'rerun' && (
        <Button className={SECOND_LINE} onClick={backToNow}>
          Skip to the end
        </Button>
      )}
      {(replay === 'recording' || replay === 'summary') && (
        <Button title={takeOverTitle} className={SECOND_LINE} onClick={() => void takeOver()}>
          Take over
        </Button>
      )}
      {(replay === undefined || replay === 'summary') && (
        <Button
          title="Replay the run slowly enough to follow each message"
          className={SECOND_LINE}
          onClick={() => void playFromStart()}
        >
          Play from the beginning
        </Button>
      )}
      <BackButton run={run} />
      <IconButton icon={X} label="Close this run" onClick={() => void closeSafely(id)} />
      {run.mergeConclusion !== undefined && (
        <p className="basis-full wrap-anywhere">
          {run.mergeConclusion}{' '}
          {conclusionLinks.map(({ label, hash }) => (
            <a key={hash} href={hash} className="font-medium whitespace-nowrap text-accent underline">
              {label}
            </a>
          ))}
        </p>
      )}
      {whyUnsaved !== undefined && <p className="basis-full text-bad">Not saved. {whyUnsaved}</p>}
      {!isSame && (
        <p className="basis-full">
          {fork === undefined
            ? run.mismatch
            : 'This branch diverged from the original run, which was affected by a browser storage error.'}
        </p>
      )}
      {skippedCommands.map((description) => (
        <p key={description} className="basis-full">
          Command skipped in this run: {description}.
        </p>
      ))}
    </section>
  );
}

/** The one way back, to the page, the answer or the run from which this run was opened. */
function BackButton({ run }: { readonly run: OpenRun }) {
  const { answer } = run.origin;
  const page = run.origin.page ?? designPageOf(run.route);
  const from = useRuns((runs) => originRun(runs, run));
  const isNewcomer = !useRuns(hasUsedOwnCluster) && isRunRoute(run.route);
  if (run.mergeConclusion !== undefined || from?.activity === 'lesson') return null; // they have their own
  if (isNewcomer && run.source.shown?.fromStart) return null; // Take over is how they try it

  const goBack = (): void => {
    if (page === undefined) showRun(from?.id ?? MAIN_RUN);
    else navigate(page.hash);
    if (page !== undefined || answer === undefined) return;

    const { selectedKey, ...place } = answer;
    setKey(selectedKey);
    useUiStore.setState({ ...place, phoneTab: 'ring' });
  };
  const place = page?.name ?? (answer && 'the answer');
  const target = place ?? (from && `“${from.name}”`) ?? (isNewcomer ? undefined : 'my cluster');
  return (
    <Button look={place === undefined ? 'plain' : 'primary'} className={SECOND_LINE} onClick={goBack}>
      <span className="max-w-64 truncate">{target === undefined ? 'Try it yourself' : `Back to ${target}`}</span>
    </Button>
  );
}

function designPageOf(route: string): Origin['page'] {
  if (!isDesignRoute(route)) return undefined;
  const task = backRouteOf(route);
  return task === undefined
    ? { hash: LAST_COMPARISON_ROUTE, name: 'the comparison' }
    : { hash: task, name: 'the task' };
}

function runOriginText(fork: Fork | undefined): string {
  if (fork === undefined) return 'Replayed from the beginning.';
  return fork.at === 0 ? 'The same commands, rerun from the beginning.' : `A branch at ${clockText(fork.at)}.`;
}
