// Names the sides of a network partition, and gives them their colours.

import type { NodeId } from '#base/ids.ts';
import { partitionOf } from '#simulator/trace/facts/numbered-sides.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { Side } from '../../picture/geometry/node-groups';

const LETTERS = 26;
/** Sand, blue, green and mauve. They are greyer than the colours of hints, replicas and versions. */
const HUES = ['#d4a437', '#4f86c6', '#559c68', '#a870a4'];

/** Returns the sides in the order of their names, or none if the cuts leave the cluster connected. */
export function partitionSides(nodes: readonly NodeId[], view: ClusterView): readonly Side[] {
  const { sides } = partitionOf(nodes, view);
  const hasLetters = sides.every(({ number }) => number < LETTERS);
  return sides.map((side) => {
    const shortName = hasLetters ? String.fromCharCode(65 + side.number) : String(side.number + 1);
    return { ...side, name: `Side ${shortName}`, shortName };
  });
}

/** `tint` is the background of a side, and `ink` the colour of its label and its links. Both follow the theme. */
export function sideColours({ number }: Side) {
  const hue = HUES[number % HUES.length];
  return { tint: `color-mix(in srgb, ${hue} 19%, var(--stage))`, ink: `color-mix(in srgb, ${hue} 45%, var(--ink))` };
}
