// A problem's question, figure and answer fields, and its feedback once the student has committed.

import { type FormEvent, type ReactNode, useEffect, useState } from 'react';
import { Announced } from '#laboratory/announcer/announced.tsx';
import { clearAnnouncements } from '#laboratory/announcer/announcer.ts';
import { currentHash, navigate } from '#laboratory/browser/address.ts';
import { withErrorToast } from '#laboratory/browser/toast.ts';
import { ArrivalHeading } from '#laboratory/components/arrival-heading.tsx';
import { Button } from '#laboratory/components/button.tsx';
import { PageHeader } from '#laboratory/components/page-header.tsx';
import { withBackRoute } from '#laboratory/state/routes.ts';
import { encodeLessonLink } from '#simulator/lab/runs/run-link.ts';
import { demonstrationOf } from '../../lessons/problem-demonstration';
import { readAnswer, unbroken } from '../../problems/answers';
import { followThroughText, markAnswers } from '../../problems/marking';
import type { Figure, Problem, ProblemKind } from '../../problems/problem';
import { textAfterTap } from '../../problems/taps';
import { AnswerField } from './answer-field';
import { FeedbackSection, verdictOf } from './feedback-section';
import { MarkedAnswer } from './marked-answer';
import { ProblemFigure } from './problem-figure';

interface ProblemBodyProps {
  readonly kind: ProblemKind;
  readonly problem: Problem;
  /** Precedes the question. */
  readonly heading?: ReactNode;
  /** The look of the button that plays the answer on a cluster. Default: primary. */
  readonly watch?: 'plain' | 'none';
  /** The answers, by part. */
  readonly typed: readonly string[];
  readonly isChecked: boolean;
  /** Hides the marks and the right answers of a checked problem. */
  readonly isWithheld?: boolean;
  readonly onType: (typed: readonly string[]) => void;
  /** Called only if every answer is readable. */
  readonly onCheck: (score: number) => void;
  /** Buttons that follow the feedback. */
  readonly next: ReactNode;
  /** The footer. */
  readonly children?: ReactNode;
}

interface ProblemSheetProps extends ProblemBodyProps {
  /** The page that lists the problem. */
  readonly origin: { readonly label: string; readonly hash: string };
  readonly status: string;
  /** Names the student who earns the problem's points. */
  readonly student?: ReactNode;
}

export function ProblemSheet({ origin, status, student, ...props }: ProblemSheetProps) {
  const { kind } = props;
  return (
    <div data-problem={kind.name} className="flex h-full flex-col bg-bg">
      <PageHeader title={`Problem: ${kind.title}`} className="min-h-12 gap-x-4">
        <p className="min-w-0 flex-1 text-ink-2">
          <a href={origin.hash} className="underline decoration-line-strong underline-offset-2">
            {origin.label}
          </a>{' '}
          · {kind.title}
        </p>
        <div className="max-w-2/5 items-baseline gap-x-4 text-right text-ink-2 sm:flex">
          {student}
          <p className="shrink-0">{status}</p>
        </div>
      </PageHeader>
      <main className="relative min-h-0 flex-1 overflow-auto break-words [container-type:size]">
        <ProblemBody {...props} />
      </main>
    </div>
  );
}

/** On a phone that is tall enough, keeps the figure in view while the answer fields scroll. */
const PINNED_CLASS = 'top-0 z-10 max-md:[@container(min-height:34rem)]:sticky';
const MAX_PINNED_ROWS = 5;

const isCompact = (figure: Figure): boolean =>
  figure.kind === 'ring' ||
  (figure.kind === 'tables' && figure.tables.every(({ rows }) => rows.length <= MAX_PINNED_ROWS));

/** REQUIRES: a parent that scrolls and is a size container. */
export function ProblemBody(props: ProblemBodyProps) {
  const { problem, heading, typed, isChecked, isWithheld, onType, children } = props;
  const { question, rules, figure, parts } = problem;
  const [active, setActive] = useState(0);
  useEffect(() => clearAnnouncements, []);

  const type = (index: number, text: string): void =>
    onType(parts.map((_, i) => (i === index ? text : (typed[i] ?? ''))));
  // A tap on the figure goes to the field that was used last, or else to the first that takes names.
  const tapped =
    figure.kind === 'tree' ? 0 : parts.findIndex(({ format }, i) => i >= active && format.type !== 'choice');
  const tap = (name: string): void => {
    const format = parts[tapped]?.format;
    if (format !== undefined) type(tapped, textAfterTap(format, typed[tapped] ?? '', name));
  };

  const isPinned = !isChecked && parts.length > 1 && isCompact(figure);
  const first = parts[0] && readAnswer(parts[0].format, typed[0] ?? '');
  return (
    <div className="flex min-h-full flex-col md:grid md:grid-cols-[24rem_minmax(0,1fr)] lg:grid-cols-[30rem_minmax(0,1fr)] md:grid-rows-[auto_1fr] low:grid low:grid-cols-[42%_minmax(0,1fr)]! low:grid-rows-[auto_1fr]">
      <div className="px-5 pt-4 pb-3 low:px-4 low:py-1.5">
        {heading}
        {problem.wording !== undefined && (
          <Announced kind="text" className="mb-2 text-[0.9375rem] whitespace-pre-wrap">
            {problem.wording}
          </Announced>
        )}
        <ArrivalHeading
          label="Question"
          as="h1"
          isKnown={isChecked}
          className="text-xl leading-snug font-semibold low:text-sm"
        >
          {question}
        </ArrivalHeading>
        <Announced kind="text">
          {rules.map((rule) => (
            <p key={rule} className="mt-1.5 leading-snug text-ink-2 low:mr-1 low:inline low:text-xs">
              {rule}
            </p>
          ))}
        </Announced>
      </div>
      <div
        className={`border-line bg-stage max-md:border-y md:col-start-2 md:row-start-1 md:row-end-3 md:border-l low:col-start-2 low:row-start-1 low:row-end-3 low:border-y-0! low:border-l ${isPinned ? PINNED_CLASS : ''}`}
      >
        <div className="flex items-center justify-center p-2 md:p-3 md:sticky md:top-0 md:h-[100cqh] low:sticky low:top-0 low:h-[100cqh] low:items-center-safe low:overflow-y-auto low:p-1!">
          <ProblemFigure
            figure={figure}
            isSolved={isChecked && !isWithheld}
            opened={first && 'values' in first ? first.values : []}
            onTap={isChecked ? undefined : tap}
          />
        </div>
      </div>
      <div
        className={`flex flex-1 flex-col gap-5 px-5 pt-1 pb-4 max-md:pt-4 low:px-4 low:pt-1! ${isPinned ? 'max-md:[@container(min-height:34rem)]:[&_input]:scroll-mt-88' : ''}`}
      >
        {!isChecked && <AnswerForm {...props} onTypePart={type} onActive={setActive} />}
        {isChecked && (isWithheld ? <RecordedAnswers {...props} /> : <Feedback {...props} />)}
        {children && <footer className="mt-auto flex flex-wrap items-center gap-x-5 gap-y-2">{children}</footer>}
      </div>
    </div>
  );
}

