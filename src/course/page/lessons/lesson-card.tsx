// The lesson card: the step's goal, its controls, the button that submits, Next and the help, in that order.

import { ChevronLeft } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { Announced } from '#laboratory/announcer/announced.tsx';
import { clearAnnouncements } from '#laboratory/announcer/announcer.ts';
import { mayFocusOnArrival } from '#laboratory/browser/embedding.ts';
import { lazyComponent } from '#laboratory/browser/lazy-component.ts';
import { ArrivalHeading } from '#laboratory/components/arrival-heading.tsx';
import { Button } from '#laboratory/components/button.tsx';
import { GlossaryText, LinkedText } from '#laboratory/components/glossary-text.tsx';
import { IconButton } from '#laboratory/components/icon-button.tsx';
import { useShows } from '#laboratory/screen/use-screen.ts';
import { openDialog } from '#laboratory/state/ui-store.ts';
import { answerLetter } from '../../lessons/answer-letter';
import type { PreparedLesson } from '../../lessons/narration-client';
import { StudentName } from '../items/student-name';
import {
  type ActiveLesson,
  chapterOf,
  displayedStep,
  isBuiltInLesson,
  isLessonFinished,
  parentChapterOf,
  progressNameOf,
} from '../session/active-lesson';
import { goToPreviousStep, leaveToOrigin, selectAnswer, shownLesson } from '../session/commands';
import { enrolmentsWithLesson } from '../state/course-progress';
import { useEnrolment } from '../state/enrolments';
import { isDraftOfThisBrowser } from '../state/lesson-draft';
import { DEMO_ROUTE, LESSON_EDITOR, parseBackRoute } from '../state/routes';
import { announceLaboratory } from './arrival-from-lesson';
import { LessonEnd } from './lesson-end';
import { LessonMenu } from './lesson-menu';
import { leavePresentation } from './lesson-shortcuts';
import { AnswerChoices, AnswerFeedback, spokenChoices } from './question';
import { useStageState } from './stage-state';
import { goLabelOf, StepFooter, TextButton } from './step-footer';
import { TaskCard } from './task-card';

const ProblemStep = lazyComponent(async () => (await import('./problem-step')).ProblemStep);

