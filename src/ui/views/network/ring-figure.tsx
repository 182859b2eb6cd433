// The hash ring outside the Overview, as in a problem. It has no cards, so each token shows its node's name.
import type { ReactNode } from 'react';
import { LabelMarks } from '../picture/label-marks';
import { KeyWalkMarks } from './band/key-walk-marks';
import { RingBand } from './band/ring-band';
import type { FigureLayout } from './layout/figure-layout';

interface RingFigureProps {
  readonly figure: FigureLayout;
  /** The index of a node's colour. Without it, the ranges are grey. */
  readonly indexOf?: ((node: string) => number) | undefined;
  /** Drawn above the band and beneath the names. */
  readonly children?: ReactNode;
}

export function RingFigure({ figure: { layout, arcs, dots, walk, labels }, indexOf, children }: RingFigureProps) {
  const nodes = [...new Set(arcs.map(({ node }) => node))];

  return (
    <>
      <RingBand {...{ layout, arcs, nodes, indexOf }} />
      {children}
      {walk && <KeyWalkMarks band={layout} marks={walk} title={dots[0]?.name ?? ''} />}
      {dots.map(({ name, at }) => (
        <circle
          key={name}
          data-name={name}
          cx={at.x}
          cy={at.y}
          r={(layout.outer - layout.inner) / 2 + 3}
          fill="var(--ink)"
        />
      ))}
      <LabelMarks labels={labels} />
    </>
  );
}
