// A lesson step that poses a generated problem. A wrong answer is explained, and the next try has new numbers.

import { type ReactNode, useEffect, useMemo } from 'react';
import { Announced } from '#laboratory/announcer/announced.tsx';
import { Button } from '#laboratory/components/button.tsx';
import { PinnedEnd } from '#laboratory/components/pinned-end.tsx';
import { useShows } from '#laboratory/screen/use-screen.ts';
import { lessonProblem } from '../../lessons/lesson-problem';
import type { LessonProblem } from '../../lessons/lesson-schema';
import { retryOfWrite, writeOfPart } from '../../lessons/write-steps';
import { getProblemKind } from '../../problems/kinds';
import { answerKey, markAnswers } from '../../problems/marking';
import { ProblemBody } from '../problems/problem-sheet';
import { type ActiveLesson, isBuiltInLesson } from '../session/active-lesson';
import { completeTask, setAttempt } from '../session/commands';
import { currentAttempt } from '../session/lesson-attempt';
import { SOLUTION_COST_ID } from './solution-cost';
import { WriteSteps } from './write-steps';

interface ProblemStepProps {
  readonly lesson: ActiveLesson;
  readonly posed: LessonProblem;
  /** The step's number, as a sentence. */
  readonly place: string;
  /** The step's text, which follows a right answer. */
  readonly children: ReactNode;
}

export function ProblemStep({ lesson, posed, place, children }: ProblemStepProps) {
  const hasLinks = useShows('course-links');
  const attempt = currentAttempt(lesson);
  const { round = 0, typed = [], isChecked = false } = attempt.sheet ?? {};
  const problem = useMemo(() => lessonProblem(posed, round), [posed, round]);
  const isRight = isChecked && markAnswers(problem, typed).score === 1;
  const state = !isChecked ? 'open' : !isRight ? 'missed' : attempt.wasShown ? 'shown' : 'solved';

  const { writes } = problem;
  const renew = (): void => {
    const failed = writes && markAnswers(problem, typed).mistake;
    const retry = failed ? retryOfWrite(posed, round, writeOfPart(failed.part)) : { round: round + 1, typed: [] };
    setAttempt({ ...attempt, wasShown: false, sheet: { ...retry, isChecked: false } });
  };

  const answer = (answers: readonly string[], isFinal: boolean): void => {
    const changed = { ...attempt, sheet: { round, typed: answers, isChecked: isFinal } };
    if (isFinal && markAnswers(problem, answers).score === 1) completeTask(changed);
    else setAttempt(changed);
  };

  const next = (
    <>
      {isRight && (
        <Announced kind="text" className="order-first basis-full space-y-1 pb-1 text-[0.9375rem] leading-snug">
          {state === 'shown' && <p className="font-semibold">This is the solution. Now solve one yourself.</p>}
          {children}
        </Announced>
      )}
      <Button look={state === 'solved' ? 'plain' : 'primary'} className="order-first" onClick={renew}>
        {state === 'solved' ? 'New numbers' : 'Try with new numbers'}
      </Button>
    </>
  );

  return (
    <div
      key={round}
      data-task={state}
      className="relative min-h-0 flex-1 scroll-py-6 overflow-auto break-words [container-type:size]"
    >
      {writes ? (
        <WriteSteps key={typed.length} {...{ problem, writes, typed, isChecked, next }} onAnswer={answer} />
      ) : (
        <ProblemBody
          kind={getProblemKind(posed.kind)}
          {...{ problem, typed, isChecked, next }}
          heading={
            <Announced
              kind="text"
              lead={place}
              isHeld={isChecked}
              className="text-sm font-semibold text-accent low:hidden"
            >
              Your turn
            </Announced>
          }
          watch={isBuiltInLesson(lesson) && hasLinks ? 'plain' : 'none'}
          onType={(changed) => answer(changed, false)}
          onCheck={() => answer(typed, true)}
        />
      )}
      <PinnedEnd className="hidden small:block low:w-[42%]" />
    </div>
  );
}

interface ProblemHelpProps extends Pick<ProblemStepProps, 'lesson' | 'posed'> {
  readonly onSolved: () => void;
}

/** The problem's part of the step's footer. */
export function ProblemHelp({ lesson, posed, onSolved }: ProblemHelpProps) {
  const attempt = currentAttempt(lesson);
  const { round = 0, typed = [], isChecked = false } = attempt.sheet ?? {};
  const problem = useMemo(() => lessonProblem(posed, round), [posed, round]);

  const isSolved = isChecked && !attempt.wasShown && markAnswers(problem, typed).score === 1;
  useEffect(() => {
    if (isSolved) onSolved();
  }, [isSolved, onSolved]);
  if (isChecked) return null;

  const showAnswer = (): void =>
    completeTask({ ...attempt, wasShown: true, sheet: { round, typed: answerKey(problem), isChecked: true } });
  return (
    <Button className="small:px-1.5 small:text-xs" aria-describedby={SOLUTION_COST_ID} onClick={showAnswer}>
      Show me
    </Button>
  );
}
