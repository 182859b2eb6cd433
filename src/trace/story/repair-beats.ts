// Beats for the ways in which replicas catch up: hinted handoff, read repair and anti-entropy, and for the conflicts
// that they bring to light.
import type { NodeId } from '../../base/ids';
import { covers, versionId } from '../events/causality';
import type { SiblingSummary } from '../events/event';
import { obstacleBetween } from '../facts/faults';
import { type ReplicaStatus, responseStatus } from '../facts/replicas';
import { countText, sizeText } from '../text/units';
import { setBounded } from '../views/bounded';
import type { BeatList, Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import type { RequestBeats } from './request-beats';
import { explainSiblings } from './response-text';
import { agree, nodesText } from './wording';

const MAX_REMEMBERED = 2_000;
/** The Merkle view narrates at most one round without a difference in this much lab time. */
const AGREED_ROUND_GAP_US = 10_000_000;
/** For this long after a fault it narrates none, because the user is waiting for the round that finds a difference. */
const AFTER_FAULT_US = 120_000_000;
/** A round that has been silent for this long is no longer followed. */
const ROUND_TIMEOUT_US = 2_000_000;
/** Rounds that begin within this long after a repair are summarised, because a rebuild has hundreds of them. */
const REPAIR_BURST_US = 1_000_000;

/** What a read found about the replicas that it repairs, for one replica and for several. */
const FINDINGS: Readonly<Record<ReplicaStatus['status'], readonly [one: string, several: string]>> = {
  stale: ['is stale', 'are stale'],
  losing: ['has a losing version', 'have losing versions'],
  sibling: ['lacks a sibling', 'each lack a sibling'],
  current: ['differs from the merged result', 'differ from the merged result'],
  empty: ['differs from the merged result', 'differ from the merged result'],
};

interface Hint {
  readonly siblings: readonly SiblingSummary[] | undefined;
  /** `failed`: an attempt that could not arrive has been narrated. `sent`: so has one that could. */
  readonly delivery: 'waiting' | 'failed' | 'sent';
}

export class RepairBeats {
  private readonly hints = new Map<string, Hint>();
  /** Conflicts that have had a beat. Every replica meets the same conflict, and only the first is narrated. */
  private readonly conflicts = new Map<string, true>();
  /** The followed read repairs, as `n1 cart`. */
  private readonly repairs = new Map<string, true>();
  /** The replicas that the latest read repair beat lists. */
  private stale: readonly NodeEvent<'ReadRepairSent'>[] = [];
  private round: { readonly id: string; readonly nodes: readonly NodeId[]; readonly at: number } | undefined;
  /** The number of hashes that differ on the followed round's latest level; 0 once its keys have had their beat. */
  private differingHashes = 0;
  private repairedAt = Number.NEGATIVE_INFINITY;
  private agreedAt = Number.NEGATIVE_INFINITY;
  private faultyAt = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly list: BeatList,
    private readonly facts: ClusterFacts,
    private readonly requests: RequestBeats,
  ) {}

  /** REQUIRES: the facts do not include the event yet. */
  add(event: NodeEvent): void {
    const endsFault =
      event.kind === 'LinkHealed' ||
      event.kind === 'NodeResumed' ||
      (event.kind === 'NodeStarted' && event.incarnation > 1);
    if (endsFault || ('round' in event && !this.facts.isHealthy)) this.faultyAt = event.at;
    if (event.kind.startsWith('Hint')) this.handOff(event);
    else if ('round' in event) this.compare(event);
    else if (event.kind === 'VersionStored') this.store(event);
    else if (event.kind === 'ReadRepairSent') this.sendRepair(event);
  }

  private handOff(event: NodeEvent): void {
    if (!('owner' in event)) return;
    const { node, owner, key } = event;
    const id = `${node} ${owner} ${key}`;
    const hint = this.hints.get(id);
    const say = (kind: string, tone: NonNullable<Draft['tone']>, text: Draft['text'], request?: Draft['request']) =>
      void this.list.add({ kind, topic: 'hint', tone, text, nodes: [node, owner], key, request });

    switch (event.kind) {
      case 'HintStored': {
        setBounded(this.hints, id, { siblings: event.siblings, delivery: hint?.delivery ?? 'waiting' }, MAX_REMEMBERED);
        const request = this.requests.followed.findLast(
          ({ received, isClosed, targets }) =>
            received.key === key && !isClosed && targets.some((each) => each.node === node),
        );
        if (request === undefined) return;
        const keeps = (what: string) => `${node} keeps ${what} as a hint, to deliver it to ${owner} later.`;
        say(
          'hint-stored',
          'waiting',
          [keeps(this.facts.versionsText(key, event.siblings)), keeps('the write')],
          request.received.request,
        );
        return;
      }

      case 'HintSent': {
        const { view } = this.facts;
        const fault = obstacleBetween(view, node, owner);
        const isFull = view.nodes.get(owner)?.full !== undefined;
        const obstacle =
          fault === 'cut'
            ? 'the link is cut'
            : fault
              ? `${owner} is ${fault}`
              : isFull
                ? `${owner}’s disk is full`
                : undefined;

        const delivery = obstacle === undefined ? 'sent' : 'failed';
        if (hint?.delivery === delivery) return;
        setBounded(this.hints, id, { siblings: hint?.siblings, delivery }, MAX_REMEMBERED);
        if (!this.list.follows('hints', key)) return;
        if (obstacle !== undefined) {
          say(
            'hint-retried',
            'waiting',
            `${node} tries to deliver its hint to ${owner}, but ${obstacle}, so it keeps the hint.`,
          );
          return;
        }

        const sends = (what: string) => `${node} can reach ${owner}, so it hands over ${what}.`;
        const value =
          hint?.siblings === undefined
            ? []
            : [sends(`the hint that it kept: ${this.facts.versionsText(key, hint.siblings)}`)];
        say('hint-sent', 'neutral', [...value, sends(`its hint for ${this.facts.keyText(key)}`)]);
        return;
      }

      case 'HintDeleted':
        this.hints.delete(id);
        if (this.list.follows('hints', key)) {
          say('hint-deleted', 'success', `${owner} has acknowledged the hint, so ${node} deletes it.`);
          return;
        }
        this.list.summarise(
          'hints-summarised',
          'hint',
          (count) => `${countText(count, 'other hint is', 'other hints are')} delivered.`,
        );
        return;

      case 'HintExpired':
      case 'HintLost': {
        this.hints.delete(id);
        const why = event.kind === 'HintLost' ? 'it is unreadable' : 'it has expired';
        if (this.list.follows('dropped hints', key))
          say(
            'hint-dropped',
            'failure',
            `${node} drops its hint of ${this.facts.keyText(key)} for ${owner}, because ${why}.`,
          );
        return;
      }
      default:
    }
  }

  private sendRepair(event: NodeEvent<'ReadRepairSent'>): void {
    const { node, key, request } = event;
    const read = this.requests.followed.find(({ received }) => received.request === request);
    if (read === undefined) return;

    setBounded(this.repairs, `${event.to} ${key}`, true, MAX_REMEMBERED);
    const earlier = this.list.current((each) => each.kind === 'read-repair-sent' && each.request === request);
    this.stale = [...(earlier === undefined ? [] : this.stale), event];
    const statusOf = ({ to: replica }: typeof event) =>
      read.statuses.get(replica) ??
      (this.facts.isFullyTraced ? responseStatus(this.facts.view, key, replica).status : 'current');

    // A replica with the current version is repaired too if its clock is behind, which is not worth a mention.
    const behind = this.stale.filter((each) => statusOf(each) !== 'current');
    const listed = behind.length > 0 ? behind : this.stale;
    const { to, had } = listed.at(-1) ?? event;
    const stale = listed.map((each) => each.to);
    const areEmpty = listed.every((each) => each.had === 'nothing');
    const held = had === 'older' ? read.returned.get(to) : undefined;
    const [status = 'current', ...others] = new Set(listed.map(statusOf));

    const finding = agree(stale, ...FINDINGS[others.length === 0 ? status : 'current']);
    const what = areEmpty
      ? 'what it read'
      : this.facts.settings?.conflicts === 'last-write-wins'
        ? 'the winning version'
        : status === 'stale' && others.length === 0
          ? 'the newest version'
          : 'the missing versions';
    const repairs =
      stale.length === 1 && to === node ? 'updates itself' : `sends ${agree(stale, 'it', 'them')} ${what}`;
    const repair = `so ${node} ${repairs} (read repair).`;

    const text = [
      ...(areEmpty
        ? [`The read found that ${nodesText(stale)} ${agree(stale, 'has', 'have')} no value, ${repair}`]
        : []),
      ...(stale.length === 1 && held !== undefined
        ? [`The read found that ${to} ${finding}, with only ${held}, ${repair}`]
        : []),
      `The read found that ${nodesText(stale)} ${had === undefined ? 'may be stale' : finding}, ${repair}`,
      `${nodesText(stale)} ${had === undefined ? 'may be stale' : finding}, ${repair}`,
    ];

    const nodes = [...new Set([node, ...stale])];
    this.list.extend(earlier, {
      kind: 'read-repair-sent',
      topic: 'read-repair',
      tone: 'waiting',
      text,
      nodes,
      key,
      request,
    });
  }

  private store({ node, key, cause, siblings, at }: NodeEvent<'VersionStored'>): void {
    if (cause === 'recovered' || cause === 'coordinated') return;

    const before = this.facts.stored(node, key);
    const isInRound = this.round?.nodes.includes(node) === true && at - this.round.at < ROUND_TIMEOUT_US;
    const [topic, source, isFollowed] =
      cause === 'hint-delivery'
        ? (['hint', 'the hint', this.list.follows('hints', key)] as const)
        : cause === 'read-repair'
          ? (['read-repair', 'read repair', this.repairs.delete(`${node} ${key}`)] as const)
          : cause === 'anti-entropy'
            ? (['anti-entropy', 'the exchange', isInRound && this.list.follows('anti-entropy', key)] as const)
            : ([
                'request',
                undefined,
                this.requests.followed.some((each) => each.received.key === key && !each.isClosed),
              ] as const);
    if (!isFollowed) return;

    const ids = siblings.map(({ dot }) => versionId(dot));
    const isConflict = siblings.length > 1 && siblings.length > (before?.length ?? 0);
    if (isConflict && this.isNewConflict(ids.join(), key, source === undefined)) {
      for (const { dot } of siblings) this.requests.narrateInFull(this.facts.write(key, dot)?.request);
      const has = (what: string) =>
        `${node} now has ${what}. It keeps ${siblings.length > 2 ? 'them all' : 'both as siblings'}.`;
      const text = [has(this.facts.versionsText(key, siblings)), has(`${siblings.length} versions`)];
      this.list.add({ kind: 'siblings-stored', topic, tone: 'waiting', text, nodes: [node], key });
      for (const why of explainSiblings(key, siblings, this.facts, [node])) this.list.add({ ...why, topic, key });
    } else if (
      source !== undefined &&
      before?.length === siblings.length &&
      before.every(({ id }) => ids.includes(id))
    ) {
      const text = [this.facts.versionsText(key, siblings), 'what it has'].map(
        (what) => `${node} keeps ${what}: nothing from ${source} replaces it.`,
      );
      this.list.add({ kind: `${cause}-stored`, topic, text, nodes: [node], key });
    } else if (source !== undefined) {
      const now = `From ${source}, ${node} now has ${this.facts.versionsText(key, siblings)}`;
      const isReplaced =
        before !== undefined &&
        this.facts.versionsText(key, before) !== this.facts.versionsText(key, siblings) &&
        siblings.length === 1;
      const write = isReplaced && siblings[0] ? this.facts.write(key, siblings[0].dot) : undefined;
      const isMissed = cause === 'anti-entropy' && write && before?.every(({ dot }) => covers(write.context, dot));
      const why = write && this.facts.obstacleTo(node, key, write);
      const missed = [
        ...(why === undefined ? [] : [`was ${why === 'cut' ? 'cut off' : why} and missed the`]),
        'had missed the later',
      ];

      const text = [
        ...(isMissed && before
          ? missed.map(
              (how) =>
                `${node} ${how} write of ${this.facts.versionsText(key, siblings)}, which now replaces ${this.facts.versionsText(key, before)}.`,
            )
          : []),
        ...(isReplaced ? [`${now} in place of ${this.facts.versionsText(key, before)}.`] : []),
        `${now}.`,
        `From ${source}, ${node} updates ${this.facts.keyText(key)}.`,
      ];
      this.list.add({ kind: `${cause}-stored`, topic, tone: 'success', text, nodes: [node], key });
    }
  }

  /** A conflict that a write meets at its own coordinator is explained with the response, and not again here. */
  private isNewConflict(conflict: string, key: string, isReplicatedWrite = false): boolean {
    const id = `${conflict} ${key}`;
    if (this.conflicts.has(id)) return false;
    setBounded(this.conflicts, id, true, MAX_REMEMBERED);
    const coordinator = this.requests.followed.at(-1)?.coordinator;
    const atCoordinator = isReplicatedWrite && coordinator !== undefined ? this.facts.stored(coordinator, key) : [];
    return (atCoordinator?.length ?? 0) < 2 && this.list.follows('conflicts', key);
  }

  private compare(event: Extract<NodeEvent, { round: string }>): void {
    const { node, peer, round, at } = event;
    const nodes = [node, peer];
    const both = () => nodesText(nodes.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true })));
    const say = (kind: string, tone: NonNullable<Draft['tone']>, text: Draft['text'], onlyIn?: 'merkle') =>
      void this.list.add({ kind, topic: 'anti-entropy', tone, text, nodes, onlyIn });

    const isFollowed = this.round?.id === round;
    if (isFollowed) this.round = { id: round, nodes, at };

    if (event.kind === 'MerkleLevelCompared') {
      const differing = event.nodes.filter(({ mine, theirs }) => mine !== theirs).length;
      if (isFollowed) this.differingHashes = differing;
      if (event.level > 0 && isFollowed)
        say(
          'merkle-level',
          'neutral',
          `Level ${event.level}: ${levelText(event.level, differing, event.nodes.length, this.facts.settings?.merkleBuckets)}.`,
          'merkle',
        );

      if (event.level > 0 || at - (this.round?.at ?? Number.NEGATIVE_INFINITY) < ROUND_TIMEOUT_US) return;
      if (differing > 0 && this.requests.open.size === 0 && at - this.repairedAt >= REPAIR_BURST_US) {
        this.round = { id: round, nodes, at };
        this.differingHashes = differing;
        say(
          'merkle-roots-differ',
          'waiting',
          `${both()} compare Merkle root hashes, which summarise the keys they share. The hashes differ, so some key differs.`,
        );
      } else if (differing === 0 && at - this.agreedAt >= AGREED_ROUND_GAP_US && at - this.faultyAt >= AFTER_FAULT_US) {
        this.agreedAt = at;
        say(
          'merkle-roots-agree',
          'success',
          `${both()} have equal root hashes for one range, so it needs no repair.`,
          'merkle',
        );
      }
    } else if (event.kind === 'BucketsExchanged' && isFollowed && this.differingHashes > 0) {
      const [first] = event.differing;
      if (first === undefined) return;
      const what =
        this.differingHashes > 1
          ? `several keys differ, such as ${this.facts.keyText(first.key)}, so they exchange just those`
          : event.differing.length === 1
            ? `only ${this.facts.keyText(first.key)} differs, so they exchange just that key`
            : `${event.differing.length} keys differ, so they exchange just those`;
      this.differingHashes = 0;
      say('merkle-keys-found', 'waiting', `${both()} find that ${what}.`);
    } else if (event.kind === 'AntiEntropyEnded') {
      const repaired = event.repairedHere + event.repairedThere;
      if (repaired > 0) this.repairedAt = at;
      if (isFollowed) this.round = undefined;
      if (isFollowed && event.outcome === 'exchanged')
        say(
          'merkle-repaired',
          'success',
          `${both()} made ${countText(repaired, 'repair')} by comparing ${countText(event.hashes, 'hash', 'hashes')}${savingText(event)}.`,
        );
      else if (isFollowed && event.outcome === 'silent')
        say('merkle-abandoned', 'failure', `${peer} stops responding, so ${node} abandons the comparison.`);
      else if (repaired > 0)
        this.list.summarise(
          'repairs-summarised',
          'anti-entropy',
          (count) => `${countText(count, 'other Merkle comparison repairs', 'other Merkle comparisons repair')} keys.`,
        );
    }
  }
}

function levelText(level: number, differing: number, compared: number, buckets: number | undefined): string {
  if (differing !== 1 || compared !== 2)
    return `${differing} of ${compared} hashes ${differing === 1 ? 'differs' : 'differ'}`;
  if (2 ** level === buckets) return 'one bucket, the smallest group, differs, so they compare its keys';
  return level === 1
    ? 'they split the keys into two groups, and skip the group whose hashes match'
    : 'they split the differing group, and skip the matching half';
}

const savingText = ({ sentBytes, fullCopyBytes }: NodeEvent<'AntiEntropyEnded'>): string =>
  sentBytes < fullCopyBytes ? `: ${sizeText(sentBytes)} sent, instead of all ${sizeText(fullCopyBytes)}` : '';
