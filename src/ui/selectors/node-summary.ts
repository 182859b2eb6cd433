// A node's status line: its actual state, and whether peers suspect it or have marked it down.
import type { NodeId } from '../../base/ids';
import type { ClusterView } from '../../trace/views/views';
import { countText } from '../format/numbers';
import { hintsWaitingFor } from './held-hints';
import {
  clockAndDiskLabels,
  isIsolated,
  isRemoved,
  isRestartUnnoticed,
  keyCountText,
  ringRole,
} from './node-conditions';
import type { Tone } from './request-summary';

export interface NodeSummary {
  readonly text: string;
  readonly tone: Tone;
}

export function summarizeNode(view: ClusterView, node: NodeId): NodeSummary {
  const state = view.nodes.get(node);
  if (state === undefined) return { text: 'starting', tone: 'running' };
  if (state.state === 'crashed') return { text: `crashed: ${state.reason ?? 'reason unknown'}`, tone: 'bad' };
  if (state.state === 'dead') {
    const removal = isRemoved(view, node) ? ' · removed' : view.ring.leaving.includes(node) ? ' · leaving' : '';
    return { text: `down${removal}${pendingHintsText(view, node)}`, tone: 'bad' };
  }
  if (state.paused) return { text: ['paused: unresponsive', ...clockAndDiskLabels(state)].join(' · '), tone: 'warn' };
  if (isIsolated(view, node)) return { text: 'up, but isolated', tone: 'warn' };
  const belief = suspicionSummary(view, node);
  if (belief !== undefined) return belief;
  const role = ringRole(view, node);
  const parts = [
    ...(state.full === undefined ? [] : ['disk full']),
    ...(state.rebuilding === undefined ? [] : ['rebuilding']),
    ...(role === 'member' ? [] : [role]),
    ...(state.capacity === 1 ? [] : [`cap ${state.capacity}×`]),
    keyCountText(state),
    ...(state.hintsHeld === 0 ? [] : [`${state.hintsHeld} ◆`]),
    ...clockAndDiskLabels(state),
  ];
  const isHealthy = state.full === undefined && state.rebuilding === undefined;
  return { text: parts.join(' · '), tone: isHealthy ? 'running' : 'warn' };
}

const pendingHintsText = (view: ClusterView, node: NodeId): string => {
  const waiting = hintsWaitingFor(view.hints, node).reduce((sum, { count }) => sum + count, 0);
  return waiting === 0 ? '' : ` · ${waiting} ◆ pending`;
};

/** Describes a running node that live peers suspect or have marked down. Undefined if no live peer does. */
function suspicionSummary(view: ClusterView, node: NodeId): NodeSummary | undefined {
  const doubters = { suspected: [] as NodeId[], down: [] as NodeId[] };
  for (const [observer, entries] of view.membership) {
    const status = entries.get(node)?.status ?? 'up';
    if (status !== 'up' && view.nodes.get(observer)?.state === 'live') doubters[status].push(observer);
  }
  const all = [...doubters.down, ...doubters.suspected];
  if (all.length === 0) return undefined;
  if (all.every((observer) => view.links.cut.has(`${node}>${observer}`)))
    return { text: `up, cut off from ${countText(countCutLinksFrom(view, node), 'node')}`, tone: 'warn' };
  if (isRestartUnnoticed(view, node)) return { text: `restarted, not yet seen by ${all.length}`, tone: 'warn' };
  const { length } = doubters.down;
  const text = length > 0 ? `marked down by ${length}` : `suspected by ${all.length}`;
  return { text: `up, but ${text}`, tone: 'warn' };
}

const countCutLinksFrom = ({ nodes, links }: ClusterView, node: NodeId): number =>
  [...nodes.keys()].filter((other) => links.cut.has(`${node}>${other}`)).length;

const MAX_NAMES = 3;

/** Lists nodes as `n1`, `n1 and n2` or `n1, n2 and n3`, and counts a longer list: `4 nodes`. */
export function nodeListText(nodes: readonly string[]): string {
  if (nodes.length > MAX_NAMES) return countText(nodes.length, 'node');
  return nodes.length < 2 ? nodes.join('') : `${nodes.slice(0, -1).join(', ')} and ${nodes.at(-1)}`;
}
