// Exports a run's requests as CSV.
import type { LabEvent } from '../../trace/events/event';
import { responsePreviews, type TracedRequest } from '../../trace/events/traced-requests';
import { collectOperations } from '../../trace/projections/client-operations';
import { reportCsv } from './report-csv';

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

const requestRows = (events: readonly LabEvent[]) => collectOperations(events).map(requestRow);

export const exportCsv = (events: readonly LabEvent[]): string =>
  reportCsv(requestRows(events), { columns: COLUMNS, bom: true });

/** For spreadsheets that would read 23.439 as 23439, as a German one does. */
export const exportDecimalCommaCsv = (events: readonly LabEvent[]): string =>
  reportCsv(requestRows(events), { columns: COLUMNS, bom: true, delimiter: ';', decimalMark: ',' });

function requestRow(traced: TracedRequest): readonly unknown[] {
  const { received, answered } = traced;
  const { request, client, op, key, value, node, at } = received;
  const response = [answered && answered.at / 1000, answered?.outcome, answered?.reason];
  return [request, client, op, key, value?.preview, node, at / 1000, ...response, responsePreviews(traced).join(' | ')];
}
