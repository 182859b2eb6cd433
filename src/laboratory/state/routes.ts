// The page's addresses, which are all URL hashes: how each is written and what it opens. A new page needs a `Route`
// here and a case in src/app/page/app.tsx. Links that encode a run, a task or an assignment are parsed by their own layer.

import { useSyncExternalStore } from 'react';
import { parseStage, type Stage } from '#base/view-names.ts';
import { CHAPTER_NAMES } from '#course/content/lessons/chapter-names.ts';
import { currentLessonName } from '#course/content/lessons/former-names.ts';
import { currentHash, onHashChange } from '../browser/address';
import type { Dialog } from './ui-store';

export const COURSE_ROUTE = '#lessons';
export const BUILDER_ROUTE = '#assign';
export const GRADING_ROUTE = '#grade';
export const DEBUG_CONFLICT_ROUTE = '#debug-conflict';
export const CLUSTER_ROUTE = '#cluster';
export const COMPARE_ROUTE = '#compare';
export const experimentRoute = (name: string): string => `${COMPARE_ROUTE}/${name}`;
/** The comparison that this tab showed last. */
export const LAST_COMPARISON_ROUTE = experimentRoute('last');
/** A design of that comparison, open in the laboratory. */
export const DESIGN_ROUTE = '#design';
/** A design that comes from a design task has that task as its back route. */
export const isDesignRoute = (hash = ''): boolean => hash.split('&', 1)[0] === DESIGN_ROUTE;
export const isCompareRoute = (hash: string): boolean => /^#compare($|[/=%])/.test(hash);
export const lessonRoute = (name: string): string => `#lesson=${name}`;
export const chapterRoute = (number: number): string => `#chapter=${number}`;
export const DEMO_ROUTE = lessonRoute('demo');
export const handoutRoute = (name: string): string => `#handout=${name}`;
export const exerciseRoute = (name: string): string => `#exercise=${name}`;
export const codingRoute = (name: string): string => `#code=${name}`;
export const problemRoute = (kind: string, fields: Readonly<Record<string, string>>): string =>
  `#${new URLSearchParams({ problem: kind, ...fields })}`;
export const stageRoute = (stage: Stage): string => `#stage=${stage}`;
/** The address of an assignment that the student has started in this browser. */
export const assignmentRoute = (id: string): string => `#assignment/${id}`;
export const designTaskRoute = (assignmentId: string, item: string): string =>
  `${assignmentRoute(assignmentId)}/${item}`;

/** Adds the address of the problem, assignment or other lesson to which a lesson returns. */
export const withBackRoute = (hash: string, back: string): string =>
  `${hash}&back=${encodeURIComponent(back.slice(1))}`;

export function parseBackRoute(hash: string): { readonly hash: string; readonly to: string } | undefined {
  const back = new URLSearchParams(hash).get('back') ?? '';
  const to = /^(problem|assignment|lesson)[=/]/.exec(back)?.[1];
  return to === undefined ? undefined : { hash: `#${back}`, to };
}

/** The top-level page selected by the URL hash. */
export type Route =
  | { readonly is: 'cluster' | 'course' | 'builder' | 'grading' | 'debug-conflict' | 'compare' }
  | { readonly is: 'assignment' | 'coding' | 'problem'; readonly hash: string }
  | { readonly is: 'handout'; readonly lesson: string };

function parseRoute(hash: string): Route {
  if (hash === BUILDER_ROUTE) return { is: 'builder' };
  if (hash.split('&', 1)[0] === DEBUG_CONFLICT_ROUTE) return { is: 'debug-conflict' };
  if (isCompareRoute(hash)) return { is: 'compare' };
  if (hash === GRADING_ROUTE) return { is: 'grading' };
  if (hash.startsWith('#assignment')) return { is: 'assignment', hash };
  if (hash.startsWith('#code=')) return { is: 'coding', hash };
  if (hash.startsWith('#problem=')) return { is: 'problem', hash };
  const handout = /^#handout=([\w-]+)$/.exec(hash)?.[1];
  if (handout !== undefined) return { is: 'handout', lesson: currentLessonName(handout) };
  return { is: hash === COURSE_ROUTE ? 'course' : 'cluster' };
}

export const useRoute = (): Route => parseRoute(useSyncExternalStore(onHashChange, currentHash));

export const parseStageRoute = (hash: string): Stage | undefined =>
  parseStage(/^#stage=(\w+)$/.exec(hash)?.[1]?.toLowerCase());

const ROUTED_DIALOGS: readonly Dialog[] = ['placement', 'what-if', 'glossary'];

/** Returns undefined for a dialog without an address. */
export const dialogRoute = (dialog: Dialog | undefined): string | undefined =>
  ROUTED_DIALOGS.some((routed) => routed === dialog) ? `#${dialog}` : undefined;

export const parseDialogRoute = (hash: string): Dialog | undefined =>
  ROUTED_DIALOGS.find((dialog) => hash === dialogRoute(dialog));

/** Returns the key in a teacher's link to a live class. */
export const parseTeacherRoute = (hash: string): string | undefined => /^#teach=(.*)/.exec(hash)?.[1];

/** Whether the address names a page, a view or a dialog. Links to lessons, exercises and runs are not included. */
export const isPageRoute = (hash: string): boolean =>
  ['', '#', CLUSTER_ROUTE].includes(hash) ||
  parseRoute(hash).is !== 'cluster' ||
  isDesignRoute(hash) ||
  (parseStageRoute(hash) ?? parseDialogRoute(hash) ?? parseTeacherRoute(hash)) !== undefined;

export interface LinkedLesson {
  readonly name: string;
  /** Zero-based. */
  readonly step: number | undefined;
}

/** `#lesson=read-repair/3` and `#chapter=5/3` name a third step. */
export function parseLessonRoute(hash: string): LinkedLesson | undefined {
  const [, kind, id, step] = /^#(lesson|chapter)=([\w-]+)(?:\/(\d+))?$/.exec(hash) ?? [];
  if (id === undefined) return undefined;
  const name = kind === 'chapter' ? (CHAPTER_NAMES[Number(id) - 1] ?? `chapter ${id}`) : currentLessonName(id);
  return { name, step: step === undefined ? undefined : Number(step) - 1 };
}
