// Links that contain a whole lesson.
import { buildShareLink, type RunLink } from '#laboratory/sharing/run-names-and-links.ts';
import { encodeLessonLink } from '#simulator/lab/runs/run-link.ts';

export const lessonLink = (text: string): RunLink => buildShareLink(() => encodeLessonLink(text));

/** The hash with which a lesson reopens after a reload, or '' if it is too long for a link. */
export function lessonHash(text: string): string {
  const { address } = lessonLink(text);
  return address === undefined ? '' : new URL(address).hash;
}
