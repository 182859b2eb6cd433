// Rewrites the lab's validation errors to use form labels instead of config names.
import { ConfigError, type ConfigProblem, type SettingsCheck } from '#simulator/lab/settings/validate-settings.ts';
import { INTER_DC_SETTINGS, SETTING_GROUPS } from './settings-catalogue';

const ALL = SETTING_GROUPS.flatMap((group) => group.settings).concat(INTER_DC_SETTINGS);

export const isErrorAboutSetting = (check: SettingsCheck, name: string): boolean =>
  !check.accepted && check.problems.some(({ setting }) => setting === name);

/** An identifier such as `hintLimit` or `link.loss`, which cannot be mistaken for an ordinary word. */
const IDENTIFIER = /\b[a-z]+(?:[A-Z]\w*|\.\w+)(?:\.\w+)*/g;

/** N, R and W keep their standard names. */
function labelOf(name: string): string {
  const setting = ALL.find((each) => each.name === name);
  return setting === undefined || name.length === 1 ? name : `“${setting.label}”`;
}

/** Returns the error message, with labels in place of the settings' names. */
export function withFormLabels(problems: readonly ConfigProblem[]): string {
  const labelled = problems.map(({ setting = '', text }) => ({
    text: text.replace(setting, labelOf).replace(IDENTIFIER, labelOf),
  }));
  return new ConfigError(labelled).message;
}
