// The enlarged hash ring's legend: each node's number of tokens and its shares of the ring and the replicas.
import { useMemo, useState } from 'react';
import { groupBy } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { Button } from '#laboratory/components/button.tsx';
import { useLab, useViewSelector } from '#laboratory/context/lab-context.tsx';
import { colourIndexOf } from '#laboratory/context/nodes.ts';
import { nodeColour } from '#laboratory/format/node-colours.ts';
import { openDialog } from '#laboratory/state/ui-store.ts';
import { ownedShares, replicaShares, ringOf } from '#simulator/lab/settings/ring-queries.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { usePointAt } from '../../common/pointed-node';
import { TOKEN_NOUNS } from '../../picture/geometry/token-text';
import { useLargeRing } from '../scene/large-ring';

const ABOUT: Readonly<Record<Settings['placement'], string>> = {
  'virtual-nodes':
    'A virtual node (token) is a place on the ring, and owns the arc before it. More of them even out the shares.',
  'consistent-hash': 'Each node has one place on the ring, and owns the arc before it.',
  'equal-partitions': 'The ring is cut into equal partitions, which the nodes share out.',
  modulo: 'The remainder of a key’s hash chooses its slot.',
};

const RACKS = 'Replicas skip a rack that already has one, so neighbours in one rack get uneven shares.';

/** A small picture needs the room for its ring. */
const UNLESS_SMALL = '[@container(max-height:24rem)]:sr-only [@container(max-width:30rem)]:sr-only';

export function RingShares() {
  const lab = useLab();
  const changes = useViewSelector(({ view }) => view.ring.changes);
  const { isWalk } = useLargeRing(true, false);
  const [pointed, setPointed] = useState<NodeId>();
  usePointAt(pointed);
  const { placement } = lab.config;
  const hasRacks = lab.config.n > 1 && lab.config.nodes.some(({ rack }) => rack !== undefined);
  // Racks and datacenters make the walk skip nodes, so an arc no longer tells how much its node stores.
  const skipsNodes = hasRacks || lab.config.nodes.some(({ dc }) => dc !== undefined);
  const owners = useMemo(() => {
    const ring = ringOf(lab.config, changes);
    const tokens = groupBy(ring.tokens, ({ node }) => node);
    const replicas = replicaShares(ring, lab.config.n);
    return [...ownedShares(ring)].map(([node, share]) => ({
      node,
      share,
      stored: replicas.get(node) ?? 0,
      count: tokens.get(node)?.length ?? 0,
    }));
  }, [lab, changes]);

  return (
    <section
      aria-label="Shares of the ring"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
      tabIndex={0}
      className="flex max-h-[24%] shrink-0 flex-wrap items-center justify-center-safe gap-x-4 overflow-auto px-3 pb-1 text-center text-xs -outline-offset-2 [@container(min-width:60rem)]:text-sm [@container(max-height:24rem)]:flex-nowrap [@container(max-height:24rem)]:pb-0"
    >
      <ul className="flex flex-wrap [@container(max-height:24rem)]:shrink-0 justify-center gap-x-4">
        {owners.map(({ node, share, stored, count }) => (
          <li
            key={node}
            className="flex cursor-default items-center gap-1"
            onPointerEnter={() => setPointed(node)}
            onPointerLeave={() => setPointed(undefined)}
          >
            {!isWalk && (
              <span
                className="size-3 rounded-sm forced-color-adjust-none"
                style={{ background: nodeColour(colourIndexOf(lab, node)) }}
              />
            )}
            <b translate="no">{`${node}:`}</b>{' '}
            <span className={UNLESS_SMALL}>{`${countOf(count, TOKEN_NOUNS[placement])}, `}</span>
            {`${Math.round(100 * share)}%`}
            {skipsNodes && ` (${Math.round(100 * stored)}% of replicas)`}
          </li>
        ))}
      </ul>
      <p className="text-ink-2 [@container(max-height:24rem)]:shrink-0">
        <span className={UNLESS_SMALL}>
          <span className={isWalk ? 'sr-only' : ''}>{ABOUT[placement]}</span> {hasRacks && RACKS}{' '}
        </span>
        <span data-controls="">
          <Button look="link" className="min-h-6" onClick={() => openDialog('placement')}>
            Compare placements…
          </Button>
        </span>
      </p>
    </section>
  );
}
