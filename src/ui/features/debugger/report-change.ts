// Compares two reports on successive versions of a merge function or its data.
import { isProblem } from '../../../analysis/merging/checker/behaviour-table';
import { type MergeReport, tableRows } from '../../../analysis/merging/checker/report';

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

/** Returns text such as `2 fixed, 1 new`. A problem that remains in part is neither. */
export function describeChange(before: MergeReport, after: MergeReport): string {
  const countMissing = (from: MergeReport, other: MergeReport) => {
    const names = new Set(problemsOf(other).flat());
    return problemsOf(from).filter((problem) => !problem.some((name) => names.has(name))).length;
  };
  return `${countMissing(before, after)} fixed, ${countMissing(after, before)} new`;
}
