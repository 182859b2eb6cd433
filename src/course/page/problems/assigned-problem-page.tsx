// A problem of an assignment. Committing the answers ends a try.
import { useMemo } from 'react';
import { navigate } from '#laboratory/browser/address.ts';
import { Button } from '#laboratory/components/button.tsx';
import {
  type AssignedProblem,
  allowedTries,
  problemOfSeed,
  seedOfRound,
  showsAnswersAfter,
  withholdsAnswers,
  withholdsPoints,
} from '../../assignments/assigned-problem';
import { type ProblemItem, roundPoints } from '../../assignments/assignment';
import { gradeProblem, type ProblemTry, type ProblemWork } from '../../assignments/problem-tries';
import { getProblemKind } from '../../problems/kinds';
import { SaveFailure } from '../items/save-failure';
import { StudentName } from '../items/student-name';
import { findEnrolment, useEnrolment } from '../state/enrolments';
import { assignmentRoute } from '../state/routes';
import { useWork } from '../state/work-store';
import { ProblemSheet } from './problem-sheet';
import { addProblemWork, answersDocument, type OwnedProblem, triesDocument } from './problem-work';
import { useDraftAnswers } from './use-draft-answers';

export function AssignedProblemPage({ assigned }: { readonly assigned: OwnedProblem }) {
  const { assignment, item } = assigned;
  const enrolment = useEnrolment(() => findEnrolment(assignment.id));
  const work = useWork(triesDocument(assigned));

  const tries = allowedTries(item);
  const { round, seed, answers } = currentTry(assigned, work);
  const problem = useMemo(() => problemOfSeed(item, seed), [item, seed]);
  const best = useMemo(() => gradeProblem(assigned, work).score, [assigned, work]);
  const draft = answersDocument(assigned, round);
  const drafted = useWork(draft, answers === undefined ? 'answer' : undefined);
  const [legacyDraft] = useDraftAnswers([seed, ...(item.parts ?? [])].join());
  if (work === undefined || drafted === undefined) return null;

  const typed = drafted ?? legacyDraft.typed;
  const save = (attempt: ProblemTry): void => void addProblemWork(assigned, { attempt });
  const back = assignmentRoute(assignment.id);
  const worth = `${item.points} ${item.points === 1 ? 'point' : 'points'}`;
  const earned = `${roundPoints(best * item.points)} of ${worth}`;
  const isWithheld = !showsAnswersAfter(item, round, best);

  return (
    <ProblemSheet
      key={round}
      kind={getProblemKind(item.problem)}
      problem={problem}
      origin={{ label: 'Assignment', hash: back }}
      status={withholdsPoints(item) ? worth : earned}
      student={<StudentName enrolment={enrolment} />}
      isWithheld={isWithheld}
      typed={answers ?? typed}
      isChecked={answers !== undefined}
      onType={(changed) => draft.set(changed)}
      onCheck={() => save({ round, seed, answers: [...typed], parts: item.parts })}
      next={
        <>
          {isWithheld && !withholdsPoints(item) && <p className="basis-full">Your best try has {earned}.</p>}
          {round + 1 < tries && (
            <Button onClick={() => save({ round: round + 1, seed: seedOfRound(assigned, round + 1) })}>
              {item.numbers === undefined ? 'New numbers' : 'Try again'}
            </Button>
          )}
          <Button onClick={() => navigate(back)}>Back to the assignment</Button>
        </>
      }
    >
      <SaveFailure />
      <p className="text-ink-2">
        {triesText(item, round)} {withholdsAnswers(item) && 'The right answers are not shown.'}
      </p>
    </ProblemSheet>
  );
}

/** Returns the last allowed try if the teacher has lowered the limit since the current one began. */
function currentTry(assigned: AssignedProblem, work: ProblemWork | undefined): ProblemTry {
  const { attempt, solution } = work ?? {};
  if (attempt === undefined) return { round: 0, seed: seedOfRound(assigned, 0) };

  const tries = [solution, ...(attempt.earlier ?? []), attempt];
  return tries.findLast((each) => each !== undefined && each.round < allowedTries(assigned.item)) ?? attempt;
}

function triesText(item: ProblemItem, round: number): string {
  const tries = allowedTries(item);
  if (tries === 1) return 'You have one try.';

  const count = Number.isFinite(tries) ? `Try ${round + 1} of ${tries}.` : 'You can try again with new numbers.';
  return `${count} Your best try counts.`;
}
