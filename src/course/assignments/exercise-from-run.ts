// Splits a run into a custom exercise's setup and its recorded solution.
import { addTime, type LabTime, usFromMs } from '#base/ids.ts';
import { commandToJson } from '#simulator/lab/runs/command-schema.ts';
import { type Run, runToJson } from '#simulator/lab/runs/run-file.ts';
import { countMoves } from '../exercises/allowed-actions';
import type { CustomExercise } from '../grading/custom-exercise';

const LEAD_US = usFromMs(1000);
/** Caps the time recorded after the last command, because the cluster runs on while the teacher fills in the form. */
const MAX_WAIT_US = usFromMs(60_000);

/** Commands before `startsAt` become the setup, and the rest the solution. Initial idle time is dropped. */
export function exerciseFromRun(
  run: Run,
  startsAt: LabTime,
  fields: Omit<CustomExercise, 'settings' | 'setup' | 'settlesMs' | 'par'>,
) {
  const shift = LEAD_US - (run.commands[0]?.at ?? 0);
  const commands = run.commands.map(({ at, command }) => ({ at: addTime(at, shift), command }));
  const setup = commands.filter(({ at }) => at < startsAt + shift);
  const solution = commands.slice(setup.length);
  const lastAt = run.commands.at(-1)?.at ?? 0;
  const definition: CustomExercise = {
    ...fields,
    settings: runToJson(run).settings as CustomExercise['settings'],
    setup: setup.map(commandToJson),
    settlesMs: (startsAt + shift - (setup.at(-1)?.at ?? 0)) / 1000,
    par: countMoves(solution),
  };
  const until = Math.min(run.until ?? Number.POSITIVE_INFINITY, lastAt + MAX_WAIT_US) + shift;
  return { definition, solution: { commands: solution.map(commandToJson), until } };
}
