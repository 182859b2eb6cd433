// Plots every design of the latest task with briefs by its unsuccessful requests and stale reads, and ticks it against each brief.

import { scaleLinear } from 'd3';
import { useEffect, useMemo, useState } from 'react';
import { groupBy } from '#base/collections.ts';
import { textDigest } from '#base/sha256.ts';
import { useSize } from '#laboratory/browser/use-size.ts';
import { PinnedEnd } from '#laboratory/components/pinned-end.tsx';
import { ScrollRegion } from '#laboratory/components/scroll-region.tsx';
import { TableHead } from '#laboratory/components/table-head.tsx';
import { usePoolRuns } from '#laboratory/context/use-design-runs.ts';
import { isFinished } from '#simulator/analysis/design-pool/design-pool.ts';
import type { BriefResults, NarratedTask } from '../../lessons/narrate-task';
import { playDesignPool } from '../../lessons/play-design-pool';
import { controlValue, everyDesign } from '../../lessons/task-schema';
import { LimitMark } from '../designs/limit-mark';
import type { ActiveLesson } from '../session/active-lesson';
import { useStageState } from './stage-state';

interface Point {
  readonly id: number;
  /** The chosen options' labels, by control. */
  readonly labels: readonly string[];
  readonly failed: number;
  readonly lost: number | null;
  readonly stale: number;
  readonly met: BriefResults['met'];
  /** Whether the learner ran this design last. */
  readonly isOwn: boolean;
}

export function DesignSpace({ lesson }: { readonly lesson: ActiveLesson }) {
  const step = lesson.story.steps.findLastIndex(({ task }, i) => i <= lesson.step && task?.briefs !== undefined);
  const task = lesson.story.steps[step]?.task;
  const hasBriefs = task !== undefined;
  useEffect(() => (hasBriefs ? undefined : useStageState.setState({ plotted: lesson.text })), [hasBriefs, lesson.text]);
  if (task === undefined) return <p className="m-auto text-ink-2">No earlier task of this lesson has briefs.</p>;
  return <AllDesigns key={step} lesson={lesson} step={step} task={task} />;
}

interface AllDesignsProps {
  readonly lesson: ActiveLesson;
  readonly step: number;
  readonly task: NarratedTask;
}

