// Validates settings without creating a cluster, for the settings form.
import { thrownMessage } from '../../base/lab-error';
import { type Settings, type SettingsInput, settingsFrom } from '../../protocol/settings';
import type { ExecutorName } from '../api/lab-api';

export { settingBounds } from '../../protocol/settings';

export type SettingsCheck =
  | { readonly accepted: true; readonly settings: Settings }
  /** Carries the error message that `create` would throw. */
  | { readonly accepted: false; readonly message: string };

/** Validates a config exactly as `create` does. */
export function checkSettings(given: unknown, executor: ExecutorName): SettingsCheck {
  try {
    return { accepted: true, settings: settingsFrom(given, executor) };
  } catch (thrown) {
    return { accepted: false, message: thrownMessage(thrown) };
  }
}

/** Returns the default settings with `overrides` applied. REQUIRES: `overrides` is valid. */
export const defaultSettings = (overrides: SettingsInput = {}): Settings => settingsFrom(overrides);
