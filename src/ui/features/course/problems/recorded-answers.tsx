// A student's committed answers to a problem whose right answers the teacher withholds.
import { type ReactNode, useEffect, useRef } from 'react';
import type { Problem } from '../../../../course/problems/problem';

interface RecordedAnswersProps {
  readonly problem: Problem;
  readonly typed: readonly string[];
  readonly next: ReactNode;
}

export function RecordedAnswers({ problem, typed, next }: RecordedAnswersProps) {
  const status = useRef<HTMLParagraphElement>(null);
  useEffect(() => status.current?.focus(), []);

  return (
    <section aria-label="Your answers" className="space-y-3">
      {problem.parts.map(({ label }, i) => (
        <div key={label}>
          <p className="mb-1 font-medium">{label}</p>
          <p className="w-fit max-w-full rounded-lg border-2 border-line px-3 py-1 text-base font-semibold">
            {typed[i]}
          </p>
        </div>
      ))}
      <p ref={status} role="status" tabIndex={-1} className="scroll-my-16 text-[0.9375rem] outline-none">
        Your answers are recorded.
      </p>
      <div className="flex flex-wrap gap-2 pt-1">{next}</div>
    </section>
  );
}
