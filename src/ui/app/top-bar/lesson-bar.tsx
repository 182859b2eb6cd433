// The top bar during a lesson's steps. It has no cluster controls, because the lesson drives the cluster.

import { CHAPTERS } from '#course/content/lessons/chapters.ts';
import { navigate } from '../../browser/address';
import { Button } from '../../components/button';
import { Logo } from '../../components/logo';
import { ChapterProgress, chapterOf } from '../../features/course/lessons/chapter-progress';
import { LabClock } from '../../features/laboratory/playback/lab-clock';
import { SettingsChip } from '../../features/laboratory/settings/settings-chip';
import { shownLessonOf } from '../../session/session';
import { useSession } from '../../session/store';
import { COURSE_ROUTE } from '../../state/routes';
import { openDialog } from '../../state/ui-store';
import { AppearanceMenu } from './appearance-menu';

export function LessonBar({ isCompared }: { readonly isCompared: boolean }) {
  const lesson = useSession(shownLessonOf);
  const chapter = lesson && chapterOf(lesson);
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
