// Rebuilds the traces of earlier sessions from the journal alone.
import { expectSync, runSteps } from '#base/maybe-promise.ts';
import { readJournalRecords, readLog } from '#simulator/cluster/conductor/journal/journal-pages.ts';
import { parseJournal } from '#simulator/cluster/conductor/journal/parse-journal.ts';
import { replayEarlierSessions } from '#simulator/cluster/conductor/replay/replay-sessions.ts';
import { createInProcessExecutor } from '#simulator/lab/conductor-client/in-process.ts';
import { checkJournal } from '#simulator/lab/runs/command-schema.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import type { Disk, DiskSession } from '#store/storage/disk/disk.ts';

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
