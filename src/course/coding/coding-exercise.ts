// A coding exercise: the student writes one function, which replaces the built-in one on every node of a cluster.
import type { RandomStream } from '#base/random.ts';
import type { Arguments } from '#simulator/cluster/node/custom-function/signatures.ts';
import type { CustomFunctionName, Settings, SettingsInput } from '#store/protocol/settings.ts';
import type { Json } from '#store/protocol/value.ts';
import type { Step } from '../exercises/commands';

/** Steps, each with its delay in ms after the previous one. */
export type Scenario = readonly (readonly [number, Step])[];

export interface CodingExercise<Name extends CustomFunctionName = CustomFunctionName> {
  /** Stable id used in links and result files. */
  readonly name: string;
  readonly title: string;
  /** Short summary for the exercise list. */
  readonly line: string;
  /** Paragraphs that fully specify the function. Backticks mark code. */
  readonly task: readonly string[];
  readonly functionName: Name;
  readonly parameters: readonly string[];
  /** The comment above the empty function in the editor. */
  readonly comment: readonly string[];
  readonly examples: readonly { readonly title: string; readonly args: Arguments[Name]; readonly expected: Json }[];
  readonly hints: readonly [string, string, string];
  /** Shown to the student once the exercise is solved. */
  readonly explanation: string;
  /** The source of the reference solution, with which every call of the student's function is compared. */
  readonly solution: string;
  readonly settings: SettingsInput;
  readonly scenario: (random: RandomStream, settings: Settings) => Scenario;
}

export const starterCode = ({ comment, functionName, parameters }: CodingExercise): string =>
  `${comment.map((line) => `// ${line}\n`).join('')}function ${functionName}(${parameters.join(', ')}) {\n  \n}\n`;
