// Beats for anti-entropy rounds. Many run at once, so the story follows one from its roots to its end, and counts the
// others. A round that the user has requested is always followed. Otherwise their selection decides.
import type { NodeId } from '#base/ids.ts';
import { obstacleBetween } from '../facts/faults';
import { onlyHintHolder } from '../facts/hint-holder';
import { homeReplicasOf } from '../facts/home-replicas';
import { isFillKey } from '../facts/sample-writes';
import type { Beat, RoundSubject } from './beat';
import type { BeatList, Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import type { RequestBeats } from './request-beats';
import type { Statement } from './statements/statement';

/** The Merkle view narrates at most one round without a difference in this much lab time. */
const AGREED_ROUND_GAP_US = 10_000_000;
/** For this long after a fault it narrates none, because the user is waiting for the round that finds a difference. */
const AFTER_FAULT_US = 120_000_000;
/** A round that has been silent for this long is no longer followed. */
const ROUND_TIMEOUT_US = 2_000_000;
/** Rounds that begin within this long after a repair are only counted, because a rebuild has hundreds of them. */
const REPAIR_BURST_US = 1_000_000;
/** One count covers at most this many rounds. */
const MAX_COUNTED_ROUNDS = 1000;
/** A selected node's differences are looked for among this many keys. */
const MAX_EXAMINED_KEYS = 200;

/** What the user has selected in the Merkle view. With a `round`, no other is narrated. */
export interface SelectedReplicas {
  readonly node?: NodeId | undefined;
  readonly range?: string | undefined;
  readonly round?: string | undefined;
}

type RoundEvent = Extract<NodeEvent, { round: string }>;

interface FollowedRound {
  subject: RoundSubject;
  lastAt: number;
  /** The number of hashes that differ on its latest level; 0 once its keys have had their beat. */
  differingHashes: number;
}

interface RunningRound {
  readonly peer: NodeId;
  readonly range: string;
  /** A hint that has updated one of the two replicas since the round began. */
  hint?: { readonly holder: NodeId | undefined; readonly owner: NodeId };
}

/** Rounds that repair keys in close succession. */
interface Burst {
  count: number;
  lastAt: number;
  /** The end of its first round, if that was followed. Otherwise the burst has a summary from the start. */
  readonly followed: Beat | undefined;
  summary: Beat | undefined;
}

export class MerkleBeats {
  selected: SelectedReplicas = {};
  /** Whether other `selected` replicas could have made the story follow another round. */
  dependsOnReplicas = false;
  private followed: FollowedRound | undefined;
  /** When the last followed round began, and when a round was last passed over for a selected one. */
  private followedAt = Number.NEGATIVE_INFINITY;
  private passedOverAt = Number.NEGATIVE_INFINITY;
  private burst: Burst | undefined;
  private agreedAt = Number.NEGATIVE_INFINITY;
  private faultyAt = Number.NEGATIVE_INFINITY;
  /** The round that each node has started and not ended. */
  private readonly running = new Map<NodeId, RunningRound>();
  /** The nodes whose requested repair has found different roots. */
  private readonly repairing = new Set<NodeId>();

  constructor(
    private readonly list: BeatList,
    private readonly facts: ClusterFacts,
    private readonly requests: RequestBeats,
    private readonly followsUser: boolean,
  ) {}

  /** REQUIRES: the facts do not include the event yet. */
  add(event: NodeEvent): void {
    const endsFault =
      event.kind === 'LinkHealed' ||
      event.kind === 'NodeResumed' ||
      (event.kind === 'NodeStarted' && event.incarnation > 1);
    if (endsFault || ('round' in event && !this.facts.isHealthy)) this.faultyAt = event.at;
    if (event.kind === 'VersionStored' && event.cause === 'hint-delivery') this.noteHint(event);
    if (event.kind === 'OperationEnded' && event.action === 'repair') this.endRepair(event);
    if (!('round' in event)) return;

    const followed = this.followed?.subject.round === event.round ? this.followed : undefined;
    if (followed !== undefined) followed.lastAt = event.at;

    if (event.kind === 'AntiEntropyStarted') this.running.set(event.node, { peer: event.peer, range: event.range });
    else if (event.kind === 'AntiEntropyEnded') this.end(event, followed !== undefined);
    else if (event.kind === 'MerkleLevelCompared' && event.level === 0) this.compareRoots(event);
    else if (event.kind === 'MerkleLevelCompared' && followed !== undefined) this.compareLevel(event, followed);
    else if (event.kind === 'BucketsExchanged' && followed !== undefined) this.findKeys(event, followed);
  }

  /** Returns the subject of the beat for a key that `from` has sent, or undefined if the story does not follow it. */
  subjectOfRepair({ node, key, at }: NodeEvent<'VersionStored'>, from: NodeId | undefined): RoundSubject | undefined {
    const subject = this.followedAtTime(at)?.subject;
    if (subject === undefined || from === undefined || ![node, from].every((each) => subject.pair.includes(each)))
      return undefined;

    const isFollowed = this.followsUser && subject.key ? key === subject.key : this.list.follows('anti-entropy', key);
    return isFollowed ? { ...subject, step: 'key-stored', key } : undefined;
  }

  private noteHint({ node: owner, key }: NodeEvent<'VersionStored'>): void {
    for (const [node, round] of this.running)
      if ((node === owner || round.peer === owner) && this.isInRange(key, round.range))
        round.hint ??= { holder: onlyHintHolder(this.facts.view, owner, key), owner };
  }

  /** The ranges that agree get no beat each, because the view would leave the one that differs for them. */
  private endRepair(event: NodeEvent<'OperationEnded'> & { readonly peer: NodeId }): void {
    const { subject: node, peer, outcome, totals } = event;
    if (this.repairing.delete(node) || outcome !== 'ok' || totals === undefined) return;

    const statement = { kind: 'merkle-all-agree', node, peer, ranges: totals.ranges } as const;
    this.list.add({ statement, topic: 'anti-entropy', tone: 'success', nodes: [node, peer] });
  }

  private followedAtTime(at: number): FollowedRound | undefined {
    return this.followed !== undefined && at - this.followed.lastAt < ROUND_TIMEOUT_US ? this.followed : undefined;
  }

  private say(statement: Statement, subject: RoundSubject, more: Partial<Draft>): Beat {
    return this.list.add({ statement, topic: 'anti-entropy', nodes: subject.pair, subject, ...more });
  }

  private compareRoots(event: NodeEvent<'MerkleLevelCompared'>): void {
    const { node, peer, round, range, at } = event;
    const subject = { view: 'merkle', round, range, pair: [node, peer], step: 0 } as const;
    const isRequested = event.requested === true;
    if (isRequested && countDiffering(event) === 0) return;
    if (isRequested) this.repairing.add(node);
    else if (this.followedAtTime(at) !== undefined) return;

    if (countDiffering(event) > 0) {
      const choice = this.choose(event);
      if (choice === undefined) return;

      this.followedAt = at;
      this.followed = { subject: { ...subject, ...choice }, lastAt: at, differingHashes: 1 };
      this.say({ kind: 'merkle-roots-differ', node, peer }, this.followed.subject, { tone: 'waiting' });
    } else if (at - this.agreedAt >= AGREED_ROUND_GAP_US && at - this.faultyAt >= AFTER_FAULT_US) {
      if (this.followsUser && !this.isOnDisplay(event)) return;

      this.agreedAt = at;
      const ended = { ...subject, step: 'ended' } as const;
      this.say({ kind: 'merkle-roots-agree', node, peer }, ended, { tone: 'success', onlyIn: 'merkle' });
    }
  }

  /** Whether the view would show the round's range anyway. A round that agrees is no reason to show another. */
  private isOnDisplay({ range, round, nodes: [root] }: NodeEvent<'MerkleLevelCompared'>): boolean {
    const { selected } = this;
    const { selectedKey } = this.list;
    if (selected.round !== undefined) return round === selected.round;
    if (selected.range !== undefined) return range === selected.range;
    return root?.mine !== '' && (selectedKey === undefined || this.isInRange(selectedKey, range));
  }

  /** Returns undefined if the round is not to be followed. Otherwise returns the selected key, if it will repair that. */
  private choose({ node, peer, round, range, at, requested }: RoundEvent): Pick<RoundSubject, 'key'> | undefined {
    const { list, facts, selected } = this;
    const isQuiet = this.requests.open.size === 0;
    const isInBurst = at - (this.burst?.lastAt ?? Number.NEGATIVE_INFINITY) < REPAIR_BURST_US;
    if (!this.followsUser) return requested || (isQuiet && !isInBurst) ? {} : undefined;

    list.dependsOnKey = true;
    const key = list.selectedKey;
    const repairsKey = key !== undefined && this.isInRange(key, range) && this.differ(key, node, peer);
    const choice = repairsKey ? { key } : {};
    if (requested) return choice;

    this.dependsOnReplicas = true;
    if (selected.round !== undefined) return round === selected.round ? choice : undefined;
    if (!isQuiet) return undefined;
    if (selected.range === undefined ? repairsKey : range === selected.range) return choice;
    if (isInBurst && this.followedAt > this.passedOverAt) return undefined;

    const keysOfNode = () =>
      [...facts.view.versions.keys()]
        .slice(0, MAX_EXAMINED_KEYS)
        .filter((each) => homeReplicasOf(facts.view, each).some((home) => home === selected.node));
    const ofNode = selected.node === undefined ? [] : keysOfNode().filter((each) => this.awaitsRepair(each));
    const isAnotherAwaited =
      selected.range !== undefined ||
      (key !== undefined && this.awaitsRepair(key)) ||
      (ofNode.length > 0 && !ofNode.some((each) => this.isInRange(each, range)));
    if (!isAnotherAwaited) return isInBurst && ofNode.length === 0 ? undefined : choice;

    this.passedOverAt = at;
    return undefined;
  }

  private isInRange(key: string, range: string): boolean {
    const replicas = range.split(',');
    return homeReplicasOf(this.facts.view, key).every((node) => replicas.includes(node));
  }

  private differ(key: string, a: NodeId, b: NodeId): boolean {
    const [one, other] = [a, b].map((node) => (this.facts.stored(node, key) ?? []).map(({ id }) => id).sort());
    return `${one}` !== `${other}`;
  }

  /** Whether two replicas of the key differ, and can reach each other. */
  private awaitsRepair(key: string): boolean {
    const { view } = this.facts;
    const home = homeReplicasOf(view, key);
    const areConnected = (a: NodeId, b: NodeId) => !(obstacleBetween(view, a, b) ?? obstacleBetween(view, b, a));
    return home.some((a) => home.some((b) => this.differ(key, a, b) && areConnected(a, b)));
  }

  private compareLevel(event: NodeEvent<'MerkleLevelCompared'>, followed: FollowedRound): void {
    const { level } = event;
    const differing = countDiffering(event);
    const isLast = 2 ** level === this.facts.settings?.merkleBuckets;
    followed.differingHashes = differing;

    const empty = event.nodes.filter(({ mine, theirs }) => mine === '' && theirs === '').length;
    const statement = { kind: 'merkle-level', level, differing, compared: event.nodes.length, empty, isLast } as const;
    this.say(statement, { ...followed.subject, step: level }, { onlyIn: 'merkle' });
  }

  private findKeys({ node, peer, differing }: NodeEvent<'BucketsExchanged'>, followed: FollowedRound): void {
    const { facts } = this;
    const keys = differing.map(({ key }) => key);
    const key = followed.subject.key ?? keys.find((each) => !isFillKey(facts.view, each)) ?? keys[0];
    if (followed.differingHashes === 0 || key === undefined || !keys.includes(key)) return;

    const count = followed.differingHashes > 1 ? undefined : keys.length;
    followed.differingHashes = 0;
    followed.subject = { ...followed.subject, step: 'keys-found', key };
    const statement = { kind: 'merkle-keys-found', node, peer, example: facts.keyName(key), count } as const;
    this.say(statement, followed.subject, { tone: 'waiting' });
  }

  private end(event: NodeEvent<'AntiEntropyEnded'>, isFollowed: boolean): void {
    const { node, peer, outcome, hashes, sentBytes, fullCopyBytes, at } = event;
    const repairs = event.repairedHere + event.repairedThere;
    const subject = isFollowed && this.followed && ({ ...this.followed.subject, step: 'ended' } as const);
    const hint = repairs === 0 ? this.running.get(node)?.hint : undefined;
    this.running.delete(node);
    if (isFollowed) this.followed = undefined;

    let beat: Beat | undefined;
    if (subject && outcome === 'exchanged' && hint !== undefined)
      this.say({ kind: 'merkle-overtaken', node, peer, ...hint }, subject, {});
    else if (subject && outcome === 'exchanged') {
      const cost = { repairs, hashes, sentBytes, fullCopyBytes };
      beat = this.say({ kind: 'merkle-repaired', node, peer, ...cost }, subject, { tone: 'success' });
    } else if (subject && outcome === 'silent' && !event.requested)
      this.say({ kind: 'merkle-abandoned', node, peer }, subject, { tone: 'failure' });

    if (repairs > 0) this.count(at, beat);
  }

  /** The count includes the followed rounds. One followed round alone needs none. */
  private count(at: number, followed: Beat | undefined): void {
    const known = this.burst;
    const isOpen = known !== undefined && at - known.lastAt < ROUND_TIMEOUT_US && known.count < MAX_COUNTED_ROUNDS;
    const burst = isOpen ? known : { count: 0, lastAt: at, followed, summary: undefined };
    this.burst = burst;
    burst.count++;
    burst.lastAt = at;
    if (!isOpen && followed !== undefined) return;

    const interrupts = this.followedAtTime(at) !== undefined || this.passedOverAt > this.followedAt;
    const draft: Draft = {
      statement: { kind: 'summarised', what: 'repairs', count: burst.count, failures: 0 },
      topic: 'anti-entropy',
      nodes: [],
      exceptIn: this.followsUser && interrupts ? 'merkle' : undefined,
    };
    // A new beat comes after those of the followed round that ends at this instant.
    const earlier = followed && burst.summary ? this.list.remove(burst.summary) : undefined;
    if (burst.summary !== undefined && earlier === undefined) burst.summary = this.list.extend(burst.summary, draft);
    else burst.summary = this.list.add(draft, (earlier ?? burst.followed)?.events);
  }
}

const countDiffering = ({ nodes }: NodeEvent<'MerkleLevelCompared'>): number =>
  nodes.filter(({ mine, theirs }) => mine !== theirs).length;
