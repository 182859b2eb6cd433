// What Share opens while a lesson is displayed. It offers the lesson first, and its run on request.

import { useState } from 'react';
import { Button } from '#laboratory/components/button.tsx';
import type { ShareDialogSlotProps } from '#laboratory/context/screen-slots.ts';
import { openDialog } from '#laboratory/state/ui-store.ts';
import { isBuiltInLesson } from '../session/active-lesson';
import { shownLessonOf } from '../session/session';
import { useSession } from '../session/store';
import { LESSON_EDITOR } from '../state/routes';
import { LessonShareDialog } from './lesson-share-dialog';

export function ShareShownLesson({ runDialog, onClose }: ShareDialogSlotProps) {
  const lesson = useSession(shownLessonOf);
  const [wantsRun, setWantsRun] = useState(false);
  if (lesson === undefined || wantsRun) return runDialog;

  const builtIn = isBuiltInLesson(lesson) ? lesson : undefined;
  return (
    <LessonShareDialog text={lesson.text} title={lesson.story.title} builtIn={builtIn} onClose={onClose}>
      <Button look="link" className="mr-auto" onClick={() => setWantsRun(true)}>
        Share only the run
      </Button>
      <Button onClick={() => openDialog(LESSON_EDITOR)}>{builtIn ? 'Edit a copy' : 'Edit'}</Button>
    </LessonShareDialog>
  );
}
