// Finds the faults behind a waiting ring change. The nodes report only whose vote or data is missing, not why.
import type { NodeId } from '#base/ids.ts';
import type { Reason } from '#base/reasons.ts';
import type { FactView } from '../views/views';
import { isCutEitherWay, isDown, isResponsive } from './faults';

type Link = readonly [NodeId, NodeId];

export interface RingWaitCause {
  readonly down: readonly NodeId[];
  readonly paused: readonly NodeId[];
  /** Links between running nodes that are cut in at least one direction. */
  readonly cut: readonly Link[];
}

/** Returns undefined if no change waits, or if no fault explains the wait. */
export function ringWaitCause(view: FactView, wait = view.ring.wait): RingWaitCause | undefined {
  if (wait === undefined) return undefined;
  const links = neededLinks(view, wait.node, wait.reason);
  if (wait.reason.code !== 'awaiting-transfer') return faultsOn(view, links);

  // A transfer does without a leaving node if it can, so that node is the cause only if no other source is. The
  // claimant needs its links to the new owners only once they have their data.
  const streams = [...view.transfers.values()]
    .filter(({ gainer, state }) => state === 'running' && links.some(([, owner]) => owner === gainer))
    .map(({ source, gainer }): Link => [source, gainer]);
  const staying = streams.filter((link) => !link.some((node) => view.ring.leaving.includes(node)));
  const toClaimant = links.filter(([, owner]) => !streams.some(([, gainer]) => gainer === owner));
  return faultsOn(view, [...staying, ...toClaimant]) ?? faultsOn(view, streams) ?? faultsOn(view, links);
}

function neededLinks({ ring }: FactView, reporter: NodeId, { code, args }: Reason): readonly Link[] {
  const linksTo = (nodes: readonly NodeId[]) => nodes.map((node): Link => [reporter, node]);

  switch (code) {
    case 'awaiting-transfer':
      return linksTo(args[0] as readonly NodeId[]);
    case 'awaiting-majority':
      return linksTo(args[1] as readonly NodeId[]);
    case 'awaiting-contact':
      return linksTo([args[1] as NodeId]);
    case 'awaiting-votes':
      return linksTo(ring.members.map(({ id }) => id));
    default:
      return [];
  }
}

function faultsOn(view: FactView, links: readonly Link[]): RingWaitCause | undefined {
  const stopped = [...new Set(links.flat())].filter((node) => !isResponsive(view, node)).sort();

  const cut = new Map<string, Link>();
  for (const [a, b] of links) {
    const areRunning = isResponsive(view, a) && isResponsive(view, b);
    if (areRunning && isCutEitherWay(view, a, b)) cut.set([a, b].sort().join(), [a, b]);
  }
  if (stopped.length + cut.size === 0) return undefined;

  return {
    down: stopped.filter((node) => isDown(view, node)),
    paused: stopped.filter((node) => !isDown(view, node)),
    cut: [...cut.values()],
  };
}
