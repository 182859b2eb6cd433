// Copies a conflict and its code as a test. Without an expected value, the user first approves a draft.

import { useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { copyText } from '#laboratory/browser/clipboard.ts';
import { toast } from '#laboratory/browser/toast.ts';
import { Button } from '#laboratory/components/button.tsx';
import type { DraftInput } from '../conflicts/copied-test/draft';
import { skippedImportsText, type TestCase, type TestedCode, writeTest } from '../conflicts/copied-test/test-source';
import { DraftDialog } from './draft-dialog';

interface CopyTestProps {
  /** Undefined disables the button. */
  readonly test: (DraftInput & Omit<TestCase, 'expected'>) | undefined;
  readonly expected?: TestCase['expected'] | undefined;
  readonly onApprove?: (expected: TestCase['expected'], conflict: TestCase['conflict']) => void;
  readonly code: TestedCode | undefined;
}

/** Long enough to save the file under the name that the message gives. */
const INSTRUCTIONS_MS = 30_000;

async function copyTest(test: TestCase, code: TestedCode): Promise<void> {
  const { text, destination, place, command } = writeTest(test, code);
  const description = [
    ...(code.skippedImports?.length ? [skippedImportsText(code.skippedImports)] : []),
    ...(test.isSymmetric ? ['A second test fails until the swapped arguments give the same result.'] : []),
  ].join(' ');
  if (await copyText(text))
    toast(`Test copied. Save it ${destination}, and run${place}: ${command}`, {
      description,
      duration: INSTRUCTIONS_MS,
      closeButton: true,
    });
  else toast.error('The browser blocked copying. Allow this page to use the clipboard.');
}

export function CopyTestButton({ test, expected, code, onApprove }: CopyTestProps) {
  const [isDrafting, setDrafting] = useState(false);
  const copy = (approved: TestCase['expected']) => {
    if (test && code)
      copyTest({ ...test, expected: approved }, code).catch((thrown: unknown) => toast.error(thrownMessage(thrown)));
  };
  const approve = (approved: TestCase['expected'], conflict: TestCase['conflict']) => {
    onApprove?.(approved, conflict);
    copy(approved);
  };

  return (
    <>
      <Button
        size="tiny"
        disabled={!test || !code}
        onClick={() => (expected === undefined ? setDrafting(true) : copy(expected))}
      >
        Copy as a test
      </Button>
      {isDrafting && test && (
        <DraftDialog
          input={test}
          action="Approve and copy the test"
          onApprove={approve}
          onClose={() => setDrafting(false)}
        />
      )}
    </>
  );
}
