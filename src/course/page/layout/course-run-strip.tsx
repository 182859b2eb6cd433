// The strips below the top bar: a lesson that waits behind another run, the recording of a draft, and the laboratory's own.

import { X } from 'lucide-react';
import { useAnnouncement } from '#laboratory/announcer/announcer.ts';
import { Button } from '#laboratory/components/button.tsx';
import { IconButton } from '#laboratory/components/icon-button.tsx';
import { useShows } from '#laboratory/screen/use-screen.ts';
import { shownRun, useRuns } from '#laboratory/state/runs.ts';
import { RunStrip, STRIP_CLASS } from '#laboratory/top-bar/run-strip.tsx';
import { RecordingStrip } from '../lesson-editor/recording-strip';
import { type ActiveLesson, isLessonFinished } from '../session/active-lesson';
import { leaveLesson, returnToLesson } from '../session/commands';
import { lessonOf } from '../session/session';
import { useSession } from '../session/store';
import { useRecordingRun } from '../state/lesson-draft';

export function CourseRunStrip() {
  const shown = useRuns((runs) => shownRun(runs)?.id);
  const lesson = useSession(lessonOf);
  const isPaused = useShows('paused-lesson');
  const isTrial = useShows('experiment-note');
  const isRecording = useRecordingRun((run) => run !== undefined && run === shown);

  return (
    <>
      {lesson !== undefined && isPaused && <BackgroundLessonStrip lesson={lesson} isTrial={isTrial} />}
      {isRecording && <RecordingStrip className={STRIP_CLASS} />}
      <RunStrip hidesName={isRecording} />
    </>
  );
}

interface BackgroundLessonProps {
  readonly lesson: ActiveLesson;
  /** Whether the displayed run is an experiment branched from the lesson. */
  readonly isTrial: boolean;
}

/** Shown while a lesson is open but another run is displayed. */
function BackgroundLessonStrip({ lesson, isTrial }: BackgroundLessonProps) {
  const { title, steps, here, beside } = lesson.story;
  const suggestion = isTrial && isLessonFinished(lesson) ? lesson.story.try : undefined;
  useAnnouncement(
    isTrial
      ? 'The laboratory is open, with a copy of the lesson’s cluster. To return, press “Back to the lesson”.'
      : undefined,
    'notice',
  );

  return (
    <section aria-label="Your lesson" className={STRIP_CLASS}>
      {suggestion === undefined ? (
        <p className="min-w-0 flex-1 truncate">
          <strong className="font-semibold">{title}</strong>{' '}
          <span className="text-ink-2">
            is paused at step {Math.min(lesson.step + 1, steps.length)} of {steps.length}.
            {isTrial && ' This is a copy of its cluster at that step, so your actions do not affect the lesson.'}
          </span>
        </p>
      ) : (
        <p className="min-w-0 flex-1 max-sm:basis-full">
          <strong className="font-semibold">Try it{beside.length > 0 && ` on “${here ?? title}”`}:</strong> {suggestion}
        </p>
      )}
      <Button look="primary" onClick={returnToLesson}>
        Back to the lesson
      </Button>
      <IconButton icon={X} label="Leave the lesson" onClick={leaveLesson} />
    </section>
  );
}
