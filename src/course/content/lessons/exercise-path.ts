// An exercise's place in the course: its chapter, its turn there, and which terms are still to come.
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { CHAPTERS, type Chapter } from './chapters';
import { offeredExerciseName } from './former-names';

/** The exercises that need more than their chapter, each with the further topic that teaches the rest. */
const TAUGHT_BY: Readonly<Record<string, string>> = {
  'read-quorums': 'per-request-quorums',
  'read-your-own': 'session-guarantees',
  'lost-by-the-clock': 'last-write-wins',
  'find-the-liar': 'last-write-wins',
  explosion: 'dotted-version-vectors',
  'false-alarm': 'clock-truncation',
  'cheap-rescue': 'disk-loss',
  zombie: 'tombstones',
};

interface PathStep {
  readonly kind: 'exercise' | 'lesson';
  readonly name: string;
}

/** Returns the exercises that the chapter itself teaches, then each further topic followed by its exercises. */
export function pathThrough({ exercises, topics }: Chapter): readonly PathStep[] {
  const exercisesOf = (topic: string | undefined): PathStep[] =>
    exercises.filter((name) => TAUGHT_BY[name] === topic).map((name) => ({ kind: 'exercise', name }));

  return [
    ...exercisesOf(undefined),
    ...topics.flatMap((name): PathStep[] => [{ kind: 'lesson', name }, ...exercisesOf(name)]),
  ];
}

/** Undefined for a teacher's own exercise. */
export const chapterOfExercise = (name: string): Chapter | undefined =>
  CHAPTERS.find(({ exercises }) => exercises.includes(offeredExerciseName(name)));

const HINTS_CHAPTER = CHAPTERS.find(({ name }) => name === 'hinted-handoff')?.number ?? 0;

/** Defines "fallback" and "hint" once a run uses a fallback, if the exercise comes before their chapter. */
export function fallbackNote(name: string, { requests }: ClusterView): string | undefined {
  if ((chapterOfExercise(name)?.number ?? HINTS_CHAPTER) >= HINTS_CHAPTER) return undefined;
  const fallback = [...requests.recent.values()]
    .flatMap(({ replicas }) => replicas)
    .findLast(({ role, state }) => role === 'fallback' && state === 'acknowledged');
  return (
    fallback &&
    `${fallback.node} acted as a fallback: it took the place of ${fallback.standsInFor}, which was unreachable. A fallback keeps a write as a hint, and delivers it when the replica is back (chapter ${HINTS_CHAPTER}).`
  );
}
