// Turns a run into an exercise: its first commands are the setup, and the rest are the recorded solution.
import { useState } from 'react';
import { LabError } from '../../../base/lab-error';
import { beginsWithData, captureRun, parseRun, type Run } from '../../../lab/runs/run-file';
import { showError } from '../../browser/toast';
import { Button } from '../../components/button';
import { DialogFrame } from '../../components/dialog-frame';
import { FileButton } from '../../components/fields';
import { labOf, useRuns } from '../../state/runs';
import { CLUSTER_ROUTE } from '../lessons/lesson-routes';
import { CustomExerciseForm } from './custom-exercise-form';
import { openTextFile } from './text-files';

const MAX_COMMANDS = 500;

export function CustomExerciseDialog({ onClose }: { readonly onClose: () => void }) {
  const [run, setRun] = useState<Run>();
  const lab = useRuns(({ shown }) => labOf(shown));
  const choose = (chosen: Run): void => {
    const { commands, sessions = [] } = chosen;
    if (sessions.some((session) => session.commands.length > 0) || beginsWithData(chosen))
      throw new LabError(
        'bad-run',
        'This run depends on data from before a reload. Create a new cluster and record it again.',
      );
    if (commands.length === 0 || commands.length > MAX_COMMANDS)
      throw new LabError(
        'bad-run',
        `An exercise needs a run with 1 to ${MAX_COMMANDS} commands, and this one has ${commands.length}.`,
      );
    setRun(chosen);
  };
  return (
    <DialogFrame title="Write your own exercise" wide onClose={onClose}>
      {run === undefined ? (
        <div className="space-y-3">
          <p>
            Record a run first: in a new cluster, set up the starting state and then solve the exercise yourself. Come
            back here to mark where the student starts and to state the goal. Your draft assignment is kept meanwhile.
          </p>
          <div className="flex flex-wrap gap-2">
            <Button
              look="primary"
              disabled={lab === undefined}
              onClick={() => lab && void captureRun(lab).then(choose).catch(showError)}
            >
              Use the current run
            </Button>
            <FileButton
              label="Open a run file"
              onFiles={(files) => void openTextFile(files, (text) => choose(parseRun(text)))}
            />
            <Button onClick={() => window.location.assign(CLUSTER_ROUTE)}>Go to the cluster</Button>
          </div>
        </div>
      ) : (
        <CustomExerciseForm run={run} onAdded={onClose} />
      )}
    </DialogFrame>
  );
}
