// Validates settings without creating a cluster, for the settings form.
import { thrownMessage } from '#base/lab-error.ts';
import { ConfigError, type ConfigProblem } from '#store/protocol/config-error.ts';
import { type Settings, type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import type { ExecutorName } from '../api/lab-api';

export { ConfigError, type ConfigProblem, problemsText } from '#store/protocol/config-error.ts';
export { settingBounds } from '#store/protocol/settings.ts';

export type SettingsCheck =
  | { readonly accepted: true; readonly settings: Settings }
  /** Carries the error message that `create` would throw. */
  | { readonly accepted: false; readonly message: string; readonly problems: readonly ConfigProblem[] };

/** Validates a config exactly as `create` does. */
export function checkSettings(given: unknown, executor: ExecutorName): SettingsCheck {
  try {
    return { accepted: true, settings: settingsFrom(given, executor) };
  } catch (thrown) {
    const message = thrownMessage(thrown);
    return {
      accepted: false,
      message,
      problems: thrown instanceof ConfigError ? thrown.problems : [{ text: message }],
    };
  }
}

/** Returns the default settings with `overrides` applied. REQUIRES: `overrides` is valid. */
export const defaultSettings = (overrides: SettingsInput = {}): Settings => settingsFrom(overrides);
