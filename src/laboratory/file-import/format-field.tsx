// Reopens the selected file in a format that the user chooses.
import { INPUT_FORMATS, type InputFormat } from '#simulator/interop/files/input-formats.ts';
import { Labelled, Select } from '../components/fields';
import { reopenFile } from './open-files';
import { useSelectedFile } from './selected-file';

export function FormatField() {
  const { file } = useSelectedFile();
  if (file === undefined || !(file.content instanceof Uint8Array)) return null;
  const reopen = (value: string) =>
    void reopenFile(file, { format: value === '' ? undefined : (value as InputFormat) });
  return (
    <Labelled small label="Format" className="min-w-32">
      <Select value={file.options.format ?? ''} options={Object.entries(INPUT_FORMATS)} onChange={reopen}>
        <option value="">Detect automatically</option>
      </Select>
    </Labelled>
  );
}
