// Sloppy and strict quorums. Kept out of settings.ts so that nodes do not have to load the validation schema.
import type { Settings } from './settings';

/** True if fallbacks count towards a quorum (rule 17). */
export const isSloppy = (settings: Settings): boolean => settings.consistency === 'ap' && settings.hintedHandoff;

/**
 * True if only home replicas count towards a quorum. Replicas then reject requests with an older ring (rules 18,
 * 19).
 */
export const isStrict = (settings: Settings): boolean => settings.consistency !== 'ap';
