// The import dialog. Asks for a file, and for its encoding if needed, then shows a preview.

import { useContext, useEffect, useState } from 'react';
import { MAX_DATA_MIB, MAX_ENTRIES } from '#simulator/interop/data/data-file.ts';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { EncodingField } from '../components/encoding-field';
import { FileButton } from '../components/fields';
import { WorkProgress } from '../components/work-progress';
import { FileHandlersContext } from '../context/file-handlers';
import { DataPreview } from './data-preview';
import { FormatField } from './format-field';
import { HistoryDialog } from './history-dialog';
import { openDropped } from './open-dropped';
import { reopenFile, stopReading } from './open-files';
import { type SelectedFile, useSelectedFile } from './selected-file';

export function ImportDialog({ onClose }: { readonly onClose: () => void }) {
  const { file, count, reading } = useSelectedFile();
  useEffect(
    () => () => {
      useSelectedFile.setState({ file: undefined });
      stopReading();
    },
    [],
  );

  if (reading !== undefined) {
    return (
      <DialogFrame title="Import data" onClose={onClose}>
        <WorkProgress label={`Reading “${reading}”…`} done={0} onCancel={onClose} />
      </DialogFrame>
    );
  }
  return file === undefined ? (
    <ChooseFileDialog onClose={onClose} />
  ) : (
    <OpenedFileDialog key={count} file={file} onClose={onClose} />
  );
}

function ChooseFileDialog({ onClose }: { readonly onClose: () => void }) {
  const handlers = useContext(FileHandlersContext);
  return (
    <DialogFrame
      title="Import data"
      description="The selected client sends one put for each key and value in the file."
      onClose={onClose}
      footer={
        <>
          <p className="mr-auto text-xs text-ink-2 max-sm:hidden">You can also drop a file anywhere on the page.</p>
          <FileButton look="primary" label="Data file" onFiles={([file]) => void openDropped(handlers, [file])}>
            Choose a file…
          </FileButton>
        </>
      }
    >
      <p>
        CSV, TSV, JSON, JSON Lines, a CouchDB, Riak or DynamoDB export, or a LevelDB directory. Jepsen histories and
        ShiViz logs open as diagrams.
      </p>
      <p className="mt-1 text-ink-2">
        Up to {MAX_DATA_MIB} MiB and {MAX_ENTRIES.toLocaleString('en')} keys. You see a preview before anything is
        written.
      </p>
    </DialogFrame>
  );
}

function OpenedFileDialog({ file, onClose }: { readonly file: SelectedFile; readonly onClose: () => void }) {
  const handlers = useContext(FileHandlersContext);
  const [encoding, setEncoding] = useState('');
  const { name, opened } = file;
  if ('is' in opened && opened.is === 'data')
    return <DataPreview name={name} format={opened.format} onClose={onClose} />;
  if ('is' in opened)
    return <HistoryDialog name={name} file={opened.history} isCheckable={opened.isCheckable} onClose={onClose} />;
  const chooseEncoding = (chosen: string): void => {
    setEncoding(chosen);
    void reopenFile(handlers, file, { encoding: chosen });
  };
  return (
    <DialogFrame title={name} onClose={onClose} footer={<Button onClick={onClose}>Close</Button>}>
      <p role="alert">This file cannot be read: {opened.problem}.</p>
      {opened.asksEncoding ? (
        <EncodingField value={encoding} onChange={chooseEncoding} className="mt-3 block" />
      ) : (
        <div className="mt-3 flex">
          <FormatField />
        </div>
      )}
    </DialogFrame>
  );
}
