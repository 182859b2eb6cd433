// The verdict of the last check, with the failing run or the explanation.
import { errorText } from '../../../course/coding/call-text';
import type { CodingExercise } from '../../../course/coding/coding-exercise';
import { SEEDS } from '../../../course/coding/fault-runs';
import type { Failure } from '../../../course/coding/trial';
import { commandText } from '../../../lab/runs/command-text';
import { Button } from '../../components/button';
import { clockText, countText } from '../../format/numbers';
import { CallDetails } from './call-details';
import type { CheckedCode } from './use-code-check';

interface CheckResultProps {
  readonly exercise: CodingExercise;
  readonly result: CheckedCode;
  readonly isOutdated: boolean;
  /** Undefined while the run is open. */
  readonly onOpenRun: (() => void) | undefined;
}

export function CheckResult({
  exercise,
  result: { isPassed, examples, failure },
  isOutdated,
  onOpenRun,
}: CheckResultProps) {
  const error = examples.find((example) => example.error !== undefined)?.error;
  return (
    <div className="space-y-1.5">
      {isOutdated && <p className="text-ink-2">The code has changed since this check.</p>}
      <p className="wrap-anywhere">
        <strong className={`font-semibold ${isPassed ? 'text-ok' : 'text-warn'}`}>
          {isPassed ? 'Solved.' : 'Not solved yet.'}
        </strong>{' '}
        {examples.filter(({ isCorrect }) => isCorrect).length} of {exercise.examples.length} examples
        {isPassed && ` and all ${SEEDS.length} fault runs`} passed. {error !== undefined && errorText(error)}
        {failure !== undefined && ' A fault run failed:'}
      </p>
      {isPassed && <p>{exercise.explanation}</p>}
      {failure !== undefined && <FailureDetails exercise={exercise} failure={failure} />}
      {(isPassed || failure !== undefined) && onOpenRun !== undefined && (
        <Button onClick={onOpenRun}>{isPassed ? 'Open a run with your function' : 'Open the failing run'}</Button>
      )}
    </div>
  );
}

/** Explains a failing run: the consequence, the wrong call and the commands that lead to it. */
function FailureDetails({ exercise, failure }: { readonly exercise: CodingExercise; readonly failure: Failure }) {
  const { consequence, call, wrongCalls, node, at, run } = failure;
  return (
    <>
      <p className="wrap-anywhere">
        <strong className="font-semibold">{consequence.kind}.</strong> {consequence.text}
      </p>
      <p>
        {wrongCalls === 1 ? 'The wrong decision' : `The first of ${wrongCalls} wrong decisions`} was on {node} at{' '}
        {clockText(at)}:
      </p>
      <CallDetails parameters={exercise.parameters} call={call} />
      <details className="text-ink-2">
        <summary className="cursor-pointer">{countText(run.commands.length, 'command')} in this run</summary>
        <ol>
          {run.commands.map((logged) => (
            <li key={logged.at}>
              {clockText(logged.at)}: {commandText(logged.command)}
            </li>
          ))}
        </ol>
      </details>
    </>
  );
}
