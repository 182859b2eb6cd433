// The end of a step: the button that submits or goes on, and after it the help.

import { Presentation } from 'lucide-react';
import { type ComponentProps, type Ref, useCallback, useEffect, useRef, useState } from 'react';
import { IS_EMBED, mayFocusOnArrival } from '#laboratory/browser/embedding.ts';
import { lazyComponent } from '#laboratory/browser/lazy-component.ts';
import { Button } from '#laboratory/components/button.tsx';
import { IconButton } from '#laboratory/components/icon-button.tsx';
import { useActions } from '#laboratory/context/lab-context.tsx';
import { useShows } from '#laboratory/screen/use-screen.ts';
import type { NarratedQuestion, NarratedStep } from '../../lessons/narrate-lesson';
import { type ActiveLesson, hasOpenTask, mustAnswer } from '../session/active-lesson';
import {
  branchFromLesson,
  continueLesson,
  replayStep,
  setPresenting,
  showSolution,
  toggleSlowPlayback,
} from '../session/commands';
import { currentAttempt, startOver } from '../session/lesson-attempt';
import { isPresentation } from '../session/session';
import { useSession } from '../session/store';
import { DEMO_ROUTE } from '../state/routes';
import { AutoplaySwitch } from './autoplay-switch';
import { LessonFooter } from './lesson-footer';
import { SOLUTION_COST_ID, SolutionCost } from './solution-cost';
import { confirmAction, useVerdict } from './stage-state';

const ProblemHelp = lazyComponent(async () => (await import('./problem-step')).ProblemHelp);

const HELP_BUTTON = 'small:px-1.5 small:text-xs';
/** An arrow key that was meant for a slider or a list would leave the step. */
const KEEPS_FOCUS = '[type=range], [role=slider], select';

export const TextButton = (props: ComponentProps<typeof Button>) => (
  <Button look="link" className="text-xs" {...props} />
);

export const goLabelOf = ({ go }: NarratedQuestion): string => go ?? 'See what happens';

interface StepProps {
  readonly lesson: ActiveLesson;
  readonly narration: NarratedStep;
}

interface StepFooterProps extends StepProps {
  /** The number of the task's hints that are shown. */
  readonly hintCount: number;
  readonly onHint: () => void;
}

export function StepFooter({ lesson, narration, hintCount, onHint }: StepFooterProps) {
  const { task, problem } = narration;
  const { moves, wasMet, sheet } = currentAttempt(lesson);
  const verdict = useVerdict(lesson, task);
  const needsHelp = task !== undefined && !verdict?.isMet;
  const hasFormBelow = problem !== undefined && problem.kind !== 'write-clocks';

  const next = useRef<HTMLButtonElement>(null);
  const focusNext = useCallback(() => {
    if (!mayFocusOnArrival() || document.activeElement?.matches(KEEPS_FOCUS)) return;

    next.current?.focus({ preventScroll: true });
    // With a pointer, the start of the explanation matters more.
    if (!IS_EMBED && next.current?.matches(':focus-visible')) next.current.scrollIntoView({ block: 'nearest' });
  }, []);
  const isSolved = wasMet && verdict?.isMet;
  useEffect(() => {
    if (isSolved) focusNext();
  }, [isSolved, focusNext]);

  return (
    <LessonFooter>
      <div className="flex flex-1 flex-wrap items-center gap-x-2.5 gap-y-2 small:gap-x-2 small:gap-y-1">
        <MainButton ref={next} lesson={lesson} narration={narration} />
        {needsHelp && hintCount < task.hints.length && (
          <Button className={HELP_BUTTON} onClick={onHint}>
            Give a tip
          </Button>
        )}
        {needsHelp && (
          <Button
            className={HELP_BUTTON}
            disabled={lesson.isLoading}
            aria-describedby={SOLUTION_COST_ID}
            onClick={showSolution}
          >
            Show me
          </Button>
        )}
        {problem !== undefined && <ProblemHelp lesson={lesson} posed={problem} onSolved={focusNext} />}
        {moves.length > 0 && task?.controls.some(({ isAction }) => isAction) && (
          <TextButton onClick={startOver}>Start over</TextButton>
        )}
        {(task?.isChecked || problem !== undefined) && !wasMet && (
          <TextButton
            className="text-xs max-sm:disabled:hidden"
            disabled={lesson.phase === 'playing'}
            onClick={continueLesson}
          >
            Skip the task
          </TextButton>
        )}
        {hasFormBelow && !wasMet && !sheet?.isChecked && (
          <span className="text-xs text-ink-2 md:hidden">Scroll down to answer.</span>
        )}
        <div className={`contents ${needsHelp ? 'small:hidden' : ''}`}>
          <PlaybackLinks lesson={lesson} narration={narration} />
        </div>
        {(needsHelp || (problem !== undefined && !sheet?.isChecked)) && <SolutionCost lesson={lesson} />}
      </div>
    </LessonFooter>
  );
}

