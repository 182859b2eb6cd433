// Exports a comparison as CSV, with a row for each design and seed. A figure that was not measured is an empty cell.
import type { Summary } from '../../analysis/comparison/report';
import { figureNames } from '../../analysis/comparison/statistics';
import { reportCsv } from './report-csv';

export function comparisonCsv({ designs }: Summary, seeds: readonly number[]): string {
  const records = designs.flatMap(({ name, differences, samples, skipped, error }) => {
    const design = {
      design: name,
      settings: differences.join(', '),
      note: error ?? skipped.map((each) => `Skipped ${each}`).join(' '),
    };
    return samples.length === 0 ? design : samples.map((figures, i) => ({ ...design, seed: seeds[i], ...figures }));
  });

  const columns = ['design', 'settings', 'seed', ...figureNames(designs.flatMap(({ samples }) => samples)), 'note'];
  return reportCsv(records, { columns, quotesText: true, bom: true });
}
