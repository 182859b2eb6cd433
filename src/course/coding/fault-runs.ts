// Builds the seeded fault runs of a coding exercise.
import { type LabTime, labTime, usFromMs } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import type { LoggedCommand } from '#simulator/cluster/conductor/commands/command.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import { scheduleSteps } from '../exercises/commands';
import type { CodingExercise } from './coding-exercise';

export const SEEDS: readonly number[] = [1, 2, 3, 4, 5, 6, 7, 8];

/** Time after the last command for hinted handoff and repair to finish. */
const SETTLE_US = usFromMs(3000);

/**
 * Latency is constant, so that one extra message does not change the random delay of all later ones. Any difference
 * from the reference run is then an effect of the function. Anti-entropy is off because it would hide mistakes.
 */
const COMMON_SETTINGS: SettingsInput = {
  link: { latency: { minMs: 10, maxMs: 10 } },
  antiEntropy: false,
  gossipIntervalMs: 500,
  suspectAfterMs: 1200,
};

export type FaultRun = Run & { readonly until: LabTime };

/** Returns a run whose nodes call the function in `source`. Its commands are `given`, or generated from `seed`. */
export function buildCodingRun(
  exercise: CodingExercise,
  source: string,
  seed = 1,
  given?: readonly LoggedCommand[],
): FaultRun {
  const customFunction = { name: exercise.functionName, source };
  const settings = settingsFrom({ ...COMMON_SETTINGS, ...exercise.settings, customFunction });
  const commands = given ?? scheduleSteps(exercise.scenario(randomStream(seed, exercise.name), settings));
  const until = labTime((commands.at(-1)?.at ?? 0) + SETTLE_US);
  return {
    name: `${exercise.title}, seed ${seed}`,
    settings,
    seed,
    commands,
    until,
    trace: undefined,
    shown: undefined,
  };
}
