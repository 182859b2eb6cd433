// Copies a conflict and its code as a test.
import type { SharedConflict } from '../../../analysis/merging/checker/conflict-link';
import { testSource } from '../../../analysis/merging/test-source';
import { copyText } from '../../browser/clipboard';
import { toast } from '../../browser/toast';
import { Button } from '../../components/button';

interface CopyTestProps {
  readonly title: string;
  /** Undefined disables the button. */
  readonly work: SharedConflict | undefined;
}

async function copyTest(source: string): Promise<void> {
  if (await copyText(source)) toast('Test copied. Run it with node --test.');
  else toast.error('The browser blocked copying. Allow this page to use the clipboard.');
}

export const CopyTestButton = ({ title, work }: CopyTestProps) => (
  <Button size="tiny" disabled={work === undefined} onClick={() => work && void copyTest(testSource(title, work))}>
    Copy as a test
  </Button>
);
