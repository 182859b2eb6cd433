// Beats for failure detection, and a sample of the gossip that it relies on. Every node reaches the same conclusions,
// so only the first to reach each one is narrated.

import { isLargeCluster } from '../../base/cluster-size';
import type { NodeId } from '../../base/ids';
import { isDown, isGone, obstacleBetween } from '../facts/faults';
import { timeSpanText } from '../text/units';
import type { BeatList, Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import { NewsBeats } from './news-beats';
import { agree, nodesText } from './wording';

/** The lab time between two narrated gossip messages. It is longer during a fault, whose detection is the story. */
const GOSSIP_GAP_US = { healthy: 2_000_000, faulty: 4_000_000 };
/** After one suspicion or recovery is narrated in full, others within this lab time are not. */
const EPISODE_US = 3_000_000;

export class MembershipBeats {
  /** What has been narrated about each node since it was last seen up. */
  private readonly verdicts = new Map<NodeId, 'suspected' | 'down'>();
  private suspicion: { readonly by: NodeId; readonly of: NodeId; readonly at: number } | undefined;
  private recovery = { at: Number.NEGATIVE_INFINITY, wasDown: false };
  private gossip: { readonly from: NodeId; readonly heartbeat: number; readonly at: number; to?: NodeId } | undefined;
  private readonly news: NewsBeats;

  constructor(
    private readonly list: BeatList,
    private readonly facts: ClusterFacts,
  ) {
    this.news = new NewsBeats(list, facts);
  }

  add(event: NodeEvent): void {
    const { node, at } = event;
    const say = (kind: string, tone: NonNullable<Draft['tone']>, text: Draft['text'], ...others: NodeId[]) =>
      void this.list.add({ kind, topic: 'failure-detection', tone, text, nodes: [node, ...others] });
    const isFollowed = 'of' in event && this.suspicion?.by === node && this.suspicion.of === event.of;
    const isLarge = isLargeCluster(this.facts.view.nodes.size);
    this.news.add(event);

    switch (event.kind) {
      case 'NodeSuspected': {
        const { of } = event;
        if (this.verdicts.has(of)) return;
        this.verdicts.set(of, 'suspected');
        if (at - (this.suspicion?.at ?? Number.NEGATIVE_INFINITY) < EPISODE_US) return;
        this.suspicion = { by: node, of, at };
        const silence = timeSpanText(at - event.lastRoseAt);
        say(
          'node-suspected',
          'waiting',
          `${node} has seen no new heartbeat of ${of} for ${silence}, so it suspects ${of} and asks its peers.`,
          of,
        );
        return;
      }

      case 'SuspicionConfirmed':
        if (!isFollowed || event.count >= event.needed || event.count > 1) return;
        say(
          'suspicion-confirmed',
          'waiting',
          `${event.by} has not heard from ${event.of} either: confirmation ${event.count} of ${event.needed}.`,
          event.by,
          event.of,
        );
        return;

      case 'NodeDeclaredDown': {
        const { of, confirmers } = event;
        if (this.verdicts.get(of) === 'down') return;
        this.verdicts.set(of, 'down');
        if (this.suspicion?.of === of) this.suspicion = { ...this.suspicion, by: of }; // its later confirmations add nothing
        if (isLarge && !this.news.follows(event)) return;
        const why =
          confirmers.length === 0
            ? ''
            : `${nodesText(confirmers)} ${agree(confirmers, 'confirms', 'confirm')} the silence, so `;
        say('marked-down', 'failure', `${why}${node} marks ${of} as down and gossips the news.`, of, ...confirmers);
        return;
      }

      case 'NodeSeenUp':
        if (isDown(this.facts.view, event.of)) {
          if (isGone(this.facts.view, event.of) || !this.verdicts.delete(event.of)) return;
          say(
            'seen-up',
            'waiting',
            `An old heartbeat of ${event.of} reaches ${node}, which marks it as up although it is down.`,
            event.of,
          );
          return;
        }
        if (!this.recordRecovery(event.of, at)) return;
        say(
          'seen-up',
          'success',
          `${node} sees a new heartbeat of ${event.of}, so it marks ${event.of} as up again.`,
          event.of,
        );
        return;
      default:
        if (!isLarge) this.sampleGossip(event); // one pair among thousands says nothing
    }
  }

  /** Returns whether to narrate the recovery. The end of a mere suspicion does not hide that of a `down` verdict. */
  private recordRecovery(node: NodeId, at: number): boolean {
    const wasDown = this.verdicts.get(node) === 'down';
    if (!this.verdicts.delete(node)) return false;

    const isRepeat = at - this.recovery.at < EPISODE_US && (this.recovery.wasDown || !wasDown);
    if (!isRepeat) this.recovery = { at, wasDown };
    return !isRepeat;
  }

  private sampleGossip(event: NodeEvent): void {
    const { node, at } = event;
    const { gossip } = this;
    const draft = (kind: string, text: Draft['text'], nodes: readonly NodeId[]): Draft => ({
      kind,
      topic: 'gossip',
      text,
      nodes,
      onlyIn: 'gossip',
    });
    const { view } = this.facts;
    if (event.kind === 'HeartbeatRaised') {
      const gap = GOSSIP_GAP_US[this.facts.isHealthy ? 'healthy' : 'faulty'];
      if (gossip === undefined || at - gossip.at >= gap) this.gossip = { from: node, heartbeat: event.heartbeat, at };
    } else if (event.kind === 'MessageSent' && event.type === 'Gossip') {
      if (gossip?.from !== node || gossip.at !== at) return;
      if (obstacleBetween(view, node, event.to) === undefined) gossip.to ??= event.to;
      const earlier = this.list.current(({ kind, nodes }) => kind === 'gossip-sent' && nodes[0] === node);
      const nodes = [...new Set([node, ...(earlier?.nodes ?? []), event.to])];
      const text = `${node} raises its heartbeat to ${gossip.heartbeat} and sends its table to ${nodesText(nodes.slice(1))}.`;
      this.list.extend(earlier, draft('gossip-sent', text, nodes));
    } else if (event.kind === 'MembershipMerged' && gossip?.to === node && gossip.from === event.from) {
      this.gossip = { ...gossip, from: node }; // keeps the time of the sample, and matches no further message
      const risen = event.rose.map(([each]) => each);
      const silent = [...view.nodes.keys()].filter(
        (each) => isDown(view, each) && !isGone(view, each) && !risen.includes(each),
      );
      const copied =
        risen.length === 0
          ? `${event.from}’s table has nothing newer than ${node}’s.`
          : `${node} copies the newer ${agree(risen, 'heartbeat', 'heartbeats')} of ${nodesText(risen)}.`;
      const text = [
        ...(silent.length === 1 ? [`${copied} The heartbeat of ${silent[0]} does not increase.`] : []),
        copied,
      ];
      this.list.add(draft('gossip-merged', text, [...new Set([node, event.from, ...risen, ...silent])]));
    }
  }
}
