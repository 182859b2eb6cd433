// Schemas for fault injection options: link, disk and clock patches, and actions on messages.
import { z } from 'zod';
import { exactObject } from '#base/text/exact-object.ts';

const latencySchema = z.union([
  z.number(),
  z.tuple([z.number(), z.number()]),
  z.object({ minMs: z.number(), maxMs: z.number() }),
]);
export const linkPatchSchema = exactObject('field', {
  latency: latencySchema,
  loss: z.number(),
  duplicate: z.number(),
}).partial();

export const diskPatchSchema = exactObject('field', { latency: latencySchema });

export const clockPatchSchema = exactObject('field', { offsetMs: z.number(), driftPpm: z.number() }).partial();

const MAX_DELAY_MS = 3_600_000;

export const fateSchema = z.union([
  z.enum(['deliver', 'drop', 'duplicate']),
  exactObject('field', { delayMs: z.number().positive().max(MAX_DELAY_MS) }),
]);

/** Latency is in lab ms: a number, a [min, max] pair or {minMs, maxMs}. Probabilities range from 0 to 1. */
export type LinkPatch = z.output<typeof linkPatchSchema>;
/** Latency in lab ms, in the same forms as for a link. */
export type DiskPatch = z.output<typeof diskPatchSchema>;
/** `offsetMs`: how far ahead of lab time the clock is now; `driftPpm`: how much faster it runs from now on. */
export type ClockPatch = z.output<typeof clockPatchSchema>;
