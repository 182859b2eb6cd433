// Plots the probability that a read sees a write against the time since that write, for several values of R and W.
import { line } from 'd3';
import { useEffect, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import type { QuorumPrediction, StalenessPrediction } from '#simulator/analysis/staleness/prediction.ts';
import { predictInWorker } from '#simulator/analysis/staleness/prediction-client.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { Announced } from '../announcer/announced';
import { withChunkRetry } from '../browser/chunk-retry';
import { GlossaryText } from '../components/glossary-text';
import { durationText } from '../format/numbers';
import { describeFreshness, percentText } from './calculator-text';

const WIDTH = 280;
const HEIGHT = 96;
const EDGE = 2;
/** Line styles: the selected quorum first, then the nearby ones. */
const STROKES = [
  { stroke: 'var(--accent)', strokeWidth: 2.5 },
  { stroke: 'var(--ink-2)', strokeWidth: 1.5 },
  { stroke: 'var(--ink-2)', strokeWidth: 1.5, strokeDasharray: '7 3' },
  { stroke: 'var(--ink-2)', strokeWidth: 1.5, strokeDasharray: '3 3' },
  { stroke: 'var(--ink-2)', strokeWidth: 1.5, strokeDasharray: '1 3' },
] as const;

interface StalenessProps {
  /** Consistency must be `ap`; the other modes have no stale reads. */
  readonly settings: Settings;
  readonly nodes: number;
}

export function StalenessPanel({ settings, nodes }: StalenessProps) {
  const [prediction, setPrediction] = useState<StalenessPrediction>();
  const [error, setError] = useState<string>();
  const { n, r, w, replication, disk, link } = settings;
  useEffect(() => {
    const needed = new AbortController();
    const { signal } = needed;
    const predict = (): Promise<StalenessPrediction> => {
      const job = predictInWorker({ settings: { n, r, w, replication, disk, link }, nodes });
      signal.addEventListener('abort', job.end);
      return job.prediction;
    };
    withChunkRetry(predict, { signal }).then(
      (found) => !signal.aborted && setPrediction(found),
      (thrown: unknown) => !signal.aborted && setError(thrownMessage(thrown)),
    );
    return () => needed.abort();
  }, [n, r, w, replication, disk, link, nodes]);
  const [selected] = prediction?.quorums ?? [];
  if (prediction === undefined || selected === undefined)
    return <p className="mt-3 min-h-44 text-ink-2">{error ?? 'Estimating read staleness…'}</p>;
  return (
    <section aria-label="Time until reads see a write" className="mt-3 min-h-44 rounded-xl border border-line p-3.5">
      <Announced key={describeFreshness(selected)} kind="routine">
        <GlossaryText text={describeFreshness(selected)} />
      </Announced>
      <div className="mt-2.5 grid items-start gap-x-6 gap-y-3 md:grid-cols-2">
        <StalenessChart prediction={prediction} />
        <StalenessTable quorums={prediction.quorums} />
      </div>
    </section>
  );
}

function StalenessChart({ prediction: { times, quorums } }: { readonly prediction: StalenessPrediction }) {
  const last = times.at(-1) ?? 1;
  const path = line<number>()
    .x((_, i) => ((times[i] ?? 0) * WIDTH) / last)
    .y((share) => EDGE + (1 - share) * (HEIGHT - 2 * EDGE));
  return (
    <figure className="text-xs text-ink-2">
      <figcaption>reads that see the write</figcaption>
      <div className="mt-1 flex gap-1.5">
        <span aria-hidden className="flex flex-col justify-between text-right">
          <span>100&nbsp;%</span>
          <span>0</span>
        </span>
        <svg
          aria-hidden
          viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
          className="min-w-0 flex-1 border-b border-l border-line-strong"
        >
          {[...quorums.entries()].reverse().map(([i, { r, w, fresh }]) => (
            <path key={`${r} ${w}`} d={path(fresh) ?? ''} fill="none" {...STROKES[i]} />
          ))}
        </svg>
      </div>
      <p aria-hidden className="mt-1 flex justify-between pl-9">
        <span>immediately</span>
        <span>{durationText(last)} after the ack</span>
      </p>
    </figure>
  );
}

function StalenessTable({ quorums }: { readonly quorums: readonly QuorumPrediction[] }) {
  return (
    <table className="w-full text-left tabular-nums">
      <thead className="text-xs text-ink-2">
        <tr>
          {['', 'at 0 ms', '99.9 % after', 'read time', 'write time'].map((title) => (
            <th key={title} scope="col" className="pr-2 font-normal">
              {title === '' ? <span className="sr-only">quorum</span> : title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {quorums.map(({ r, w, fresh, freshAfterMs, readMs, writeMs }, i) => (
          <tr key={`${r} ${w}`} className={`border-t border-line ${i === 0 ? 'font-medium' : ''}`}>
            <th scope="row" className={`py-1 pr-2 whitespace-nowrap ${i === 0 ? 'font-medium' : 'font-normal'}`}>
              <svg aria-hidden viewBox="0 0 20 4" className="mr-1.5 inline-block w-5">
                <path d="M0 2H20" {...STROKES[i]} />
              </svg>
              R{r} W{w}
            </th>
            <td className="pr-2">{percentText(fresh[0] ?? 0)}</td>
            <td className="pr-2">{durationText(freshAfterMs)}</td>
            <td className="pr-2">{durationText(readMs)}</td>
            <td>{durationText(writeMs)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
