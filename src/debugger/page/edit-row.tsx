// One row of the edit table: a place's value in the base, each side's edit, the result, and what became of the edits.
import { Fragment, useState } from 'react';
import { truncateEnd } from '#base/text/truncate.ts';
import { Button } from '#laboratory/components/button.tsx';
import { versionVariables } from '#laboratory/format/version-colours.ts';
import { TONE_MARKS } from '../conflicts/checker/conflict-list';
import type { Piece } from './cell-content';
import type { Cell, EditRow } from './edit-rows';
import { TextDiff } from './text-diff';
import type { VersionColumns } from './version-columns';

export const TONE_COLOURS = { good: 'text-ok', warning: 'text-warn', neutral: 'text-ink', bad: 'text-bad' } as const;

const ROW_LOOKS = { bad: 'bg-bad-soft', warning: 'bg-warn-soft', neutral: 'bg-raised', good: '' } as const;
const WORST_LOOKS = { bad: 'outline-bad', warning: 'outline-warn', neutral: 'outline-line-strong', good: '' } as const;
const PIECE_LOOKS = {
  label: 'font-normal text-ink-2',
  removed: 'mr-1.5 font-normal',
  added: 'font-bold underline underline-offset-2',
  lost: 'text-bad',
} as const;
const PIECE_ELEMENTS = { label: 'span', removed: 'del', added: 'ins', lost: 'span' } as const;
const MAX_TITLE_LENGTH = 40;
const CELL = 'px-0.5 py-1 text-left align-top last:pr-1.5';

function CellContent({
  cell: { lines, side, loss },
  columns,
}: {
  readonly cell: Cell;
  readonly columns: VersionColumns;
}) {
  const coloursOf = (one: number | undefined) =>
    one === undefined ? undefined : versionVariables(columns.sides[one]?.colour);
  const renderPiece = ({ text, kind, side: source }: Piece) => {
    const Element = kind === undefined ? 'span' : PIECE_ELEMENTS[kind];
    const colour = source === undefined ? '' : 'font-semibold text-(--version)';
    return (
      <Element style={coloursOf(source)} className={`${kind === undefined ? '' : PIECE_LOOKS[kind]} ${colour}`}>
        {text}
      </Element>
    );
  };

  const fill = side === undefined ? '' : 'bg-(--version-soft) font-semibold text-(--version)';
  const outline =
    loss && `outline-2 -outline-offset-1 outline-dashed ${loss === 'bad' ? 'outline-bad' : 'outline-warn'}`;
  return (
    <div
      translate="no"
      data-loss={loss}
      style={coloursOf(side)}
      className={`rounded-md px-0.5 py-0.5 @md:px-1.5 ${fill} ${outline ?? ''}`}
    >
      {lines.map((line, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a line has no state and no identity
        <p key={index} className="whitespace-pre-wrap">
          {line.map((piece, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a piece has no state and no identity
            <Fragment key={i}>{renderPiece(piece)}</Fragment>
          ))}{' '}
        </p>
      ))}
      {loss && <span className="sr-only">{TONE_MARKS[loss]} this change is not in the result </span>}
    </div>
  );
}

interface CellsProps {
  readonly cells: Pick<EditRow, 'base' | 'sides' | 'result' | 'expected'>;
  readonly remarks?: EditRow['remarks'];
  readonly columns: VersionColumns;
}

export function VersionCells({ cells: { base, sides, result, expected }, remarks = [], columns }: CellsProps) {
  return (
    <>
      <td className={CELL}>
        <CellContent cell={base} columns={columns} />
      </td>
      {sides.map((cell, i) => (
        <td key={columns.sides[i]?.name} className={CELL}>
          <CellContent cell={cell} columns={columns} />
        </td>
      ))}
      <td data-version="result" className={CELL}>
        <CellContent cell={result} columns={columns} />
        {remarks.map(({ tone, text }) => (
          <p
            key={text}
            className={`px-0.5 text-xs @md:px-1.5 ${tone === 'good' ? '' : 'font-semibold'} ${TONE_COLOURS[tone]}`}
          >
            {text}{' '}
          </p>
        ))}
      </td>
      {expected && (
        <td className={CELL}>
          <CellContent cell={expected} columns={columns} />
        </td>
      )}
    </>
  );
}

function WordDiffs({
  texts,
  columns,
}: {
  readonly texts: NonNullable<EditRow['texts']>;
  readonly columns: VersionColumns;
}) {
  const sides = texts.sides.map(String);
  const versions = [
    ...columns.sides.map((column, i) => ({ ...column, text: texts.sides[i], sides: undefined })),
    { name: 'Result', colour: undefined, text: texts.result, sides },
  ];
  return versions.map(
    ({ name, colour, text, sides: inputs }) =>
      typeof text === 'string' && (
        <section
          key={name}
          aria-label={`${name} against the base`}
          style={versionVariables(colour)}
          className="pb-1 text-xs"
        >
          <p className="font-semibold text-(--version)">{name}</p>
          <TextDiff base={texts.base} text={text} sides={inputs} />
        </section>
      ),
  );
}

interface EditTableRowProps {
  readonly row: EditRow;
  readonly columns: VersionColumns;
  readonly columnCount: number;
  readonly isWorst: boolean;
}

export function EditTableRow({ row, columns, columnCount, isWorst }: EditTableRowProps) {
  const { name, title, tone, remarks, texts } = row;
  const [isOpen, setOpen] = useState(false);
  const outline = isWorst && tone ? `rounded-md outline-2 -outline-offset-2 ${WORST_LOOKS[tone]}` : '';

  return (
    <>
      <tr data-tone={tone ?? 'unjudged'} className={`border-t border-line ${ROW_LOOKS[tone ?? 'good']} ${outline}`}>
        <th scope="row" className="py-1.5 pr-0.5 pl-2 text-left align-top font-semibold">
          <span translate="no">{name}</span>{' '}
          {title && (
            <span translate="no" className="block text-xs font-normal text-ink-2">
              “{truncateEnd(title, MAX_TITLE_LENGTH)}”{' '}
            </span>
          )}
          {texts && (
            <Button
              look="link"
              aria-expanded={isOpen}
              className="flex min-h-6 text-left text-xs font-normal"
              onClick={() => setOpen(!isOpen)}
            >
              {isOpen ? 'Hide' : 'Show'} the word diff
            </Button>
          )}
        </th>
        <VersionCells cells={row} remarks={remarks} columns={columns} />
      </tr>
      {texts && isOpen && (
        <tr>
          <td colSpan={columnCount} className="px-2 py-1">
            <WordDiffs texts={texts} columns={columns} />
          </td>
        </tr>
      )}
    </>
  );
}
