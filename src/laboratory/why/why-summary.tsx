// The answer to "why?" in short: the cause, a remedy with its price, and the next remedy.

import type { ReactNode } from 'react';
import type { FindingsText } from '#simulator/analysis/remedies/findings.ts';
import type { Answer } from '#simulator/trace/why/answer.ts';
import { Button } from '../components/button';
import { GlossaryText } from '../components/glossary-text';
import { useCanAct } from '../context/page-context';
import { useScreen, useShows } from '../screen/use-screen';
import { openResolveDialog } from '../state/clients';
import { ResolveOffer } from '../views/common/resolve-offer';
import { RemedyButton } from './remedy-button';
import { RuleText } from './rule-text';

interface WhySummaryProps {
  readonly answer: Answer;
  readonly gist: string;
  /** Undefined until the replays have a result. */
  readonly findings?: FindingsText | undefined;
}

export function WhySummary({ answer, gist, findings }: WhySummaryProps) {
  const { faults = '', remedy, replayed, rule, note, experiment, canResolve, alternative, price } = findings ?? {};
  const canAct = useCanAct();
  const hasButtons = useShows('remedy-buttons');

  // In a small window, this would push the price off the first screen.
  const isSmall = useScreen(({ size }) => size === 'phone');
  const evidence = (
    <>
      {replayed && <p>{replayed}</p>}
      {note && (
        <p className="text-ink-2">
          <GlossaryText text={note} />
        </p>
      )}
      {rule && (
        <p className="text-ink-2">
          <RuleText rule={rule} />
        </p>
      )}
    </>
  );

  return (
    <>
      <dl className="grid items-baseline gap-x-[1em] low:grid-cols-[auto_1fr] @md:grid-cols-[auto_1fr] @2xl:gap-y-[0.75em]">
        <Line label="Cause" text={gist}>
          <span className="text-ink-2">
            <GlossaryText text={faults} />
          </span>
        </Line>
        {remedy && (
          <Line label="Remedy" text={remedy}>
            {findings && <RemedyButton findings={findings} />}{' '}
            {canResolve && hasButtons && (
              <ResolveOffer place="why">
                <Button
                  {...(!experiment && { look: 'primary' })}
                  data-controls=""
                  disabled={!canAct}
                  onClick={() => openResolveDialog({ key: answer.key })}
                >
                  Resolve…
                </Button>
              </ResolveOffer>
            )}
            {!isSmall && evidence}
          </Line>
        )}
        {price && <Line label="Price" text={price} />}
        {alternative && !isSmall && <Line label="Or" text={alternative} />}
      </dl>
      {isSmall && evidence}
      {isSmall && alternative && <p>Or: {alternative}</p>}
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
