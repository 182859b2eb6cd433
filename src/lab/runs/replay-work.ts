// Estimates the work of replaying a run on Web Workers. It reads only the run, so every machine gets the same result.

import type { LabTime } from '../../base/ids';
import type { LoggedCommand } from '../../cluster/conductor/commands/command';
import type { LoadPlan } from '../../cluster/wire/load';
import { endOfRun, type Run } from './run-file';

/**
 * Work is counted in exchanges: a request, or one node's round of gossip or anti-entropy. Each takes a few round trips
 * to the workers. This many take about three seconds on two 2 GHz cores.
 */
const MAX_EXCHANGES = 400;

/** Starting a worker and opening its database costs as much as this many exchanges. */
const NODE_START = 10;

/** The cluster's first start does not count, because it is no part of the replay. */
export function isQuickOnWorkers(run: Run): boolean {
  const background = run.settings.nodes.length * roundsSince(run, 0);
  return run.commands.reduce((sum, logged) => sum + exchangesOf(run, logged), background) <= MAX_EXCHANGES;
}

function roundsSince(run: Run, fromUs: number): number {
  const { gossipIntervalMs, antiEntropyIntervalMs } = run.settings;
  const elapsedMs = (endOfRun(run) - fromUs) / 1000;
  return elapsedMs / gossipIntervalMs + elapsedMs / antiEntropyIntervalMs;
}

function exchangesOf(run: Run, { at, command }: LoggedCommand): number {
  if (command.kind === 'Load') return requestsOfLoad(run, command.plan, at);
  if (command.kind === 'AddNode') return NODE_START + roundsSince(run, at);
  return ['Start', 'Wipe', 'FlipBit'].includes(command.kind) ? NODE_START : 1;
}

function requestsOfLoad(run: Run, plan: LoadPlan, from: LabTime): number {
  const stop = run.commands.find(({ command }) => command.kind === 'StopLoad' && command.load === plan.load);
  const untilStopMs = ((stop?.at ?? endOfRun(run)) - from) / 1000;
  const activeMs = plan.untilStopped ? untilStopMs : Math.min(untilStopMs, plan.durationMs);

  if (plan.perSecond === undefined) {
    const { minMs, maxMs } = run.settings.link.latency;
    const roundTripMs = minMs + maxMs;
    return ((plan.clients ?? 1) * activeMs) / roundTripMs;
  }

  const requestsPerOperation = plan.blind ? 1 : 2 - plan.reads;
  return (plan.perSecond * requestsPerOperation * activeMs) / 1000;
}
