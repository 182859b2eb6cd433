// The plot's figures as a table, for screen readers.
import { max } from 'd3';
import { latencyText } from '../../../trace/story/statements/traffic-text';
import { labTimeText } from '../../../trace/text/units';
import type { Band, PlotData } from './plot-scene';

const COLUMNS = [
  'Period',
  'From',
  'Requests',
  'Failed',
  'Unknown',
  'Unanswered',
  'Stale reads',
  'With siblings',
  'Lost writes',
  'Median latency of successful requests',
  '99th percentile',
  'Most hints waiting',
  'Most keys whose replicas differ',
];
const NOT_MEASURED = 'not measured';

export function PeriodTable({ data }: { readonly data: PlotData }) {
  return (
    <div className="sr-only">
      <table>
        <caption>Traffic by period</caption>
        <thead>
          <tr>
            {COLUMNS.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {data.bands.map((band) => (
            <tr key={band.period.from}>
              <th scope="row">{band.label}</th>
              {cellsOf(band, data).map((cell, i) => (
                <td key={COLUMNS[i + 1]}>{cell ?? NOT_MEASURED}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function cellsOf({ period, from, to }: Band, { backlog }: PlotData): readonly (string | number | undefined)[] {
  const { requests, failed, unknown, unanswered, stale, reads, siblings, lost, writes, unchecked } = period.counts;
  const share = (part: number, whole: number) => (whole === 0 && unchecked > 0 ? undefined : `${part} of ${whole}`);
  const levels = backlog.filter(({ at }, i) => at <= to && (backlog[i + 1]?.at ?? to) >= from);

  return [
    labTimeText(period.from),
    requests + unanswered,
    failed - unknown,
    unknown,
    unanswered,
    share(stale, reads),
    siblings,
    share(lost, writes),
    latencyText(period, 0.5),
    latencyText(period, 0.99),
    max(levels, ({ hints }) => hints),
    max(levels, ({ differing }) => differing),
  ];
}
