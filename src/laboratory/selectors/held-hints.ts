// Describes stored hints: holder, intended recipient, age and expiry (rule 26).
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import type { HintsView, HintView } from '#simulator/trace/views/views.ts';
import { durationText } from '../format/numbers';

export const hintsHeldBy = (hints: HintsView, holder: NodeId): readonly HintView[] =>
  [...hints.held.values()].filter((hint) => hint.holder === holder);

/** Counts the hints that each node holds for `owner`, largest count first. */
export function hintsWaitingFor(
  hints: HintsView,
  owner: NodeId,
): readonly { readonly holder: NodeId; readonly count: number }[] {
  const counts = new Map<NodeId, number>();
  for (const hint of hints.held.values())
    if (hint.owner === owner) counts.set(hint.holder, (counts.get(hint.holder) ?? 0) + 1);
  return [...counts].map(([holder, count]) => ({ holder, count })).sort((a, b) => b.count - a.count);
}

/** Summarises which nodes hold hints for `owner`. Undefined if none does. */
export function describePendingHints(hints: HintsView, owner: NodeId): string | undefined {
  const waiting = hintsWaitingFor(hints, owner);
  const total = waiting.reduce((sum, { count }) => sum + count, 0);
  if (total === 0) return undefined;
  const places = waiting.map(({ holder, count }) => (waiting.length === 1 ? holder : `${count} at ${holder}`));
  const verb = total === 1 ? 'is pending' : 'are pending';
  return `${countOf(total, 'hint')} ${verb} for ${owner}${waiting.length === 1 ? ` at ${places[0]}` : `: ${places.join(', ')}`}`;
}

/**
 * Formats a hint's age and time to expiry. A hint expires after the hint window or the tombstone grace period,
 * whichever is shorter. An expired hint is dropped only once enough home replicas have its write.
 */
export function hintAge({ storedAt, kept }: HintView, at: number, settings: Settings) {
  const ageMs = Math.max(0, (at - storedAt) / 1000);
  const leftMs = Math.min(settings.hintWindowMs, settings.tombstoneGraceMs) - ageMs;
  return {
    age: roundedDuration(ageMs),

    /** Time until expiry, or the status of an expired hint. */
    expiresIn: leftMs > 0 ? `expires in ${roundedDuration(leftMs)}` : expiredText(kept),
  };
}

const expiredText = (kept: HintView['kept']): string =>
  kept === undefined
    ? 'expired: dropped once enough home replicas have the write'
    : `expired, but kept: ${kept.primaries.length} of ${kept.needed} required home replicas confirmed the write`;

/** Rounds to tenths of a second to avoid flicker. */
const roundedDuration = (ms: number): string => (ms < 60_000 ? `${(ms / 1000).toFixed(1)} s` : durationText(ms));

export const attemptsText = ({ sentAttempts }: HintView): string =>
  `${sentAttempts === 0 ? 'no' : sentAttempts} delivery attempt${sentAttempts === 1 ? '' : 's'}`;
