// Designs with their figure for each limit: all of a task's in the builder, and a student's tries.

import { ScrollRegion } from '#laboratory/components/scroll-region.tsx';
import { TableHead } from '#laboratory/components/table-head.tsx';
import { metricOf, regionsText } from '#simulator/analysis/comparison/limits.ts';
import type { DesignTry } from '../../design/design-answer';
import type { DesignTask } from '../../design/design-task';
import { LimitMark } from './limit-mark';

interface DesignTableProps {
  readonly title: string;
  readonly task: DesignTask;
  readonly rows: readonly DesignTry[];
}

export function DesignTable({ title, task: { settings, limits, seeds }, rows }: DesignTableProps) {
  const headings = [
    ...settings.map(({ label }) => label),
    ...limits.map((limit) => metricOf(limit).label + regionsText(limit)),
  ];

  return (
    <ScrollRegion label={title} className="relative max-h-80 overflow-auto rounded-lg border border-line bg-panel">
      <table className="w-full text-left text-xs">
        <caption className="px-2 pt-1.5 text-left text-ink-2">
          <strong className="font-semibold text-ink">{title}.</strong>{' '}
          {seeds > 1 && `Each figure is the worst of ${seeds} seeds.`}
        </caption>
        <TableHead
          isSticky
          names={['Result', ...headings]}
          className="align-bottom *:px-2 *:py-1.5 *:font-semibold max-sm:*:px-1"
        />
        <tbody>
          {rows.map(({ choices, isPassed, limits: results }) => (
            <tr key={JSON.stringify(choices)} className="border-t border-line *:px-2 *:py-1 max-sm:*:px-1">
              <td className={isPassed ? 'font-semibold text-ok' : 'text-ink-2'}>{isPassed ? 'passes' : 'fails'}</td>
              {settings.map(({ label }) => (
                <td key={label}>{choices[label]}</td>
              ))}
              {results.map(({ isMet, text }, i) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: the cells follow the task's limits
                <td key={i}>
                  <LimitMark isMet={isMet} /> {text}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </ScrollRegion>
  );
}
