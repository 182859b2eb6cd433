// What to do about an import or a global that the sandbox lacks: paste the file, or run the module in Node.
import { Button } from '../../components/button';
import { editImport, showFile, useConflictForm } from './conflict-form';
import { FILE_NAME, saveConflict } from './share-button';
import type { DebuggerState } from './use-debugger';

const shellQuote = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

export function SandboxHelp({ state: { run, work } }: { readonly state: DebuggerState }) {
  const shownFile = useConflictForm((form) => form.shownFile);
  const { failure, skipped = [], call } = run;
  if (failure === undefined) return null;

  // A skipped statement may be why the call failed.
  const path = [failure, ...skipped].find(({ missingImport }) => missingImport)?.missingImport;
  if (path === undefined && failure.name !== 'ReferenceError') return null;

  const addFile = (name: string) => {
    editImport(name, '');
    showFile(name);
  };

  return (
    <div className="shrink-0 space-y-1 text-xs wrap-anywhere">
      {path === shownFile && <p className="font-medium">Paste {path} into the editor.</p>}
      {path !== undefined && path !== shownFile && (
        <Button look="primary" size="small" className="max-w-full" onClick={() => addFile(path)}>
          <span className="truncate">Paste {path} too</span>
        </Button>
      )}
      <p>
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
