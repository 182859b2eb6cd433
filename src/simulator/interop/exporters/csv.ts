// Exports a run's requests as CSV.
import { type Options, stringify } from 'csv-stringify/browser/esm/sync';
import type { LabEvent } from '../../trace/events/event';
import { responsePreviews, type TracedRequest } from '../../trace/events/traced-requests';
import { collectOperations } from '../../trace/projections/client-operations';

const COLUMNS = [
  'request',
  'client',
  'asks',
  'key',
  'value',
  'through',
  'began ms',
  'answered ms',
  'outcome',
  'reason',
  'values',
];

/** Matches what a spreadsheet would evaluate. A negative number is no formula. */
const FORMULA = /^(?!-\d+(\.\d+)?(e[+-]\d+)?$)[=+\-@\t\r＝＋－＠]/;

const escapeFormula = (cell: unknown): unknown => (typeof cell === 'string' && FORMULA.test(cell) ? `'${cell}` : cell);

const requestsCsv = (events: readonly LabEvent[], options: Options): string =>
  stringify(
    collectOperations(events).map((traced) => requestRow(traced).map(escapeFormula)),
    { header: true, columns: COLUMNS, bom: true, ...options },
  );

export const exportCsv = (events: readonly LabEvent[]): string => requestsCsv(events, {});

/** For spreadsheets that would read 23.439 as 23439, as a German one does. */
export const exportDecimalCommaCsv = (events: readonly LabEvent[]): string =>
  requestsCsv(events, { delimiter: ';', cast: { number: (value) => String(value).replace('.', ',') } });

function requestRow(traced: TracedRequest): readonly unknown[] {
  const { received, answered } = traced;
  const { request, client, op, key, value, node, at } = received;
  const response = [answered && answered.at / 1000, answered?.outcome, answered?.reason];
  return [request, client, op, key, value?.preview, node, at / 1000, ...response, responsePreviews(traced).join(' | ')];
}
