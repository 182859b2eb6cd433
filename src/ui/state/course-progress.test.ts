import { beforeEach, describe, expect, it } from 'vitest';
import { importProgress, markExerciseSolved, markLessonDone, serializeProgress, useProgress } from './course-progress';

const refusalOf = (text: string): string => {
  try {
    importProgress(text);
    return 'taken';
  } catch (thrown) {
    return String(thrown);
  }
};

describe('course progress', () => {
  beforeEach(() => useProgress.setState({ lessons: [], exercises: {} }));

  it('records each lesson once and keeps the lowest command count per exercise', () => {
    markLessonDone('consistent-hashing');
    markLessonDone('consistent-hashing');
    markExerciseSolved('two-truths', { commands: 6 });
    markExerciseSolved('two-truths', { commands: 5 });
    markExerciseSolved('two-truths', { commands: 9 });
    expect(useProgress.getState()).toEqual({ lessons: ['consistent-hashing'], exercises: { 'two-truths': 5 } });
  });

  it('exports to a file and merges on import', () => {
    markLessonDone('consistent-hashing');
    markExerciseSolved('two-truths', { commands: 6 });
    const file = serializeProgress(useProgress.getState());
    useProgress.setState({ lessons: ['virtual-nodes'], exercises: { 'two-truths': 4 } });
    importProgress(file);
    expect(useProgress.getState()).toEqual({
      lessons: ['virtual-nodes', 'consistent-hashing'],
      exercises: { 'two-truths': 4 },
    });
  });

  it('imports a lesson that was completed under its former name', () => {
    markLessonDone('consistent-hashing');
    importProgress(serializeProgress({ lessons: ['the-ring', 'copies', 'my-lesson'], exercises: {} }));
    expect(useProgress.getState().lessons).toEqual(['consistent-hashing', 'replication', 'my-lesson']);
  });

  it('rejects an invalid file with the error location and leaves progress unchanged', () => {
    markLessonDone('consistent-hashing');
    const before = useProgress.getState();
    const file = serializeProgress(before);
    expect(refusalOf('{"format": "ringside-run"}')).toContain('Choose a file saved with “Export progress”');
    expect(refusalOf('[1]')).toContain('Choose a file saved with “Export progress”');
    expect(refusalOf(file.slice(0, 40))).toMatch(/invalid at line \d/);
    expect(refusalOf(file.replace('"exercises": {}', '"exercises": {"a": -1}'))).toMatch(/line 7.*at least 0/);
    expect(refusalOf(file.replace('"version": 1', '"version": 2'))).toContain('reads version 1');
    expect(useProgress.getState()).toBe(before);
  });
});
