// The answer to "why?" in three lines: the cause, one remedy and its price.
import type { ReactNode } from 'react';
import type { FindingsText } from '../../../../analysis/remedies/findings';
import type { Answer } from '../../../../trace/why/answer';
import { IS_EMBED } from '../../../browser/embedding';
import { Button } from '../../../components/button';
import { GlossaryText } from '../../../components/glossary-text';
import { useCanAct } from '../../../context/page-context';
import { useScreen } from '../../../session/use-screen';
import { openDialog } from '../../../state/ui-store';
import { WatchButton } from './experiment-list';
import { RuleText } from './rule-text';

interface WhySummaryProps {
  readonly answer: Answer;
  readonly gist: string;
  readonly findings: FindingsText;
}

export function WhySummary({ answer, gist, findings }: WhySummaryProps) {
  const { cause, remedy, replayed, rule, action, price } = findings;
  const canAct = useCanAct();

  // In a small window, this would push the price off the first screen.
  const isSmall = useScreen(({ size }) => size === 'phone');
  const evidence = (
    <>
      {replayed && <p>{replayed}</p>}
      {rule?.reason && (
        <p className="text-ink-2">
          <RuleText rule={rule} />
        </p>
      )}
    </>
  );

  return (
    <>
      <dl className="grid items-baseline gap-x-[1em] low:grid-cols-[auto_1fr] @md:grid-cols-[auto_1fr] @2xl:gap-y-[0.75em]">
        <Line label="Cause" text={cause}>
          <span className="text-ink-2">
            <GlossaryText text={gist} />
          </span>
        </Line>
        <Line label="Remedy" text={remedy}>
          {typeof action === 'object' && <WatchButton experiment={action} look="primary" />}
          {action === 'resolve' && !IS_EMBED && (
            <Button
              look="primary"
              data-controls=""
              disabled={!canAct}
              onClick={() => openDialog('resolve', { selectedKey: answer.key })}
            >
              Resolve…
            </Button>
          )}
          {!isSmall && evidence}
        </Line>
        {price && <Line label="Price" text={price} />}
      </dl>
      {isSmall && evidence}
    </>
  );
}

function Line({
  label,
  text,
  children,
}: {
  readonly label: string;
  readonly text: string;
  readonly children?: ReactNode;
}) {
  return (
    <>
      <dt className="font-semibold text-ink-2">{label}</dt>
      <dd className="@max-md:mb-[0.5em] low:mb-0! low:*:min-h-0!">
        <span className="mr-[0.3em] text-[1.1em] font-medium @2xl:text-[1.3em]">
          <GlossaryText text={text} />
        </span>{' '}
        {children}
      </dd>
    </>
  );
}
