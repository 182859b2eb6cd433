// Removes the parts that a lesson hides from the gossip state. The cards, the matrix, the figure and their spoken texts
// use the result.
import type { NodeId } from '#base/ids.ts';
import type { GossipState } from '#simulator/trace/headlines/gossip-focus.ts';
import type { MemberStatusView } from '#simulator/trace/views/views.ts';
import { DIAGRAM_PARTS, type DiagramPart } from '../../guidance/parts';
import { partOf, type Round } from './gossip-rounds';

/** Its view lacks the hidden entries and their suspicions, and `nodes` the hidden nodes. */
export interface ShownGossip extends GossipState {
  /** Whether an entry's place stays empty. An entry that is only missing from the view says "no heartbeat". */
  readonly isBlank: (observer: NodeId, subject: NodeId, status?: MemberStatusView['status']) => boolean;
  /** The nodes that have a row in the matrix. */
  readonly rows: readonly NodeId[];
  readonly hasSilence: boolean;
  /** Whether entries that have just risen are marked. */
  readonly hasExchange: boolean;
  /** Whether the figure marks the nodes that have stopped. */
  readonly hasStatus: boolean;
  readonly hasHeartbeats: boolean;
  /** Whether a sentence may sum up all tables. */
  readonly hasSummary: boolean;
  readonly showsRound: (round: Round) => boolean;
}

const SUMMARISED_PARTS: readonly DiagramPart[] = ['headline', 'status', ...DIAGRAM_PARTS.gossipStates];

export function shownGossipOf(state: GossipState, hidden: readonly DiagramPart[]): ShownGossip {
  const shows = (part: DiagramPart) => !hidden.includes(part);
  const hasAllTables = !hidden.some((part) => /^(of|by|node):/.test(part));
  const hasAllRows = !hidden.some((part) => part.startsWith('row:'));
  const hasAllEntries = hasAllTables && hasAllRows && shows('heartbeat') && shows('suspected') && shows('down');

  const isBlank: ShownGossip['isBlank'] = (observer, subject, status) => {
    if (hasAllEntries) return false;

    const held = status ?? state.view.membership.get(observer)?.get(subject)?.status ?? 'up';
    const parts: DiagramPart[] = [held === 'up' ? 'heartbeat' : held, `row:${observer}`];
    if (observer !== subject) parts.push(`of:${subject}`, `by:${observer}`);
    return ![...parts, `node:${observer}` as const, `node:${subject}` as const].every(shows);
  };
  const nodes = hasAllTables ? state.nodes : state.nodes.filter((node) => shows(`node:${node}`));

  return {
    ...state,
    view: hasAllEntries ? state.view : withoutEntries(state.view, isBlank),
    nodes,
    isBlank,
    rows: nodes.filter((node) => shows(`row:${node}`)),
    hasSilence: shows('silence'),
    hasExchange: shows('exchange') && shows('heartbeat'),
    hasStatus: shows('status'),
    hasHeartbeats: shows('heartbeat'),
    hasSummary: hasAllEntries && SUMMARISED_PARTS.every(shows),
    // Gossip messages carry whole tables, and a confirmation names its suspect.
    showsRound: (round) =>
      shows(partOf(round)) &&
      hasAllTables &&
      shows(round.kind === 'gossip' ? 'heartbeat' : 'suspected') &&
      shows('down'),
  };
}

function withoutEntries(view: GossipState['view'], isBlank: ShownGossip['isBlank']): GossipState['view'] {
  const tables = [...view.membership].map(
    ([observer, table]) => [observer, new Map([...table].filter(([subject]) => !isBlank(observer, subject)))] as const,
  );
  const suspicions = view.suspicions.suspicions.filter(
    ({ believer, subject, verdict }) => !isBlank(believer, subject, verdict === undefined ? 'suspected' : 'down'),
  );
  return { ...view, membership: new Map(tables), suspicions: { ...view.suspicions, suspicions } };
}
