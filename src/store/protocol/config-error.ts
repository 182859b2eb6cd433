// The error for invalid settings. It keeps its problems as data, so that a form can mark their fields.
import { LabError } from '#base/lab-error.ts';

export interface ConfigProblem {
  /** The path of the setting to correct, such as `link.loss`, if there is a single one. `text` names it. */
  readonly setting?: string;
  readonly text: string;
}

export const problemsText = (problems: readonly ConfigProblem[]): string =>
  `${problems.map(({ text }) => text).join('; ')}.`;

export class ConfigError extends LabError {
  constructor(readonly problems: readonly ConfigProblem[]) {
    super('bad-config', `Invalid configuration: ${problemsText(problems)}`);
  }
}
