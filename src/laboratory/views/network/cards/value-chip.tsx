// Draws a value's chip. The message canvas draws the same shape.
import type { HTMLAttributes } from 'react';
import { versionVariables } from '#laboratory/format/version-colours.ts';
import { LONG_VALUE_TEXT, SMALL_TEXT } from '../../picture/card-text';
import type { Chip } from '../scene/value-chips';

interface ValueChipProps extends HTMLAttributes<HTMLDivElement> {
  readonly chip: Chip;
  readonly isStruck?: boolean;
  /** The value is in the smaller of the two sizes of type. */
  readonly isSmall?: boolean;
  /** It has two lines. */
  readonly isWrapped?: boolean;
}

/** `children` follow the value, which is cut where it does not fit. */
export function ValueChip(props: ValueChipProps) {
  const { chip, isStruck, isSmall, isWrapped, className = '', style, children, ...rest } = props;
  const lines = isWrapped ? 'line-clamp-2 whitespace-normal wrap-anywhere' : 'truncate';

  return (
    <div
      {...rest}
      data-version={chip.version}
      title={chip.text}
      style={{ ...versionVariables(chip.colour), ...style }}
      className={`flex ${isWrapped ? 'h-[2.5em]' : 'h-[1.6em]'} min-w-0 items-center justify-between gap-[0.35em] rounded-[0.42em] border-[0.09em] border-current bg-(--version-soft) px-[0.35em] font-semibold text-(--version) ${chip.isAccented ? 'border-[0.14em] text-accent!' : ''} ${className}`}
    >
      <span className={`${lines} ${isSmall ? LONG_VALUE_TEXT : ''} ${isStruck ? 'line-through' : ''}`}>
        {chip.name !== undefined && (
          <span translate="no" className={`font-normal ${isSmall ? '' : SMALL_TEXT}`}>{`${chip.name} `}</span>
        )}
        <span translate="no">{chip.text}</span>
      </span>
      {children}
    </div>
  );
}
