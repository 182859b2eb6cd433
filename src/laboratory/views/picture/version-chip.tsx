// A value on one line, in its version's colours. A label that is too wide takes two lines of smaller type.
import type { ReactNode } from 'react';
import { VERSION_LOOK, versionColourIndex, versionVariables } from '../../format/version-colours';
import { estimateWidth, FONT } from './picture-layout';
import type { Piece } from './value-change';

interface VersionChipProps {
  /** `D2`. Without it, the colours are neutral. */
  readonly name: string | undefined;
  /** Whether the name stands before the value. */
  readonly isNamed?: boolean;
  readonly pieces: readonly Piece[];
  /** The room for the text, in a picture's units. */
  readonly width: number;
  readonly className: string;
  /** These follow the value. */
  readonly children?: ReactNode;
}

export function VersionChip({ name, isNamed, pieces, width, className, children }: VersionChipProps) {
  const prefix = isNamed ? `${name} ` : '';
  const text = prefix + pieces.map((piece) => piece.text).join('');
  const isWrapped = estimateWidth(text, FONT.large) > width;

  return (
    <span
      title={text}
      style={versionVariables(name === undefined ? undefined : versionColourIndex(name))}
      className={`flex min-h-[1.75em] min-w-0 items-center justify-between gap-[0.35em] rounded-[0.42em] border-[0.09em] px-[0.45em] font-semibold text-(--version) ${VERSION_LOOK} ${className}`}
    >
      <span translate="no" className={isWrapped ? 'min-w-0 text-xs leading-none wrap-anywhere whitespace-normal' : ''}>
        {prefix && <span className="mr-[0.15em] text-xs font-normal">{prefix}</span>}
        {pieces.map((piece, i) =>
          piece.isMarked ? (
            // biome-ignore lint/suspicious/noArrayIndexKey: a piece has no identity other than its position
            <span key={i} data-differs="" className="font-bold underline decoration-dotted underline-offset-2">
              {piece.text}
            </span>
          ) : (
            piece.text
          ),
        )}
      </span>
      {children}
    </span>
  );
}
