// The version graph of a problem about clocks: the writes answered so far, and the one that is being asked.
import { useId } from 'react';
import { joinWithAnd } from '../../../../base/text/format-list';
import { counterIn, sorted, type Values } from '../../../../course/problems/answers';
import type { PosedWrite } from '../../../../course/problems/problem';
import { ClockCounters, countersText } from '../../../views/common/clock-counters';
import { layoutGraph } from '../../../views/versions/version-layout';
import { CURRENT_LOOKS } from '../../../views/versions/version-status';

interface WriteGraphProps {
  readonly writes: readonly PosedWrite[];
  /** The number of writes whose answers are shown. */
  readonly answered: number;
  /** The clock entered so far for the next write. Undefined if none is being asked. */
  readonly draft: Values | undefined;
}

/** In em. */
const BOX = { counter: 2.55, padding: 1, minWidth: 7, height: 5.4, rankGap: 2, trackGap: 1 } as const;

const LOOKS = {
  new: 'border-dashed border-accent bg-panel',
  stored: CURRENT_LOOKS.current,
  sibling: CURRENT_LOOKS.sibling,
  replaced: 'border-line bg-panel text-ink-2',
};

export function WriteGraph({ writes, answered, draft }: WriteGraphProps) {
  const arrowhead = useId();
  const nodes = sorted(writes.map(({ via }) => via));
  const shown = writes.slice(0, draft === undefined ? answered : answered + 1);

  // All writes are laid out, so that no box moves when the next appears.
  const { ranks, tracks, cells } = layoutGraph(
    writes.map(({ name, read }) => ({ id: name, parents: read })),
    new Set(),
  );
  const boxWidth = Math.max(BOX.minWidth, nodes.length * BOX.counter + BOX.padding);
  const width = ranks * (boxWidth + BOX.rankGap) - BOX.rankGap;
  const height = tracks * (BOX.height + BOX.trackGap) - BOX.trackGap;

  const cornerOf = (name: string) => {
    const { rank = 0, track = 0 } = cells.get(name) ?? {};
    return { x: rank * (boxWidth + BOX.rankGap), y: track * (BOX.height + BOX.trackGap) };
  };

  const edgePath = (parent: string, child: string): string => {
    const from = cornerOf(parent);
    const to = cornerOf(child);
    const inset = Math.sign(to.y - from.y); // keeps the edges of a fork or a merge apart
    return `M${from.x + boxWidth} ${from.y + BOX.height / 2 + inset}L${to.x} ${to.y + BOX.height / 2 - inset}`;
  };

  const stored = writes[answered - 1]?.siblings ?? [];
  const statusOf = (name: string): keyof typeof LOOKS => {
    if (name === writes[answered]?.name) return 'new';
    if (!stored.includes(name)) return 'replaced';
    return stored.length > 1 ? 'sibling' : 'stored';
  };

  return (
    <figure className="w-full overflow-x-auto [container-type:inline-size]">
      <div
        className="relative mx-auto leading-tight"
        style={{ width: `${width}em`, height: `${height}em`, fontSize: `clamp(0.75rem, ${100 / width}cqw, 2rem)` }}
      >
        <svg aria-hidden viewBox={`0 0 ${width} ${height}`} className="absolute inset-0 size-full">
          <marker id={arrowhead} viewBox="-6 -3 6 6" markerWidth="6" markerHeight="6" orient="auto">
            <path d="M0 0L-6 -3V3Z" className="fill-ink-2" />
          </marker>
          {shown.flatMap(({ name, read }) =>
            read.map((parent) => (
              <path
                key={parent + name}
                d={edgePath(parent, name)}
                strokeWidth="0.1"
                markerEnd={`url(#${arrowhead})`}
                className="stroke-ink-2"
              />
            )),
          )}
        </svg>
        <ol aria-label="Versions">
          {shown.map(({ name, via, read, clock }) => {
            const { x, y } = cornerOf(name);
            const status = statusOf(name);
            const entries = status === 'new' ? (draft ?? []) : clock;
            const counters = { nodes, clock: nodes.map((actor) => ({ actor, counter: counterIn(entries, actor) })) };
            const clockText = entries.length === 0 ? '' : ` Clock ${countersText(counters)}.`;
            const description = `${name} through ${via}, ${status}.${clockText} Its client had read ${joinWithAnd(read) || 'nothing'}.`;
            return (
              <li
                key={name}
                data-status={status}
                style={{ left: `${x}em`, top: `${y}em`, width: `${boxWidth}em`, height: `${BOX.height}em` }}
                className={`absolute flex flex-col items-center justify-evenly rounded-lg border-2 ${LOOKS[status]}`}
              >
                <p role="img" aria-label={description} className="sr-only" />
                <div aria-hidden className="contents">
                  <p>
                    <strong translate="no" className={status === 'replaced' ? 'line-through' : ''}>
                      {name}
                    </strong>{' '}
                    <span>through</span> <span translate="no">{via}</span>{' '}
                  </p>
                  {entries.length === 0 ? (
                    <span className="font-semibold text-accent">clock? </span>
                  ) : (
                    <ClockCounters {...counters} raised={status === 'new' ? undefined : via} />
                  )}
                  <p className="text-ink-2 md:text-[0.8em]">{status}</p>
                </div>
              </li>
            );
          })}
        </ol>
      </div>
      <figcaption
        aria-hidden
        className={`pt-1 text-center text-xs text-ink-2 md:pt-5 md:text-base low:hidden ${shown.length > 1 ? '' : 'invisible'}`}
      >
        Arrows come from the versions that a put’s client had read.
      </figcaption>
    </figure>
  );
}
