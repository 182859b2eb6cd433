// Assigns each node a stable colour by index. There are twelve colour-blind-safe colours; further nodes reuse them with
// a pattern. The UI always shows a node's name next to its colour.
import { DISTINCT_NUMBERS as COLOURS } from '../../trace/projections/cluster';

const PATTERNS = ['solid', 'striped', 'dotted'] as const;

export type NodePattern = (typeof PATTERNS)[number];

/** Returns a node's colour for strokes and areas. */
export const nodeColour = (index: number): string => `var(--node-${index % COLOURS})`;

/** Returns a node's colour for text: the same hue with enough contrast. */
export const nodeTextColour = (index: number): string => `var(--node-${index % COLOURS}-ink)`;

/** Distinguishes nodes that share a colour. */
export const nodePattern = (index: number): NodePattern =>
  PATTERNS[Math.floor(index / COLOURS) % PATTERNS.length] ?? 'solid';
