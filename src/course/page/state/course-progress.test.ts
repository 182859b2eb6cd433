import { beforeEach, describe, expect, it } from 'vitest';
import {
  importProgress,
  markExerciseSolved,
  markLessonDone,
  markTask,
  missedPredictions,
  NO_PROGRESS,
  recordPrediction,
  serializeProgress,
  signedProgress,
  useProgress,
} from './course-progress';

const refusalOf = (text: string): string => {
  try {
    importProgress(text);
    return 'taken';
  } catch (thrown) {
    return String(thrown);
  }
};

describe('course progress', () => {
  beforeEach(() => useProgress.setState(NO_PROGRESS, true));

  it('records each lesson once and keeps the lowest command count per exercise', () => {
    markLessonDone('consistent-hashing');
    markLessonDone('consistent-hashing');
    void markExerciseSolved('two-truths', { commands: 6 });
    void markExerciseSolved('two-truths', { commands: 5 });
    void markExerciseSolved('two-truths', { commands: 9 });
    expect(useProgress.getState()).toEqual({
      ...NO_PROGRESS,
      lessons: ['consistent-hashing'],
      exercises: { 'two-truths': 5 },
    });
  });

  it('exports to a file and merges on import', () => {
    markLessonDone('consistent-hashing');
    void markExerciseSolved('two-truths', { commands: 6 });
    const file = serializeProgress(useProgress.getState());
    useProgress.setState({ lessons: ['virtual-nodes'], exercises: { 'two-truths': 4 } });
    importProgress(file);
    expect(useProgress.getState()).toEqual({
      ...NO_PROGRESS,
      lessons: ['virtual-nodes', 'consistent-hashing'],
      exercises: { 'two-truths': 4 },
    });
  });

  it('imports a lesson that was completed under its former name', () => {
    markLessonDone('consistent-hashing');
    importProgress(
      JSON.stringify({
        format: 'ringside-progress',
        version: 1,
        lessons: ['the-ring', 'copies', 'my-lesson'],
        exercises: {},
      }),
    );
    expect(useProgress.getState().lessons).toEqual(['consistent-hashing', 'replication', 'my-lesson']);
  });

  it('keeps a solved task solved, and upgrades a skipped one', () => {
    markTask('replication', 'solved');
    markTask('replication', 'skipped');
    markTask('cap-theorem', 'skipped');
    expect(useProgress.getState().tasks).toEqual({ replication: 'solved', 'cap-theorem': 'skipped' });
    markTask('cap-theorem', 'solved');
    expect(useProgress.getState().tasks['cap-theorem']).toBe('solved');
  });

  it('offers a wrong prediction for review until it is answered correctly, even after importing an older file', () => {
    recordPrediction('replication', 1, true);
    recordPrediction('cap-theorem', 2, false);
    expect(missedPredictions(useProgress.getState())).toEqual([{ lesson: 'cap-theorem', step: 2 }]);
    const older = serializeProgress(useProgress.getState());
    recordPrediction('cap-theorem', 2, true);
    importProgress(older);
    expect(missedPredictions(useProgress.getState())).toEqual([]);
  });

  it('finds a missed question that has moved to another step', () => {
    const predictions = { 'modulo-partitioning/1': { answers: 1, isRight: false } };
    importProgress(serializeProgress({ ...NO_PROGRESS, predictions }));
    expect(missedPredictions(useProgress.getState())).toEqual([{ lesson: 'modulo-partitioning', step: 2 }]);

    recordPrediction('modulo-partitioning', 2, true);
    expect(missedPredictions(useProgress.getState())).toEqual([]);
  });

  it('remembers under which id an imported lesson was earned, unless the student had earned it too', () => {
    markTask('replication', 'solved');
    const theirs = { ...NO_PROGRESS, tasks: { replication: 'solved', 'cap-theorem': 'solved' } } as const;
    importProgress(serializeProgress(signedProgress(theirs, 'b2')));
    expect(useProgress.getState().earnedBy).toEqual({ 'cap-theorem': 'b2' });
  });

  it('rejects an invalid file with the error location and leaves progress unchanged', () => {
    markLessonDone('consistent-hashing');
    const before = useProgress.getState();
    const file = serializeProgress(before);
    expect(refusalOf('{"format": "ringside-run"}')).toContain('Choose a file saved with “Export progress”');
    expect(refusalOf('[1]')).toContain('Choose a file saved with “Export progress”');
    expect(refusalOf(file.slice(0, 40))).toMatch(/invalid at line \d/);
    expect(refusalOf(file.replace('"exercises": {}', '"exercises": {"a": -1}'))).toMatch(/line 7.*at least 0/);
    expect(refusalOf(file.replace('"version": 3', '"version": 4'))).toContain('reads versions 1 to 3');
    expect(useProgress.getState()).toBe(before);
  });
});
