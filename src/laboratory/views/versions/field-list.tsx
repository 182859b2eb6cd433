// An object's fields, one on each line. Those that the write changed are bold, in the colour of their version.
import { units } from '../picture/picture';
import type { FieldLines } from './field-lines';

interface FieldListProps {
  readonly fields: FieldLines;
  readonly isStruck: boolean;
}

export function FieldList({ fields: { lines, rest, nameWidth }, isStruck }: FieldListProps) {
  return (
    <>
      {lines.map(({ path, name, text, isChanged }) => (
        <span key={path} translate="no" data-field={path} className="flex">
          <span className="shrink-0 text-ink-2" style={{ width: units(nameWidth) }}>
            {name}
          </span>{' '}
          <span
            data-differs={isChanged ? '' : undefined}
            className={`truncate data-differs:font-bold data-differs:text-(--version) ${isStruck ? 'line-through' : ''}`}
          >
            {text}
          </span>{' '}
        </span>
      ))}
      {rest !== undefined && <span className="block text-ink-2">{rest}</span>}
    </>
  );
}
