// A problem's text beside a small figure, for paper and for the grader.
import type { ReactNode } from 'react';
import type { Figure, Problem } from '../../problems/problem';
import { StaticFigure } from './problem-figure';

const FIGURE_CLASSES: Readonly<Record<Figure['kind'], string>> = {
  ring: 'w-64 *:text-[23px]!',
  tables: 'max-w-[19rem] **:text-[0.6875rem]! *:gap-2! [&_:is(td,th)]:px-1! [&_:is(td,th)]:py-0.5!',
  tree: 'w-[32rem] [zoom:0.75] **:text-xs! **:leading-tight! *:*:h-64! [&_button]:h-13',
  replicas: 'hidden',
};

interface CompactProblemProps {
  readonly problem: Problem;
  /** Precedes the text, such as the problem's number. */
  readonly prefix?: string;
  /** The answers, or the space for them. */
  readonly children: ReactNode;
}

export function CompactProblem({
  problem: { wording, question, rules, figure },
  prefix,
  children,
}: CompactProblemProps) {
  return (
    <div className="flex items-start gap-3 max-sm:flex-col print:flex-row">
      <div className="max-w-full min-w-0 flex-1">
        <p className="font-semibold">
          {prefix}{' '}
          {wording !== undefined && (
            <span className="font-normal whitespace-pre-wrap">
              {wording}
              <br />
            </span>
          )}
          {question}
        </p>
        <p className="text-ink-2">{rules.join(' ')}</p>
        {children}
      </div>
      <div className={`shrink-0 max-sm:max-w-full ${FIGURE_CLASSES[figure.kind]}`}>
        <StaticFigure figure={figure} />
      </div>
    </div>
  );
}
