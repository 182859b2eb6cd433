// Shares the debugger's work as a link, or as a file if a link would be too long.
import { useState } from 'react';
import { tryIgnoringLabError } from '#base/lab-error.ts';
import { countOf } from '#base/text/count-of.ts';
import { pageUrl } from '#laboratory/browser/address.ts';
import { copyText } from '#laboratory/browser/clipboard.ts';
import { saveJson } from '#laboratory/browser/download.ts';
import { toast } from '#laboratory/browser/toast.ts';
import { Button } from '#laboratory/components/button.tsx';
import { DialogFrame } from '#laboratory/components/dialog-frame.tsx';
import { localhostWarning } from '#laboratory/sharing/run-names-and-links.ts';
import { conflictFile, conflictLink, type SharedConflict } from '../conflicts/checker/conflict-link';

export const FILE_NAME = 'conflict.json';
/** Long enough to read the warning and press its button. */
const WARNING_MS = 15_000;

export const saveConflict = (work: SharedConflict): void => saveJson(conflictFile(work, 2), FILE_NAME);

async function share(work: SharedConflict): Promise<void> {
  const link = tryIgnoringLabError(() => conflictLink(pageUrl(), work));
  if (link !== undefined && (await copyText(link))) {
    const warning = localhostWarning();
    const action = { label: 'Download file', onClick: () => saveConflict(work) };
    toast(
      'Link copied. It contains your code and data.',
      warning === undefined ? {} : { description: `${warning} Share the file instead.`, action, duration: WARNING_MS },
    );
    return;
  }

  saveConflict(work);
  const reason = link === undefined ? 'This is too long for a link' : 'The browser blocked copying a link';
  toast(`${reason}, so it was saved as ${FILE_NAME}. Drop the file on this page to open it.`);
}

/** Imported files may come from a dropped folder, so the user sees their names before sharing them. */
export function ShareButton({ work }: { readonly work: SharedConflict | undefined }) {
  const [isAsking, setAsking] = useState(false);
  const paths = Object.keys(work?.imports ?? {});
  const confirm = () => {
    setAsking(false);
    if (work !== undefined) void share(work);
  };

  return (
    <>
      <Button size="small" disabled={work === undefined} onClick={paths.length > 0 ? () => setAsking(true) : confirm}>
        Share
      </Button>
      {isAsking && (
        <DialogFrame
          title="Share this conflict"
          description={`The link will contain your data, your merge function and ${countOf(paths.length, 'imported file')}. If it is too long, the same content is saved as a file.`}
          readOnly
          onClose={() => setAsking(false)}
          footer={
            <Button look="primary" onClick={confirm}>
              Copy the link
            </Button>
          }
        >
          <ul aria-label="Imported files" className="font-mono text-xs wrap-anywhere">
            {paths.map((path) => (
              <li key={path}>{path}</li>
            ))}
          </ul>
        </DialogFrame>
      )}
    </>
  );
}
