// Describes the result of previewing a custom merge function.
import type { Preview } from '../../../analysis/merging/preview';
import { toValueInput } from '../../format/values';
import { resurrectedText } from '../../selectors/merge-proposal';
import type { MergeResult } from './merge-results';

type MergeOutput = Preview['result'];

/** Formats an error as a sentence, prefixed with its line number if known. */
export function errorText({ message, line }: Extract<MergeOutput, { ok: false }>['error']): string {
  const whole = line === undefined ? message : `line ${line}: ${message}`;
  return `${whole.charAt(0).toUpperCase()}${whole.slice(1)}${/[.?!…]$/.test(whole) ? '' : '.'}`;
}

const outputText = (result: MergeOutput): string => {
  if (!result.ok) return `an error (${errorText(result.error)})`;
  return result.value === undefined ? 'a deletion' : toValueInput(result.value).text;
};

const VIOLATION_MESSAGES = {
  order: (result: string) => `Merging in another order gives ${result}. The result must not depend on the order.`,
  idempotence: (result: string) => `Not idempotent: merging a sibling a second time gives ${result}.`,
};

/** Builds the result row for the user's merge function. `resurrected` lists removed items that it brings back. */
export function customMergeResult(preview: Preview | undefined, resurrected: readonly string[]): MergeResult {
  if (preview === undefined) return { name: 'yours', value: undefined, note: '…' };
  const { result, violation } = preview;
  if (!result.ok) return { name: 'yours', value: undefined, note: errorText(result.error), isBad: true };
  const note = violation === undefined ? undefined : VIOLATION_MESSAGES[violation.law](outputText(violation.result));
  const info = result.value === undefined ? 'the key stays deleted' : resurrectedText({ resurrected });
  return { name: 'yours', value: result.value, note: note ?? info, isBad: note !== undefined };
}