export function LessonCard({ lesson }: { readonly lesson: ActiveLesson }) {
  const hasMenu = useShows('lesson-menu');
  const hasLinks = useShows('course-links');
  const hasObjective = useShows('lesson-objective');
  const { story, step } = lesson;
  const narration = story.steps[step];
  const canLeave = useShows('lesson-links');
  const isProblem = narration?.problem !== undefined;
  const chapter = chapterOf(lesson);
  const parent = hasLinks ? parentChapterOf(lesson) : undefined;
  const back = parseBackRoute(lesson.hash);
  const leaveLabel = back === undefined ? 'Leave' : `Back to the ${back.to}`;
  const leave = () => {
    leaveToOrigin();
    if (back === undefined) announceLaboratory();
  };
  // The editor shows the answers, so students get it only at the end. Share always has it.
  const isAuthor = useMemo(() => isDraftOfThisBrowser(lesson.text), [lesson.text]);
  const isEditable =
    hasLinks && !isBuiltInLesson(lesson) && back === undefined && (isAuthor || isLessonFinished(lesson));

  const progressName = progressNameOf(lesson);
  const findAssigned = () => enrolmentsWithLesson(progressName ?? '')[0];
  const enrolment = useEnrolment(findAssigned);
  // A teacher who has tried their homework as a student presents other lessons without that name.
  const namesStudent = progressName !== undefined && (canLeave || findAssigned() !== undefined);

  const [hints, setHints] = useState({ of: '', count: 0 });
  const place = `${story.name}/${step}`;
  const hintCount = hints.of === place ? hints.count : 0;

  // The demo moves on by itself, and must not cut off its own results.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the clean-up runs whenever the learner leaves a step
  useEffect(() => () => void (shownLesson()?.autoplay || clearAnnouncements()), [place]);

  return (
    <section
      aria-label="Lesson"
      data-lesson-done={isLessonFinished(lesson)}
      className={`relative flex min-h-0 flex-col scroll-pt-2 scroll-pb-28 max-[599px]:scroll-pb-16 overflow-auto px-4 pt-3 low:pt-2 in-[.low-lesson]:px-3 max-sm:px-3 ${isProblem ? 'flex-1' : ''}`}
    >
      {hasMenu && <h1 className="sr-only">Ringside</h1>}
      <header className="flex items-center gap-x-3">
        {narration !== undefined && (
          <span className="-mr-2 -ml-1.5 flex pointer-coarse:-m-3">
            <IconButton
              icon={ChevronLeft}
              tiny
              label="Previous step (←)"
              disabled={step === 0}
              onClick={goToPreviousStep}
            />
          </span>
        )}
        <StepNumber key={story.name} lesson={lesson} />
        <h2 className="min-w-0 flex-1 leading-tight font-semibold">
          {parent !== undefined && `Chapter ${parent.number} · `}
          {chapter === undefined || isLessonFinished(lesson) ? story.title : chapter.problem}
        </h2>
        {isEditable && canLeave && <TextButton onClick={() => openDialog(LESSON_EDITOR)}>Edit</TextButton>}
        {hasLinks && (
          <TextButton onClick={canLeave ? leave : leavePresentation}>{canLeave ? leaveLabel : 'End'}</TextButton>
        )}
        {hasMenu && (
          <span className="-mx-1.5 flex pointer-coarse:-m-3 pointer-coarse:-ml-2">
            <LessonMenu />
          </span>
        )}
      </header>
      {namesStudent && <StudentName key={lesson.hash} enrolment={enrolment} className="shrink-0 text-xs" />}
      {step === 0 &&
        story.hasObjective &&
        chapter === undefined &&
        lesson.hash !== DEMO_ROUTE &&
        (back === undefined || back.to === 'assignment') &&
        hasObjective && <LessonObjective story={story} />}
      <div
        className={
          isProblem
            ? '-mx-4 mt-2 low:mt-1.5 flex min-h-40 flex-1 flex-col border-y border-line max-sm:-mx-3'
            : narration && 'mt-2 shrink-0 space-y-2 in-[.course-column]:mt-3 in-[.course-column]:min-h-48'
        }
      >
        {narration !== undefined && <StepContent key={place} {...{ lesson, narration, hintCount }} />}
      </div>
      {narration === undefined ? (
        <LessonEnd lesson={lesson} />
      ) : (
        <StepFooter
          {...{ lesson, narration, hintCount }}
          onHint={() => setHints({ of: place, count: hintCount + 1 })}
        />
      )}
    </section>
  );
}

/** Takes the focus when a lesson begins or ends, unless a question then does, and whenever a control disappears. */
function StepNumber({ lesson }: { readonly lesson: ActiveLesson }) {
  const { story, step } = lesson;
  const isFinished = isLessonFinished(lesson);
  const number = useRef<HTMLSpanElement>(null);

  useEffect(() => {
    if (!mayFocusOnArrival() || shownLesson()?.autoplay) return;
    if (isFinished || document.activeElement?.matches('body, main')) number.current?.focus();
  }, [isFinished]);

  return (
    <span
      ref={number}
      tabIndex={-1}
      data-step-start={displayedStep(lesson) && ''}
      className="shrink-0 scroll-mt-4 rounded-md bg-accent px-1.5 py-0.5 text-xs font-semibold text-accent-ink"
    >
      {isFinished ? 'done' : `${step + 1} / ${story.steps.length}`}
    </span>
  );
}

const STEP_TEXT =
  'text-[0.9375rem] leading-snug in-[.low-lesson]:text-[0.875rem] @2xl:not-in-[.embed]:text-[1.0625rem] in-[.course-column]:text-[max(1.0625rem,var(--least-question,0px))]';

