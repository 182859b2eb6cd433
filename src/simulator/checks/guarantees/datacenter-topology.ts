// Checks that replicas, fallbacks, coordinators and link latencies respect datacenters (rules 41 to 44). Must hold at
// all times.
import { type RequestId, usFromMs } from '#base/ids.ts';
import type { EventOf, LabEvent } from '../../trace/events/event';
import type { Run } from '../trace-model/run';
import type { CheckResult } from '../trace-model/verdict';

export function checkDatacenterTopology(run: Run): CheckResult {
  const changedLinks = new Set<string>();
  const localWrites = new Set<RequestId>();
  const topologyProblemOf = (event: LabEvent): string | undefined => {
    switch (event.kind) {
      case 'CoordinationStarted':
        return (
          placementProblem(run, event) ??
          event.targets.flatMap(({ node, standsInFor }) => fallbackProblem(run, node, standsInFor) ?? [])[0]
        );
      case 'ReplicaTimedOut':
        return fallbackProblem(run, event.replacement, event.replica);
      case 'RequestForwarded':
        return localWrites.has(event.request) && crossesDatacenters(run, event.node, event.to)
          ? `the local_quorum write ${event.request} was forwarded to ${event.to} in another datacenter`
          : undefined;
      case 'MessageSent':
        return changedLinks.has(`${event.node}>${event.to}`) ? undefined : latencyProblem(run, event);
      default:
        return undefined;
    }
  };
  const violations = run.events.flatMap((event) => {
    if (event.kind === 'LinkChanged') changedLinks.add(`${event.from}>${event.to}`);
    if (event.kind === 'RequestReceived' && event.quorum?.w === 'local_quorum') localWrites.add(event.request);
    const { at, node } = event;
    if (node === 'lab') return [];
    const message = topologyProblemOf(event);
    return message === undefined ? [] : [{ at, node, message }];
  });
  return { examined: run.events.filter(({ kind }) => kind === 'CoordinationStarted'), violations };
}

// The trace lacks the datacenter of a node that joined and left before a page reload.
const haveKnownDatacenters = ({ datacenters }: Run, nodes: readonly string[]): boolean =>
  nodes.every((node) => datacenters.has(node));

const crossesDatacenters = (run: Run, a: string, b: string): boolean =>
  haveKnownDatacenters(run, [a, b]) && run.datacenters.get(a) !== run.datacenters.get(b);

function placementProblem(run: Run, { key, preference }: EventOf<'CoordinationStarted'>): string | undefined {
  if (!haveKnownDatacenters(run, preference)) return undefined;
  for (const [dc, replicas] of Object.entries(run.settings.replicasPerDc ?? {})) {
    const { length } = preference.filter((node) => run.datacenters.get(node) === dc);
    if (length !== replicas) return `${key} has ${length} home replicas in ${dc} instead of ${replicas}`;
  }
  return undefined;
}

const fallbackProblem = (run: Run, fallback: string | undefined, replica: string | undefined): string | undefined =>
  fallback !== undefined && replica !== undefined && crossesDatacenters(run, fallback, replica)
    ? `${fallback} is a fallback for ${replica}, which is in another datacenter`
    : undefined;

// Reads the settings without the network's `defaultLink`, so that a mistake there is not repeated here.
function configuredLatency(run: Run, from: string, to: string) {
  const { link, interDcLink = link, dcLinks = [] } = run.settings;
  if (!crossesDatacenters(run, from, to)) return link.latency;

  const ends = [from, to].map((node) => String(run.datacenters.get(node)));
  return dcLinks.find(({ between }) => ends.every((dc) => between.includes(dc)))?.latency ?? interDcLink.latency;
}

function latencyProblem(run: Run, { at, due, id, node, to, copyOf }: EventOf<'MessageSent'>): string | undefined {
  if (copyOf !== undefined || !haveKnownDatacenters(run, [node, to])) return undefined;
  const { minMs, maxMs } = configuredLatency(run, node, to);
  if (due - at >= usFromMs(minMs) && due - at <= usFromMs(maxMs)) return undefined;
  return `message ${id} takes ${(due - at) / 1000} ms on a link of ${minMs}–${maxMs} ms`;
}
