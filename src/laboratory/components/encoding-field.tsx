// Asks for the encoding of a file that is not UTF-8.
import { Labelled, Select } from './fields';

const ENCODINGS = {
  'windows-1252': 'Western Europe (Windows-1252, Latin-1)',
  'windows-1250': 'Central Europe (Windows-1250)',
  'windows-1251': 'Cyrillic (Windows-1251)',
  macintosh: 'Classic Mac OS (Mac Roman)',
  shift_jis: 'Japanese (Shift JIS)',
  gb18030: 'Chinese (GB 18030)',
  'utf-16le': 'Unicode (UTF-16LE)',
} as const;

interface EncodingFieldProps {
  /** Empty until the user has chosen. */
  readonly value: string;
  readonly onChange: (encoding: string) => void;
  readonly className: string;
}

export function EncodingField({ value, onChange, className }: EncodingFieldProps) {
  return (
    <Labelled label="Encoding" className={className}>
      <Select value={value} options={Object.entries(ENCODINGS)} onChange={onChange} className="h-8 max-w-80">
        <option value="" disabled>
          Choose an encoding…
        </option>
      </Select>
    </Labelled>
  );
}
