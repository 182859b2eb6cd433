// Hands the labels of a run's versions to its replay, so that the same put has the same label and colour in both.
import { numberOf } from '../../trace/facts/version-numbers';
import type { TraceHead } from '../../trace/log/trace-log';
import { initialState } from '../../trace/projections/cluster-fold';
import type { VersionNumbers, VersionsView } from '../../trace/views/views';

export function versionNumbersOf(view: VersionsView): VersionNumbers {
  return new Map(
    [...view].map(([key, { seen, versions }]) => {
      // If a request wrote several versions, the first counts.
      const newestFirst = [...versions.values()].reverse();
      const of = new Map(newestFirst.map((version) => [version.request ?? version.id, numberOf(version)]));
      return [key, { of, last: seen }];
    }),
  );
}

/** Returns the head of an empty log whose versions take their labels from another run. */
export function headWithNumbers(versionNumbers: VersionNumbers): TraceHead {
  const state = initialState();
  state.cluster.versionNumbers = versionNumbers;
  return { thinned: undefined, start: { index: 0, state, at: undefined }, sessionStarts: [0] };
}
