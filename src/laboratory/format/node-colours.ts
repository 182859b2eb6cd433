// Assigns each node a stable colour by index. There are twelve colours, none of them red, amber or green; further nodes
// reuse them with a pattern. Use them only to identify ranges or clock entries, and always with the node's name.
import { DISTINCT_NUMBERS as COLOURS } from '#simulator/trace/projections/cluster.ts';

const PATTERNS = ['solid', 'striped', 'dotted'] as const;

export type NodePattern = (typeof PATTERNS)[number];

/** Returns a node's colour for strokes and areas. */
export const nodeColour = (index: number): string => `var(--node-${index % COLOURS})`;

/** Returns a node's colour for text: the same hue with enough contrast. */
export const nodeTextColour = (index: number): string => `var(--node-${index % COLOURS}-ink)`;

/** Distinguishes nodes that share a colour. */
export const nodePattern = (index: number): NodePattern =>
  PATTERNS[Math.floor(index / COLOURS) % PATTERNS.length] ?? 'solid';
