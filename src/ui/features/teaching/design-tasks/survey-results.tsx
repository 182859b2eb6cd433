// How many of a task's designs pass, and the figures of each, from which the teacher can choose better limits.
import { countDesigns, type DesignTask } from '../../../../course/design/design-task';
import { metricOf } from '../../../../course/design/limits';
import { LimitMark } from '../../course/designs/limit-mark';
import type { Survey } from './use-survey';

interface SurveyProps {
  readonly task: DesignTask;
  readonly survey: Survey;
}

export function surveyStatus({ task, survey: { status, verdicts, total, error } }: SurveyProps) {
  const passed = verdicts.filter(({ isPassed }) => isPassed).length;
  const allowed = countDesigns(task);
  const tried = verdicts.length < allowed ? `a sample of ${verdicts.length} of the ${allowed}` : `the ${allowed}`;

  if (error !== undefined) return { isWarning: true, text: error };
  if (status === 'running') return { isWarning: false, text: `Trying design ${verdicts.length + 1} of ${total}…` };
  if (passed === 0)
    return { isWarning: true, text: `None of ${tried} designs passes. Relax a limit, or allow other settings.` };
  if (passed === verdicts.length)
    return {
      isWarning: true,
      text: `Each of ${tried} designs passes, so any guess earns the points. Tighten a limit.`,
    };
  return { isWarning: false, text: `${passed} of ${tried} designs ${passed === 1 ? 'passes' : 'pass'}.` };
}

export function SurveyTable({ task: { settings, limits }, survey: { verdicts } }: SurveyProps) {
  const rows = verdicts.toSorted((a, b) => Number(b.isPassed) - Number(a.isPassed));

  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the table
    <section aria-label="Tried designs" tabIndex={0} className="max-h-72 overflow-auto rounded-lg border border-line">
      <table className="w-full text-left text-xs">
        <caption className="px-2 pt-1.5 text-left text-ink-2">
          Each figure is the worst of the seeds that ran. A design stops at the first seed that breaks a limit.
        </caption>
        <thead className="sticky top-0 bg-panel">
          <tr className="align-bottom *:px-2 *:py-1.5 *:font-semibold">
            <th>Result</th>
            {settings.map(({ label }) => (
              <th key={label}>{label}</th>
            ))}
            {limits.map((limit) => (
              <th key={limit.figure}>{metricOf(limit).label}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ choices, isPassed, limits: results, error }) => (
            <tr key={JSON.stringify(choices)} className="border-t border-line *:px-2 *:py-1">
              <td className={isPassed ? 'font-semibold text-ok' : 'text-ink-2'}>{isPassed ? 'passes' : 'fails'}</td>
              {settings.map(({ label }) => (
                <td key={label}>{choices[label]}</td>
              ))}
              {error !== undefined && <td colSpan={limits.length}>{error}</td>}
              {results.map(({ limit, isMet, text }) => (
                <td key={limit.figure} className="whitespace-nowrap">
                  <LimitMark isMet={isMet} /> {text}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
