// Entry point of `ringside-lab/testing`: gives each test its own cluster, in any test runner. A failure reports the
// seed, the commands with their responses, and a replay link.

import { LabError, tryIgnoringLabError } from '#base/lab-error.ts';
import type { MergeCheckInput, NamedSidesInput } from '#debugger/conflicts/checker/check-input.ts';
import { type MergeCheckOptions, runMergeCheck } from '#debugger/conflicts/checker/check-merge.ts';
import type { MergeReport } from '#debugger/conflicts/checker/report.ts';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { commandLines } from '#simulator/lab/runs/command-lines.ts';
import { DEFAULT_PAGE, describeFailedAssertion } from '#simulator/lab/runs/failed-assertion.ts';
import { captureRun, type Run, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { warnInConsole } from '#simulator/lab/warnings/console.ts';
import { warnOnSetupOptions } from '#simulator/lab/warnings/warnings.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';

export type { MergeCheckInput, MergeCheckOptions, MergeReport };

/** Checks a merge function, as `ringside-lab check-merge` does. Rejects only for bad input, so assert on `verdict`. */
export const checkMerge: (
  input: MergeCheckInput | NamedSidesInput,
  options?: MergeCheckOptions,
) => Promise<MergeReport> = runMergeCheck;

export interface ClusterTestOptions {
  /** The seed of the first run. Default 1. */
  readonly seed?: number;
  /** Number of consecutive seeds to run, starting at `seed` and stopping at the first failure. Default 1. */
  readonly seeds?: number;
  /** Base URL for replay links. Default: the URL that the `ringside-lab` command serves. */
  readonly page?: string;
}

export type ClusterTest = (lab: Lab) => unknown;

/** Serialises the run so far as a file that the page and `ringside-lab lab` can open. */
export const runFile = async (lab: Lab, name?: string): Promise<string> => serialiseRun(await captureRun(lab, name));

/** Usage: `test('…', withCluster({ nodes: 5 }, async (lab) => { … }))`. Closes the cluster when the test ends. */
export function withCluster(
  config: SettingsInput,
  test: ClusterTest,
  options: ClusterTestOptions = {},
): () => Promise<void> {
  warnOnSetupOptions('withCluster', options);
  const { seed = 1, seeds = 1, page = DEFAULT_PAGE } = options;
  if (!(seeds >= 1))
    throw new LabError('bad-seeds', `\`seeds\` is the number of test runs and must be at least 1; got ${seeds}.`);
  return async () => {
    for (let i = 0; i < seeds; i++) await runTest(config, seed + i, page, test);
  };
}

async function runTest(config: SettingsInput, seed: number, page: string, test: ClusterTest): Promise<void> {
  const lab = await create(config, { seed });
  try {
    await test(lab);
  } catch (thrown) {
    throw await withReproduction(thrown, lab, page);
  } finally {
    const bug = lab.status().phase === 'open' ? await describeFailedAssertion(lab, page) : undefined;
    if (bug !== undefined) warnInConsole(bug);
    await lab.close();
  }
}

/** Appends reproduction details to the original error object, so that the test runner still shows its diff. */
async function withReproduction(thrown: unknown, lab: Lab, page: string): Promise<unknown> {
  if (!(thrown instanceof Error) || lab.status().phase !== 'open') return thrown;
  const { message, stack } = thrown;
  const extended = `${message}\n\n${await reproductionText(lab, page)}\n`;
  setErrorField(thrown, 'message', extended);
  if (stack !== undefined)
    setErrorField(
      thrown,
      'stack',
      stack.replace(message, () => extended),
    );
  return thrown;
}

/** Uses defineProperty because a DOMException's message is read-only. A frozen error is left unchanged. */
const setErrorField = (thrown: Error, field: 'message' | 'stack', text: string): boolean =>
  Reflect.defineProperty(thrown, field, { value: text, writable: true, configurable: true });

async function reproductionText(lab: Lab, page: string): Promise<string> {
  const captured = await captureRun(lab);
  const key = captured.commands
    .flatMap(({ command }) => (command.kind === 'Request' ? command.request.key : []))
    .at(-1);
  const run = key === undefined ? captured : { ...captured, shown: { key } };
  return [
    `Seed ${run.seed}. Commands, in seconds of lab time:`,
    ...commandLines(run, lab.view('requests')),
    `Replay this run: ${replayLinkText(run, page)}`,
  ].join('\n');
}

const replayLinkText = (run: Run, page: string): string =>
  tryIgnoringLabError(() => `${page}#${encodeRunLink(run)}`) ??
  `the run is too long for a link. Write "await runFile(lab)" into a file, and open that on ${page}`;
