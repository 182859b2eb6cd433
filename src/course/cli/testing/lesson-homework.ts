// An assignment of two lessons, worth 3 and 2 points, which can be graded without a replay.
const LESSONS = ['replication', 'cap-theorem'];

export const ASSIGNMENT = JSON.stringify({
  format: 'ringside-assignment',
  version: 1,
  id: 'week-3',
  title: 'Week 3',
  hints: 'all',
  items: LESSONS.map((name, i) => ({ kind: 'lesson', name, points: 3 - i })),
});

/** A submission in which the first `solved` lessons are solved. */
export const submission = (name: string, id: string, solved: number, savedAtMs = 1000): string =>
  JSON.stringify({
    format: 'ringside-submission',
    version: 1,
    assignment: 'week-3',
    link: '',
    student: { name, id },
    savedAtMs,
    work: Object.fromEntries(
      LESSONS.slice(0, solved).map((lesson) => [`lesson/${lesson}`, { solution: { task: 'solved' } }]),
    ),
  });
