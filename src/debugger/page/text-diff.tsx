// The changed lines of a text, with their removed and added words.
import { Fragment, useMemo } from 'react';
import { countOf } from '#base/text/count-of.ts';
import { diffLines, type Segment, withVisibleSpace } from './text-lines';

/** A rewritten document must not freeze the page. */
const MAX_SHOWN_LINES = 300;

function renderSegment({ kind, text }: Segment, isWholeLine: boolean) {
  if (kind === 'same') return text.replace(/\r?\n$/, '');

  const visible = withVisibleSpace(isWholeLine ? text.replace(/(?<=\S)\r?\n$/, '') : text);
  if (kind === 'removed') return <del className="mr-1 text-ink-2">{visible}</del>;
  if (kind === 'added')
    return <ins className="rounded-sm bg-(--version-soft) font-semibold text-(--version) no-underline">{visible}</ins>;
  return (
    <mark
      title="No side wrote this"
      className="rounded-sm bg-transparent font-semibold text-ink outline-1 outline-ink outline-dashed"
    >
      {visible}
    </mark>
  );
}

interface TextDiffProps {
  readonly base: string;
  readonly text: string;
  /** For a result: the sides' texts, so that the words which none of them has are marked. */
  readonly sides?: readonly string[] | undefined;
}

export function TextDiff({ base, text, sides }: TextDiffProps) {
  const lines = useMemo(
    () =>
      diffLines(base, text, sides && [base, ...sides]).filter(({ segments }) =>
        segments.some(({ kind }) => kind !== 'same'),
      ),
    [base, text, sides],
  );
  if (lines.length === 0) return <p className="text-ink-2">Same as the base.</p>;

  return (
    <>
      {lines.slice(0, MAX_SHOWN_LINES).map(({ number, segments }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a line has no state and no identity
        <p key={index} translate="no" className="flex gap-x-2 font-mono">
          <span className="w-[3ch] shrink-0 text-right text-ink-2">{number ?? '+'}</span>{' '}
          <span className="min-w-0 whitespace-pre-wrap">
            {segments.map((one, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a segment has no state and no identity
              <Fragment key={i}>{renderSegment(one, segments.length === 1)}</Fragment>
            ))}
          </span>
        </p>
      ))}
      {lines.length > MAX_SHOWN_LINES && (
        <p className="text-ink-2">{countOf(lines.length - MAX_SHOWN_LINES, 'more changed line')}</p>
      )}
    </>
  );
}
