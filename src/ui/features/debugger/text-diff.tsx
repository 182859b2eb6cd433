// Draws a text as merge tools do: numbered lines, marked words, and folds that open on a click.
import { Fragment, useMemo, useState } from 'react';
import { countOf } from '../../../base/text/count-of';
import { diffLines, foldLines, type Line, type Segment, withVisibleSpace } from './text-lines';

/** A remark on the change that begins at the offset `from`, or on a `line`, of the reference text. */
export interface TextRemark {
  readonly from?: number;
  readonly line?: number;
  readonly text: string;
  readonly colour: string;
  readonly mark: string;
  /** Highlights the line, and scrolls to the first such one. */
  readonly isWrong: boolean;
}

interface TextDiffProps {
  readonly reference: string;
  readonly text: string;
  readonly remarks: readonly TextRemark[];
  /** The background of a change without a remark. */
  readonly mark: string;
  /** Draws only a gap for what the text lacks of the reference, in place of the struck words. */
  readonly hidesRemoved?: boolean;
}

interface RemarkedLine extends Line {
  readonly key: number;
  readonly remarks: readonly TextRemark[];
}

const isChange = ({ kind }: Segment): boolean => kind !== 'same';

/** Scrolls only the line's own box. */
function revealFirstWrongLine(line: HTMLElement | null): void {
  const box = line?.offsetParent;
  if (!line || box?.querySelector('[data-wrong=true]') !== line) return;
  box.scrollTop = line.offsetTop - Math.max(0, box.clientHeight - line.offsetHeight) / 2;
}

export function TextDiff({ reference, text, remarks, mark, hidesRemoved = false }: TextDiffProps) {
  const [opened, setOpened] = useState<readonly number[]>([]);
  const plain = useMemo(() => diffLines(reference, text), [reference, text]);

  const indexes = remarks.map(({ from, line }) =>
    line === undefined
      ? plain.findIndex(({ segments }) => segments.some((one) => isChange(one) && one.from === from))
      : Math.max(
          0,
          plain.findLastIndex(({ number = Infinity }) => number <= line),
        ),
  );
  const lines = plain.map((line, key) => ({ ...line, key, remarks: remarks.filter((_, i) => indexes[i] === key) }));
  const runs = foldLines(lines, (line) => line.remarks.length > 0 || line.segments.some(isChange));

  const renderSegment = ({ kind, text: words, from }: Segment, isWholeLine: boolean) => {
    if (kind === 'same') return words.replace(/\r?\n$/, '');

    const look = `rounded-sm ${remarks.find((one) => one.from === from)?.mark ?? mark}`;
    const visible = withVisibleSpace(isWholeLine ? words.replace(/(?<=\S)\r?\n$/, '') : words);
    if (kind === 'added') return <ins className={`font-semibold no-underline ${look}`}>{visible}</ins>;
    if (!hidesRemoved) return <del className="mr-0.5 text-ink-2">{visible}</del>;
    return isWholeLine ? <i className="font-sans text-ink-2">absent</i> : <span className={`pl-0.5 ${look}`} />;
  };

  const renderLine = ({ key, number, segments, remarks: own }: RemarkedLine) => {
    const isWrong = own.some((one) => one.isWrong);
    return (
      <div
        key={key}
        ref={isWrong ? revealFirstWrongLine : undefined}
        data-wrong={isWrong}
        className={`flex gap-x-2 rounded-sm ${isWrong ? 'bg-panel ring-1 ring-bad ring-inset' : ''}`}
      >
        <span className="w-[3ch] shrink-0 text-right font-mono text-ink-2">{number ?? '+'}</span>{' '}
        <p className="flex min-w-0 flex-1 flex-wrap gap-x-2 pr-1 wrap-anywhere">
          <span className="font-mono whitespace-pre-wrap">
            {segments.map((one) => (
              <Fragment key={one.kind + one.from + one.text}>{renderSegment(one, segments.length === 1)}</Fragment>
            ))}
          </span>{' '}
          {[...new Map(own.map((one) => [one.text, one.colour]))].map(([remark, colour]) => (
            <span key={remark} className={`ml-auto font-medium ${colour}`}>
              {remark}
            </span>
          ))}
        </p>
      </div>
    );
  };

  return (
    <div className="text-xs @3xl:text-sm">
      {runs.map(({ start, isFolded, lines: run }) =>
        isFolded && !opened.includes(start) ? (
          <button
            key={start}
            type="button"
            onClick={() => setOpened([...opened, start])}
            className="block w-full cursor-pointer pl-[4.5ch] text-left text-ink-2 hover:underline"
          >
            ⋯ {countOf(run.length, 'unchanged line')}
          </button>
        ) : (
          run.map(renderLine)
        ),
      )}
    </div>
  );
}
