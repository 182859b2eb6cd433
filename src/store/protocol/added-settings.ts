// Settings that were added after trace hashes were first saved, each with the value that preserves the earlier
// behaviour. Never change these values: saved runs omit them, and so does the trace hash.
import type { Settings } from './settings';

export const ADDED_SETTING_DEFAULTS = {
  serviceRate: null,
} as const satisfies Partial<Settings>;

/** Returns the settings that the trace hash covers, in their original order. */
export function hashedSettings(settings: Settings): object {
  const defaults: Readonly<Record<string, unknown>> = ADDED_SETTING_DEFAULTS;
  return Object.fromEntries(
    Object.entries(settings).filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(defaults[name])),
  );
}
