// Describes a tombstone's remaining grace period (rule 28).
import type { Settings } from '#simulator/trace/events/event.ts';
import type { VersionNode } from '#simulator/trace/views/views.ts';
import { durationText } from '../format/numbers';

/** Returns the remaining grace period in µs, or 0 if it has ended. */
export const graceLeftUs = ({ mintedAt }: VersionNode, at: number, { tombstoneGraceMs }: Settings): number =>
  Math.max(0, mintedAt + tombstoneGraceMs * 1000 - at);

/** Formats the remaining time, rounded to tenths of a second below a minute to avoid flicker. */
export const graceText = (leftUs: number): string =>
  leftUs < 60_000_000 ? `${(leftUs / 1_000_000).toFixed(1)} s` : durationText(leftUs / 1000);

/** Explains when the tombstone will be purged. */
export function describeTombstone(version: VersionNode, at: number, settings: Settings): string {
  const left = graceLeftUs(version, at, settings);
  const then =
    settings.tombstoneReap === 'confirmed'
      ? 'it is purged once every replica is known to have it'
      : 'it is purged even if a replica missed it';
  return left > 0
    ? `tombstone: grace period ends in ${graceText(left)}, then ${then}`
    : `tombstone: grace period expired; ${then}`;
}
