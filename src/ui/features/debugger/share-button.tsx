// Shares the debugger's work as a link, or as a file if a link would be too long.
import { conflictFile, conflictLink, type SharedConflict } from '../../../analysis/merging/checker/conflict-link';
import { tryIgnoringLabError } from '../../../base/lab-error';
import { pageUrl } from '../../browser/address';
import { copyText } from '../../browser/clipboard';
import { saveJson } from '../../browser/download';
import { toast } from '../../browser/toast';
import { Button } from '../../components/button';

export const FILE_NAME = 'conflict.json';

export const saveConflict = (work: SharedConflict): void => saveJson(conflictFile(work, 2), FILE_NAME);

async function share(work: SharedConflict): Promise<void> {
  const link = tryIgnoringLabError(() => conflictLink(pageUrl(), work));
  if (link !== undefined && (await copyText(link))) {
    toast('Link copied. It contains your code and data.');
    return;
  }

  saveConflict(work);
  const reason = link === undefined ? 'This is too long for a link' : 'The browser blocked copying a link';
  toast(`${reason}, so it was saved as ${FILE_NAME}. Drop the file on this page to open it.`);
}

export const ShareButton = ({ work }: { readonly work: SharedConflict | undefined }) => (
  <Button size="small" disabled={work === undefined} onClick={() => work && void share(work)}>
    Share
  </Button>
);