function AllDesigns({ lesson, step, task }: AllDesignsProps) {
  const [{ controls, briefs = [] }] = useState(task);
  const designs = useMemo(() => everyDesign(controls), [controls]);
  const { text } = lesson;
  const hash = useMemo(() => textDigest(text), [text]);
  const [played, { status, error }] = usePoolRuns(playDesignPool, (stateOf) =>
    designs.map((design, id) =>
      stateOf({ id: `${hash} ${step} ${id}`, run: (worker) => worker.call('playDesign', text, step, design) }),
    ),
  );
  const isRunning = status === 'running';
  useEffect(() => useStageState.setState({ plotted: isRunning ? undefined : text }), [isRunning, text]);

  const [pointed, setPointed] = useState<Point>();
  const moves = lesson.attempts.get(step)?.moves ?? [];

  const points = designs.flatMap((design, id): Point | [] => {
    const result = played[id]?.result;
    if (result === undefined) return [];

    const { failed, unanswered, lostWrites, staleReads } = result.figures;
    return {
      id,
      labels: controls.map(({ name, options }) => options.find(({ value }) => value === design[name])?.label ?? ''),
      failed: failed + unanswered,
      lost: lostWrites,
      stale: staleReads ?? 0,
      met: result.met,
      isOwn: moves.length > 0 && controls.every((control) => controlValue(control, moves) === design[control.name]),
    };
  });
  const counts = briefs.map(({ title }, i) => `${title}: ${points.filter(({ met }) => met[i]).length}`);
  const headings = [...briefs.map(({ title }) => title), ...controls.map(({ label }) => label)];
  const meetAll = points.filter(({ met }) => met.every(Boolean)).length;

  return (
    <div data-diagram="design-space" className="flex min-h-0 flex-1 flex-col gap-1 overflow-y-auto px-2 py-2 @xl:px-5">
      <h2 role="status" aria-busy={isRunning} className="font-semibold @xl:text-lg">
        {isRunning
          ? `Running design ${played.filter(isFinished).length + 1} of ${designs.length}…`
          : `Of ${points.length} designs, ${meetAll || 'none'} ${meetAll > 1 ? 'meet' : 'meets'} every brief (${counts.join(', ')})`}
      </h2>
      {error !== undefined && <p className="text-warn">Some designs cannot run. {error}</p>}
      <Legend titles={briefs.map(({ title }) => title)} />
      <div className="flex grow gap-x-4 gap-y-2 @max-3xl:flex-col @3xl:min-h-0">
        <Plot points={points} pointed={pointed} onPoint={setPointed} />
        <ScrollRegion
          label="Each design"
          className="relative shrink-0 overflow-auto rounded-lg border border-line bg-panel -outline-offset-2"
        >
          <table className="w-full text-xs @lg:whitespace-nowrap">
            <TableHead
              isSticky
              names={[...headings, 'Unsuccessful', 'Lost', 'Stale']}
              className="text-left *:px-0.5 @lg:*:px-1.5 *:py-1 *:font-semibold"
            />
            <tbody>
              {points
                .toSorted((a, b) => a.failed - b.failed || a.stale - b.stale)
                .map((point) => (
                  <tr
                    key={point.id}
                    onPointerEnter={() => setPointed(point)}
                    className={`border-t border-line *:px-0.5 *:py-0.5 @lg:*:px-1.5 ${isSamePlace(point, pointed) ? 'bg-accent-soft' : ''} ${point.isOwn ? 'font-semibold' : ''}`}
                  >
                    {briefs.map(({ title }, i) => (
                      <td key={title} className="text-center">
                        <LimitMark isMet={point.met[i] === true} />
                      </td>
                    ))}
                    {controls.map(({ name }, i) => (
                      <td key={name}>{point.labels[i]?.replace(/ \(.*/, '')}</td>
                    ))}
                    <td className="text-right tabular-nums">{point.failed}</td>
                    <td className="text-right tabular-nums">{point.lost}</td>
                    <td className="text-right tabular-nums">{point.stale}</td>
                  </tr>
                ))}
            </tbody>
          </table>
        </ScrollRegion>
      </div>
      <PinnedEnd />
    </div>
  );
}

const isSamePlace = (one: Point, other: Point | undefined): boolean =>
  one.failed === other?.failed && one.stale === other.stale;

const MARGIN = { left: 46, right: 14, top: 0, bottom: 38 };
/** Keeps the marks at zero off the axes. */
const INSET = 16;
/** The mark of a design that meets the first, second or third brief. Its shape differs too, for readers who see no colour. */
const BRIEF_MARKS = [
  { path: 'M-6 -6h12v12h-12z', colour: 'var(--accent)' },
  { path: 'M0 -8l8 8l-8 8l-8 -8z', colour: 'var(--ok)' },
  { path: 'M0 -8l8 14h-16z', colour: 'var(--warn)' },
];
const PLAIN_MARK = { path: 'M-4 0a4 4 0 1 0 8 0a4 4 0 1 0 -8 0', colour: 'var(--ink-2)' };
const CORNER_MARK = { fill: 'none', stroke: 'var(--bad)', strokeWidth: 2, strokeDasharray: '4 3' };

const Legend = ({ titles }: { readonly titles: readonly string[] }) => (
  <ul aria-hidden className="flex flex-wrap gap-x-4 text-xs text-ink-2 *:flex *:items-center *:gap-1">
    {titles.map((title, i) => (
      <li key={title}>
        <svg aria-hidden viewBox="-9 -9 18 18" className="size-4">
          <path d={BRIEF_MARKS[i]?.path} fill={BRIEF_MARKS[i]?.colour} />
        </svg>
        meets “{title}”
      </li>
    ))}
    <li>
      <svg aria-hidden viewBox="-9 -9 18 18" className="size-4">
        <circle r={7} {...CORNER_MARK} />
      </svg>
      the corner: all succeed, and no read is stale
    </li>
  </ul>
);

interface PlotProps {
  readonly points: readonly Point[];
  readonly pointed: Point | undefined;
  readonly onPoint: (point: Point) => void;
}

function Plot({ points, pointed, onPoint }: PlotProps) {
  const [frame, size] = useSize<HTMLDivElement>();
  const { width = 0, height = 0 } = size ?? {};
  const bottom = height - MARGIN.bottom;
  const scale = (values: readonly number[]) =>
    scaleLinear()
      .domain([0, Math.max(10, ...values)])
      .nice(5);
  const x = scale(points.map(({ failed }) => failed)).range([MARGIN.left + INSET, width - MARGIN.right]);
  const y = scale(points.map(({ stale }) => stale)).range([bottom - INSET, MARGIN.top + INSET]);

  // Designs with equal figures share a mark, which is that of the one that meets a brief.
  const places = [...groupBy(points, ({ failed, stale }) => `${failed} ${stale}`).values()];
  const isCornerEmpty = points.every(({ failed, stale }) => failed + stale > 0);
  const label = `${points.length} designs by unsuccessful requests and stale reads. ${isCornerEmpty ? 'None has' : 'Some have'} zero of both.`;

  return (
    <div ref={frame} className="relative min-h-56 min-w-0 flex-1 low:min-h-44">
      {width > 0 && (
        <svg
          role="img"
          aria-label={label}
          width={width}
          height={height}
          className="absolute text-xs"
          fill="var(--ink-2)"
        >
          <path d={`M${MARGIN.left} ${MARGIN.top}V${bottom}H${width}`} fill="none" stroke="var(--ink-2)" />
          {x.ticks(5).map((tick) => (
            <text key={tick} x={x(tick)} y={bottom + 15} textAnchor="middle">
              {tick}
            </text>
          ))}
          {y.ticks(5).map((tick) => (
            <text key={tick} x={MARGIN.left - 6} y={y(tick) + 4} textAnchor="end">
              {tick}
            </text>
          ))}
          <g fill="var(--ink)" fontWeight={600} textAnchor="middle">
            <text x={(MARGIN.left + width) / 2} y={height - 4}>
              Unsuccessful requests
            </text>
            <text transform={`translate(12 ${bottom / 2}) rotate(-90)`}>Stale reads</text>
          </g>
          <circle cx={x(0)} cy={y(0)} r={11} {...CORNER_MARK} />
          {places.map((same) => {
            const point = same.find(({ met }) => met.includes(true)) ?? (same[0] as Point);
            const { path, colour } = BRIEF_MARKS[point.met.indexOf(true)] ?? PLAIN_MARK;
            return (
              <g
                key={point.id}
                transform={`translate(${x(point.failed)} ${y(point.stale)})`}
                onPointerEnter={() => onPoint(point)}
              >
                <title>{same.map(({ labels }) => labels.join(', ')).join('\n')}</title>
                <circle r={12} fill="transparent" stroke={isSamePlace(point, pointed) ? 'var(--ink)' : 'none'} />
                <path d={path} fill={colour} stroke="var(--stage)" />
                {same.some(({ isOwn }) => isOwn) && (
                  <text x={11} y={-7} fill="var(--ink)" fontWeight={600}>
                    yours
                  </text>
                )}
              </g>
            );
          })}
        </svg>
      )}
    </div>
  );
}
