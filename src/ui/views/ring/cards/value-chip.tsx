// Draws a value's chip. The message canvas draws the same shape.
import type { HTMLAttributes } from 'react';
import { MarkedText } from '../../../components/marked-text';
import { versionVariables } from '../../../format/version-colours';
import type { Chip } from '../scene/value-chips';
import { SMALL_TEXT, WRAPPED_TEXT } from './card-text';

interface ValueChipProps extends HTMLAttributes<HTMLDivElement> {
  readonly chip: Chip;
  readonly isStruck?: boolean;
  /** The value takes two lines, in smaller type. */
  readonly isWrapped?: boolean | undefined;
}

/** `children` follow the value. */
export function ValueChip({ chip, isStruck, isWrapped, className = '', style, children, ...rest }: ValueChipProps) {
  const lines = isWrapped ? `min-w-0 text-balance whitespace-normal ${WRAPPED_TEXT}` : 'truncate';

  return (
    <div
      {...rest}
      title={chip.short.text}
      style={{ ...versionVariables(chip.colour), ...style }}
      className={`flex ${isWrapped ? 'min-h-[1.75em]' : 'h-[1.75em]'} min-w-0 items-center justify-between gap-[0.35em] rounded-[0.42em] border-[0.09em] border-current bg-(--version-soft) px-[0.45em] font-semibold text-(--version) ${chip.isAccented ? 'border-[0.14em] text-accent!' : ''} ${className}`}
    >
      <span className={`${lines} ${isStruck ? 'line-through' : ''}`}>
        {chip.name !== undefined && (
          <span translate="no" className={`font-normal ${SMALL_TEXT}`}>{`${chip.name} `}</span>
        )}
        <MarkedText short={chip.short} />
      </span>
      {children}
    </div>
  );
}
