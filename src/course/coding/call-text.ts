// Describes a wrong call of a student's function.
import type { CallError } from '#simulator/sandbox/calls/named-function.ts';
import type { CodingExercise } from './coding-exercise';
import type { CheckedCall } from './trial';

const MAX_VALUE_LENGTH = 600;

export function valueText(value: unknown): string {
  const text = JSON.stringify(value, undefined, 1)?.replace(/,\n */g, ', ').replace(/\n */g, '') ?? 'undefined';
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text;
}

export const errorText = ({ message, line }: CallError): string =>
  `${line === undefined ? '' : `Line ${line}: `}${message}.`;

export function describeWrongCall(
  { functionName }: CodingExercise,
  { args, output, expected, error }: CheckedCall,
): string {
  const result =
    error === undefined
      ? `returned ${valueText(output)} instead of ${valueText(expected)}.`
      : `failed. ${errorText(error)}`;
  return `${functionName}(${args.map(valueText).join(', ')}) ${result}`;
}