interface AnswerFormProps extends ProblemBodyProps {
  readonly onTypePart: (index: number, text: string) => void;
  readonly onActive: (index: number) => void;
}

function AnswerForm({ problem, typed, isWithheld, onCheck, onTypePart, onActive }: AnswerFormProps) {
  const [showsErrors, setShowsErrors] = useState(false);
  const errors = problem.parts.map(({ format }, i) => {
    const reading = readAnswer(format, typed[i] ?? '');
    return 'error' in reading ? reading.error : undefined;
  });
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const unreadable = errors.findIndex((error) => error !== undefined);
    setShowsErrors(unreadable !== -1);
    if (unreadable === -1) onCheck(markAnswers(problem, typed).score);
    else event.currentTarget.querySelectorAll('[data-answer]')[unreadable]?.querySelector('input')?.focus();
  };
  return (
    <form onSubmit={submit} className="space-y-3">
      {problem.parts.map((part, i) => (
        <AnswerField
          key={part.label}
          part={part}
          text={typed[i] ?? ''}
          error={showsErrors ? errors[i] : undefined}
          hasButtons={i > 0 || problem.figure.kind !== 'tree'}
          onChange={(text) => {
            onActive(i);
            onTypePart(i, text);
          }}
          onFocus={() => onActive(i)}
        />
      ))}
      <Button look="primary" type="submit" className="min-h-9 px-5">
        {isWithheld ? 'Record answers' : 'Check'}
      </Button>
    </form>
  );
}

function Feedback({ kind, problem, typed, next, watch: look }: ProblemBodyProps) {
  const marking = markAnswers(problem, typed);
  const { parts, mistake } = marking;
  const watch = async (): Promise<void> =>
    navigate(withBackRoute(`#${encodeLessonLink(JSON.stringify(demonstrationOf(kind, problem)))}`, currentHash()));
  const verdictText = (text: string, className: string) => (
    <p data-verdict="" className={`scroll-my-16 text-[0.9375rem] ${className}`}>
      {text}
    </p>
  );
  return (
    <FeedbackSection label="Feedback" verdict={verdictOf(marking)}>
      {problem.parts.map((part, i) => (
        <MarkedAnswer
          key={part.label}
          part={{ ...part, ...parts[i] }}
          given={parts[i]?.given ?? []}
          isRight={parts[i]?.score === 1}
          followThrough={followThroughText(problem, marking, i)}
        >
          {mistake?.part === i && verdictText(unbroken(mistake.text), 'mt-2')}
        </MarkedAnswer>
      ))}
      {mistake === undefined && verdictText('Correct.', 'font-semibold text-ok')}
      <div className="flex flex-wrap gap-2 pt-1">
        {look !== 'none' && (
          <Button look={look ?? 'primary'} onClick={() => void withErrorToast(watch)}>
            Watch the cluster do it
          </Button>
        )}
        {next}
      </div>
    </FeedbackSection>
  );
}

/** A student's committed answers to a problem whose right answers the teacher withholds. */
function RecordedAnswers({ problem, typed, next }: ProblemBodyProps) {
  const verdict = 'Your answers are recorded.';

  return (
    <FeedbackSection label="Your answers" verdict={verdict}>
      {problem.parts.map(({ label }, i) => (
        <div key={label}>
          <p className="mb-1 font-medium">{label}</p>
          <p className="w-fit max-w-full rounded-lg border-2 border-line px-3 py-1 text-base font-semibold">
            {typed[i]}
          </p>
        </div>
      ))}
      <p data-verdict="" className="scroll-my-16 text-[0.9375rem]">
        {verdict}
      </p>
      <div className="flex flex-wrap gap-2 pt-1">{next}</div>
    </FeedbackSection>
  );
}
