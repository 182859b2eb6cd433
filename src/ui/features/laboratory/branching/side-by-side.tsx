// Shows two or three runs side by side, with a shared playhead and links to where they diverge.

import { useShallow } from 'zustand/react/shallow';
import { describeEvent } from '../../../../trace/text/describe-event';
import { Button } from '../../../components/button';
import { LabProvider, useLab, useView } from '../../../context/lab-context';
import { clockText } from '../../../format/numbers';
import { summarizeSettings } from '../../../format/settings-summary';
import { shownLessonOf } from '../../../session/session';
import { useSession } from '../../../session/store';
import { firstDifferingResponseAt, firstTraceDifference } from '../../../state/run-differences';
import { comparedRunIds, labOf, runName, showRun, useRuns } from '../../../state/runs';
import { useUiStore } from '../../../state/ui-store';
import { RingDiagram } from '../../../views/ring/ring-diagram';
import { TimelineDiagram } from '../../../views/timeline/timeline-diagram';
import { HistoryBanner } from '../playback/history-banner';
import { StoryList } from '../story/story-list';

export function SideBySide() {
  const leader = useLab();
  const ids = useRuns(useShallow(comparedRunIds));
  const [first = ''] = ids;
  const isLesson = useSession(shownLessonOf) !== undefined; // lessons hide the timeline in short windows
  return (
    <div className="flex min-h-0 min-w-0 flex-1 flex-col bg-stage">
      <HistoryBanner />
      <div className="grid min-h-0 flex-1 auto-cols-[minmax(18rem,1fr)] grid-flow-col overflow-x-auto">
        {ids.map((id) => {
          const lab = labOf(id);
          if (lab === undefined) return null;
          const column = <RunColumn key={id} id={id} first={first} />;
          return lab === leader ? (
            column
          ) : (
            <LabProvider key={id} lab={lab} leader={leader}>
              {column}
            </LabProvider>
          );
        })}
      </div>
      <div
        className={`h-52 shrink-0 border-t border-line ${isLesson ? '[@media(max-height:1000px)]:hidden [[data-presents]_&]:hidden' : ''}`}
      >
        <TimelineDiagram />
      </div>
    </div>
  );
}

interface RunColumnProps {
  readonly id: string;
  /** The run that the others are compared with. */
  readonly first: string;
}

function RunColumn({ id, first }: RunColumnProps) {
  const { config } = useLab();
  const name = useRuns((runs) => runName(runs, id));
  const isShown = useRuns(({ shown }) => shown === id);
  const { quorum, mode } = summarizeSettings(config);
  return (
    <section aria-label={name} className="flex min-h-0 min-w-0 flex-col border-r border-line last:border-r-transparent">
      <header className={`border-b-2 bg-panel px-4 pt-2 pb-1.5 ${isShown ? 'border-accent' : 'border-line'}`}>
        <h2 className="truncate font-semibold">
          <button type="button" aria-pressed={isShown} title="Send actions to this run" onClick={() => showRun(id)}>
            {name}
          </button>
        </h2>
        <p className="text-ink-2">
          {quorum} · {mode} · {config.conflicts}
        </p>
        <DivergenceLinks id={id} first={first} />
      </header>
      <div className="min-h-0 flex-3">
        <RingDiagram />
      </div>
      <div className="flex min-h-0 flex-1 flex-col border-t border-line bg-bg">
        <StoryList requestsOnly />
      </div>
    </section>
  );
}

/** Links to the first event and the first response that differ from the baseline run. */
function DivergenceLinks({ id, first }: RunColumnProps) {
  useView(); // re-render as the traces grow
  const goTo = useUiStore((ui) => ui.goTo);
  const name = useRuns((runs) => runName(runs, first));
  if (id === first) return <p className="text-ink-2">Baseline: the other runs are compared with this one.</p>;
  const difference = firstTraceDifference(first, id);
  if (difference === undefined) return <p className="text-ink-2">Identical to {name} so far.</p>;
  const { at, one, other } = difference;
  const answeredAt = firstDifferingResponseAt(first, id);
  return (
    <p className="flex gap-x-3 text-ink-2">
      <Button
        look="link"
        title={`This run: ${describeEvent(other)}. Baseline: ${describeEvent(one)}.`}
        onClick={() => goTo({ at })}
      >
        First difference
      </Button>
      {answeredAt === undefined ? (
        'same responses'
      ) : (
        <Button look="link" title={clockText(answeredAt)} onClick={() => goTo({ at: answeredAt })}>
          First different response
        </Button>
      )}
    </p>
  );
}
