// Estimates the work of playing a run. It reads only the run, so every machine gets the same result.

import type { LabTime } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import type { Settings } from '#store/protocol/settings.ts';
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

/** The page asks before it starts more work than this, which takes minutes even in one thread. */
export const LONG_WORK_EXCHANGES = 1_000_000;

/** Beyond this many nodes, a round of gossip costs more than one exchange, because it covers all members. */
const NODES_PER_EXCHANGE = 100;

export interface Work {
  readonly nodes: number;
  readonly labMs: number;
  /** Is included in `exchanges`. */
  readonly requests: number;
  readonly exchanges: number;
}

/** Starting a node counts as one round. */
export function workOf(settings: Settings, labMs: number, requests: number): Work {
  const nodes = settings.nodes.length;
  const rounds = nodes * (1 + roundsIn(settings, labMs));
  return { nodes, labMs, requests, exchanges: requests + rounds * Math.max(1, nodes / NODES_PER_EXCHANGE) };
}

export function workOfRun(run: Run): Work {
  const requests = run.commands.reduce((sum, logged) => sum + exchangesOf(run, logged), 0);
  return workOf(run.settings, endOfRun(run) / 1000, requests);
}

/** Returns a warning if the work is beyond the limit. `what` is a noun, such as "lesson". */
export function longWorkWarning(what: string, { nodes, labMs, exchanges }: Work): string | undefined {
  if (exchanges <= LONG_WORK_EXCHANGES) return undefined;

  const wait = exchanges > 100 * LONG_WORK_EXCHANGES ? 'hours' : 'minutes';
  return `This ${what} simulates ${countOf(nodes, 'node')} for ${roughDuration(labMs)}. That can take ${wait} or longer.`;
}

/** Such as `4 minutes of 365 days`. The bar of long work hardly moves, so its progress needs words. */
export const labTimeReachedText = (reachedMs: number, totalMs: number): string =>
  `${roughDuration(reachedMs)} of ${roughDuration(totalMs)}`;

const UNITS_MS = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
] as const;

function roughDuration(ms: number): string {
  const [unit, unitMs] = UNITS_MS.find(([, each]) => ms >= 2 * each) ?? ['second', 1000];
  return countOf(Math.max(1, Math.round(ms / unitMs)), unit);
}

const roundsIn = ({ gossipIntervalMs, antiEntropyIntervalMs }: Settings, ms: number): number =>
  ms / gossipIntervalMs + ms / antiEntropyIntervalMs;

const roundsSince = (run: Run, fromUs: number): number => roundsIn(run.settings, (endOfRun(run) - fromUs) / 1000);

function exchangesOf(run: Run, { at, command }: LoggedCommand): number {
  if (command.kind === 'Load') return requestsOfLoad(run, command.plan, at);
  if (command.kind === 'AddNode') return NODE_START + roundsSince(run, at);
  return ['Start', 'Wipe', 'FlipBit'].includes(command.kind) ? NODE_START : 1;
}

function requestsOfLoad(run: Run, plan: LoadPlan, from: LabTime): number {
  const stop = run.commands.find(({ command }) => command.kind === 'StopLoad' && command.load === plan.load);
  const untilStopMs = ((stop?.at ?? endOfRun(run)) - from) / 1000;
  const activeMs = plan.untilStopped ? untilStopMs : Math.min(untilStopMs, plan.durationMs);
  return requestsIn(run.settings, plan, activeMs);
}

export function requestsIn(
  settings: Settings,
  plan: Pick<LoadPlan, 'clients' | 'perSecond' | 'blind' | 'reads'>,
  activeMs: number,
): number {
  if (plan.perSecond === undefined) {
    const { minMs, maxMs } = settings.link.latency;
    const roundTripMs = minMs + maxMs;
    return ((plan.clients ?? 1) * activeMs) / roundTripMs;
  }

  const requestsPerOperation = plan.blind ? 1 : 2 - plan.reads;
  return (plan.perSecond * requestsPerOperation * activeMs) / 1000;
}
