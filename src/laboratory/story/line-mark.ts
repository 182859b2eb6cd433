// The colour of a line's mark, which Story and the timeline share: its versions' colours, or red for a fault.
import { versionId } from '#simulator/trace/events/causality.ts';
import type { RequestView, VersionNode, VersionsView } from '#simulator/trace/views/views.ts';
import { versionColourIndex, versionColours } from '../format/version-colours';
import type { StoryLine } from './story-lines';

const RED = 'var(--bad)';
const GREY = 'var(--line-strong)';

/** Returns the version that a write created, or those that a get returned. */
export function versionsOfRequest(
  { op, key, minted, siblings = [] }: RequestView,
  all: VersionsView,
): readonly VersionNode[] {
  const dots = op === 'get' ? siblings.map(({ dot }) => dot) : [minted];
  return dots.flatMap((dot) => (dot && all.get(key)?.versions.get(versionId(dot))) ?? []);
}

/** Returns a CSS background. Siblings share the mark in equal sectors. */
export function lineMark({ request, beats }: Pick<StoryLine, 'request' | 'beats'>, versions: VersionsView): string {
  if (request === undefined) {
    const isFault = beats.some(({ tone, topic }) => tone === 'failure' || (topic === 'fault' && tone === 'waiting'));
    return isFault ? RED : GREY;
  }
  if (request.outcome === 'failed') return RED;

  const colours = versionsOfRequest(request, versions).map(
    ({ label }) => versionColours(versionColourIndex(label)).ink,
  );
  if (colours.length < 2) return colours[0] ?? GREY;
  return `conic-gradient(from 180deg, ${colours.map((colour, i) => `${colour} 0 ${(i + 1) / colours.length}turn`).join()})`;
}
