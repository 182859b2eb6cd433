// Sloppy and strict quorums. Kept out of settings.ts so that nodes do not have to load the validation schema.
import type { Settings } from './settings';

/** True if fallbacks count towards a quorum (rule 17). */
export const isSloppy = (settings: Settings): boolean => settings.consistency === 'ap' && settings.hintedHandoff;

/** True in `cp` and `ca` mode, where quorums are strict and replicas reject an outdated ring (rules 18, 19). */
export const isStrict = (settings: Settings): boolean => settings.consistency !== 'ap';
