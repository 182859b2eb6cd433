// One part of a problem after Check: the student's answer with its marks, and the right answer if it differs.
import type { ReactNode } from 'react';
import { answerText, isPhrase, type Values } from '../../problems/answers';
import { commonPrefix } from '../../problems/marking';
import type { Part } from '../../problems/problem';

interface MarkedAnswerProps {
  readonly part: Part;
  readonly given: Values;
  readonly isRight: boolean;
  /** Replaces the right answer, if that depends on an earlier mistake. */
  readonly followThrough?: string | undefined;
  readonly children: ReactNode;
}

export function MarkedAnswer({
  part: { label, format, expected },
  given,
  isRight,
  followThrough,
  children,
}: MarkedAnswerProps) {
  const answer = answerText(format, expected);
  const markOf = (text: string) => (isPhrase(format, text) ? undefined : 'no');
  const rightItems = commonPrefix(given, expected);
  const items =
    format.type === 'list' && given.length > 0
      ? [...given, ...(!isRight && rightItems === given.length ? ['…'] : [])].map((text, i) => ({
          text,
          position: i,
          isMet: i < rightItems,
        }))
      : [{ text: answerText(format, given), position: 0, isMet: isRight }];
  return (
    <div>
      <p className="mb-1 font-medium">{label}</p>
      <p className="flex flex-wrap items-center gap-2">
        {items.map(({ text, isMet, position }) => (
          <span
            key={position}
            translate={markOf(text)}
            className={`rounded-lg border-2 px-3 py-1 text-base font-semibold ${isMet ? 'border-ok bg-ok-soft text-ok' : 'border-bad bg-bad-soft text-bad'}`}
          >
            {text}{' '}
            <span role="img" aria-label={isMet ? 'right' : 'wrong'}>
              {isMet ? '✓' : '✗'}
            </span>
          </span>
        ))}
        {followThrough !== undefined && <span className="text-ink-2">{followThrough}</span>}
        {!isRight && followThrough === undefined && (
          <span className="text-ink-2">
            <span>Answer:</span> <span translate={markOf(answer)}>{answer}</span>
          </span>
        )}
      </p>
      {children}
    </div>
  );
}
