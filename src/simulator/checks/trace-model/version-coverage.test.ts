// Tests VersionCoverage under last-write-wins, for versions whose creation is not in the trace.
import { expect, it } from 'vitest';
import { dot, node, sibling } from '../../trace/testing/trace-builder';
import { opened } from '../testing/run-check';
import { runFromTrace } from './run';
import { VersionCoverage } from './version-coverage';

it('under last-write-wins, a replica is assumed to supersede a version until timestamps show otherwise', () => {
  const held = dot('n1:1');
  const later = dot('n2:1');
  const lost = dot('n3:1');
  const accounted = new VersionCoverage(runFromTrace(opened({ conflicts: 'last-write-wins' }).events));
  const copy = { clock: [], siblings: [sibling('n1:1', 'v')] };
  const overruled = (winner: typeof held, writtenMs: number) =>
    opened().by(node('n1'), {
      kind: 'WriteOverruled',
      key: 'k',
      winner: { dot: winner, writtenMs },
      losers: [{ dot: lost, writtenMs: 1 }],
    }).events;
  for (const event of overruled(later, 20)) accounted.apply(event);
  expect(accounted.isCoveredByReplica('k', copy, later)).toBe(true); // the timestamp of `held` is not known yet
  for (const event of overruled(held, 10)) accounted.apply(event);
  expect(accounted.isCoveredByReplica('k', copy, later)).toBe(false);
  expect(accounted.isCoveredByReplica('k', copy, lost)).toBe(true);
});
