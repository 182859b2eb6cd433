// Draws the givens of a problem.

import { assertUnreachable } from '#base/assert.ts';
import { Announced } from '#laboratory/announcer/announced.tsx';
import { announce } from '#laboratory/announcer/announcer.ts';
import { TableHead } from '#laboratory/components/table-head.tsx';
import { boxText, figureText } from '../../problems/figure-text';
import type { Figure, TreeFigure } from '../../problems/problem';
import { ProblemRing } from './problem-ring';

interface ProblemFigureProps {
  readonly figure: Figure;
  /** Whether the figure may give the answer away. */
  readonly isSolved: boolean;
  /** The boxes of a tree that show their hashes. */
  readonly opened: readonly string[];
  readonly onTap?: ((name: string) => void) | undefined;
}

const DATA_COLUMNS = ['Node', 'Coordinator', 'Version', 'Value', 'Clock', 'Entries'];

/** Shows all givens and no answer, for a reader who cannot open a tree's boxes. */
export const StaticFigure = ({ figure }: { readonly figure: Figure }) => (
  <ProblemFigure
    figure={figure.kind === 'tree' ? { ...figure, showsAllHashes: true } : figure}
    isSolved={false}
    opened={[]}
  />
);

export function ProblemFigure({ figure, ...props }: ProblemFigureProps) {
  switch (figure.kind) {
    case 'ring':
      return <ProblemRing givens={figure} isSolved={props.isSolved} onTap={props.onTap} />;
    case 'tree':
      return <Tree figure={figure} {...props} />;

    case 'replicas': {
      const names = [...'ABCDEFGHIJKL'.slice(0, figure.count)];
      const quorums = `. Write: ${names.slice(0, figure.w).join(', ')}. Read: ${names.slice(-figure.r).join(', ')}`;
      return (
        <p
          role="img"
          aria-label={figureText(figure) + (props.isSolved ? quorums : '')}
          className="flex flex-wrap justify-center gap-3"
        >
          {names.map((name, i) => (
            <span key={name} className="flex flex-col items-center font-medium">
              <span
                translate="no"
                className="mb-1 grid size-12 place-items-center rounded-full border-2 border-ink-2 bg-panel text-lg font-semibold"
              >
                {name}
              </span>
              {props.isSolved && <span className={i < figure.w ? 'text-accent' : 'invisible'}>write</span>}
              {props.isSolved && <span className={i >= figure.count - figure.r ? 'text-ok' : 'invisible'}>read</span>}
            </span>
          ))}
        </p>
      );
    }

    case 'tables':
      return (
        <div className="flex flex-wrap items-start justify-center gap-x-3 gap-y-4 md:gap-x-10 md:text-lg xl:text-xl low:gap-x-3! low:gap-y-1 low:text-sm! low:[&_:is(td,th)]:px-2! low:[&_:is(td,th)]:py-0.5!">
          {figure.tables.map(({ title, columns, rows }) => (
            <table key={title} className="text-left tabular-nums">
              <caption className="pb-1.5 text-left font-semibold">{title}</caption>
              <TableHead
                names={columns}
                className="text-xs text-ink-2 *:border *:border-line *:bg-panel *:p-1.5 *:font-medium md:text-sm md:*:px-4"
              />
              <tbody>
                {rows.map((row) => (
                  <tr key={row[0]}>
                    {columns.map((column, i) => (
                      <td
                        key={column}
                        translate={DATA_COLUMNS.includes(column) ? 'no' : undefined}
                        className="border border-line bg-panel px-1.5 py-1.5 md:px-4"
                      >
                        {row[i]}
                      </td>
                    ))}
                  </tr>
                ))}
              </tbody>
            </table>
          ))}
        </div>
      );
    default:
      return assertUnreachable(figure);
  }
}

/** Returns the centre of the box with this heap number, as percentages. */
function centreOf(box: number, levels: number) {
  const level = Math.floor(Math.log2(box));
  return { x: `${(100 * (box - 2 ** level + 0.5)) / 2 ** level}%`, y: `${(100 * (level + 0.5)) / levels}%` };
}

function Tree({ figure, isSolved, opened, onTap }: ProblemFigureProps & { readonly figure: TreeFigure }) {
  const { boxes, showsAllHashes } = figure;
  const levels = Math.log2(boxes.length + 1);

  return (
    <div className="w-full max-w-3xl">
      <p className="sr-only">{`The Merkle trees of A and B have ${boxes.length} boxes on ${levels} levels.`}</p>
      <div className="relative h-80 md:h-96 low:h-[max(12.5rem,100cqh-1.5rem)]!">
        <svg aria-hidden className="size-full stroke-line-strong">
          {boxes.slice(1).map(({ name }, i) => {
            const from = centreOf((i + 2) >> 1, levels);
            const to = centreOf(i + 2, levels);
            return <line key={name} x1={from.x} y1={from.y} x2={to.x} y2={to.y} strokeWidth={2} />;
          })}
        </svg>
        {boxes.map(({ name, hashes }, i) => {
          const { x, y } = centreOf(i + 1, levels);
          const isOpen = opened.includes(name);
          const showsHashes = isOpen || isSolved || showsAllHashes;
          return (
            <button
              key={name}
              type="button"
              disabled={onTap === undefined}
              aria-pressed={isOpen}
              aria-label={boxText(figure, i, showsHashes)}
              onClick={() => {
                onTap?.(name);
                if (!showsHashes) announce(boxText(figure, i, true), 'verdict');
              }}
              style={{ left: x, top: y }}
              className={`absolute flex h-16 w-[11.5%] -translate-1/2 flex-col items-center justify-center rounded-lg border-2 leading-tight whitespace-nowrap low:h-12 low:text-xs low:leading-[1.1] ${isOpen ? 'border-accent bg-panel' : 'border-line-strong bg-raised'}`}
            >
              <span className="font-semibold">{name}</span>
              {showsHashes &&
                (['A', 'B'] as const).map((node, side) => (
                  <span
                    translate="no"
                    key={node}
                    className={`font-mono text-xs lg:text-sm low:text-xs! low:leading-[1.1]! ${isSolved && hashes[0] !== hashes[1] ? 'font-bold text-warn' : ''}`}
                  >
                    <span className="text-ink-2 max-md:hidden">{node} </span>
                    {hashes[side]}
                  </span>
                ))}
            </button>
          );
        })}
      </div>
      {onTap !== undefined && !showsAllHashes && (
        <Announced kind="text" className="text-center text-ink-2 low:text-xs">
          Open a box to compare its hashes. The open boxes are your answer.
        </Announced>
      )}
    </div>
  );
}
