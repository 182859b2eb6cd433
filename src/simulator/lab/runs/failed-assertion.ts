// Reports a node that one of its own assertions stopped, with a link that replays the run.
import { tryIgnoringLabError } from '#base/lab-error.ts';
import type { Lab } from '../api/lab-api';
import { captureRun } from './run-file';
import { encodeRunLink } from './run-link';

export const DEFAULT_PAGE = 'http://localhost:4173/';

/** Describes the first failed assertion of the run. Returns undefined if none failed. */
export async function describeFailedAssertion(lab: Lab, page = DEFAULT_PAGE): Promise<string | undefined> {
  for (const event of lab.events({ kind: 'NodeCrashed' })) {
    if (event.kind !== 'NodeCrashed' || event.reasonData?.code !== 'broken-invariant') continue;

    const run = await captureRun(lab);
    const link = tryIgnoringLabError(() => `Replay this run: ${page}#${encodeRunLink(run)}`);
    return `${event.subject} has stopped: ${event.reason}.\n${link ?? 'The run is too long for a link, so save it as a file.'}`;
  }
  return undefined;
}
