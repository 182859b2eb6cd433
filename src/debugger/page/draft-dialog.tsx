// Shows a draft of a conflict's expected result. Nothing uses the draft until the user approves it.
import { useMemo, useState } from 'react';
import { Alert } from '#laboratory/components/alert.tsx';
import { Button } from '#laboratory/components/button.tsx';
import { DialogFrame } from '#laboratory/components/dialog-frame.tsx';
import { type ApprovedResult, compareWithExpected } from '../conflicts/checker/expected';
import { type DraftInput, declinedValue, draftExpected } from '../conflicts/copied-test/draft';
import { valueText } from '../conflicts/model/diff';
import { CodeField } from './code-field';
import { expectedText, readExpected } from './conflict-form';
import { attempt } from './use-debugger';

interface DraftDialogProps {
  readonly input: DraftInput;
  /** The label of the button that approves the draft. */
  readonly action: string;
  readonly onApprove: (
    expected: ReturnType<typeof draftExpected>['expected'],
    conflict: DraftInput['conflict'],
  ) => void;
  readonly onClose: () => void;
}

/** Says whether a test with this expected value passes with the function as it is. */
function forecastText(input: DraftInput, expected: ApprovedResult['expected']): string {
  const approved = { ...input, expected, withDates: false };
  const { isMet, headline } = compareWithExpected(approved, input.result);
  if (!isMet) return `A test will fail until the function is fixed. ${headline}`;
  if (input.swapped === undefined || compareWithExpected(approved, input.swapped).isMet)
    return 'Your function already returns this, so a test will pass.';
  return 'Your function returns this only in the given order. The second test, which swaps the arguments, will fail until the function is fixed.';
}

export function DraftDialog({ input, action, onApprove, onClose }: DraftDialogProps) {
  const [picks, setPicks] = useState<ReadonlyMap<string, string>>(new Map());
  const [typed, setTyped] = useState<string>();
  const draft = useMemo(() => draftExpected(input, picks), [input, picks]);
  const declined = useMemo(() => declinedValue(input), [input]);
  const [declines, setDeclines] = useState(declined !== undefined && 'declinedWith' in input.result);

  const text = typed ?? expectedText(declines ? declined : draft.expected, input.conflict);
  const { value: expected, error } = attempt(() => readExpected(text));
  const approve = () => {
    onClose();
    if (expected !== undefined) onApprove(expected, input.conflict);
  };

  return (
    <DialogFrame
      title="Draft of the expected result"
      description="This is your function’s result with its lost edits put back. Check it, and correct it if necessary."
      onClose={onClose}
      footer={
        <Button look="primary" disabled={expected === undefined} onClick={approve}>
          {action}
        </Button>
      }
    >
      <div className="space-y-3 text-xs wrap-anywhere">
        {input.caveat && <p className="font-semibold text-warn">{input.caveat} This draft may do so too.</p>}
        {declined !== undefined && (
          <label className="flex min-h-6 items-center gap-2">
            <input
              type="checkbox"
              checked={declines}
              disabled={typed !== undefined}
              onChange={() => setDeclines(!declines)}
            />
            Leave unresolved: the function returns no merged value
          </label>
        )}
        {draft.choices.map(({ place, options, chosen }) => (
          // A choice would overwrite what the user has typed.
          <fieldset key={place} disabled={declines || typed !== undefined} className="disabled:text-ink-2">
            <legend className="font-medium">Choose {place}</legend>
            {options.map(({ source, value }, i) => (
              <label key={source} className="flex min-h-6 items-center gap-2">
                <input
                  type="radio"
                  name={place}
                  checked={source === chosen.source}
                  onChange={() => setPicks(new Map(picks).set(place, source))}
                />
                <span className="shrink-0 text-ink-2">{source}</span>{' '}
                <code translate="no">
                  {value === undefined ? 'absent' : valueText(value, options.at(i - 1)?.value)}
                </code>
              </label>
            ))}
          </fieldset>
        ))}
        <CodeField
          aria-label="Draft"
          value={text}
          onChange={setTyped}
          className="block max-h-[40vh] resize-none py-1.5"
        />
        <Alert text={error} className="text-bad" />
        {expected !== undefined && <p role="status">{forecastText(input, expected)}</p>}
      </div>
    </DialogFrame>
  );
}
