// Copies a conflict and its code as a test.
import { testSetupFor } from '../../../analysis/merging/test-command';
import { type TestCase, type TestedCode, testSource } from '../../../analysis/merging/test-source';
import { copyText } from '../../browser/clipboard';
import { toast } from '../../browser/toast';
import { Button } from '../../components/button';

interface CopyTestProps {
  /** Undefined disables the button. */
  readonly test: TestCase | undefined;
  readonly code: TestedCode | undefined;
}

async function copyTest(test: TestCase, code: TestedCode): Promise<void> {
  const { testName, command } = testSetupFor(code);
  if (await copyText(testSource(test, code)))
    toast(`Test copied. Save it beside your file as ${testName}, and run: ${command}`);
  else toast.error('The browser blocked copying. Allow this page to use the clipboard.');
}

export function CopyTestButton({ test, code }: CopyTestProps) {
  const copy = test && code && (() => void copyTest(test, code));
  return (
    <Button size="tiny" disabled={copy === undefined} onClick={copy}>
      Copy as a test
    </Button>
  );
}
