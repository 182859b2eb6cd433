// A lesson's step in an embed, and the bar below it.

import type { ReactNode } from 'react';
import { SettingsChip } from '#laboratory/settings/settings-chip.tsx';
import { chapterOf } from '../session/active-lesson';
import { shownLessonOf } from '../session/session';
import { useSession } from '../session/store';
import { LessonLayout } from './lesson-layout';

export function EmbeddedLesson() {
  const lesson = useSession(shownLessonOf);
  return lesson && <LessonLayout lesson={lesson} captionClass="embed-caption" />;
}

export function EmbeddedLessonBar({ link }: { readonly link: ReactNode }) {
  const lesson = useSession(shownLessonOf);
  const isChapter = lesson !== undefined && chapterOf(lesson) !== undefined;

  return (
    <footer className="embed-bar">
      {!isChapter && <SettingsChip /> /* a chapter introduces the settings one at a time */}
      {link}
    </footer>
  );
}
