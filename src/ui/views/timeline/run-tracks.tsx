// Draws the open simulation runs and their branch points above the timeline, on the timeline's time scale.
import { X } from 'lucide-react';
import { type RefObject, useLayoutEffect, useRef } from 'react';
import { IconButton } from '../../components/icon-button';
import { closeRun, labOf, MAIN_RUN, showRun, useRuns } from '../../state/runs';
import { type Plot, type TimeWindow, xAtTime } from './timeline-scale';

const ROW = matchMedia('(pointer: coarse)').matches ? 44 : 20;
const TURN = 14;
const GAP = 8;

interface Track {
  readonly id: string;
  readonly name: string;
  readonly row: number;
  /** For a run branched from another: the parent run's row and the lab time of the branch. */
  readonly fork: { readonly row: number; readonly at: number } | undefined;
}

export type DrawRunTracks = (window: TimeWindow, plot: Plot) => void;

interface RunTracksProps {
  /** This component stores its draw function in this ref, and the timeline calls it on every redraw. */
  readonly drawer: RefObject<DrawRunTracks | undefined>;
}

export function RunTracks({ drawer }: RunTracksProps) {
  const runs = useRuns((state) => state.runs);
  const shown = useRuns((state) => state.shown);
  const hasMainRun = useRuns((state) => state.mainLab !== undefined);
  const list = useRef<HTMLUListElement>(null);
  const lines = useRef<SVGGElement>(null);

  const ids = [...(hasMainRun ? [MAIN_RUN] : []), ...runs.map(({ id }) => id)];
  const tracks = ids.map((id, row): Track => {
    const run = runs.find((one) => one.id === id);
    const from = run?.fork === undefined ? -1 : ids.indexOf(run.fork.run);
    const fork = run?.fork === undefined || from === -1 ? undefined : { row: from, at: run.fork.at };
    return { id, name: run?.name ?? 'my cluster', row, fork };
  });

  const draw: DrawRunTracks = (window, plot) => {
    const { left, right } = plot;
    const place = (time: number): number => xAtTime(time, window, plot);
    // Measure all labels before moving any, to avoid layout thrashing.
    const labels = Array.from((list.current?.children ?? []) as Iterable<HTMLElement>, (label) => ({
      label,
      width: label.offsetWidth,
    }));
    for (const { id, row, fork } of tracks) {
      const end = Math.min(right, place(labOf(id)?.now() ?? 0));
      const line = lines.current?.children[row];
      line?.setAttribute('d', trackPath(row, fork, { left, end, place }));
      const measured = labels[row];
      if (measured === undefined) continue;
      const x = Math.max(left, Math.min(end + GAP, right - measured.width));
      measured.label.style.transform = `translateX(${x.toFixed(1)}px)`;
    }
  };
  // A layout effect, so that the callback is set before the timeline's draw effect runs.
  useLayoutEffect(() => {
    drawer.current = draw;
    return () => {
      drawer.current = undefined;
    };
  });

  return (
    <div className="relative shrink-0" style={{ height: ids.length * ROW }}>
      <svg aria-hidden="true" className="absolute inset-0 size-full overflow-hidden" fill="none">
        <g ref={lines} strokeLinecap="round">
          {tracks.map(({ id }) => (
            <path
              key={id}
              strokeWidth={id === shown ? 3 : 2}
              stroke={id === shown ? 'var(--accent)' : 'var(--line-strong)'}
            />
          ))}
        </g>
      </svg>
      <ul ref={list} aria-label="Runs" className="text-xs">
        {tracks.map(({ id, name, row }) => (
          <li
            key={id}
            className="absolute left-0 flex max-w-[45%] items-center bg-bg"
            style={{ top: row * ROW, height: ROW }}
          >
            <button
              type="button"
              aria-pressed={id === shown}
              title={`Show ${name}`}
              onClick={() => showRun(id)}
              className="min-w-0 truncate rounded-sm px-1 text-ink-2 hover:text-ink aria-pressed:font-medium aria-pressed:text-ink"
            >
              {name}
            </button>
            {id !== MAIN_RUN && <IconButton icon={X} tiny label={`Close ${name}`} onClick={() => closeRun(id)} />}
          </li>
        ))}
      </ul>
    </div>
  );
}

interface TrackScale {
  readonly left: number;
  readonly end: number;
  place(time: number): number;
}

/** Returns the SVG path of a run's line. It starts at the branch point, or at the left edge if that is off screen. */
function trackPath(row: number, fork: Track['fork'], { left, end, place }: TrackScale): string {
  const y = row * ROW + ROW / 2;
  const start = fork === undefined ? place(0) : place(fork.at);
  if (end <= left || end < start) return '';
  if (fork === undefined || start < left) return `M${Math.max(left, start)} ${y}H${end}`;
  const from = fork.row * ROW + ROW / 2;
  const turned = start + TURN;
  return `M${start} ${from}C${start + TURN / 2} ${from} ${start + TURN / 2} ${y} ${turned} ${y}H${Math.max(turned, end)}`;
}
