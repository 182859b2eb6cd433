// Exercises continue their chapter: they use only what it has taught, and lead back to the course.
import { expect, it } from 'vitest';
import type { ExercisePart } from '#laboratory/guidance/parts.ts';
import { EXPERIMENTS } from '#simulator/analysis/comparison/experiments.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import { referenceAttempt } from '../../grading/solvability';
import { requireTask } from '../../grading/task';
import { EXERCISES } from '../exercises';
import { CHAPTERS } from './chapters';
import { chapterOfExercise, fallbackNote, pathThrough } from './exercise-path';

const TAUGHT_IN: Readonly<Partial<Record<ExercisePart | 'traffic', number>>> = {
  mode: 6,
  context: 8,
  versions: 8,
  gossip: 10,
  merkle: 11,
  storage: 12,
};
const TERMS: readonly (readonly [RegExp, number])[] = [
  [/\b(CP|AP)\b/, 6],
  [/sloppy|fallback|\bhint/i, 7],
  [/sibling|context|blind|vector clock/i, 8],
  [/gossip/i, 10],
  [/merkle/i, 11],
  [/memtable|SSTable/i, 12],
];

it.each(EXERCISES)('$name shows no control or term of a later chapter', (exercise) => {
  const { name, title, goal, hints, explains, needs, show } = exercise;
  const number = chapterOfExercise(name)?.number ?? 0;
  expect(needs).toBeDefined();
  expect([...(needs ?? []), show?.stage].filter((part) => part && (TAUGHT_IN[part] ?? 0) > number)).toEqual([]);
  const text = [title, goal, ...hints, explains].join(' ');
  expect(TERMS.filter(([term, chapter]) => chapter > number && term.test(text))).toEqual([]);
});

it.each(EXERCISES)('$name shows the controls that its reference solution uses', ({ name, needs }) => {
  const requests = referenceAttempt(requireTask(`exercise=${name}`)).commands.flatMap(({ command }) =>
    command.kind === 'Request' ? command.request : [],
  );
  const writers = new Set(requests.filter(({ op }) => op !== 'get').map(({ client }) => client));
  const used = [
    requests.length > 0 && 'requests',
    requests.some(({ op }) => op === 'delete') && 'delete',
    writers.size > 1 && 'context',
  ];
  expect(needs).toEqual(expect.arrayContaining(used.filter(Boolean)));
});

it('defines a fallback and a hint when an exercise before their chapter meets them', async () => {
  const lab = await create({ r: 1, w: 1 });
  const noteIn = (name: string) => fallbackNote(name, lab.trace.latest());
  await lab.put('cart:alice', 'old');
  expect(noteIn('read-the-past')).toBeUndefined();
  await lab.partition([['n4']]);
  await lab.put('cart:alice', 'alone', { via: 'n4' });
  await lab.runFor(500);
  expect(noteIn('read-the-past')).toBeUndefined(); // n4 tried fallbacks, but reached none
  await lab.put('cart:alice', 'new', { via: 'n1' });
  await lab.runFor(1500);
  expect(noteIn('read-the-past')).toMatch(/^n2 acted as a fallback: it took the place of n4.* hint.*chapter 7/);
  expect(noteIn('strict-and-stale')).toBeUndefined();
  await lab.close();
});

it('shows the whole page if a link changes the settings or the actions', () => {
  for (const change of ['allow=wipe', 'r=2'])
    expect(requireTask(`exercise=read-the-past&${change}`).exercise.needs).toBeUndefined();
});

it('gives every exercise a chapter, and a teacher’s own none', () => {
  expect(EXERCISES.filter(({ name }) => chapterOfExercise(name) === undefined)).toEqual([]);
  expect(chapterOfExercise('read-the-past')?.number).toBe(5);
  expect(chapterOfExercise('my-own')).toBeUndefined();
});

it('offers every exercise and topic once, and an exercise only after the lesson that teaches it', () => {
  const path = CHAPTERS.flatMap(pathThrough).map(({ name }) => name);
  const before = (name: string) => path[path.indexOf(name) - 1];

  expect(path.toSorted()).toEqual(CHAPTERS.flatMap(({ exercises, topics }) => [...exercises, ...topics]).sort());
  expect(['zombie', 'false-alarm', 'read-your-own'].map(before)).toEqual([
    'tombstones',
    'clock-truncation',
    'session-guarantees',
  ]);
});

it('does not caption a read as stale that Stale reads rejects for returning no value', async () => {
  const lab = await create({ r: 1, w: 1 });
  await lab.partition([['n4']]);
  await lab.put('cart:alice', 'new', { via: 'n1' });
  await lab.get('cart:alice', { via: 'n4' });

  const caption = beatsOf(lab.events()).find(({ kind }) => kind === 'read-stale')?.text;
  expect(caption).toMatch(/returns no value.* That misses “new”, which was already acknowledged/);
  await lab.close();
});

it('links every ready experiment from a chapter', () => {
  expect(new Set(CHAPTERS.flatMap(({ experiment }) => experiment ?? []))).toEqual(new Set(EXPERIMENTS.keys()));
});
