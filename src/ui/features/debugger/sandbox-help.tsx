// What to do about an import or a global that the sandbox lacks: ignore it, supply its file, or run the module in Node.
import { useEffect } from 'react';
import { IGNORED_IMPORT } from '../../../analysis/merging/ignored-import';
import { Button } from '../../components/button';
import { editImport, openFolder, showFile, useConflictForm } from './conflict-form';
import { ImportActions } from './import-actions';
import { FILE_NAME, saveConflict } from './share-button';
import type { DebuggerState } from './use-debugger';

const shellQuote = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

export function SandboxHelp({ state: { run, work } }: { readonly state: DebuggerState }) {
  const shownFile = useConflictForm((form) => form.shownFile);
  const { failure, skipped = [], call, observed } = run;
  // A skipped statement may be why the call failed.
  const path = failure && [failure, ...skipped].find(({ missingImport }) => missingImport)?.missingImport;

  // An edit may import a file that was not needed when the folder was dropped.
  useEffect(() => {
    const { folder } = useConflictForm.getState();
    if (path !== undefined && folder !== undefined) void openFolder(folder, true);
  }, [path]);

  const needsNode = failure?.name === 'ReferenceError' || observed?.results.some(({ unsupported }) => unsupported);
  if (path === undefined && !needsNode) return null;

  const addFile = (name: string) => {
    editImport(name, '');
    showFile(name);
  };

  return (
    <div className="shrink-0 space-y-1 text-xs wrap-anywhere">
      {path === shownFile && <p className="font-medium">Paste {path} into the editor.</p>}
      {path !== undefined && (
        <ImportActions onIgnore={() => editImport(path, IGNORED_IMPORT)} onFolder={(folder) => void openFolder(folder)}>
          {path !== shownFile && (
            <Button size="small" className="max-w-full" onClick={() => addFile(path)}>
              <span className="truncate">Paste {path} too</span>
            </Button>
          )}
        </ImportActions>
      )}
      <p>
        {path !== undefined && 'You can also drop the project’s folder on this page. '}
        To run your file in Node with all of its imports,{' '}
        <Button look="link" disabled={work === undefined} onClick={() => work && saveConflict(work)}>
          save {FILE_NAME}
        </Button>{' '}
        and run:
      </p>
      <code className="block rounded-md bg-raised p-1.5 select-all">
        npm run check-merge -- {FILE_NAME} --module YOUR_FILE{call && ` --call ${shellQuote(call)}`}
      </code>
    </div>
  );
}
