// Finds the faults behind a waiting ring change. The nodes report only whose vote or data is missing, not why.
import type { NodeId } from '../../base/ids';
import type { Reason } from '../../base/reasons';
import type { FactView } from '../views/views';
import { isCut, isDown, isResponsive } from './faults';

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

  // A transfer does without a leaving node if it can, so that node is the cause only if there is no other.
  const staying = links.filter((link) => !link.some((node) => view.ring.leaving.includes(node)));
  return (wait.reason.code === 'awaiting-transfer' ? faultsOn(view, staying) : undefined) ?? faultsOn(view, links);
}

function neededLinks({ ring, transfers }: FactView, reporter: NodeId, { code, args }: Reason): readonly Link[] {
  const linksTo = (nodes: readonly NodeId[]) => nodes.map((node): Link => [reporter, node]);

  switch (code) {
    case 'awaiting-transfer': {
      const newOwners = args[0] as readonly NodeId[];
      const streams = [...transfers.values()].filter(
        ({ gainer, state }) => state === 'running' && newOwners.includes(gainer),
      );
      return [...linksTo(newOwners), ...streams.map(({ source, gainer }): Link => [source, gainer])];
    }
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
    if (areRunning && (isCut(view, a, b) || isCut(view, b, a))) cut.set([a, b].sort().join(), [a, b]);
  }
  if (stopped.length + cut.size === 0) return undefined;

  return {
    down: stopped.filter((node) => isDown(view, node)),
    paused: stopped.filter((node) => !isDown(view, node)),
    cut: [...cut.values()],
  };
}
