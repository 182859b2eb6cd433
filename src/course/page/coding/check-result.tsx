// The result of checking a student's code: details of the failing run, or the solution's explanation.

import { Fragment } from 'react';
import { countOf } from '#base/text/count-of.ts';
import { useAnnouncement } from '#laboratory/announcer/announcer.ts';
import { Button } from '#laboratory/components/button.tsx';
import { clockText } from '#laboratory/format/numbers.ts';
import { commandText } from '#simulator/lab/runs/command-text.ts';
import { errorText, valueText } from '../../coding/call-text';
import type { CodingExercise } from '../../coding/coding-exercise';
import { SEEDS } from '../../coding/fault-runs';
import type { CheckedCall, Failure } from '../../coding/trial';
import type { CheckedCode } from './use-code-check';

const EFFECTS: Readonly<Record<Failure['consequence']['kind'], string>> = {
  'Lost write': 'loses a write',
  'Misplaced replica': 'stores a key on the wrong node',
  'Failed request': 'makes a request fail',
  'Wrong read': 'makes a get return the wrong values',
  'Missing replica': 'leaves a replica without its key',
  'Stale replica': 'leaves a replica stale',
  'Wrong hint': 'stores a wrong hint',
  'Unnecessary messages': 'causes unnecessary messages',
  'Function error': 'fails with an error',
  'No visible damage': 'returns a wrong result',
};

interface CheckResultProps {
  readonly exercise: CodingExercise;
  readonly result: CheckedCode;
  readonly isChecking: boolean;
  readonly isOutdated: boolean;
  /** Undefined if the run is already open. */
  readonly onOpenRun: (() => void) | undefined;
}

export function CheckResult({ exercise, result, isChecking, isOutdated, onOpenRun }: CheckResultProps) {
  const { isPassed, failure } = result;
  const title = isPassed ? 'Solved.' : 'Not yet.';
  const summary = summaryText(exercise, result);
  useAnnouncement(isChecking || isOutdated ? undefined : `${title} ${summary}`, 'verdict');

  return (
    <div className="space-y-1.5">
      {isOutdated && <p className="text-ink-2">The code has changed since this check.</p>}
      <p className="wrap-anywhere">
        <strong className={`font-semibold ${isPassed ? 'text-ok' : 'text-warn'}`}>{title}</strong> {summary}
      </p>
      {isPassed && <p>{exercise.explanation}</p>}
      {failure !== undefined && (
        <details className="space-y-1.5">
          <summary className="cursor-pointer text-ink-2 hover:text-ink">What went wrong in the cluster</summary>
          <FailureDetails exercise={exercise} failure={failure} />
        </details>
      )}
      {(isPassed || failure !== undefined) && onOpenRun !== undefined && (
        <Button onClick={onOpenRun}>{isPassed ? 'Open a run with your function' : 'Open the failing run'}</Button>
      )}
    </div>
  );
}

/** Names the simplest thing that is wrong: an example if one fails, and otherwise the damage in a cluster. */
function summaryText(exercise: CodingExercise, { examples, failure }: CheckedCode): string {
  const failed = examples.findIndex(({ isCorrect }) => !isCorrect);
  if (failed !== -1) {
    const error = examples[failed]?.error;
    const title = exercise.examples[failed]?.title;
    return error === undefined
      ? `Your function returns the wrong result for the example “${title}”.`
      : errorText(error);
  }

  if (failure === undefined) return `All ${examples.length} examples and all ${SEEDS.length} fault runs passed.`;
  return `The examples pass, but in a cluster your function ${EFFECTS[failure.consequence.kind]}.`;
}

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
      <FunctionCallDetails parameters={exercise.parameters} call={call} />
      <details className="text-ink-2">
        <summary className="cursor-pointer">{countOf(run.commands.length, 'command')} in this run</summary>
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

interface CallDetailsProps {
  readonly parameters: readonly string[];
  readonly call: Pick<CheckedCall, 'args' | 'expected'> & Partial<CheckedCall>;
}

/** Shows one call of the student's function: the arguments, the expected result and any wrong result or error. */
export function FunctionCallDetails({
  parameters,
  call: { args, expected, output, error, isCorrect, logs = [] },
}: CallDetailsProps) {
  const detailRow = (label: string, text: string, className = '') => (
    <Fragment key={label}>
      <dt className="text-ink-2">{label}</dt>
      <dd className={`whitespace-pre-wrap wrap-anywhere ${className}`}>{text}</dd>
    </Fragment>
  );
  return (
    <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-3 gap-y-0.5 font-mono text-xs">
      {parameters.map((name, i) => detailRow(name, valueText(args[i]).replaceAll('}, {', '},\n {')))}
      {detailRow('Expected', valueText(expected), 'font-semibold')}
      {isCorrect === false &&
        output !== undefined &&
        detailRow('Returned', valueText(output), 'font-semibold text-bad')}
      {error !== undefined && detailRow('Error', errorText(error), 'text-bad')}
      {logs.length > 0 && detailRow('Console', logs.join('\n'))}
    </dl>
  );
}
