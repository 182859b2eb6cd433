// A step in which the learner acts: the prompt, the controls, the verdict on their run, and hints.

import { Check } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import { Announced } from '#laboratory/announcer/announced.tsx';
import { IS_EMBED } from '#laboratory/browser/embedding.ts';
import { ArrivalHeading } from '#laboratory/components/arrival-heading.tsx';
import { ErrorBoundary } from '#laboratory/components/error-boundary.tsx';
import type { NarratedTask } from '../../lessons/narrate-task';
import { LimitMark } from '../designs/limit-mark';
import type { ActiveLesson } from '../session/active-lesson';
import { currentAttempt } from '../session/lesson-attempt';
import { useVerdict } from './stage-state';
import { TaskControls } from './task-controls';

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
    if (verdict === undefined && hintCount === 0) return;

    const card = feedback.current?.closest('section');
    card?.scrollTo({ top: verdict?.isMet ? 0 : card.scrollHeight });
    // The controls can push the feedback out of view. In an embed, this would scroll the host page too.
    if (!IS_EMBED) feedback.current?.scrollIntoView({ block: 'nearest' });
  }, [verdict, hintCount]);

  return (
    <div {...{ [isChecked ? 'data-task' : 'data-act']: state }} className="space-y-2.5 small:space-y-1.5">
      <ArrivalHeading
        label="Task"
        lead={place}
        className={
          verdict?.isMet
            ? 'text-[0.875em] text-ink-2 small:hidden'
            : `font-semibold ${verdict || hintCount > 0 || task.briefs ? 'small:text-xs' : ''}`
        }
      >
        {isChecked && (
          <span className="mb-0.5 block text-sm font-semibold text-accent small:mr-0.5 small:inline small:text-[1em]">
            Your turn<span className="sr-only">:</span>{' '}
          </span>
        )}
        {prompt}
      </ArrivalHeading>
      <BriefList briefs={task.briefs} met={verdict && task.results?.met} />
      <ErrorBoundary name="The task’s controls" look="bar">
        <TaskControls lesson={lesson} task={task} />
      </ErrorBoundary>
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
        {hints.slice(0, verdict?.isMet ? 0 : hintCount).map((hint) => (
          <Announced key={hint} kind="verdict" className="mt-1.5 text-[0.9em] text-ink-2">
            Tip: {hint}
          </Announced>
        ))}
      </div>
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
