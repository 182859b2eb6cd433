// Whether requests for a key would succeed on one side of a partition.

import { configuredLinks } from '#base/default-link.ts';
import type { NodeId } from '#base/ids.ts';
import { isResponsive } from '#laboratory/selectors/node-conditions.ts';
import { RequestModel } from '#simulator/analysis/quorum-calculator/request-model.ts';
import type { LinkSettings, Settings } from '#simulator/trace/events/event.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { NetworkFrame } from './use-network-frame';

/** Whether a request on this side succeeds. 'maybe' means that it depends on the receiving node, timing or chance. */
export type Availability = 'yes' | 'no' | 'maybe' | 'hidden';

export interface SideSummary {
  readonly key: string;
  readonly read: Availability;
  readonly write: Availability;
  /** The default R and W that `read` and `write` assume. Set only if clients may use other consistency levels. */
  readonly quorum?: Pick<Settings, 'r' | 'w'>;
}

export function summarizeSide(
  view: ClusterView,
  settings: Settings,
  side: readonly NodeId[],
  key: string,
  ring: NetworkFrame['ring'],
): SideSummary {
  const walk = ring.walk(ring.tokenOf(key));
  const responsive = side.filter((node) => isResponsive(view, node));
  const faults = { down: new Set(walk.filter((node) => !responsive.includes(node))), cut: view.links.cut };
  const models = [
    // Models the best case, in which every failure has been detected.
    new RequestModel(settings, walk, faults, ring.datacenters, (_, node) => !faults.down.has(node)),
    // Models the current failure-detector state. The last attempt needs one replica timeout to finish.
    new RequestModel(
      { ...settings, requestTimeoutMs: settings.requestTimeoutMs - settings.replicaTimeoutMs },
      walk,
      faults,
      ring.datacenters,
      (at, node) => (view.membership.get(at)?.get(node)?.status ?? 'up') === 'up',
    ),
  ];
  const availability = (op: 'get' | 'put'): Availability => {
    // During a ring change, nodes may use different rings, so the outcome is uncertain.
    if (responsive.length > 0 && view.ring.change !== undefined) return 'maybe';
    const outcomes = models.flatMap((model) => responsive.map((via) => model[op](via, walk).ok));
    if (!outcomes.includes(true)) return 'no';
    // A node that has not joined yet cannot serve the requests that enter there.
    if (responsive.some((node) => !walk.includes(node))) return 'maybe';
    return outcomes.includes(false) || hasUnmodelledFault(view, settings, responsive) ? 'maybe' : 'yes';
  };
  return { key, read: availability('get'), write: availability('put') };
}

/** Whether a slow or faulty disk or link could fail a request. RequestModel does not account for these faults. */
function hasUnmodelledFault(view: ClusterView, settings: Settings, nodes: readonly NodeId[]): boolean {
  const states = nodes.flatMap((node) => view.nodes.get(node) ?? []);
  const diskMs = Math.max(...states.map(({ disk }) => (disk ?? settings.disk).maxMs));
  const timeoutMs = Math.min(settings.replicaTimeoutMs, settings.requestTimeoutMs / 2);
  const isUnreliable = ({ loss, latency }: LinkSettings) => loss > 0 || 2 * latency.maxMs + 3 * diskMs >= timeoutMs;
  return (
    states.some(({ full, rebuilding }) => full !== undefined || rebuilding !== undefined) ||
    states.some(({ hintsHeld }) => hintsHeld >= settings.hintLimit) ||
    configuredLinks(settings).some(isUnreliable) ||
    [...view.links.changed.values()].some(
      ({ from, to, link }) => isUnreliable(link) && nodes.includes(from) && nodes.includes(to),
    )
  );
}

export function availabilityLabel(op: 'read' | 'write', { [op]: availability, quorum }: SideSummary): string {
  if (quorum !== undefined && availability !== 'hidden') {
    const level = op === 'read' ? `R=${quorum.r}` : `W=${quorum.w}`;
    return `${level} ${{ yes: 'works', no: 'fails', maybe: 'may fail' }[availability]}`;
  }
  return { yes: `can ${op}`, no: `cannot ${op}`, maybe: `${op} may fail`, hidden: `${op}: ?` }[availability];
}
