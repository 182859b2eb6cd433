// A printable worksheet: one variant of a problem on each page, and the answer key on a page of its own.
import { type CSSProperties, useMemo, useState } from 'react';
import { answerKey } from '../../../../course/problems/marking';
import type { FormTexts, Problem, ProblemKind } from '../../../../course/problems/problem';
import { Button } from '../../../components/button';
import { Select } from '../../../components/fields';
import { problemRoute } from '../../../state/routes';
import { ProblemFigure } from './problem-figure';

const VARIANT_COUNTS = ['1', '2', '4', '8', '16', '32'];

/** Paper is white in both themes. */
const PAPER = {
  '--ink': '#151922',
  '--ink-2': '#444c5c',
  '--panel': '#fff',
  '--raised': '#fff',
  '--line': '#b4bccb',
  '--line-strong': '#868fa1',
  '--accent': '#868fa1',
  '--bad': '#c02b22',
} as CSSProperties;

interface WorksheetPageProps {
  readonly kind: ProblemKind;
  readonly problem: Problem;
  readonly seed: number;
  /** A teacher's numbers, which make one variant. */
  readonly texts: FormTexts | undefined;
}

export function WorksheetPage({ kind, problem, seed, texts }: WorksheetPageProps) {
  const [count, setCount] = useState(texts === undefined ? 4 : 1);
  const variants = useMemo(
    () =>
      Array.from({ length: count }, (_, i) => ({
        name: `Variant ${i + 1}`,
        problem: i === 0 ? problem : kind.generated(seed + i),
      })),
    [kind, problem, seed, count],
  );
  return (
    <div className="h-full overflow-auto print:h-auto print:overflow-visible">
      <header className="flex flex-wrap items-center gap-3 border-b border-line bg-bg px-5 py-2 print:hidden">
        <a
          href={problemRoute(kind.name, texts ?? { seed: String(seed) })}
          className="mr-auto underline underline-offset-2"
        >
          Back to the problem
        </a>
        {texts === undefined && (
          <Select
            aria-label="Variants"
            value={count}
            options={VARIANT_COUNTS.map((each) => [each, `Variants: ${each}`])}
            onChange={(chosen) => setCount(Number(chosen))}
            className="h-8 max-w-36"
          />
        )}
        <Button look="primary" onClick={() => window.print()}>
          Print
        </Button>
      </header>
      <main
        style={PAPER}
        className="bg-white text-[0.9375rem] text-ink *:mx-auto *:max-w-2xl *:px-6 *:py-8 print:*:max-w-none print:*:p-0"
      >
        <h1 className="sr-only">Worksheet: {kind.title}</h1>
        {variants.map((variant) => (
          <Sheet key={variant.name} title={`${kind.title} · ${variant.name}`} problem={variant.problem} />
        ))}
        <section aria-label="Answer key">
          <h2 className="text-xl font-semibold">Answer key: {kind.title}</h2>
          {variants.map(({ name, problem: each }, index) => (
            <div key={name} className="mt-4 break-inside-avoid">
              <h3 className="font-semibold">
                {name}
                {texts === undefined && ` (seed ${seed + index})`}
              </h3>
              {answerKey(each).map((answer, i) => (
                <p key={each.parts[i]?.label}>
                  {each.parts[i]?.label}: <strong className="font-semibold">{answer}</strong>
                </p>
              ))}
            </div>
          ))}
        </section>
      </main>
    </div>
  );
}

function Sheet({ title, problem }: { readonly title: string; readonly problem: Problem }) {
  const { question, rules, figure, parts } = problem;
  return (
    <section aria-label={title} className="break-after-page">
      <p className="flex flex-wrap justify-between gap-x-6 text-sm">
        {title} <span>Name ______________________</span>
      </p>
      <h2 className="mt-4 text-xl font-semibold">{question}</h2>
      <p className="mt-2">{rules.join(' ')}</p>
      <div className={`mx-auto my-5 flex justify-center ${figure.kind === 'ring' ? 'max-w-md' : ''}`}>
        <ProblemFigure
          figure={figure}
          isSolved={false}
          opened={figure.kind === 'tree' ? figure.boxes.map(({ name }) => name) : []}
        />
      </div>
      {parts.map(({ label, format }) => (
        <p key={label} className="mt-6 flex break-inside-avoid flex-wrap gap-x-3">
          {label}:
          {format.type === 'choice' ? (
            format.names.map((name) => <span key={name}>☐ {name}</span>)
          ) : (
            <span className="min-w-24 flex-1 border-b border-ink-2" />
          )}
        </p>
      ))}
    </section>
  );
}
