// Shows whether an exercise's goal was met, why, and a link to the relevant point in the run.

import type { ReactNode } from 'react';
import { moveTo } from '#laboratory/actions/key-moves.ts';
import { Announced } from '#laboratory/announcer/announced.tsx';
import { showError } from '#laboratory/browser/toast.ts';
import { Button } from '#laboratory/components/button.tsx';
import { useLab } from '#laboratory/context/lab-context.tsx';
import { useScreen } from '#laboratory/screen/use-screen.ts';
import { openRun } from '#laboratory/state/open-run.ts';
import { selectRequest } from '#laboratory/state/select-request.ts';
import type { GoalResult } from '../../exercises/exercise';
import { buildAttemptRun, runIncluding, type StudentWork } from '../../grading/attempt';
import { GRADED_SEEDS, isPassed, type Miss } from '../../grading/grading';
import type { Check } from '../session/open-exercise';
import { retryCheck } from './check-work';

/** Longer feedback shows only its first sentence until it is unfolded. Advice after a mistake is never folded. */
const MAX_UNFOLDED_CHARACTERS = { phone: 120, tablet: 260, desk: 260 };

const BOX =
  'shrink-0 rounded-lg border px-3 py-1.5 leading-snug wrap-anywhere small:min-h-[calc(2lh+0.625rem)] small:px-2 small:py-1';

const NEUTRAL = 'border-line text-ink-2';
const MISSED = 'border-warn bg-warn-soft';

/** Only a verdict is announced: once, when the request is over, and no “Not yet” while hints are being handed off. */
export function CheckOutcome({ check }: { readonly check: Check | undefined }) {
  const isSolved = check?.is === 'graded' && isPassed(check.grade);
  const isOpen = check === undefined || check.is === 'untouched' || check.is === 'waiting';
  const metLook = isSolved || check?.is === 'grading' ? 'border-ok' : MISSED;

  return (
    <div data-solved={isSolved} data-check={check?.is} className={`${BOX} ${isOpen ? NEUTRAL : metLook}`}>
      {check?.is === 'untouched' && <GoalFeedback finding={check.finding} />}
      {check?.is === 'waiting' && (
        <p>
          <strong className="font-semibold">Waiting.</strong> {check.reason}
        </p>
      )}
      {check?.is === 'grading' && (
        <p>
          <strong className="font-semibold text-ok">Goal met.</strong> Replaying your commands with other message
          delays, to rule out luck.
          <progress aria-hidden max={GRADED_SEEDS} value={check.tried} className="mt-1 block h-1.5 w-full" />
        </p>
      )}
      <Announced
        key={JSON.stringify(gistOf(check))}
        kind="verdict"
        isHeld={check?.is === 'missed' && check.isRepairing === true}
        data-verdict=""
        className="space-y-1"
      >
        {check !== undefined && <Verdict check={check} />}
      </Announced>
    </div>
  );
}

/** What makes a verdict new. A count or a time that changes while the cluster runs does not. */
function gistOf(check: Check | undefined) {
  if (check?.is === 'missed') return check.finding.says.replace(/\b\d[\d.,]*/g, '');
  return check?.is === 'graded' ? [check.finding.says, check.grade.held] : check?.is;
}

function Verdict({ check }: { readonly check: Check }) {
  if (check.is === 'missed') return <GoalFeedback title="Not yet." finding={check.finding} isAdvice />;
  if (check.is === 'failed')
    return (
      <p>
        {check.reason}{' '}
        <Button look="link" onClick={retryCheck}>
          Try again
        </Button>
      </p>
    );
  if (check.is !== 'graded') return null;

  const { grade, finding, work } = check;
  if (isPassed(grade)) return <GoalFeedback title="Solved." finding={finding} />;
  return (
    <>
      <p>
        <strong className="font-semibold text-warn">Your solution depends on timing.</strong> With other message delays,
        it met the goal {grade.held} times out of {grade.tried}.
      </p>
      {grade.miss !== undefined && <FailingSeedNotice miss={grade.miss} work={work} />}
    </>
  );
}

const Folded = ({ children }: { readonly children: ReactNode }) => (
  <details>
    <summary className="min-h-0! cursor-pointer text-ink-2">More</summary>
    {children}
  </details>
);

interface GoalFeedbackProps {
  readonly title?: string;
  readonly finding: GoalResult;
  readonly isAdvice?: boolean;
}

function GoalFeedback({ title, finding, isAdvice = false }: GoalFeedbackProps) {
  const { says, holds } = finding;
  const limit = useScreen(({ size }) => MAX_UNFOLDED_CHARACTERS[size]);
  const [lead, ...rest] = says.length > limit && !isAdvice ? says.split(/(?<=\.) /) : [says];

  return (
    <>
      <p>
        {title && <strong className={`font-semibold ${holds ? 'text-ok' : 'text-warn'}`}>{title}</strong>} {lead}{' '}
        <SeekToFindingLink finding={finding} />
      </p>
      {rest.length > 0 && <Folded>{rest.join(' ')}</Folded>}
    </>
  );
}

function SeekToFindingLink({ finding: { at, request, node } }: { readonly finding: GoalResult }) {
  const lab = useLab();
  if (at === undefined) return null;
  const seekToFinding = () => {
    moveTo(lab, { at });
    selectRequest(request, { selectedNode: node });
  };
  return (
    <Button look="link" onClick={seekToFinding}>
      Show that moment
    </Button>
  );
}

function FailingSeedNotice({ miss: { seed, finding }, work }: { readonly miss: Miss; readonly work: StudentWork }) {
  const openFailingRun = async (): Promise<void> => {
    const run = buildAttemptRun(work, seed);
    const options = { name: `${run.name}, seed ${seed}`, ...(finding.at === undefined ? {} : { at: finding.at }) };
    if (await openRun(runIncluding(run, finding.at), options))
      selectRequest(finding.request, { selectedNode: finding.node });
  };
  return (
    <p>
      With seed {seed}: {finding.says}{' '}
      <Button look="link" onClick={() => void openFailingRun().catch(showError)}>
        open that run
      </Button>
    </p>
  );
}
