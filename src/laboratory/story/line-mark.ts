// The colour of a line's mark, which Story and the timeline share: its versions' colours, or red for a fault.
import { versionId } from '#simulator/trace/events/causality.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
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

/** A link that is only slow is often part of an exercise's set-up, and the network draws it as an ordinary link. */
function isFault({ tone, topic, statement }: Beat): boolean {
  if (statement.kind === 'link-changed') return statement.change.link.loss > 0 || statement.change.link.duplicate > 0;
  return tone === 'failure' || (topic === 'fault' && tone === 'waiting');
}

/** Returns a CSS background. Siblings share the mark in equal sectors. */
export function lineMark({ request, beats }: Pick<StoryLine, 'request' | 'beats'>, versions: VersionsView): string {
  if (request === undefined) return beats.some(isFault) ? RED : GREY;
  if (request.outcome === 'failed') return RED;

  const colours = versionsOfRequest(request, versions).map(
    ({ label }) => versionColours(versionColourIndex(label)).ink,
  );
  if (colours.length < 2) return colours[0] ?? GREY;
  return `conic-gradient(from 180deg, ${colours.map((colour, i) => `${colour} 0 ${(i + 1) / colours.length}turn`).join()})`;
}
