// Runs a swarm plan through a conductor, skipping commands that are invalid when they are due. Writes carry no context,
// because in-process nodes and Web Worker nodes return contexts at different times.
import { labTime } from '#base/ids.ts';
import type { CallArguments, ConductorPort } from '../../lab/conductor-client/conductor-port';
import { isMembershipError, isQuorumError, type Plan } from '../plan';

/** Returns the number of commands executed. REQUIRES: the plan has no disk faults. */
export async function playPlan(port: ConductorPort, { steps, healAt }: Plan): Promise<number> {
  let done = 0;
  for (const step of steps) {
    if (!('command' in step)) continue;
    await port.call('runUntil', labTime(step.at));
    if (await trySubmit(port, step.command)) done++;
  }
  await port.call('runUntil', labTime(healAt));
  return done;
}

async function trySubmit(port: ConductorPort, command: CallArguments<'submit'>[0][number]): Promise<boolean> {
  try {
    await port.call('submit', [command]);
    return true;
  } catch (thrown) {
    if (isMembershipError(thrown) || isQuorumError(thrown)) return false;
    throw thrown;
  }
}
