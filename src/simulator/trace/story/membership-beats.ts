// Beats for failure detection, and a sample of the gossip that it relies on. Every node reaches the same conclusions,
// so only the first to reach each one is narrated.

import { isLargeCluster } from '#base/cluster-size.ts';
import type { NodeId } from '#base/ids.ts';
import { changesFaults, isDown, isGone, isResponsive, obstacleBetween } from '../facts/faults';
import { startTrail } from '../facts/heartbeat-trail';
import type { Beat } from './beat';
import type { BeatList, Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import { HeartbeatBeats } from './heartbeat-beats';
import { NewsBeats } from './news-beats';
import type { Statement } from './statements/statement';

/** The lab time between two narrated gossip messages. It is longer during a fault, whose detection is the story. */
const GOSSIP_GAP_US = { healthy: 2_000_000, faulty: 4_000_000 };
/** After one suspicion or recovery is narrated in full, others within this lab time are not. */
const EPISODE_US = 3_000_000;
const SILENCING_KINDS: readonly NodeEvent['kind'][] = ['NodeKilled', 'NodeCrashed', 'NodePaused', 'LinkCut'];

interface GossipSample {
  readonly from: NodeId;
  readonly heartbeat: number;
  readonly at: number;
  to?: NodeId;
  /** The node has begun another round. After a pause, it can do so at the same instant. */
  isOver?: boolean;
}

export class MembershipBeats {
  /** What has been narrated about each node since it was last seen up. */
  private readonly verdicts = new Map<NodeId, 'suspected' | 'down'>();
  private suspicion: { readonly by: NodeId; readonly of: NodeId; readonly at: number } | undefined;
  private recovery = { at: Number.NEGATIVE_INFINITY, wasDown: false };
  private gossip: GossipSample | undefined;
  private lastSampled: NodeId | undefined;
  /** For a user, one round is narrated on request and after each fault. Otherwise rounds are sampled regularly. */
  private isRoundWanted = false;
  private sender: NodeId | undefined;
  /** The link that was just cut. For a user, the next heartbeat of `from` is followed around it. */
  private cut: NodeEvent<'LinkCut'> | undefined;
  private heartbeat: HeartbeatBeats | undefined;
  private readonly news: NewsBeats;

  constructor(
    private readonly list: BeatList,
    private readonly facts: ClusterFacts,
    private readonly followsUser: boolean,
  ) {
    this.news = new NewsBeats(list, facts);
  }

  narrateRound(sender: NodeId | undefined): void {
    this.isRoundWanted = true;
    this.sender = sender;
  }

  add(event: NodeEvent, index: number): void {
    const { node, at } = event;
    const say = (statement: Statement, tone: Beat['tone'], ...others: NodeId[]) =>
      void this.list.add({ statement, topic: 'failure-detection', tone, nodes: [node, ...others] });
    const isFollowed = 'of' in event && this.suspicion?.by === node && this.suspicion.of === event.of;
    const isLarge = isLargeCluster(this.facts.view.nodes.size);
    this.news.add(event);
    if (event.kind === 'MembershipMerged') this.addHeartbeat(event);
    if (this.followsUser && !isLarge) this.followAroundCut(event, index);

    switch (event.kind) {
      case 'NodeSuspected': {
        const { of } = event;
        if (this.verdicts.has(of)) return;
        this.verdicts.set(of, 'suspected');
        if (this.addSuspect(event)) return;
        if (at - (this.suspicion?.at ?? Number.NEGATIVE_INFINITY) < EPISODE_US) return;
        this.suspicion = { by: node, of, at };
        say({ kind: 'node-suspected', node, suspects: [of], silenceUs: at - event.lastRoseAt }, 'waiting', of);
        return;
      }

      case 'SuspicionConfirmed': {
        const { of, by, count, needed } = event;
        if (isFollowed && count < needed && count === 1)
          say({ kind: 'suspicion-confirmed', node, of, by, count, needed }, 'waiting', by, of);
        return;
      }

      case 'NodeDeclaredDown': {
        const { of, confirmers } = event;
        if (this.verdicts.get(of) === 'down') return;
        this.verdicts.set(of, 'down');
        if (this.suspicion?.of === of) this.suspicion = { ...this.suspicion, by: of }; // its later confirmations add nothing
        if (isLarge && !this.news.follows(event)) return;
        const isPartition = this.facts.sidesSeparating(node, of) > 0;
        say({ kind: 'marked-down', node, of, confirmers, isPartition }, 'failure', of, ...confirmers);
        return;
      }

      case 'NodeSeenUp': {
        const { of } = event;
        const { view } = this.facts;
        const isWrong = isDown(view, of);
        const isNews = isWrong ? !isGone(view, of) && this.verdicts.delete(of) : this.recordRecovery(of, at);
        if (isNews)
          say({ kind: 'seen-up', node, of, isDown: isWrong, was: event.was }, isWrong ? 'waiting' : 'success', of);
        return;
      }
      default:
        if (!isLarge) this.sampleGossip(event); // one pair among thousands says nothing
    }
  }

  /** Adds a suspect to the node's beat of this instant. Returns false if it has none. */
  private addSuspect({ node, of, at, lastRoseAt }: NodeEvent<'NodeSuspected'>): boolean {
    const beat = this.list.current(({ kind, nodes }) => kind === 'node-suspected' && nodes[0] === node);
    if (beat?.statement.kind !== 'node-suspected') return false;

    const suspects = [...beat.statement.suspects, of];
    const statement = { ...beat.statement, suspects, silenceUs: Math.min(beat.statement.silenceUs, at - lastRoseAt) };
    this.list.extend(beat, { statement, topic: beat.topic, tone: beat.tone, nodes: [node, ...suspects] });
    return true;
  }

  /** A node reports a recovery before the heartbeat that caused it. The beat's picture must show that heartbeat. */
  private addHeartbeat({ node, rose, at }: NodeEvent<'MembershipMerged'>): void {
    if (at !== this.recovery.at) return;

    const beat = this.list.current(
      ({ kind, nodes }) => kind === 'seen-up' && nodes[0] === node && rose.some(([of]) => of === nodes[1]),
    );
    if (beat !== undefined) this.list.extend(beat, beat);
  }

  /** Returns whether to narrate the recovery. The end of a mere suspicion does not hide that of a `down` verdict. */
  private recordRecovery(node: NodeId, at: number): boolean {
    const wasDown = this.verdicts.get(node) === 'down';
    if (!this.verdicts.delete(node)) return false;

    const isRepeat = at - this.recovery.at < EPISODE_US && (this.recovery.wasDown || !wasDown);
    if (!isRepeat) this.recovery = { at, wasDown };
    return !isRepeat;
  }

  private followAroundCut(event: NodeEvent, index: number): void {
    const { cut } = this;
    this.heartbeat?.add(event);
    if (changesFaults(event)) {
      if (event.kind !== 'LinkCut') this.cut = undefined;
      else if (cut?.at !== event.at) this.cut = event;
      if (event.kind === 'LinkCut') this.gossip = undefined; // the rest of an earlier round would come between
    }
    if (event.kind !== 'HeartbeatRaised' || cut === undefined) return;

    // Where no relay gets a heartbeat through, the story is that of failure detection.
    const { view } = this.facts;
    const trail = startTrail({ ...event, node: cut.from }, view);
    const isRelayed =
      isResponsive(view, cut.from) &&
      trail.cutOff.includes(cut.to) &&
      trail.unreached.length === 0 &&
      this.verdicts.get(cut.from) !== 'down';
    if (isRelayed && event.node !== cut.from) return;

    this.cut = undefined;
    if (!isRelayed) return;
    this.isRoundWanted = false;
    this.heartbeat = new HeartbeatBeats(this.list, trail, index);
  }

  private isRoundDue({ node, at }: NodeEvent): boolean {
    const { gossip, sender = node } = this;
    if (this.cut !== undefined || this.heartbeat?.isOver === false) return false;
    if (this.followsUser) return this.isRoundWanted && (node === sender || !isResponsive(this.facts.view, sender));

    // The gap is a multiple of the gossip interval, so the same node would be sampled every time, like a leader.
    const gap = GOSSIP_GAP_US[this.facts.isHealthy ? 'healthy' : 'faulty'];
    return gossip === undefined || at - gossip.at >= (node === this.lastSampled ? 2 * gap : gap);
  }

  private sampleGossip(event: NodeEvent): void {
    const { node, at } = event;
    const { gossip } = this;
    const draft = (statement: Statement, sender: NodeId, nodes: readonly NodeId[]): Draft => ({
      statement,
      topic: 'gossip',
      nodes,
      onlyIn: 'gossip',
      subject: { view: 'gossip', sender },
    });
    const { view } = this.facts;
    if (SILENCING_KINDS.includes(event.kind)) this.isRoundWanted = true;
    else if (event.kind === 'HeartbeatRaised') {
      if (this.isRoundDue(event)) {
        this.isRoundWanted = false;
        this.gossip = { from: node, heartbeat: event.heartbeat, at };
        this.lastSampled = node;
      } else if (gossip?.from === node) gossip.isOver = true;
    } else if (event.kind === 'MessageSent' && event.type === 'Gossip') {
      if (gossip?.from !== node || gossip.at !== at || gossip.isOver) return;
      if (obstacleBetween(view, node, event.to) === undefined) gossip.to ??= event.to;
      const earlier = this.list.current(({ kind, nodes }) => kind === 'gossip-sent' && nodes[0] === node);
      const nodes = [...new Set([node, ...(earlier?.nodes ?? []), event.to])];
      const statement = { kind: 'gossip-sent', node, heartbeat: gossip.heartbeat, to: nodes.slice(1) } as const;
      this.list.extend(earlier, draft(statement, node, nodes));
    } else if (event.kind === 'MembershipMerged' && gossip?.to === node && gossip.from === event.from) {
      this.gossip = { ...gossip, from: node }; // keeps the time of the sample, and matches no further message
      const risen = event.rose.map(([each]) => each);
      const silent = [...view.nodes.keys()].filter(
        (each) => isDown(view, each) && !isGone(view, each) && !risen.includes(each),
      );
      const { from } = event;
      const statement = {
        kind: 'gossip-merged',
        node,
        from,
        risen,
        silent: silent.length === 1 ? silent[0] : undefined,
      } as const;
      this.list.add(draft(statement, from, [...new Set([node, from, ...risen, ...silent])]));
    }
  }
}
