// Beats for the ways in which replicas catch up: hinted handoff, read repair and anti-entropy, and for the conflicts
// that they bring to light.
import type { NodeId } from '#base/ids.ts';
import { covers, versionId } from '../events/causality';
import { obstacleBetween } from '../facts/faults';
import { outranks, type ReplicaStatus, responseStatus } from '../facts/replicas';
import { hintKey } from '../projections/hints';
import { setBounded } from '../views/bounded';
import type { Beat } from './beat';
import type { BeatList, Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import type { MerkleBeats } from './merkle-beats';
import type { RequestBeats } from './request-beats';
import { explainSiblings } from './response-beats';
import type { Finding } from './statements/repair-statements';
import type { Statement } from './statements/statement';
import { type Named, versionsText } from './statements/terms';
import { wasUnreachable } from './story-request';

const MAX_REMEMBERED = 2_000;

const FINDINGS: Readonly<Record<ReplicaStatus['status'], Finding>> = {
  stale: 'stale',
  losing: 'losing',
  sibling: 'sibling',
  current: 'differs',
  empty: 'differs',
};

export class RepairBeats {
  /** How the latest delivery of each hint began. Only a change is narrated. */
  private readonly deliveries = new Map<string, 'sent' | 'failed'>();
  /** The peer from which each node last received copies. A node can take part in several exchanges at once. */
  private readonly copiesFrom = new Map<NodeId, NodeId>();
  /** Conflicts that have had a beat. Every replica meets the same conflict, and only the first is narrated. */
  private readonly conflicts = new Map<string, true>();
  /** The followed read repairs, as `n1 cart`. */
  private readonly repairs = new Map<string, true>();
  /** The replicas that the latest read repair beat lists. */
  private stale: readonly NodeEvent<'ReadRepairSent'>[] = [];

  constructor(
    private readonly list: BeatList,
    private readonly facts: ClusterFacts,
    private readonly requests: RequestBeats,
    private readonly rounds: MerkleBeats,
  ) {}

  /** REQUIRES: the facts do not include the event yet. */
  add(event: NodeEvent): void {
    if (event.kind.startsWith('Hint')) this.handOff(event);
    else if (event.kind === 'MessageDelivered' && event.type.endsWith('Copies'))
      this.copiesFrom.set(event.node, event.from);
    else if (event.kind === 'VersionStored') this.store(event);
    else if (event.kind === 'ReadRepairSent') this.sendRepair(event);
  }

  private handOff(event: NodeEvent): void {
    if (!('owner' in event)) return;
    const { node, owner, key } = event;
    const id = `${node} ${owner} ${key}`;
    const say = (statement: Statement, tone: Beat['tone'], request?: Draft['request']) =>
      void this.list.add({ statement, topic: 'hint', tone, nodes: [node, owner], key, request });

    switch (event.kind) {
      case 'HintStored': {
        const writers = event.siblings.map(({ dot }) => this.facts.write(key, dot)?.request);
        const candidates = this.requests.followed.filter(
          ({ received, isClosed, targets }) =>
            received.key === key && !isClosed && targets.some((each) => each.node === node),
        );
        const request = candidates.findLast(({ received }) => writers.includes(received.request)) ?? candidates.at(-1);
        if (request === undefined) return;

        const versions = this.facts.names(key, event.siblings);
        const stored = this.facts.stored(owner, key);
        const hasWrite = versions.every((version) => stored?.some(({ id }) => id === version.id));
        const healed = wasUnreachable(request, owner, this.facts) && this.facts.isHealthy ? 'healed' : undefined;
        const cause = hasWrite ? 'unacknowledged' : healed;
        say({ kind: 'hint-stored', node, owner, versions, cause }, 'waiting', request.received.request);
        return;
      }

      case 'HintSent': {
        const { view } = this.facts;
        const isFull = view.nodes.get(owner)?.full !== undefined;
        const obstacle = obstacleBetween(view, node, owner) ?? (isFull ? 'full' : undefined);

        const delivery = obstacle === undefined ? 'sent' : 'failed';
        if (this.deliveries.get(id) === delivery) return;
        setBounded(this.deliveries, id, delivery, MAX_REMEMBERED);
        if (!this.list.follows('hints', key)) return;
        if (obstacle !== undefined) {
          say({ kind: 'hint-retried', node, owner, obstacle }, 'waiting');
          return;
        }

        const { holds = [] } = view.hints.held.get(hintKey(node, owner, key)) ?? {};
        const kept = holds.flatMap((version) => view.versions.get(key)?.versions.get(version) ?? []);
        const isKnown = this.facts.isFullyTraced && kept.length > 0 && kept.length === holds.length;
        const versions = isKnown ? this.facts.names(key, kept) : undefined;
        const isOutdated = isKnown && kept.every(({ dot }) => this.facts.replacementOf(key, dot) !== undefined);
        say({ kind: 'hint-sent', node, owner, key: this.facts.keyName(key), versions, isOutdated }, 'neutral');
        return;
      }

      case 'HintDeleted':
        this.deliveries.delete(id);
        if (this.list.follows('hints', key)) say({ kind: 'hint-deleted', node, owner }, 'success');
        else this.list.summarise('hints', 'hint');
        return;

      case 'HintExpired':
      case 'HintLost': {
        this.deliveries.delete(id);
        const because = event.kind === 'HintLost' ? 'unreadable' : 'expired';
        if (this.list.follows('dropped hints', key))
          say({ kind: 'hint-dropped', node, owner, key: this.facts.keyName(key), because }, 'failure');
        return;
      }
      default:
    }
  }

  private sendRepair(event: NodeEvent<'ReadRepairSent'>): void {
    const { node, key, request } = event;
    const read = this.requests.followed.find(({ received }) => received.request === request);
    if (read === undefined) return;

    const earlier = this.list.current((each) => each.kind === 'read-repair-sent' && each.request === request);
    this.stale = [...(earlier === undefined ? [] : this.stale), event];
    const statusOf = ({ to: replica }: typeof event) =>
      read.statuses.get(replica) ??
      (this.facts.isFullyTraced ? responseStatus(this.facts.view, key, replica).status : 'current');

    // A replica with the current version is repaired too if its clock is behind, which is not worth a mention.
    const behind = this.stale.filter((each) => statusOf(each) !== 'current');
    const listed = behind.length > 0 ? behind : this.stale;
    for (const { to } of this.stale) this.repairs.delete(`${to} ${key}`);
    for (const { to } of listed) setBounded(this.repairs, `${to} ${key}`, true, MAX_REMEMBERED);

    const { to, had } = listed.at(-1) ?? event;
    const stale = listed.map((each) => each.to);
    const areEmpty = listed.every((each) => each.had === 'nothing');
    const held = had === 'older' && listed.length === 1 ? read.returned.get(to) : undefined;
    const [status = 'current', ...others] = new Set(listed.map(statusOf));

    // An empty replica has no sibling or losing version, even if a write has reached it since its response.
    const isUniform = others.length === 0 && (status === 'stale' || listed.every((each) => each.had !== 'nothing'));
    const finding = had === undefined ? 'unknown' : FINDINGS[isUniform ? status : 'current'];
    const sent = read.hasRaced ? undefined : this.mergedResult(event, read.returned);
    const statement = { kind: 'read-repair-sent', node, to: stale, finding, areEmpty, held, sent } as const;
    const nodes = [...new Set([node, ...stale])];
    this.list.extend(earlier, { statement, topic: 'read-repair', tone: 'waiting', nodes, key, request });
  }

  /** Returns the versions that remain when the responses of a read are merged. */
  private mergedResult({ request, key }: NodeEvent<'ReadRepairSent'>, returned: ReadonlyMap<NodeId, readonly Named[]>) {
    const { view, settings, isFullyTraced } = this.facts;
    const { replicas = [] } = view.requests.recent.get(request) ?? {};
    const responses = replicas.flatMap(({ node, state }) => (state === 'acknowledged' && returned.get(node)) || []);
    const known = [...(view.versions.get(key)?.versions.values() ?? [])];

    // Plain or truncated clocks can keep superseded versions, so the versions alone do not show the result.
    const actors = new Set(known.map(({ dot }) => dot.actor));
    if (settings?.versioning === 'plain' || actors.size > (settings?.clockLimit ?? 0)) return undefined;

    const all = known.filter(({ id }) => responses.some((version) => version.id === id));
    const merged = all.filter(
      (version) => !all.some((other) => outranks(other, version, settings) ?? covers(other.context, version.dot)),
    );
    return isFullyTraced && merged.length > 0 ? this.facts.names(key, merged) : undefined;
  }

  /** Explains a value that the node stores although a write has replaced it. Returns false if there is none. */
  private explainOutdated({ node, key, siblings, clock }: NodeEvent<'VersionStored'>, topic: Beat['topic']): boolean {
    const { facts } = this;
    if (!facts.isFullyTraced || facts.settings?.conflicts === 'last-write-wins') return false;

    for (const { dot, value } of siblings) {
      const by = value && this.facts.replacementOf(key, dot);
      if (by === undefined || covers(clock, by.dot)) continue;

      const isNew = facts.stored(node, key)?.some(({ id }) => id === versionId(dot)) !== true;
      const versions = { version: facts.name(key, { dot, value }), by: facts.name(key, by) };
      const statement = { kind: 'outdated-stored', node, ...versions, isNew } as const;
      this.list.add({ statement, topic, tone: 'waiting', nodes: [node], key });
      return true;
    }
    return false;
  }

  private store(event: NodeEvent<'VersionStored'>): void {
    const { node, key, cause, siblings } = event;
    if (cause === 'streamed' && this.list.isSelected(key) && this.explainOutdated(event, 'ring')) return;
    if (cause === 'recovered' || cause === 'coordinated') return;

    const before = this.facts.stored(node, key);
    const subject =
      cause === 'anti-entropy' ? this.rounds.subjectOfRepair(event, this.copiesFrom.get(node)) : undefined;
    const [topic, by, isFollowed] =
      cause === 'hint-delivery'
        ? (['hint', cause, this.list.follows('hints', key)] as const)
        : cause === 'read-repair'
          ? (['read-repair', cause, this.repairs.delete(`${node} ${key}`)] as const)
          : cause === 'anti-entropy'
            ? (['anti-entropy', cause, subject !== undefined] as const)
            : ([
                'request',
                undefined,
                this.requests.followed.some((each) => each.received.key === key && !each.isClosed),
              ] as const);
    if (!isFollowed) return;

    const ids = siblings.map(({ dot }) => versionId(dot));
    const isConflict = siblings.length > 1 && siblings.length > (before?.length ?? 0);
    if (isConflict && this.isNewConflict(ids.join(), key, by === undefined)) {
      for (const { dot } of siblings) this.requests.narrateInFull(this.facts.write(key, dot)?.request);
      if (this.explainOutdated(event, topic)) return;

      const statement = { kind: 'siblings-stored', node, versions: this.facts.names(key, siblings) } as const;
      this.list.add({ statement, topic, tone: 'waiting', nodes: [node], key, subject });
      for (const why of explainSiblings(key, siblings, this.facts, [node]))
        this.list.add({ ...why, topic, key, subject });
      return;
    }
    if (by === undefined) return;

    const { facts } = this;
    const versions = facts.names(key, siblings);
    const old = before && facts.names(key, before);
    const isUnchanged = before?.length === siblings.length && before.every(({ id }) => ids.includes(id));
    const replaced = siblings.length === 1 && old && versionsText(old) !== versionsText(versions) ? old : undefined;

    const write = replaced && siblings[0] && facts.write(key, siblings[0].dot);
    const hadIt = write?.formerHolders?.some((former) => former.node === node);
    const isMissed = by === 'anti-entropy' && write && !hadIt && before?.every(({ dot }) => covers(write.context, dot));
    const missed = isMissed ? (write.obstacles?.[node] ?? 'unknown') : undefined;

    const repair = { node, key: facts.keyName(key), by, versions, isUnchanged, replaced, missed } as const;
    const tone = isUnchanged ? 'neutral' : 'success';
    this.list.add({ statement: { kind: 'replica-repaired', ...repair }, topic, tone, nodes: [node], key, subject });
    if (!isUnchanged) this.explainOutdated(event, topic);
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
}
