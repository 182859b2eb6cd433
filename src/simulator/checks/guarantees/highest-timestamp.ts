// Checks the guarantee of last-write-wins: every acknowledged write is on a disk, or has lost to a higher timestamp
// that is on a disk or was purged. What a purge deleted must not beat a write made after it (rule 28). Must hold at
// all times.
import { usFromMs } from '#base/ids.ts';
import { versionId } from '../../trace/events/causality';
import type { Dot } from '../../trace/events/event';
import { isWrittenLater } from '../../trace/facts/replicas';
import { type Creation, creationsIn, deletesPurgedBefore } from '../trace-model/earlier-purges';
import { versionKey } from '../trace-model/key-history';
import type { Run } from '../trace-model/run';
import type { CheckResult, Violation } from '../trace-model/verdict';
import { checkAcknowledgements, finalCopies } from './acknowledged-writes';

export function checkHighestTimestamp(run: Run): CheckResult {
  const copies = finalCopies(run);
  const creations = creationsIn(run.events);
  const purgedBefore = deletesPurgedBefore(run);
  const graceUs = usFromMs(run.settings.tombstoneGraceMs);

  return checkAcknowledgements(run, ({ key, request, op, at }): Violation[] => {
    const { byRequest, reaped = [] } = run.histories.get(key) ?? {};
    const creationOf = (dot: Dot) => creations.get(versionKey(key, dot));
    const own = (byRequest?.get(request) ?? []).flatMap(({ dot }) => creationOf(dot) ?? []);
    if (own.length === 0) return [];

    // The trace has no timestamp for a version from an earlier session or an interrupted commit, so it may have won.
    const stored = [...copies.versionsByDisk(key).values()].flat().map(({ dot }) => dot);
    const winners = [...stored, ...reaped]
      .map(creationOf)
      .filter((other) => other === undefined || own.some((version) => !isWrittenLater(version, other)));

    const tombstones = [...(purgedBefore.get(request) ?? [])];
    const wasDeleted = (version: Creation): boolean =>
      version.request !== request &&
      tombstones.some((tombstone) => version.at < tombstone.at + graceUs && !isWrittenLater(version, tombstone));
    if (winners.some((winner) => winner === undefined || !wasDeleted(winner))) return [];

    const [winner] = winners;
    const problem =
      winner === undefined
        ? 'no member’s disk has it or a write with a higher timestamp'
        : `it is gone, and the higher timestamp of ${versionId(winner.dot)} had been purged before it was written`;
    return [{ at, key, request, message: `${op} ${request} of ${key} was acknowledged, but ${problem}` }];
  });
}
