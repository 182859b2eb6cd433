// Reopens the selected file in a format that the user chooses.

import { useContext } from 'react';
import { INPUT_FORMATS, type InputFormat } from '#simulator/interop/files/input-formats.ts';
import { Labelled, Select } from '../components/fields';
import { FileHandlersContext } from '../context/file-handlers';
import { reopenFile } from './open-files';
import { useSelectedFile } from './selected-file';

export function FormatField() {
  const handlers = useContext(FileHandlersContext);
  const { file } = useSelectedFile();
  if (file === undefined || !(file.content instanceof Uint8Array)) return null;
  const reopen = (value: string) =>
    void reopenFile(handlers, file, { format: value === '' ? undefined : (value as InputFormat) });
  return (
    <Labelled small label="Format" className="min-w-32">
      <Select value={file.options.format ?? ''} options={Object.entries(INPUT_FORMATS)} onChange={reopen}>
        <option value="">Detect automatically</option>
      </Select>
    </Labelled>
  );
}