interface StepContentProps {
  readonly lesson: ActiveLesson;
  readonly narration: ActiveLesson['story']['steps'][number];
  /** The number of the task's hints that are shown. */
  readonly hintCount: number;
}

function StepText({ narration: { say, more, show, spans } }: Pick<StepContentProps, 'narration'>) {
  const [isExpanded, setExpanded] = useState(false);
  return (
    <>
      <p className="whitespace-pre-wrap">
        {spans === undefined ? <GlossaryText text={say} /> : <LinkedText spans={spans.say} />}
        {more !== undefined && !isExpanded && (
          <Button look="link" className="ml-2 text-[0.85em] font-normal" onClick={() => setExpanded(true)}>
            more
          </Button>
        )}
        {show?.view === 'placement' && (
          <Button look="link" className="ml-2 text-[0.85em] font-normal" onClick={() => openDialog('placement')}>
            compare placement strategies
          </Button>
        )}
      </p>
      {isExpanded && more !== undefined && (
        <Announced kind="verdict" className="mt-1 whitespace-pre-wrap text-ink-2">
          {spans === undefined ? <GlossaryText text={more} /> : <LinkedText spans={spans.more} />}
        </Announced>
      )}
    </>
  );
}

function StepContent({ lesson, narration, hintCount }: StepContentProps) {
  const { step, phase, answers } = lesson;
  const { ask, task, problem } = narration;
  const chosen = answers.get(step);
  // The text of a plot of all designs states its result, so it waits for the last design.
  const isPlotted = useStageState(({ plotted }) => narration.show?.stage !== 'design-space' || plotted === lesson.text);
  const text = isPlotted ? (
    <StepText narration={narration} />
  ) : (
    <p>Every design is now running through the same traffic and faults. Each adds a mark to the plot.</p>
  );
  const place = `${step === 0 ? lesson.story.title : ''}\nStep ${step + 1} of ${lesson.story.steps.length}.`;

  if (problem !== undefined)
    return (
      <ProblemStep lesson={lesson} posed={problem} place={place}>
        {text}
      </ProblemStep>
    );
  if (task !== undefined)
    return (
      <div className={STEP_TEXT}>
        <TaskCard {...{ lesson, task, place, hintCount }}>{text}</TaskCard>
      </div>
    );

  const isAnswered = phase === 'finished';
  // In a small window, the explanation of a mistake needs the question's room.
  const isWrong = chosen !== undefined && chosen !== ask?.right;
  return (
    <>
      {ask !== undefined && (
        <ArrivalHeading
          label="Question"
          lead={place}
          tail={phase === 'asking' ? spokenChoices(ask, goLabelOf(ask)) : undefined}
          className={
            isAnswered
              ? `leading-snug text-ink-2 small:text-xs ${isWrong ? 'small:sr-only' : ''}`
              : `${STEP_TEXT} font-semibold`
          }
        >
          {ask.question}
        </ArrivalHeading>
      )}
      {ask !== undefined && !isAnswered ? (
        <AnswerChoices ask={ask} chosen={chosen} isOver={phase === 'playing'} onChoose={selectAnswer} />
      ) : (
        <div className={STEP_TEXT}>
          {ask !== undefined && chosen !== undefined && (
            <p className="text-[0.875em] font-semibold">
              You chose {answerLetter(chosen)}: {ask.answers[chosen]}
            </p>
          )}
          {ask !== undefined && <AnswerFeedback ask={ask} chosen={chosen} />}
          <Announced key={String(isPlotted)} kind="text" lead={ask === undefined ? place : undefined}>
            {text}
          </Announced>
        </div>
      )}
    </>
  );
}

/** The objective and the terms of a lesson, shown with its first step. */
function LessonObjective({ story: { about, terms } }: { readonly story: PreparedLesson }) {
  const spans = terms.flatMap((term, i) => [{ text: i === 0 ? ' Terms: ' : ', ' }, { text: term, term }]);
  return (
    <p className="mt-1.5 text-ink-2">
      Objective: {about}
      <LinkedText spans={spans} />
    </p>
  );
}
