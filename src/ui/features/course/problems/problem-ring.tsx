// A problem's hash ring. A tap on a node or a key enters its name.
import type { MouseEvent, ReactNode } from 'react';
import { figureText, walkText } from '../../../../course/problems/figure-text';
import type { RingFigure as Givens } from '../../../../course/problems/problem';
import { RingFigure } from '../../../views/network/ring-figure';
import { pointAtAngle } from '../../../views/picture/geometry/ring-geometry';
import { CENTRED } from '../../../views/picture/geometry/text-fit';
import { pathThrough } from '../../../views/picture/picture-layout';
import { FONT_PX, layOutProblemRing, RING } from './problem-ring-layout';

interface ProblemRingProps {
  readonly givens: Givens;
  readonly isSolved?: boolean;
  readonly onTap?: ((name: string) => void) | undefined;
  /** Drawn inside the ring, in place of its notes. */
  readonly children?: ReactNode;
}

export function ProblemRing({ givens, isSolved = false, onTap, children }: ProblemRingProps) {
  const { ticks, ...ring } = layOutProblemRing(givens, isSolved, children !== undefined);
  const tickPath = (angle: number) =>
    pathThrough([5, angle === 0 ? 19 : 10].map((depth) => pointAtAngle(RING.centre, RING.inner - depth, angle)));

  const tap = ({ target }: MouseEvent) => {
    const name = (target as Element).closest('[data-name]')?.getAttribute('data-name');
    if (name) onTap?.(name);
  };

  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the answer's field and its buttons serve the keyboard
    <svg
      role="img"
      aria-label={[figureText(givens), isSolved && walkText(givens)].filter(Boolean).join('. ')}
      viewBox={`0 0 ${RING.width} ${RING.height}`}
      className={`max-h-full w-full max-w-4xl select-none ${onTap ? '**:data-name:cursor-pointer' : ''}`}
      onClick={tap}
    >
      <RingFigure {...ring}>
        <path d={ticks.map(tickPath).join('')} className="stroke-line-strong" />
        {children ?? (
          <text {...RING.centre} {...CENTRED} fontSize={FONT_PX} className="fill-ink-2">
            {givens.range.join(' to ')}, clockwise
          </text>
        )}
      </RingFigure>
    </svg>
  );
}
