// What the Overview's grid shows: the few nodes that work on a key, or those that take part in a ring change.
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { isDown } from '#simulator/trace/facts/faults.ts';
import { shareText } from '#simulator/trace/text/units.ts';
import type { ClusterView, RingMovesView } from '#simulator/trace/views/views.ts';
import { nodeListText } from '../../format/numbers';
import { classify, type GridPicture } from './grid-picture';

export interface ClusterPicture extends GridPicture {
  readonly headline: string;
}

export interface KeyNodes {
  readonly name: string;
  readonly home: readonly NodeId[];
  /** The fallbacks, and the node that received the request. */
  readonly helpers: readonly NodeId[];
}

/** If more nodes than this are down, or receive ranges, they are not named. */
const MAX_NAMED = 3;
/** More lines than this would hide the cells. */
const MAX_TRANSFER_LINES = 200;

const ifFew = (nodes: readonly NodeId[]) => (nodes.length <= MAX_NAMED ? nodes : []);

export function keyPicture(nodes: readonly NodeId[], view: ClusterView, key: KeyNodes | undefined): ClusterPicture {
  const { home = [], helpers = [] } = key ?? {};
  const labels = {
    strong: 'home replica',
    soft: 'entry node or fallback',
    plain: key ? 'not involved' : 'running',
    paused: 'paused',
  };
  const classes = classify(nodes, view, labels, (node) => {
    if (view.nodes.get(node)?.paused) return 'paused';
    if (home.includes(node)) return 'strong';
    return helpers.includes(node) ? 'soft' : 'plain';
  });

  const all = countOf(nodes.length, 'node');
  return {
    headline: key ? `${key.name} belongs on ${home.length} of ${all}` : `${all}, one cell for each`,
    classes,
    named: [...home, ...helpers, ...ifFew(nodes.filter((node) => isDown(view, node)))],
    arrows: [],
  };
}

export function transferPicture(nodes: readonly NodeId[], view: ClusterView, moves: RingMovesView): ClusterPicture {
  const transfers = [...view.transfers.values()];
  const sources = new Set(transfers.map(({ source }) => source));
  const gainers = new Set(moves.gains.map(({ node }) => node));
  const labels = { new: 'receives ranges', strong: 'sends ranges', plain: 'not involved' };
  const classes = classify(nodes, view, labels, (node) => {
    if (gainers.has(node)) return 'new';
    return sources.has(node) ? 'strong' : 'plain';
  });

  const from = sources.size === 0 ? '' : ` from ${countOf(sources.size, 'node')}`;
  const copied = `${countOf(moves.keysStreamed, 'key')} copied`;
  return {
    headline: `${shareText(moves.share)} of the key space moves${from} to ${nodeListText([...gainers])} (${copied})`,
    classes,
    named: ifFew([...gainers]),
    arrows: transfers.length > MAX_TRANSFER_LINES ? [] : transfers.map(({ source, gainer }) => [source, gainer]),
  };
}
