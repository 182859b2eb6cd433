// The top bar during a lesson's steps. It has no cluster controls, because the lesson drives the cluster.

import { navigate } from '#laboratory/browser/address.ts';
import { Button } from '#laboratory/components/button.tsx';
import { Logo } from '#laboratory/components/logo.tsx';
import { LabClock } from '#laboratory/player/lab-clock.tsx';
import { SettingsChip } from '#laboratory/settings/settings-chip.tsx';
import { openDialog } from '#laboratory/state/ui-store.ts';
import { AppearanceMenu } from '#laboratory/top-bar/appearance-menu.tsx';
import { CHAPTERS } from '../../content/lessons/chapters';
import { ChapterProgress } from '../lessons/chapter-progress';
import { chapterOf } from '../session/active-lesson';
import { shownLessonOf } from '../session/session';
import { useSession } from '../session/store';
import { COURSE_ROUTE } from '../state/routes';

export function LessonBar() {
  const lesson = useSession(shownLessonOf);
  const chapter = lesson && chapterOf(lesson);
  const isCompared = Boolean(lesson?.beside.length);

  return (
    <header className="flex min-h-11 shrink-0 items-center gap-x-3 border-b border-line bg-bg px-4 py-1 max-sm:gap-x-2 max-sm:px-3">
      <h1 className="max-sm:sr-only">
        <Logo />
      </h1>
      <Button look="quiet" onClick={() => navigate(COURSE_ROUTE)}>
        Course
      </Button>
      <div className="flex min-w-0 flex-1 items-center justify-end gap-3">
        {chapter !== undefined && (
          <>
            <p className="truncate text-ink-2">
              Chapter {chapter.number} of {CHAPTERS.length}
            </p>
            <ChapterProgress current={chapter} />
          </>
        )}
        {!isCompared && chapter === undefined && <SettingsChip />}
        <span className={chapter === undefined ? 'max-sm:hidden' : 'hidden'}>
          <LabClock compact={false} />
        </span>
      </div>
      <Button look="quiet" onClick={() => openDialog('share')}>
        Share
      </Button>
      <AppearanceMenu />
    </header>
  );
}
