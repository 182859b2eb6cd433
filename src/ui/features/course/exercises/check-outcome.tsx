// Shows whether an exercise's goal was met, why, and a link to the relevant point in the run.

import { CircleCheck, CircleX } from 'lucide-react';
import type { GoalResult } from '../../../../course/exercises/exercise';
import { buildAttemptRun, type StudentWork } from '../../../../course/grading/attempt';
import { GRADED_SEEDS, isPassed, type Miss } from '../../../../course/grading/grading';
import { showError } from '../../../browser/toast';
import { Button } from '../../../components/button';
import { useLab, useViewSelector } from '../../../context/lab-context';
import { clockText } from '../../../format/numbers';
import type { Check, OpenExercise } from '../../../session/open-exercise';
import { openRun } from '../../../state/runs';
import { useUiStore } from '../../../state/ui-store';
import { captureStudentWork } from './check-work';
import { HandInOrReturnLink } from './hand-in-form';

interface CheckOutcomeProps {
  readonly open: OpenExercise;
  readonly check: Check;
  /** Hides the explanation and the submission form. */
  readonly isBrief: boolean;
}

export function CheckOutcome({ open, check, isBrief }: CheckOutcomeProps) {
  const lab = useLab();
  const commands = useViewSelector(() => captureStudentWork(lab, open).commands.length);
  const isFailure = check.is === 'missed' || (check.is === 'graded' && !isPassed(check.grade));
  // Hide a failed check's feedback once the student has run another command, because it may no longer be true.
  if (isFailure && commands > check.work.commands.length) return null;

  return (
    <div role="status" data-solved={check.is === 'graded' && isPassed(check.grade)} className="space-y-1">
      {check.is === 'waiting' && (
        <p>
          <strong className="font-semibold">Waiting.</strong> The {check.op} of {check.key} is still in progress. The
          check continues when it completes.
        </p>
      )}
      {check.is === 'missed' && <GoalFeedback isGood={false} title="Not solved yet." finding={check.finding} />}
      {check.is === 'missed' && (
        <p className="text-xs text-ink-2">Checked at lab time {clockText(check.work.until)}.</p>
      )}
      {check.is === 'grading' && (
        <>
          <GoalFeedback isGood title="Goal met in this run." finding={check.finding} />
          <p className="flex items-center gap-3 text-ink-2">
            Replaying your commands with different message delays
            <progress
              aria-label="Seeds tried"
              max={GRADED_SEEDS}
              value={check.tried}
              className="h-1.5 min-w-16 flex-1"
            />
          </p>
        </>
      )}
      {check.is === 'graded' && isPassed(check.grade) && (
        <>
          <GoalFeedback isGood title="Solved." finding={check.finding} />
          {!isBrief && <p>{open.task.exercise.explains}</p>}
          {!isBrief && <HandInOrReturnLink work={check.work} grade={check.grade} />}
        </>
      )}
      {check.is === 'graded' && !isPassed(check.grade) && (
        <>
          <GoalFeedback isGood={false} title="Your solution depends on timing." finding={check.finding} />
          <p>
            With different message delays, your commands met the goal {check.grade.held} times out of{' '}
            {check.grade.tried}.
          </p>
          {check.grade.miss !== undefined && <FailingSeedNotice miss={check.grade.miss} work={check.work} />}
        </>
      )}
    </div>
  );
}

interface GoalFeedbackProps {
  readonly isGood: boolean;
  readonly title: string;
  readonly finding: GoalResult;
}

function GoalFeedback({ isGood, title, finding }: GoalFeedbackProps) {
  const Icon = isGood ? CircleCheck : CircleX;
  return (
    <p>
      <Icon
        aria-hidden
        size="1.125rem"
        className={`mr-1.5 inline align-text-bottom ${isGood ? 'text-ok' : 'text-warn'}`}
      />
      <strong className="font-semibold">{title}</strong> {finding.says} <SeekToFindingLink finding={finding} />
    </p>
  );
}

function SeekToFindingLink({ finding: { at, request, node } }: { readonly finding: GoalResult }) {
  const { goTo, select } = useUiStore.getState();
  if (at === undefined) return null;
  const seekToFinding = () => {
    goTo({ at });
    select({ selectedRequest: request, selectedNode: node });
  };
  return (
    <Button look="link" onClick={seekToFinding}>
      show {clockText(at)}
    </Button>
  );
}

function FailingSeedNotice({ miss: { seed, finding }, work }: { readonly miss: Miss; readonly work: StudentWork }) {
  const openFailingRun = async (): Promise<void> => {
    const run = buildAttemptRun(work, seed);
    const options = { name: `${run.name}, seed ${seed}`, ...(finding.at === undefined ? {} : { at: finding.at }) };
    if (await openRun(run, options))
      useUiStore.getState().select({ selectedRequest: finding.request, selectedNode: finding.node });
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
