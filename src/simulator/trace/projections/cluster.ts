// Projects the cluster's settings, seed, session and node numbering.
import type { NodeId } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import type { ClusterInfoView, ClusterView } from '../views/views';
import type { Mutable, Projection } from './projection';

export type ClusterState = Mutable<ClusterInfoView>;

/** The number of distinct node colours. A departed node's colour is reused only after all have been assigned. */
export const DISTINCT_NUMBERS = 12;

export const clusterProjection: Projection<ClusterState> = {
  initial: () => ({
    settings: undefined,
    seed: 0,
    session: 0,
    firstSession: 0,
    everyNode: [],
    numbers: new Map(),
    untracedPrefixes: [],
  }),
  copy: (state) => ({ ...state }),
  weight: () => 4,
  apply(state: ClusterState, event: LabEvent, { nodes }: ClusterView): void {
    if (event.kind === 'NodeAdded') assignColourNumbers(state, [event.subject], nodes.keys());
    if (event.kind === 'LoadStarted' && event.trace !== 'all')
      state.untracedPrefixes = [...new Set([...state.untracedPrefixes, event.prefix])];
    if (event.kind !== 'LabOpened') return;
    state.settings = event.settings;
    state.seed = event.seed;
    state.session = event.session;
    state.firstSession ||= event.session;
    assignColourNumbers(
      state,
      event.settings.nodes.map(({ id }) => id),
      nodes.keys(),
    );
  },
};

function assignColourNumbers(state: ClusterState, nodes: readonly NodeId[], present: Iterable<NodeId>): void {
  const fresh = nodes.filter((node) => !state.numbers.has(node));
  if (fresh.length === 0) return;
  const numbers = new Map(state.numbers);
  const taken = new Set([...present].map((node) => numbers.get(node)));
  let lowest = 0;
  for (const node of fresh) {
    while (taken.has(lowest)) lowest++;
    const number = numbers.size < DISTINCT_NUMBERS ? numbers.size : lowest;
    numbers.set(node, number);
    taken.add(number);
  }
  state.everyNode = [...state.everyNode, ...fresh];
  state.numbers = numbers;
}
