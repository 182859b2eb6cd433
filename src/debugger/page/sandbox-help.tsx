// What to do about an import or a global that the sandbox lacks: run the file in Node, supply the import, or ignore it.
import { useEffect } from 'react';
import { shellWord, withShellNote } from '#base/text/shell-word.ts';
import { copyText } from '#laboratory/browser/clipboard.ts';
import { toast } from '#laboratory/browser/toast.ts';
import { Button } from '#laboratory/components/button.tsx';
import { FileButton } from '#laboratory/components/fields.tsx';
import { IGNORED_IMPORT, isOwnFile } from '../conflicts/ignored-import';
import { editImport, openFolder, showFile, useConflictForm } from './conflict-form';
import { chosenFolder } from './dropped-folder';
import { FILE_NAME, saveConflict } from './share-button';
import type { DebuggerState } from './use-debugger';

interface HelpProps {
  readonly state: DebuggerState;
}

async function copyCommand(command: string): Promise<void> {
  if (await copyText(command)) toast('Command copied. In a clone of Ringside, begin it with npm run debug -- instead.');
  else toast.error('The browser blocked copying. Select the command, and copy it yourself.');
}

/** The command that debugs this code and data in the user's own Node. */
function DebugCommand({ state: { run, work }, isMain }: HelpProps & { readonly isMain: boolean }) {
  const file = useConflictForm((form) => form.filePath ?? form.fileName ?? 'YOUR_FILE');
  const { call, bindings = [] } = run;
  const args = [file, FILE_NAME, ...(call ? ['--call', call] : [])];
  const command = withShellNote(`npx --no ringside-lab debug ${args.map(shellWord).join(' ')}`);

  const words: readonly string[] = call?.match(/(?<![\w$.])[\w$]+/g) ?? [];
  const unexported = bindings.flatMap(({ name, exportedAs }) => (!exportedAs && words.includes(name) ? name : []));

  return (
    <>
      <p>
        To debug your file in Node with all of its imports,{' '}
        <Button look="link" disabled={work === undefined} onClick={() => work && saveConflict(work)}>
          save {FILE_NAME}
        </Button>{' '}
        in your project{unexported.length > 0 && `, export ${unexported.join(', ')}`} and run:
      </p>
      <div className="flex items-center gap-1.5">
        <code translate="no" className="min-w-0 flex-1 rounded-md bg-raised p-1.5 select-all">
          {command}
        </code>
        <Button look={isMain ? 'primary' : 'plain'} size="small" onClick={() => void copyCommand(command)}>
          Copy the command
        </Button>
      </div>
    </>
  );
}

export function SandboxHelp({ state }: HelpProps) {
  const shownFile = useConflictForm((form) => form.shownFile);
  const { failure, skipped = [], observed } = state.run;
  // A skipped statement may be why the call failed.
  const path = failure && [failure, ...skipped].find(({ missingImport }) => missingImport)?.missingImport;
  const isFile = path !== undefined && isOwnFile(path);

  // An edit may import a file that was not needed when the folder was dropped.
  useEffect(() => {
    const { folder } = useConflictForm.getState();
    if (path !== undefined && folder !== undefined) void openFolder(folder, true);
  }, [path]);

  const needsNode =
    failure?.name === 'ReferenceError' || [failure, ...(observed?.results ?? [])].some((one) => one?.unsupported);
  if (state.node !== undefined || (path === undefined && !needsNode)) return null;

  const addFile = (name: string) => {
    editImport(name, '');
    showFile(name);
  };

  return (
    <div className="shrink-0 space-y-1 text-xs wrap-anywhere">
      {!isFile && <DebugCommand state={state} isMain />}
      {path === shownFile && <p className="font-medium">Paste {path} into the editor.</p>}
      {path !== undefined && (
        <div className="flex flex-wrap items-center gap-1.5">
          <Button
            look={isFile ? 'primary' : 'plain'}
            size="small"
            title="Its functions do nothing, and their calls are recorded"
            onClick={() => editImport(path, IGNORED_IMPORT)}
          >
            Ignore this import
          </Button>
          {isFile && (
            <FileButton
              size="small"
              label="Open the project folder"
              title="Only the imported files are read, and nothing is uploaded"
              isFolder
              onFiles={(files) => void openFolder(chosenFolder(files))}
            />
          )}
          {isFile && path !== shownFile && (
            <Button size="small" className="max-w-full" onClick={() => addFile(path)}>
              <span className="truncate">Paste {path} too</span>
            </Button>
          )}
        </div>
      )}
      {isFile && <DebugCommand state={state} isMain={false} />}
    </div>
  );
}
