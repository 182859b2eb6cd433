// The text of a step in which the learner acts: the prompt, the verdict on their run, and hints.

import { Check } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import type { NarratedTask } from '../../../../course/lessons/narrate-task';
import { Announced } from '../../../announcer/announced';
import { ArrivalHeading } from '../../../components/arrival-heading';
import type { ActiveLesson } from '../../../session/active-lesson';
import { currentAttempt } from '../../../session/lesson-attempt';
import { LimitMark } from '../designs/limit-mark';
import { useVerdict } from './stage-state';

interface TaskCardProps {
  readonly lesson: ActiveLesson;
  readonly task: NarratedTask;
  /** The step's number, as a sentence. */
  readonly place: string;
  readonly hintCount: number;
  /** The step's text, which is shown once the goal is met. */
  readonly children: ReactNode;
}

export function TaskCard({ lesson, task, place, hintCount, children }: TaskCardProps) {
  const { prompt, hints, isChecked } = task;
  const { wasShown } = currentAttempt(lesson);
  const verdict = useVerdict(lesson, task);
  const state = verdict === undefined ? 'open' : !verdict.isMet ? 'missed' : wasShown ? 'shown' : 'solved';

  const feedback = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const card = feedback.current?.closest('section');
    if (verdict !== undefined || hintCount > 0) card?.scrollTo({ top: verdict?.isMet ? 0 : card.scrollHeight });
  }, [verdict, hintCount]);

  return (
    <div {...{ [isChecked ? 'data-task' : 'data-act']: state }} className="space-y-2.5 max-sm:space-y-1.5">
      <ArrivalHeading
        label="Task"
        lead={place}
        className={
          verdict?.isMet
            ? 'text-[0.875em] text-ink-2 max-sm:hidden'
            : `font-semibold ${verdict || hintCount > 0 ? 'max-sm:text-xs' : ''}`
        }
      >
        {isChecked && (
          <span className="mb-0.5 block text-sm font-semibold text-accent max-sm:mr-0.5 max-sm:inline max-sm:text-[1em]">
            Your turn<span className="sr-only">:</span>{' '}
          </span>
        )}
        {prompt}
      </ArrivalHeading>
      <BriefList briefs={task.briefs} met={verdict && task.results?.met} />
      <div ref={feedback}>
        <Announced
          key={`${state} ${JSON.stringify(task.moves)}`}
          lead={state === 'solved' && !isChecked ? 'Done.' : undefined}
          kind={isChecked || !verdict?.isMet ? 'verdict' : 'text'}
        >
          {verdict?.isMet === false && (
            <p className="rounded-lg border border-warn bg-warn-soft px-3 py-2 text-[0.9em] max-sm:px-2 max-sm:py-1">
              <strong className="font-semibold text-warn">Not yet.</strong> {verdict.text}
            </p>
          )}
          {verdict?.isMet && isChecked && (
            <p className={`mb-1 font-semibold ${wasShown ? '' : 'text-ok'}`}>
              {!wasShown && <Check aria-hidden size="1em" className="mr-1 inline" />}
              {wasShown ? 'This is a solution.' : 'Solved.'}
            </p>
          )}
          {verdict?.isMet && children}
        </Announced>
      </div>
      {hints.slice(0, verdict?.isMet ? 0 : hintCount).map((hint) => (
        <Announced key={hint} kind="verdict" className="text-[0.9em] text-ink-2">
          Tip: {hint}
        </Announced>
      ))}
    </div>
  );
}

function BriefList({ briefs, met }: Pick<NarratedTask, 'briefs'> & { readonly met: readonly boolean[] | undefined }) {
  if (briefs === undefined) return null;

  return (
    <Announced kind="text">
      <ul aria-label="Briefs" className="space-y-1 text-[0.9em]">
        {briefs.map(({ title, text }, i) => (
          <li key={title} className="grid grid-cols-[1.5em_1fr]">
            <span>
              <LimitMark isMet={met?.[i]} />
            </span>
            <span>
              <strong className="font-semibold">{title}:</strong> {text}
            </span>
          </li>
        ))}
      </ul>
    </Announced>
  );
}
