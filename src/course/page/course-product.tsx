// The course's entry in the table of products. A first visit loads this file, so its pages and dialogs are lazy.

import { navigate } from '#laboratory/browser/address.ts';
import { withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { lazyComponent } from '#laboratory/browser/lazy-component.ts';
import type { Product } from '#laboratory/context/products.ts';
import type { RoutedPage } from '#laboratory/state/routes.ts';
import { openDialog } from '#laboratory/state/ui-store.ts';
import { COURSE_ACTIVITIES } from './course-activities';
import { parseCourseLink } from './course-links';
import { COURSE_SLOTS } from './course-slots';
import { preloadDemo } from './lessons/lesson-catalogue';
import { RoutedCoursePage } from './routed-course-page';
import { startDesignTask } from './state/design-task-source';
import { withWork } from './state/load-work';
import { COURSE_ROUTE, DEMO_ROUTE, LESSON_EDITOR, parsePageRoute } from './state/routes';

const LessonEditorDialog = lazyComponent(
  async () => (await withWork(import('./lesson-editor/lesson-editor-dialog'))).LessonEditorDialog,
);

const loadPaletteItems = () => withChunkRetry(() => import('./palette-items'));

const openCourse = (): void => navigate(COURSE_ROUTE);
const openEditor = (): void => openDialog(LESSON_EDITOR);
const DEMO_LINK = { label: 'Watch the demo', open: () => navigate(DEMO_ROUTE) };

export const COURSE: Product = {
  parsePage,
  parseLink: parseCourseLink,
  activities: COURSE_ACTIVITIES,
  screenSlots: COURSE_SLOTS,
  dialogs: { [LESSON_EDITOR]: LessonEditorDialog },

  topBarLinks: [{ label: 'Course', open: openCourse }],
  phoneMenuLinks: [DEMO_LINK],
  welcomeLinks: [
    { ...DEMO_LINK, detail: 'A partition and its repair, in a minute', preload: preloadDemo },
    { label: 'Take the course', detail: 'Thirteen short chapters', open: openCourse },
  ],
  comparisonLinks: [{ label: 'Set as homework…', open: startDesignTask }],
  shareLinks: [{ lead: 'To put your own words on each step,', label: 'make a lesson of this run', open: openEditor }],

  paletteLinks: [
    { label: 'Create or edit a lesson…', run: openEditor },
    { label: 'Course', isCommon: true, words: ['lessons', 'learn', 'teach', 'homework'], run: openCourse },
  ],
  paletteGroups: [
    { title: 'Course', load: async () => (await loadPaletteItems()).loadLessonItems() },
    { title: 'Exercises', load: async () => (await loadPaletteItems()).EXERCISE_ITEMS },
  ],
};

function parsePage(hash: string): RoutedPage | undefined {
  const route = parsePageRoute(hash);
  if (route === undefined) return undefined;

  return {
    name: route.is,
    hasRun: route.is === 'coding',
    yieldsToImport: route.is === 'course',
    render: () => <RoutedCoursePage route={route} />,
  };
}
