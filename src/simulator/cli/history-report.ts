// Prints the consistency verdict for an imported history, then minimises and prints any counterexample.
import { setImmediate } from 'node:timers/promises';
import { LabError } from '#base/lab-error.ts';
import { countOf } from '#base/text/count-of.ts';
import { type HistorySource, parseHistory } from '../interop/histories/history-file';
import {
  type Counterexample,
  DEFAULT_BUDGET_SECONDS,
  describeMinimisation,
  type Minimisation,
  runMinimisation,
} from '../interop/histories/minimisation';
import type { Execution } from '../interop/histories/space-time';
import { withPathInErrors } from './data-import';

interface HistoryOptions {
  readonly json?: boolean;
  readonly check?: boolean;
  readonly initial?: string | undefined;
  readonly budget?: string | undefined;
}

const PROGRESS_INTERVAL_MS = 1000;
const MAX_PRINTED_EVENTS = 200;
/** Captures the first 300 characters of a longer line. A read of a set may list thousands of elements. */
const LONG_TEXT = /^(.{300}).+/su;

/**
 * Sets exit code 1 if the history is invalid, and 3 if it gets no verdict. A ShiViz log has nothing to check, so it
 * gives 3 only with `check`. Throws LabError `bad-data` or `usage`.
 */
export async function printHistoryReport(
  path: string,
  source: HistorySource,
  { json, check: needsVerdict, initial, budget }: HistoryOptions,
): Promise<void> {
  if (budget !== undefined && !/^\d{1,6}$/.test(budget))
    throw new LabError('usage', '--budget takes a whole number of seconds.');
  const { file, check } = await withPathInErrors(path, () => parseHistory(source));
  const checked = await withPathInErrors(path, () => check?.(initial));
  const { valid, linearizable, message, assumptions = [] } = checked?.verdict ?? {};
  const notes = [...assumptions, ...file.notes];
  const totals = summariseExecutions(file.executions);
  const executions = file.executions.map((execution) => ({
    name: execution.name,
    ...summariseExecutions([execution]),
  }));
  const print = (line: string): void => {
    if (!json) console.log(line);
  };
  print(
    message ??
      `${sizeText(totals)} in ${countOf(executions.length, 'execution')}. Drop the file on the page to see the diagram.`,
  );
  if (executions.length > 1) for (const execution of executions) print(`  ${execution.name}: ${sizeText(execution)}`);
  for (const line of [`Format: ${file.format}.`, ...notes]) print(line);

  if (valid === false) process.exitCode = 1;
  if (valid === undefined && (check !== undefined || needsVerdict)) process.exitCode = 3;
  const result =
    checked && valid === false
      ? await minimise(checked.counterexamples, Number(budget ?? DEFAULT_BUDGET_SECONDS))
      : undefined;
  const { hosts = [], rows = [] } = file.executions[0]?.diagram ?? {};
  const contradiction = (result?.rows ?? []).map((row) => ({
    event: row + 1,
    process: hosts[rows[row]?.host ?? 0],
    text: rows[row]?.text,
  }));
  if (result !== undefined) print(describeMinimisation(result));
  if (contradiction.length > MAX_PRINTED_EVENTS)
    print(`  Showing the last ${MAX_PRINTED_EVENTS} events; --json lists all of them.`);
  for (const row of contradiction.slice(-MAX_PRINTED_EVENTS))
    print(`  event ${row.event}, process ${row.process}: ${row.text?.replace(LONG_TEXT, '$1…')}`);
  const report = {
    valid,
    linearizable,
    message,
    format: file.format,
    notes,
    ...totals,
    executions,
    minimisation: result?.state,
    contradiction,
  };
  if (json) console.log(JSON.stringify(report, undefined, 2));
}

const summariseExecutions = (executions: readonly Execution[]) => ({
  events: executions.reduce((sum, { diagram }) => sum + diagram.rows.length, 0),
  hosts: [...new Set(executions.flatMap(({ diagram }) => diagram.hosts))],
});

const sizeText = ({ events, hosts }: ReturnType<typeof summariseExecutions>): string =>
  `${countOf(events, 'event')} of ${countOf(hosts.length, 'host')}`;

/** Reports progress on stderr. Ctrl+C keeps the smallest counterexample so far. */
async function minimise(counterexamples: Iterator<Counterexample>, budgetSeconds: number): Promise<Minimisation> {
  const controller = new AbortController();
  const cancel = (): void => controller.abort();
  let latest: Minimisation | undefined;
  const timer = setInterval(
    () => latest && console.error(`${describeMinimisation(latest)} (Ctrl+C stops)`),
    PROGRESS_INTERVAL_MS,
  );
  process.on('SIGINT', cancel);
  try {
    return await runMinimisation(() => setImmediate(counterexamples.next().value), {
      signal: controller.signal,
      budgetSeconds,
      onProgress: (progress) => {
        latest = progress;
      },
    });
  } finally {
    clearInterval(timer);
    process.off('SIGINT', cancel);
  }
}
