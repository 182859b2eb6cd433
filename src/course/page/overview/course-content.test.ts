// Checks the course's metadata, glossary links and search terms without running the lessons.
import { expect, it } from 'vitest';
import { paletteMatchScore } from '#laboratory/command-palette/palette-item.ts';
import { findTerms } from '#laboratory/components/glossary/find-terms.ts';
import { findTerm } from '#laboratory/components/glossary/terms.ts';
import { CHAPTERS } from '../../content/lessons/chapters';
import { lessonKeywords } from '../../lessons/lesson-text';
import { splitTermLinks } from '../../lessons/term-links';
import { BUILT_IN_LESSONS } from '../items/built-in-lessons';
import { itemsAfter } from '../items/course-items';
import { NO_PROGRESS } from '../state/course-progress';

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
  ['replication', 'primary-secondary replication'],
  ['vector-clocks', 'clock truncation'],
  ['merkle-trees', 'eventual consistency'],
])('the summary of %s links %s to the glossary', (name, term) => {
  const takeaway = BUILT_IN_LESSONS.find((lesson) => lesson.name === name)?.takeaway ?? '';
  expect(findTerms(takeaway).map((part) => part.term?.name)).toContain(term);
});

it.each(['stale-reads', 'read-the-past'])(
  'chapter 5 offers Stale reads once, and counts %s as its solution',
  (solved) => {
    const items = CHAPTERS.flatMap((chapter) => itemsAfter(chapter, { ...NO_PROGRESS, exercises: { [solved]: 5 } }));
    expect(items.filter(({ isDone }) => isDone)).toMatchObject([
      { title: 'Stale reads', href: '#exercise=stale-reads' },
    ]);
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
