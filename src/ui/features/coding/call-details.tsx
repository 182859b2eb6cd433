// The arguments of one call, the expected result and, once checked, what the student's function did.
import { Fragment } from 'react';
import { errorText, valueText } from '../../../course/coding/call-text';
import type { CheckedCall } from '../../../course/coding/trial';

interface CallDetailsProps {
  readonly parameters: readonly string[];
  readonly call: Pick<CheckedCall, 'args' | 'expected'> & Partial<CheckedCall>;
}

export function CallDetails({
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
