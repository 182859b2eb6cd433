// Checks the course's metadata, glossary links and search terms without running the lessons.
import { expect, it } from 'vitest';
import { lessonKeywords } from '../../../../course/lessons/lesson-text';
import { splitTermLinks } from '../../../../course/lessons/term-links';
import { findTerm } from '../../../components/glossary/terms';
import { paletteMatchScore } from '../../laboratory/command-palette/palette-item';
import { BUILT_IN_LESSONS } from '../items/built-in-lessons';

it.each(BUILT_IN_LESSONS)(
  'the lesson $name has a takeaway and further reading, and links each of its terms to the glossary',
  (lesson) => {
    const spans = lesson.steps.flatMap(({ say, more = '' }) => splitTermLinks(say + more));
    const linked = spans.flatMap(({ term }) => term ?? []);
    expect(linked.filter((term) => findTerm(term) === undefined)).toEqual([]);
    expect(lesson.terms).not.toEqual([]);
    expect(linked).toEqual(expect.arrayContaining(lesson.terms));
    expect([lesson.takeaway, lesson.reading]).not.toContain(undefined);
  },
);

it.each([
  ['CAP', 'cap-theorem'],
  ['eventual consistency', 'eventual-consistency'],
  ['causal', 'vector-clocks'],
  ['D5', 'vector-clocks'],
  ['E5', 'vector-clocks'],
  ['linearizable', 'linearizability'],
  ['Raft', 'linearizability'],
  ['preference list', 'replication'],
  ['clock skew', 'last-write-wins'],
  ['WAL', 'write-path'],
  ['false positive', 'write-path'],
  ['virtual nodes', 'consistent-hashing'],
  ['sloppy quorums', 'hinted-handoff'],
  ['p99', 'tail-latency'],
])('a course search for %s ranks the lesson %s first', (search, name) => {
  const scores = BUILT_IN_LESSONS.map((lesson) => paletteMatchScore(lesson.title, search, lessonKeywords(lesson)));
  expect(BUILT_IN_LESSONS[scores.indexOf(Math.max(...scores))]?.name).toBe(name);
});
