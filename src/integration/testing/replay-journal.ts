// Rebuilds the traces of earlier sessions from the journal alone.
import { expectSync, runSteps } from '../../base/maybe-promise';
import { readJournalRecords, readLog } from '../../cluster/conductor/journal/journal-pages';
import { parseJournal } from '../../cluster/conductor/journal/parse-journal';
import { replayEarlierSessions } from '../../cluster/conductor/replay/replay-sessions';
import { createInProcessExecutor } from '../../lab/conductor-client/in-process';
import { checkJournal } from '../../lab/runs/command-schema';
import type { Disk, DiskSession } from '../../storage/disk/disk';
import type { LabEvent } from '../../trace/events/event';

/** Returns the events of every session but the last, in order. REQUIRES: no lab is running. */
export function replayJournal(journal: Disk): readonly (readonly LabEvent[])[] {
  const session = journal.open() as DiskSession; // in-memory disks are synchronous
  const pages = expectSync(runSteps(readJournalRecords(session)));
  const log = expectSync(runSteps(readLog(session)));
  if (pages === undefined || log === undefined) throw new Error('the journal has no complete log');
  checkJournal(log);
  const traces: LabEvent[][] = log.slice(1).map(() => []);
  const past = replayEarlierSessions(parseJournal(pages).first, log, {
    executorFor: createInProcessExecutor,
    events: (number, events) => void traces[number - 1]?.push(...events),
  });
  expectSync(runSteps(past));
  return traces;
}
