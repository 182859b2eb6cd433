// Checks the merge function in a worker after each edit, and says what the edit changed.

import { useEffect, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { isProblem } from '../conflicts/checker/behaviour-table';
import type { SharedConflict } from '../conflicts/checker/conflict-link';
import { type MergeReport, tableRows } from '../conflicts/checker/report';
import { checkInWorker } from '../conflicts/checker-client';
import type { ModelSpec } from '../conflicts/model/model-spec';
import { checkInNode, type NodeModule } from './node-module';

interface CheckRequest {
  readonly input: SharedConflict & { readonly model: ModelSpec };
  /** Reports of different generations are about different work, so they are not compared. */
  readonly generation: number;
  /** Identifies the function, through all edits of its code. */
  readonly origin: string;
  readonly node: NodeModule | undefined;
}

export interface Checked {
  readonly request: CheckRequest;
  readonly report: MergeReport;
  /** Such as `2 fixed, 1 new`. Undefined for a first report. */
  readonly change: string | undefined;
}

export const TYPING_PAUSE_MS = 400;

/** The last report stays until the next one is complete. `progress` is undefined while no check is pending. */
export function useMergeCheck(request: CheckRequest | undefined) {
  const [checked, setChecked] = useState<Checked>();
  const [failure, setFailure] = useState<{ readonly request: CheckRequest; readonly message: string }>();
  const [progress, setProgress] = useState(0);
  useEffect(() => {
    if (request === undefined) return;
    const running = new AbortController();
    const { input, generation, node } = request;
    const onReport = (report: MergeReport) =>
      setChecked((last) => ({
        request,
        report,
        change: last?.request.generation === generation ? describeChange(last.report, report) : undefined,
      }));
    setProgress(0);
    const timer = setTimeout(() => {
      (node ? checkInNode(node, input, running.signal) : checkInWorker(input, running.signal, setProgress)).then(
        (report) => running.signal.aborted || onReport(report),
        (thrown: unknown) => running.signal.aborted || setFailure({ request, message: thrownMessage(thrown) }),
      );
    }, TYPING_PAUSE_MS);
    return () => {
      clearTimeout(timer);
      running.abort();
    };
  }, [request]);
  const error = failure?.request === request ? failure?.message : undefined;
  const isPending = request !== undefined && checked?.request !== request && error === undefined;
  return { checked, error, isStale: checked?.request !== request, progress: isPending ? progress : undefined };
}

/** Returns one entry for each problem that the page lists, with the names of the findings that it stands for. */
function problemsOf(report: MergeReport): readonly (readonly string[])[] {
  const { findings, divergence } = report.own;
  const rows = tableRows(report).filter(isProblem);
  const listed = [
    ...findings.map(({ fate, at }) => [`${fate} ${at}`]),
    ...(divergence === undefined ? [] : [['divergence']]),
    ...rows.map(({ members }) => members.map(({ situation }) => situation.replace(/ \([^()]*\)$/, ''))),
  ];
  // A violated law is a problem of its own only if no row shows it.
  return listed.length > 0 || report.verdict !== 'counterexample' ? listed : report.violations.map(({ law }) => [law]);
}

/**
 * Compares two reports on successive versions of a merge function or its data. Returns text such as `2 fixed, 1 new`. A
 * problem that remains in part is neither.
 */
function describeChange(before: MergeReport, after: MergeReport): string {
  const countMissing = (from: MergeReport, other: MergeReport) => {
    const names = new Set(problemsOf(other).flat());
    return problemsOf(from).filter((problem) => !problem.some((name) => names.has(name))).length;
  };
  return `${countMissing(before, after)} fixed, ${countMissing(after, before)} new`;
}
