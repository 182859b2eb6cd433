// Every replica in a running cluster, and what the latest join or leave did to it, for a lesson's `replicas` stage.
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { RingFigure } from './problem';

export interface PlacedReplica {
  readonly key: string;
  readonly node: string;
  /** A `former` replica is deleted, or is about to be. */
  readonly state: 'kept' | 'new' | 'former';
}

const MAX_KEYS = 12;

/** `figure` is undefined unless the ring has a `tokenRange`. It includes a node that has left. */
export function replicaPlacement(view: ClusterView, config: Settings) {
  const { changes, change } = view.ring;
  const allChanges = change === undefined ? changes : [...changes, change];
  const before = ringOf(config, allChanges.slice(0, -1));
  const after = ringOf(config, allChanges);
  const ring = after.nodes.length < before.nodes.length ? before : after;
  const keys = [...view.versions.values()].slice(0, MAX_KEYS);

  const replicas = keys.flatMap(({ key, holders }) => {
    const had = before.preference(before.tokenOf(key), config.n);
    const has = after.preference(after.tokenOf(key), config.n);

    return ring.nodes.flatMap((node): PlacedReplica[] => {
      if (change === undefined && had.includes(node) && !has.includes(node)) return [{ key, node, state: 'former' }];
      return holders.get(node)?.hasValue ? [{ key, node, state: had.includes(node) ? 'kept' : 'new' }] : [];
    });
  });

  const states = new Map<string, string>();
  for (const node of ring.nodes) {
    if (!before.nodes.includes(node)) states.set(node, change === undefined ? 'joined' : 'joins');
    if (!after.nodes.includes(node)) states.set(node, change === undefined ? 'left' : 'leaves');
  }

  const range = config.placement === 'modulo' ? undefined : ring.tokenRange;
  const figure: RingFigure | undefined = range && {
    kind: 'ring',
    range,
    tokens: ring.tokens.map(({ node, token }) => ({ node, token: Number(ring.displayed(token)) })),
    keys: keys.map(({ key }) => ({ name: key, token: Number(ring.displayed(ring.tokenOf(key))) })),
    states,
  };

  return { nodes: ring.nodes, states, replicas, figure, omittedKeys: view.versions.size - keys.length };
}
