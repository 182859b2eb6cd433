// The plot's figures as a table, for screen readers.
import { quantileText } from '#simulator/trace/story/statements/traffic-text.ts';
import { labTimeText } from '#simulator/trace/text/units.ts';
import { spokenLabel } from './band-labels';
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
/** A lesson that hides a kind of mark hides its column too. */
const COLUMN_OF_PART: Readonly<Record<string, string>> = {
  stale: 'Stale reads',
  siblings: 'With siblings',
  lost: 'Lost writes',
};
const NOT_MEASURED = 'not measured';

export function PeriodTable({ data }: { readonly data: PlotData }) {
  const isShown = (column = '') => !data.uncounted?.some((part) => COLUMN_OF_PART[part] === column);
  if (data.bands.length === 0) return null;

  return (
    <div className="sr-only">
      <table>
        <caption>Traffic by period</caption>
        <thead>
          <tr>
            {COLUMNS.filter(isShown).map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {data.bands.map((band) => (
            <tr key={band.period.from}>
              <th scope="row">{spokenLabel(band.label)}</th>
              {cellsOf(band).map(
                (cell, i) => isShown(COLUMNS[i + 1]) && <td key={COLUMNS[i + 1]}>{cell ?? NOT_MEASURED}</td>,
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function cellsOf({ period }: Band): readonly (string | number | undefined)[] {
  const { requests, failed, unknown, unanswered, stale, reads, siblings, lost, writes, unchecked } = period.counts;
  const share = (part: number, whole: number) => (whole === 0 && unchecked > 0 ? undefined : `${part} of ${whole}`);

  return [
    labTimeText(period.from),
    requests + unanswered,
    failed - unknown,
    unknown,
    unanswered,
    share(stale, reads),
    siblings,
    share(lost, writes),
    quantileText(period, 0.5),
    quantileText(period, 0.99),
    period.peakBacklog.hints,
    period.peakBacklog.differing,
  ];
}
