// An exercise's place in the course: where it continues, and which terms are still to come.
import type { ClusterView } from '../../../trace/views/views';
import { CHAPTERS, type Chapter } from './chapters';

/** Returns the next chapter and the remaining exercises of this one. Undefined if no chapter lists the exercise. */
export function pathAfterExercise(
  name: string,
): { readonly chapter: Chapter; readonly exercises: readonly string[] } | undefined {
  const own = CHAPTERS.find(({ exercises }) => exercises.includes(name));
  const chapter = own && CHAPTERS[own.number];
  return own && chapter && { chapter, exercises: own.exercises.slice(own.exercises.indexOf(name) + 1) };
}

const HINTS_CHAPTER = CHAPTERS.find(({ name }) => name === 'hinted-handoff')?.number ?? 0;

/** Defines "fallback" and "hint" once a run uses a fallback, if the exercise comes before their chapter. */
export function fallbackNote(name: string, { requests }: ClusterView): string | undefined {
  if (!CHAPTERS.some(({ number, exercises }) => number < HINTS_CHAPTER && exercises.includes(name))) return undefined;
  const fallback = [...requests.recent.values()]
    .flatMap(({ replicas }) => replicas)
    .findLast(({ role }) => role === 'fallback');
  return (
    fallback &&
    `${fallback.node} acted as a fallback: it took the place of ${fallback.standsInFor}, which was unreachable. A fallback keeps a write as a hint, and delivers it when the replica is back (chapter ${HINTS_CHAPTER}).`
  );
}
