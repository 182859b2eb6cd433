// The membership tables where the cards cannot hold them: one in each row, or else only their entries for one node.

import type { NodeId } from '../../../base/ids';
import { MAX_FULLY_MONITORED, peerEntriesFor } from '../../../trace/headlines/gossip-focus';
import { ageText } from '../../../trace/headlines/gossip-headline';
import { useLab } from '../../context/lab-context';
import { MAX_NODES_WITH_LINKS } from '../picture/geometry/ring-geometry';
import { changedAt, recentRounds, roundToShow } from './gossip-rounds';
import { entryOf, MembershipEntry } from './membership-entry';
import { CELL_SHAPES } from './membership-text';
import { MAX_TABLE_COLUMNS } from './network-layout';
import type { ShownGossip } from './shown-gossip';

interface GossipMatrixProps {
  readonly state: ShownGossip;
  /** The node in question. */
  readonly subject: NodeId;
  /** The number of trace events before the playhead. */
  readonly index: number;
  /** In px at the default font size. */
  readonly width: number;
}

/** The widths that a column needs for a counter, and for a counter with words. */
const COLUMN_WIDTH = { counter: 38, words: 56 };
const WORDS = { own: 'own', unknown: 'no news', suspected: 'suspected', down: 'down' };

export function GossipMatrix(props: GossipMatrixProps) {
  const { state, subject, index, width } = props;
  const { view, at, nodes } = state;
  const { trace } = useLab();
  const columnWidth = width / (nodes.length + 1);
  if (nodes.length > MAX_NODES_WITH_LINKS || columnWidth < COLUMN_WIDTH.counter) return <EntriesOfOneNode {...props} />;

  const round = state.hasExchange ? roundToShow(recentRounds(trace, index), []) : undefined;
  const hasWords = nodes.length <= MAX_TABLE_COLUMNS && columnWidth >= COLUMN_WIDTH.words;
  const isDown = (node: NodeId) => view.nodes.get(node)?.state !== 'live';
  const header = (node: NodeId) => ({
    title: isDown(node) ? `${node} is down` : node,
    className: `truncate ${isDown(node) ? 'text-bad line-through' : ''}`,
    children: node,
  });

  const cell = (observer: NodeId, peer: NodeId) => {
    const entry = entryOf(state, observer, peer, true);
    const { roseAt = at } = view.membership.get(observer)?.get(peer) ?? {};
    const age = state.hasSilence ? `${ageText(at - roseAt)} ago` : undefined;
    const words = entry.kind === 'up' ? age : WORDS[entry.kind];
    const isChanged = changedAt(observer, round, view).has(peer);
    return (
      <td key={peer} data-part={isChanged ? 'exchange' : undefined} className="p-0">
        <MembershipEntry
          {...{ ...entry, isChanged }}
          note={hasWords ? words : undefined}
          isInQuestion={peer === subject}
          className={`w-full flex-col justify-center ${hasWords ? 'h-[3.4em]' : 'h-[1.9em] pb-1'}`}
        />
      </td>
    );
  };

  return (
    <table
      className={`my-auto w-full table-fixed border-separate border-spacing-0.5 ${hasWords ? '@2xl:text-lg' : '@2xl:text-sm @7xl:text-xl'}`}
    >
      <caption className="text-left font-semibold">What each node (row) has heard of each peer (column)</caption>
      <thead>
        <tr>
          <td />
          {nodes.map((node) => (
            <th key={node} scope="col" data-part={`node:${node}`} {...header(node)} />
          ))}
        </tr>
      </thead>
      <tbody>
        {state.rows.map((observer) => (
          <tr key={observer} data-part={`row:${observer}`}>
            <th scope="row" {...header(observer)} />
            {nodes.map((peer) => cell(observer, peer))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function EntriesOfOneNode({ state, subject }: GossipMatrixProps) {
  const beliefs = peerEntriesFor(state, subject);
  // Of a large cluster's peers, those that have received a heartbeat come first.
  const shown =
    beliefs.length > MAX_FULLY_MONITORED
      ? beliefs.toSorted((a, b) => Number(b.heartbeat > 0) - Number(a.heartbeat > 0)).slice(0, MAX_FULLY_MONITORED)
      : beliefs;

  return (
    <>
      <h3 className="font-semibold @2xl:text-sm">
        The heartbeat of {subject} that each running peer has heard
        {shown.length < beliefs.length && ` (${shown.length} of ${beliefs.length} peers)`}
      </h3>
      <div className="grid grid-cols-[repeat(auto-fill,minmax(3.5em,1fr))] gap-1 @2xl:text-base">
        {shown.map(({ observer, status }) => (
          <MembershipEntry
            key={observer}
            {...entryOf(state, observer, subject, true)}
            name={status === 'up' ? observer : `${CELL_SHAPES[status]} ${observer}`}
            isInQuestion
            isChanged={false}
            className="h-[3em] flex-col justify-center"
          />
        ))}
      </div>
    </>
  );
}