/** Submits a prediction, skips an animation or goes on. It takes the focus when the learner has solved a task. */
function MainButton({ lesson, narration: { ask, task }, ref }: StepProps & { readonly ref: Ref<HTMLButtonElement> }) {
  const awaitsAnswer = mustAnswer(lesson, useSession(isPresentation));
  const { phase, isLoading } = lesson;
  const submitLabel = phase === 'asking' && ask !== undefined ? goLabelOf(ask) : undefined;
  const skipLabel = task === undefined ? 'Skip' : 'Show the result';
  const isSettling = useSettling(task !== undefined && phase === 'playing');
  return (
    <Button
      ref={ref}
      look={task !== undefined && phase === 'playing' ? 'plain' : 'primary'}
      className="h-auto! min-h-8 max-w-full whitespace-normal!"
      disabled={awaitsAnswer || (phase !== 'playing' && hasOpenTask(lesson))}
      aria-busy={isLoading}
      aria-disabled={isSettling || undefined}
      onClick={({ detail }) => {
        if (isSettling && detail > 0) return;
        if (submitLabel !== undefined) confirmAction(submitLabel);
        continueLesson();
      }}
      title="→"
    >
      {phase === 'playing' ? skipLabel : (submitLabel ?? 'Next')}
    </Button>
  );
}

/** About the time that a hand needs to stop a click. */
const SETTLE_MS = 700;

/** Whether the result has only just appeared. A click that was meant for "Show the result" must not leave it. */
function useSettling(isPlaying: boolean): boolean {
  const [wasPlaying, setWasPlaying] = useState(isPlaying);
  if (isPlaying && !wasPlaying) setWasPlaying(true);

  useEffect(() => {
    if (isPlaying) return undefined;

    const timer = setTimeout(() => setWasPlaying(false), SETTLE_MS);
    return () => clearTimeout(timer);
  }, [isPlaying]);
  return wasPlaying && !isPlaying;
}

function PlaybackLinks({ lesson, narration: { task, problem } }: StepProps) {
  const canPresent = useShows('present-button');
  const showsLinks = useShows('lesson-links');
  const isSlow = useSession((session) => session.isSlow);
  const { branchHere } = useActions();

  const { phase } = lesson;
  const isDemo = lesson.hash === DEMO_ROUTE;
  const hasLinks = !isDemo && showsLinks && problem === undefined;

  return (
    <>
      {isDemo && <AutoplaySwitch lesson={lesson} />}
      {hasLinks && !hasOpenTask(lesson) && (
        <TextButton
          title="Experiment on a copy of the cluster, then return to this step."
          onClick={() => void branchFromLesson(branchHere)}
        >
          Open the lab
        </TextButton>
      )}
      {hasLinks && phase !== 'asking' && (
        <TextButton className="text-xs max-sm:hidden" aria-pressed={isSlow} onClick={toggleSlowPlayback}>
          {isSlow ? 'Faster' : 'Slower'}
        </TextButton>
      )}
      {(isDemo || (hasLinks && phase !== 'asking')) && <TextButton onClick={replayStep}>Replay</TextButton>}
      {hasLinks && (
        <span
          className={!canPresent || (phase === 'playing' && task !== undefined) ? 'hidden' : 'ml-auto max-lg:hidden'}
        >
          <IconButton
            icon={Presentation}
            tiny
            label="Present in large type (Esc ends it)"
            onClick={() => setPresenting(true)}
          />
        </span>
      )}
    </>
  );
}
