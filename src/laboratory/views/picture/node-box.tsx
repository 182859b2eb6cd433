// A node outside the Overview, with the look of its card or tile there.
import type { HTMLAttributes, ReactNode } from 'react';
import { CARD_LOOKS, CARD_NAME, CARD_SHAPE, TILE_SHAPE } from './card-text';

interface NodeBoxProps extends HTMLAttributes<HTMLDivElement> {
  readonly node: string;
  /** The node's role or state, after its name. */
  readonly note?: ReactNode;
  readonly look?: keyof typeof CARD_LOOKS;
}

export function NodeBox({ node, note, look = 'plain', className = '', children, ...rest }: NodeBoxProps) {
  return (
    <div
      data-part={`node:${node}`}
      {...rest}
      className={`flex min-w-0 border-[0.1em] ${CARD_SHAPE} ${CARD_LOOKS[look]} ${look === 'down' ? '' : 'bg-panel'} ${className}`}
    >
      <p className="flex h-[1.8em] shrink-0 items-center gap-[0.4em] px-[0.15em]">
        <span translate="no" title={node} className={`max-w-full shrink-0 ${CARD_NAME}`}>
          {node}
        </span>{' '}
        <span
          title={typeof note === 'string' ? note : undefined}
          className="truncate text-[max(12px,0.8em)] text-ink-2"
        >
          {note}
        </span>
      </p>
      {children}
    </div>
  );
}

/** The classes of an element that shows only a node's name. */
export const nodeTile = (look: keyof typeof CARD_LOOKS): string =>
  `inline-flex shrink-0 border-[0.1em] px-[0.45em] font-bold ${TILE_SHAPE} ${CARD_LOOKS[look]} ${look === 'down' ? '' : 'bg-panel'}`;
