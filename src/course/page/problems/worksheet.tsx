// Printable problems: one sheet for each variant, and the answer key on a page of its own.

import { useMemo, useState } from 'react';
import { usePageTitle } from '#laboratory/browser/use-page-title.ts';
import { Button } from '#laboratory/components/button.tsx';
import { Select } from '#laboratory/components/fields.tsx';
import { answerKey } from '../../problems/marking';
import type { Problem } from '../../problems/problem';
import { CompactProblem } from './compact-problem';

const CONTENTS = { both: 'Sheets and key', sheets: 'Sheets only', key: 'Key only' };
const VARIANT_COUNTS = ['1', '2', '4', '8', '16', '32'];

interface Variant {
  /** Named in the key, so that the teacher can open the variant again. */
  readonly seed?: number | undefined;
  readonly problems: readonly { readonly name: string; readonly problem: Problem; readonly points?: number }[];
}

interface WorksheetProps {
  readonly title: string;
  /** False if every variant would have the same numbers. */
  readonly varies: boolean;
  /** Variants are numbered from 1. */
  readonly variantOf: (number: number) => Variant;
  /** What `onBack` returns to. */
  readonly origin: string;
  readonly onBack: () => void;
}

export function Worksheet({ title, varies, variantOf, origin, onBack }: WorksheetProps) {
  usePageTitle(`Worksheet: ${title}`);
  const [count, setCount] = useState(varies ? 4 : 1);
  const [contents, setContents] = useState('both');
  const variants = useMemo(
    () => Array.from({ length: count }, (_, i) => ({ name: `Variant ${i + 1}`, ...variantOf(i + 1) })),
    [variantOf, count],
  );

  return (
    <div className="relative h-full overflow-auto print:h-auto print:overflow-visible">
      <style>{'@page { margin: 12mm }'}</style>
      <header className="flex flex-wrap items-center gap-3 border-b border-line bg-bg px-5 py-2 print:hidden">
        <Button look="link" className="mr-auto" onClick={onBack}>
          Back to the {origin}
        </Button>
        {varies && (
          <Select
            aria-label="Variants"
            value={count}
            options={VARIANT_COUNTS.map((each) => [each, `Variants: ${each}`])}
            onChange={(chosen) => setCount(Number(chosen))}
            className="h-8 max-w-36"
          />
        )}
        <Select
          aria-label="Pages"
          value={contents}
          options={Object.entries(CONTENTS)}
          onChange={setContents}
          className="h-8 max-w-40"
        />
        <Button look="primary" onClick={() => window.print()}>
          Print
        </Button>
      </header>
      <main className="paper text-xs leading-snug break-words *:mx-auto *:max-w-3xl *:px-6 *:py-8 print:*:max-w-none print:*:p-0">
        <h1 className="sr-only">Worksheet: {title}</h1>
        {contents !== 'key' &&
          variants.map(({ name, problems }) => <Sheet key={name} title={`${title} · ${name}`} problems={problems} />)}
        {contents !== 'sheets' && (
          <section aria-label="Answer key">
            <h2 className="mb-3 text-base font-semibold">Answer key: {title}</h2>
            <div className="gap-6 sm:columns-2">
              {variants.map((variant) => (
                <VariantKey key={variant.name} {...variant} />
              ))}
            </div>
          </section>
        )}
      </main>
    </div>
  );
}

function Sheet({ title, problems }: Variant & { readonly title: string }) {
  return (
    <section aria-label={title} className="not-last:break-after-page">
      <div className="flex flex-wrap items-baseline justify-between gap-x-6 pb-1.5">
        <h2 className="min-w-0 text-base font-semibold">{title}</h2>
        <p>Name ______________________________</p>
      </div>
      {problems.map(({ name, problem, points }, i) => (
        <div key={name} className="break-inside-avoid border-t border-line py-1.5">
          <CompactProblem
            problem={problem}
            prefix={points === undefined ? '' : `${i + 1}. (${points} ${points === 1 ? 'point' : 'points'})`}
          >
            <div className="flex flex-wrap gap-x-4">
              {problem.parts.map(({ label, format }) => (
                <p key={label} className="mt-2.5 flex grow flex-wrap gap-x-2">
                  {label}:
                  {format.type === 'choice' ? (
                    format.names.map((choice) => <span key={choice}>☐ {choice}</span>)
                  ) : (
                    <span
                      className={`min-h-4 grow border-b border-ink-2 ${format.type === 'pairs' ? 'w-56' : 'w-24'}`}
                    />
                  )}
                </p>
              ))}
            </div>
          </CompactProblem>
        </div>
      ))}
    </section>
  );
}

function VariantKey({ name, seed, problems }: Variant & { readonly name: string }) {
  return (
    <div className="mb-4 break-inside-avoid">
      <h3 className="text-sm font-semibold">
        {name}
        {seed !== undefined && ` (seed ${seed})`}
      </h3>
      <ol className={problems.length > 1 ? 'list-decimal space-y-1 pl-6' : ''}>
        {problems.map((each) => (
          <li key={each.name}>
            {answerKey(each.problem).map((answer, i) => (
              <p key={each.problem.parts[i]?.label}>
                {each.problem.parts[i]?.label}: <strong className="font-semibold">{answer}</strong>
              </p>
            ))}
          </li>
        ))}
      </ol>
    </div>
  );
}
