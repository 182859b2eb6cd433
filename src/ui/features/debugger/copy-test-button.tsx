// Copies a conflict and its code as a test.
import { type TestRequest, testSource } from '../../../analysis/merging/test-source';
import { copyText } from '../../browser/clipboard';
import { toast } from '../../browser/toast';
import { Button } from '../../components/button';
import { useConflictForm } from './conflict-form';

interface CopyTestProps {
  /** Undefined disables the button. */
  readonly request: Omit<TestRequest, 'fileName'> | undefined;
}

async function copyTest(source: string): Promise<void> {
  if (await copyText(source)) toast('Test copied. Save it beside your file, and run it with node --test.');
  else toast.error('The browser blocked copying. Allow this page to use the clipboard.');
}

export function CopyTestButton({ request }: CopyTestProps) {
  const fileName = useConflictForm((form) => form.fileName);
  const copy = request && (() => void copyTest(testSource({ ...request, fileName })));
  return (
    <Button size="tiny" disabled={copy === undefined} onClick={copy}>
      Copy as a test
    </Button>
  );
}
