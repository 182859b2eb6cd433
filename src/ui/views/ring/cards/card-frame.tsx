// The box of a client's or node's card, in its slot.
import type { HTMLAttributes } from 'react';
import { baseHeight, type CardArea } from '../geometry/card-layout';
import type { Box } from '../geometry/label-placement';
import { textWidth } from '../geometry/text-fit';

const FONT_PX = 13;

/** The width of a card's text in px at the default size. */
export const cardTextWidth = (text: string, weight = 500): number => (textWidth(text, weight) * FONT_PX) / 12;

interface CardFrameProps extends Omit<HTMLAttributes<HTMLLIElement>, 'slot'> {
  readonly area: CardArea;
  readonly slot: Box;
}

export function CardFrame({ area, slot, className = '', ...rest }: CardFrameProps) {
  const shape = area.kind === 'rows' ? 'items-center gap-[0.4em] rounded-md' : 'flex-col rounded-lg pb-[0.3em]';
  return (
    <li
      {...rest}
      className={`pointer-events-auto absolute flex border bg-panel pr-[0.3em] pl-[0.85em] leading-tight whitespace-nowrap ease-in-out motion-safe:transition-[top,left] motion-safe:duration-700 ${shape} ${className}`}
      style={{
        left: slot.x,
        top: slot.y,
        width: slot.width,
        minHeight: baseHeight(area),
        fontSize: FONT_PX * area.scale,
      }}
    />
  );
}
