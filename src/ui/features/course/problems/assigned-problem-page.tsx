// A problem of an assignment. Feedback ends a round, and only generated problems have further rounds.
import { useEffect, useMemo, useState } from 'react';
import {
  type AssignedProblem,
  gradeProblem,
  type ProblemAttempt,
  type ProblemWork,
  problemOfRound,
  seedOfRound,
} from '../../../../course/assignments/assigned-problem';
import { roundPoints } from '../../../../course/assignments/assignment';
import { getProblemKind } from '../../../../course/problems/kinds/index';
import { navigate } from '../../../browser/address';
import { showError } from '../../../browser/toast';
import { Button } from '../../../components/button';
import { assignmentRoute } from '../../../state/routes';
import { ProblemSheet } from './problem-sheet';
import { addProblemWork, readProblemWork } from './problem-work';
import { useDraftAnswers } from './use-draft-answers';

export function AssignedProblemPage({ assigned }: { readonly assigned: AssignedProblem }) {
  const { assignment, item } = assigned;
  const [work, setWork] = useState<ProblemWork>();
  useEffect(() => void readProblemWork(assigned).then(setWork, showError), [assigned]);
  const { round = 0, answers } = work?.attempt ?? {};
  const seed = seedOfRound(assigned, round);
  const problem = useMemo(() => problemOfRound(assigned, round), [assigned, round]);
  const best = useMemo(() => gradeProblem(assigned, work?.solution).score, [assigned, work]);
  const [{ typed }, setDraft] = useDraftAnswers(String(seed));
  if (work === undefined) return null;
  // A write that fails stays in memory, so the work is read back either way.
  const save = (attempt: ProblemAttempt): void =>
    void addProblemWork(assigned, { attempt })
      .catch(showError)
      .then(() => readProblemWork(assigned))
      .then(setWork);
  const back = assignmentRoute(assignment.id);
  return (
    <ProblemSheet
      key={round}
      kind={getProblemKind(item.problem)}
      problem={problem}
      origin={{ label: 'Assignment', hash: back }}
      status={`${roundPoints(best * item.points)} of ${item.points} ${item.points === 1 ? 'point' : 'points'}`}
      typed={answers ?? typed}
      isChecked={answers !== undefined}
      onType={(changed) => setDraft({ typed: changed, isChecked: false })}
      onCheck={() => save({ round, seed, answers: [...typed] })}
      next={
        <>
          {item.numbers === undefined && (
            <Button onClick={() => save({ round: round + 1, seed: seedOfRound(assigned, round + 1) })}>
              New numbers
            </Button>
          )}
          <Button onClick={() => navigate(back)}>Back to the assignment</Button>
        </>
      }
    >
      <p className="text-ink-2">
        {item.numbers === undefined
          ? 'After Check you can try again with new numbers. Your best try counts.'
          : 'You have one try.'}
      </p>
    </ProblemSheet>
  );
}
