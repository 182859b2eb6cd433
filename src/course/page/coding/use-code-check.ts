// Checks a student's code and opens a run that uses it. Leaving the page cancels the check and closes the run.

import { useEffect, useRef, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { navigate } from '#laboratory/browser/address.ts';
import { withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { showError } from '#laboratory/browser/toast.ts';
import { openSharedRun } from '#laboratory/sharing/shared-view-state.ts';
import { CLUSTER_ROUTE } from '#laboratory/state/routes.ts';
import { closeRun } from '#laboratory/state/runs.ts';
import type { CheckStage, CodeCheck } from '../../coding/check';
import type { CodingExercise } from '../../coding/coding-exercise';
import { buildCodingRun } from '../../coding/fault-runs';
import { checkCodeInWorker } from '../../grading/grading-client';

export interface CheckedCode extends CodeCheck {
  readonly source: string;
}

/** The last result by exercise and student, shown again when the student returns to an exercise. */
const lastResults = new Map<string, CheckedCode>();

export function useCodeCheck(exercise: CodingExercise, owner: string, onPassed: (source: string) => Promise<void>) {
  const resultKey = `${exercise.name} ${owner}`;
  const [result, setResult] = useState(lastResults.get(resultKey));
  const [stage, setStage] = useState<CheckStage | 'opening'>();
  const [error, setError] = useState<string>();
  const running = useRef<AbortController>(undefined);
  /** The id of the run that belongs to `result`, once it is open. */
  const [run, setRun] = useState<string>();
  useEffect(() => () => running.current?.abort(), []);
  useEffect(() => (run === undefined ? undefined : () => closeRun(run)), [run]);

  const startExclusiveTask = (task: (signal: AbortSignal) => Promise<void>): void => {
    if (running.current !== undefined) return;
    running.current = new AbortController();
    const { signal } = running.current;
    setError(undefined);
    void task(signal)
      .catch((thrown) => signal.aborted || setError(thrownMessage(thrown)))
      .finally(() => {
        running.current = undefined;
        setStage(undefined);
      });
  };
  /** The failing run, positioned at the wrong call. If no run failed, the exercise's run with seed 1. */
  const runToDisplay = ({ source, failure }: CheckedCode) => failure?.run ?? buildCodingRun(exercise, source);
  const openCheckedRun = async (checked: CheckedCode, signal: AbortSignal): Promise<void> => {
    setStage('opening');
    await openSharedRun(runToDisplay(checked), { activity: 'coding', signal, onShow: setRun });
  };
  const check = async (source: string, signal: AbortSignal): Promise<void> => {
    setStage('examples');
    setResult(undefined);
    setRun(undefined);
    const found = await withChunkRetry(() => checkCodeInWorker(exercise.name, source, signal, setStage), { signal });
    if (found === undefined) return;
    if (found.isPassed) await onPassed(source);
    const checked = { ...found, source };
    lastResults.set(resultKey, checked);
    setResult(checked);
    // Open the failing run automatically, unless an example failed or the code threw: the editor shows those better.
    const showsInEditor = found.examples.some(({ isCorrect }) => !isCorrect) || found.failure?.call.error !== undefined;
    if (!found.isPassed && !showsInEditor) await openCheckedRun(checked, signal);
  };
  return {
    result,
    run,
    stage,
    error,
    check: (source: string) => startExclusiveTask((signal) => check(source, signal)),
    openRun: (checked: CheckedCode) => startExclusiveTask((signal) => openCheckedRun(checked, signal)),
    openInLab: (checked: CheckedCode) => {
      navigate(CLUSTER_ROUTE);
      openSharedRun(runToDisplay(checked)).catch(showError);
    },
    stop: () => running.current?.abort(),
  };
}
