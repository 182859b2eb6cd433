// Plots the share of nodes that know of a failure over time, beside real runs of smaller clusters.
import { scaleLinear } from 'd3';
import { useEffect, useState } from 'react';
import { usFromMs } from '#base/ids.ts';
import { thrownMessage } from '#base/lab-error.ts';
import { countOf } from '#base/text/count-of.ts';
import { referenceSpreads } from '#simulator/analysis/epidemic/epidemic-client.ts';
import type { ReferenceSpread } from '#simulator/analysis/epidemic/reference-spread.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { SpreadCurve } from '#simulator/trace/facts/news-spread.ts';
import { type Size, useSize } from '../../browser/use-size';
import { useLab } from '../../context/lab-context';
import { useTheme } from '../common/use-theme';
import { growthText, secondsText } from './epidemic-picture';

interface Series extends ReferenceSpread {
  readonly line: { readonly stroke: string; readonly strokeWidth: number; readonly strokeDasharray?: string };
}

const OWN_LINE = { stroke: 'var(--accent)', strokeWidth: 3 };
const REFERENCE_LINE = { stroke: 'var(--ink-2)', strokeWidth: 1.5 };
/** In px at the default text size. */
const MARGIN = { left: 44, right: 18, top: 10, bottom: 38 };
/** The time axis covers at least this many gossip intervals, so that it rarely changes while a curve grows. */
const MIN_INTERVALS = 2;
/** Each curve is named where it reaches this share, one below the other. */
const LABEL_SHARES = [0.88, 0.62, 0.3];
const MAX_DRAWN_POINTS = 200;

export function SpreadChart({ curve, nodeCount }: { readonly curve: SpreadCurve; readonly nodeCount: number }) {
  const lab = useLab();
  const [area, size] = useSize<HTMLDivElement>();
  const { spreads, error } = useReferenceSpreads(lab);
  const own = { nodes: nodeCount, points: curve.points, completeUs: curve.completeUs };
  const series: readonly Series[] = [
    ...spreads.map((spread, i) => ({
      ...spread,
      line: { ...REFERENCE_LINE, ...(i === 0 && { strokeDasharray: '4 3' }) },
    })),
    { ...own, line: OWN_LINE },
  ];
  const method = `Grey: the median of five runs with the same gossip settings${lab.config.replicasPerDc ? ', in one region' : ''}.`;

  return (
    <div data-part="plot" className="flex min-h-64 flex-col gap-1 max-sm:min-h-96">
      <h3 className="font-semibold">Share of nodes that know</h3>
      <div ref={area} className="relative max-h-[28rem] min-h-32 grow">
        {size && <Plot size={size} series={series} minUs={MIN_INTERVALS * usFromMs(lab.config.gossipIntervalMs)} />}
      </div>
      <ul aria-label="Time until all know" className="text-sm tabular-nums">
        {series.map(({ nodes, completeUs, line }) => (
          <li
            key={`${nodes} ${line.stroke}`}
            className={`flex items-center gap-2 ${line === OWN_LINE ? 'font-semibold text-accent' : ''}`}
          >
            <svg aria-hidden width="22" height="4">
              <path d="M0 2H22" {...line} />
            </svg>
            {countOf(nodes, 'node')}
            {line === OWN_LINE && ' (this cluster)'}
            {completeUs !== undefined && `: all know after ${secondsText(completeUs)}`}
          </li>
        ))}
      </ul>
      {/* A trend needs three sizes. Stating it at 100 nodes would also give away the lesson’s prediction. */}
      <p className="min-h-10 font-semibold">{spreads.length > 1 && growthText(spreads[0], own)}</p>
      <p className="text-xs text-ink-2">
        {error ?? (spreads.length === 0 ? 'Running smaller clusters for comparison…' : method)}
      </p>
    </div>
  );
}

const measured = new WeakMap<ObservableLab, Promise<readonly ReferenceSpread[]>>();

function useReferenceSpreads(lab: ObservableLab) {
  const [result, setResult] = useState<{ spreads: readonly ReferenceSpread[]; error?: string }>({ spreads: [] });
  useEffect(() => {
    const pending = measured.get(lab) ?? referenceSpreads(lab.config);
    measured.set(lab, pending);
    pending.then(
      (spreads) => setResult({ spreads }),
      (thrown: unknown) =>
        setResult({ spreads: [], error: `The smaller clusters could not run. ${thrownMessage(thrown)}` }),
    );
  }, [lab]);
  return result;
}

function Plot({
  size,
  series,
  minUs,
}: {
  readonly size: Size;
  readonly series: readonly Series[];
  readonly minUs: number;
}) {
  const { scale } = useTheme();
  const endUs = Math.max(minUs, ...series.map(({ points }) => points.at(-1)?.us ?? 0));
  const right = size.width - MARGIN.right * scale;
  const x = scaleLinear([0, endUs], [MARGIN.left * scale, right]).nice(4);
  const y = scaleLinear([0, 1], [size.height - MARGIN.bottom * scale, MARGIN.top * scale]);

  const pathOf = ({ points }: Series) => {
    const stride = Math.ceil(points.length / MAX_DRAWN_POINTS);
    const drawn = points.filter((_, i) => i % stride === 0 || i === points.length - 1);
    return `M${x(0)} ${y(0)}${drawn.map(({ us, share }) => `H${x(us).toFixed(1)}V${y(share).toFixed(1)}`).join('')}`;
  };

  return (
    <svg aria-hidden {...size} className="absolute" fontSize={12 * scale} fill="var(--ink-2)" textAnchor="middle">
      {[0, 0.5, 1].map((share) => (
        <g key={share}>
          <path d={`M${x(0)} ${y(share)}H${right}`} stroke="var(--line)" />
          <text x={x(0) - 6} y={y(share)} textAnchor="end" dominantBaseline="central">
            {100 * share} %
          </text>
        </g>
      ))}
      {x.ticks(4).map((us) => (
        <text key={us} x={x(us)} y={y(0) + 16 * scale}>
          {us / 1e6} s
        </text>
      ))}
      <text x={(x(0) + right) / 2} y={y(0) + 32 * scale}>
        time since the first node knew
      </text>
      {series.map((each) => (
        <g key={`${each.nodes} ${each.line.stroke}`} fill={each.line.stroke}>
          <path d={pathOf(each)} fill="none" strokeLinejoin="round" {...each.line} />
          {each.completeUs !== undefined && <circle cx={x(each.completeUs)} cy={y(1)} r="3.5" />}
        </g>
      ))}
      <g fontWeight="600" stroke="var(--bg)" strokeWidth="5" strokeLinejoin="round" paintOrder="stroke">
        {series.map(({ nodes, points, line }, i) => {
          const share = LABEL_SHARES[i] ?? 0;
          const point = points.find((each) => each.share >= share);
          return (
            point && (
              <text key={`${nodes} ${line.stroke}`} x={x(point.us)} y={y(share)} fill={line.stroke}>
                {countOf(nodes, 'node')}
              </text>
            )
          );
        })}
      </g>
    </svg>
  );
}
