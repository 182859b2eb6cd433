// Draws the lines of a text or a nested value as merge tools do: marked words, remarks, and folds that open on a click.
import { Fragment, useState } from 'react';
import { countOf } from '../../../base/text/count-of';
import { locationText } from '../../../conflicts/model/diff';
import { ROOT } from '../../../conflicts/model/field';
import type { DocumentLine } from './document-lines';
import { foldLines, type Segment, withVisibleSpace } from './text-lines';

const LOOKS = {
  good: { colour: 'text-ok', mark: 'bg-ok/20' },
  bad: { colour: 'text-bad', mark: 'bg-bad/20' },
  warning: { colour: 'text-warn', mark: 'bg-ink/10' },
  neutral: { colour: 'text-ink-2', mark: 'bg-ink/10' },
  new: { colour: 'text-accent', mark: 'bg-accent/20 outline-1 outline-accent outline-dashed' },
} as const;

export interface Remark {
  readonly text: string;
  readonly look: keyof typeof LOOKS;
}

export interface RemarkedLine extends DocumentLine {
  readonly remarks: readonly Remark[];
}

interface TextDiffProps {
  readonly lines: readonly RemarkedLine[];
  readonly isShown: (line: RemarkedLine) => boolean;
  /** Draws only a gap for the words that a line lacks of the reference, in place of the struck words. */
  readonly hidesRemoved?: boolean;
}

/** Later lines are folded, so that a rewritten document does not freeze the page. */
const MAX_SHOWN_LINES = 300;

export const isChanged = ({ segments, remarks }: RemarkedLine): boolean =>
  remarks.length > 0 || segments.some(({ kind }) => kind !== 'same');

/** Scrolls only the line's own box. */
function revealFirstWrongLine(line: HTMLElement | null): void {
  const box = line?.offsetParent;
  if (!line || box?.querySelector('[data-wrong=true]') !== line) return;
  box.scrollTop = line.offsetTop - Math.max(0, box.clientHeight - line.offsetHeight) / 2;
}

export function TextDiff({ lines, isShown, hidesRemoved = false }: TextDiffProps) {
  const [opened, setOpened] = useState<readonly number[]>([]);
  const shown = new Set(lines.filter(isShown).slice(0, MAX_SHOWN_LINES));

  const renderSegment = ({ kind, text }: Segment, { role, segments, remarks }: RemarkedLine) => {
    if (kind === 'same') return text.replace(/\r?\n$/, '');

    const isWholeLine = segments.length === 1;
    const words = isWholeLine ? text.replace(/(?<=\S)\r?\n$/, '') : text;
    const visible = role === 'text' || text.trim() === '' ? withVisibleSpace(words) : words;
    const { mark } = LOOKS[kind === 'new' ? kind : (remarks.find(({ look }) => look !== 'new')?.look ?? 'neutral')];
    if (kind === 'new') return <mark className={`rounded-sm font-semibold text-ink ${mark}`}>{visible}</mark>;
    if (kind === 'added') return <ins className={`rounded-sm font-semibold no-underline ${mark}`}>{visible}</ins>;
    if (!hidesRemoved || isWholeLine) return <del className="mr-1 text-ink-2">{visible}</del>;
    return role === 'text' && <span className={`pl-0.5 ${mark}`} />;
  };

  const renderLine = (line: RemarkedLine, index: number) => {
    const { role, number, depth, label, segments, remarks, value } = line;
    const isWrong = remarks.some(({ look }) => look === 'bad');
    return (
      <div
        key={index}
        ref={isWrong ? revealFirstWrongLine : undefined}
        data-wrong={isWrong}
        className={`flex gap-x-2 rounded-sm px-1 ${isWrong ? 'bg-panel ring-1 ring-bad ring-inset' : ''}`}
      >
        {role === 'text' && <span className="w-[3ch] shrink-0 text-right font-mono text-ink-2">{number ?? '+'}</span>}{' '}
        <p
          className="flex min-w-0 flex-1 flex-wrap gap-x-2"
          style={{ marginLeft: `${role === 'text' ? 0 : 1.5 * depth}ch` }}
        >
          <span
            translate="no"
            className={`min-w-0 font-mono ${value === undefined ? 'truncate' : 'whitespace-pre-wrap'}`}
          >
            <span className="text-ink-2">{label}</span>
            {segments.map((one, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a segment has no state and no identity
              <Fragment key={i}>{renderSegment(one, line)}</Fragment>
            ))}
          </span>{' '}
          {value === undefined && <i className="text-ink-2">{hidesRemoved ? 'absent ' : 'removed '}</i>}
          {[...new Map(remarks.map(({ text, look }) => [text, look]))].map(([text, look]) => (
            <span key={text} className={`ml-auto min-w-0 font-medium ${LOOKS[look].colour}`}>
              {text}
            </span>
          ))}
        </p>
      </div>
    );
  };

  return foldLines(lines, (line) => shown.has(line)).map(({ start, isFolded, lines: run }) => {
    if (!isFolded || opened.includes(start)) return run.map((line, i) => renderLine(line, start + i));

    const within = lines[start + run.length]?.within ?? ROOT;
    const noun = run.length === lines.length ? 'line' : `${run.some(isChanged) ? 'more' : 'unchanged'} line`;
    return (
      <button
        key={`fold ${start}`}
        type="button"
        onClick={() => setOpened([...opened, start])}
        className="block w-full cursor-pointer px-1 text-left text-ink-2 hover:underline"
      >
        ⋯ {countOf(run.length, noun)}
        {within !== ROOT && (
          <>
            , then in{' '}
            <span translate="no" className="font-mono text-ink">
              {locationText(within)}
            </span>
          </>
        )}
      </button>
    );
  });
}
