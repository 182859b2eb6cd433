import { expect, it, onTestFinished, vi } from 'vitest';

const LESSON_MODULE = '../../lessons/lesson';

it('loading the demo validates no other lesson', { tags: 'long' }, async () => {
  // Test files share their modules, so another may have loaded the lessons already.
  vi.resetModules();
  vi.doMock(LESSON_MODULE, { spy: true });
  onTestFinished(() => {
    vi.doUnmock(LESSON_MODULE);
    vi.resetModules();
  });
  const { validateLesson } = await import('../../lessons/lesson');
  const { loadLessonSource, loadLessons } = await import('../lessons/lesson-catalogue');

  expect(JSON.parse((await loadLessonSource('demo')) ?? '')).toMatchObject({ name: 'demo' });
  expect(validateLesson).not.toHaveBeenCalled();

  await loadLessons();
  expect(validateLesson).toHaveBeenCalled();
});
