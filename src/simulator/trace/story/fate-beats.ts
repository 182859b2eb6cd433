// Beats for what happens to data after its request has ended: losses, discards, purges and resurrections.

import type { NodeId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import { versionId } from '../events/causality';
import { isResponsive } from '../facts/faults';
import { isLoss, KeyFates, type LossFate, type WriteFate } from '../facts/write-fate';
import { setBounded } from '../views/bounded';
import type { HintView, VersionNode } from '../views/views';
import type { Beat } from './beat';
import type { BeatList } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import { tombstoneFate } from './fate-text';
import type { RequestBeats } from './request-beats';
import type { Counted } from './statements/counted-statements';
import type { Statement } from './statements/statement';

const MAX_KEYS = 10_000;
const MAX_VERSIONS = 400;
/** Within this much lab time, only the first few changes of fate get a beat of their own. */
const BURST = { us: 1_000_000, beats: 5 };

/** What the story last said of a version. `settled`: an acknowledged write has replaced it, which is final. */
type Said = 'lost' | 'resurrected' | 'settled';

interface Held {
  readonly keys: readonly string[];
  readonly hints: readonly HintView[];
}

export class FateBeats {
  private readonly said = new Map<string, Map<string, Said>>();
  /** The keys that have lost a copy or a tombstone. Only on these can a routine event change a fate for the worse. */
  private readonly damaged = new Map<string, true>();
  /** The keys and hints of the nodes that the current event affects, as they were before it. */
  private affected: Held | undefined;
  /** Under last-write-wins: what the node stored before the current VersionStored event. */
  private overwritten: readonly VersionNode[] | undefined;
  /** What each node held before a disk import. Only its next start shows how much of that is left. */
  private readonly beforeImport = new Map<NodeId, Held>();
  /** The keys with an acknowledged write that a lost message or a crash can lose. */
  private readonly atRisk = new Set<string>();
  /** Under last-write-wins: the keys with an acknowledged write that is not a load's. */
  private readonly handWritten = new Map<string, true>();
  private removedCount = 0;
  private burst = { since: Number.NEGATIVE_INFINITY, beats: 0 };

  constructor(
    private readonly list: BeatList,
    private readonly facts: ClusterFacts,
    private readonly requests: RequestBeats,
  ) {}

  /** REQUIRES: the facts do not include the event yet. */
  prepare(event: NodeEvent): void {
    const { kind } = event;
    if (kind === 'DiskImported' || kind === 'DiskPutAside') return; // these affect what their DiskWiped did
    const node =
      kind === 'DiskWiped' ||
      kind === 'NodeLeft' ||
      kind === 'NodeResumed' ||
      (kind === 'NodeStarted' && event.freshDisk)
        ? event.subject
        : kind === 'HintsRecovered'
          ? event.node
          : (kind === 'NodeKilled' || kind === 'NodeCrashed') && this.facts.view.ring.removed.has(event.subject)
            ? event.subject
            : undefined;
    this.affected = node && this.heldBy([node]);
    const isLww = this.facts.settings?.conflicts === 'last-write-wins';
    this.overwritten = isLww && kind === 'VersionStored' ? this.facts.stored(event.node, event.key) : undefined;
  }

  /** REQUIRES: `prepare` has been called, and the facts include the event. */
  add(event: NodeEvent): void {
    const { removed } = this.facts.view.ring;
    if (event.kind === 'RingAdopted' && removed.size !== this.removedCount) {
      this.removedCount = removed.size;
      this.affected = this.heldBy([...removed.keys()]);
    }

    if (this.affected !== undefined) {
      const { keys, hints } = this.affected;
      const recovered = event.kind === 'HintsRecovered' ? event.hints : [];
      if (event.kind === 'DiskImported') this.beforeImport.set(event.subject, this.affected);
      else if (event.kind === 'DiskWiped' || event.kind === 'DiskPutAside') {
        // After an unread import, the trace does not show which hints the disk held.
        if (!this.beforeImport.delete(event.subject))
          this.destroyHints(event.subject, hints, event.kind === 'DiskWiped' ? 'wipe' : 'corruption');
      } else if (event.kind === 'HintsRecovered' && this.beforeImport.delete(event.node)) {
        const kept = new Set(recovered.map(({ owner, key }) => `${owner} ${key}`));
        const missing = hints.filter(({ owner, key }) => !kept.has(`${owner} ${key}`));
        this.destroyHints(event.node, missing, 'import');
      }
      this.review(event, new Set([...keys, ...this.atRisk, ...[...hints, ...recovered].map(({ key }) => key)]), true);
      return;
    }

    switch (event.kind) {
      case 'MessageLost':
      case 'ReplicaRefused':
      case 'NodeKilled':
      case 'NodeCrashed':
        this.review(event, [...this.atRisk]);
        return;

      case 'VersionMinted':
        this.duplicate(event);
        return;
      case 'TombstoneReaped':
        this.purge(event);
        this.review(event, [event.key], true);
        return;
      case 'RecordUnreadable':
      case 'HintLost':
      case 'HintExpired':
      case 'KeyHandedOff':
        this.review(event, [event.key], true);
        return;
      case 'KeyResurrected':
        this.review(event, [event.key], true);
        this.spread(event);
        return;

      case 'WriteOverruled':
        this.review(event, [event.key]);
        return;
      case 'RequestAnswered': {
        if (event.op === 'get' || event.outcome !== 'ok') return;

        const isLww = this.facts.settings?.conflicts === 'last-write-wins';
        if (isLww) setBounded(this.handWritten, event.key, true, MAX_KEYS);
        if (isLww || this.damaged.has(event.key)) this.review(event, [event.key]);
        return;
      }

      case 'VersionStored':
      case 'HintStored':
      case 'HintDeleted':
        // What a restarting node has recovered is complete only at its HintsRecovered event.
        if (event.kind === 'VersionStored' && event.cause === 'recovered') return;
        if (this.damaged.has(event.key) || this.mayDiscardSilently(event)) this.review(event, [event.key]);
        return;
      default:
    }
  }

  /** A load's work gets no beats, but it can discard a write that was made by hand. REQUIRES: as for `add`. */
  addLoadEvent(event: NodeEvent): void {
    if (!('key' in event) || !this.handWritten.has(event.key ?? '')) return;
    if (['WriteOverruled', 'VersionStored', 'HintStored', 'HintDeleted'].includes(event.kind)) this.add(event);
  }

  // A replica reports no WriteOverruled if the winner arrives with a clock that already covers the loser.
  private mayDiscardSilently({ kind, key }: NodeEvent<'VersionStored' | 'HintStored' | 'HintDeleted'>): boolean {
    if (this.facts.settings?.conflicts !== 'last-write-wins') return false;
    const holders = [...(this.facts.view.versions.get(key)?.holders.values() ?? [])];
    const isLastCopy = ({ id, acknowledged }: VersionNode) =>
      acknowledged !== undefined && !holders.some(({ holds }) => holds.includes(id));
    return kind !== 'VersionStored' || this.overwritten?.some(isLastCopy) === true;
  }

  private heldBy(nodes: readonly NodeId[]): Held {
    const { versions, hints } = this.facts.view;
    const now: Held = {
      keys: [...versions.values()].flatMap(({ key, holders }) => (nodes.some((node) => holders.has(node)) ? key : [])),
      hints: [...hints.held.values()].filter(({ holder }) => nodes.includes(holder)),
    };
    const all = [now, ...nodes.flatMap((node) => this.beforeImport.get(node) ?? [])];
    return { keys: all.flatMap(({ keys }) => keys), hints: all.flatMap((held) => held.hints) };
  }

  /** Narrates the fates that have changed on these keys. */
  private review(event: NodeEvent, keys: Iterable<string>, isDamage = false): void {
    for (const fates of KeyFates.ofKeys(this.facts.view, keys)) {
      const { name: key } = fates;
      if (isDamage) setBounded(this.damaged, key, true, MAX_KEYS);
      this.atRisk.delete(key);
      const said = this.said.get(key) ?? new Map<string, Said>();
      const isCurrent = (version: VersionNode) => fates.state.siblings.includes(version);
      // Current versions come last, so that a lost delete is narrated before the value that it lets back.
      for (const version of fates.versions.toSorted((a, b) => Number(isCurrent(a)) - Number(isCurrent(b)))) {
        if (version.request !== undefined && isLoadRequest(version.request)) continue; // counted by period
        const before = said.get(version.id);
        if (!isCurrent(version) && (before === 'settled' || version.acknowledged === undefined)) continue;
        const fate = fates.of(version);
        if (fates.isAtRisk(version)) this.atRisk.add(key);
        const now = fate && this.narrate(event, fate, before, fates);
        if (now !== undefined) setBounded(said, version.id, now, MAX_VERSIONS);
        else said.delete(version.id);
      }
      if (said.size > 0) setBounded(this.said, key, said, MAX_KEYS);
    }
  }

  private narrate(event: NodeEvent, fate: WriteFate, before: Said | undefined, fates: KeyFates): Said | undefined {
    const { version } = fate;
    if (isLoss(fate)) {
      if (before === 'lost' || fates.hasSurvivingDuplicate(version)) return before;
      if (this.hasRoom(event, fate.key, 'losses')) this.lose(event, fate);
      return 'lost';
    }
    // Anti-entropy can pass a purged tombstone back and forth. The value that it hides meanwhile returns only once.
    if (fate.kind === 'replaced' && fate.by.purge !== undefined && before === 'resurrected') return before;
    if (fate.kind === 'replaced') return fate.hadSeen && fate.by.acknowledged && before !== 'lost' ? 'settled' : before;
    if (fate.kind !== 'current' && (fate.kind !== 'sibling' || fate.isLosing)) return before;

    const { key, undoes } = fate;
    const holders = fate.holders.filter((node) => isResponsive(this.facts.view, node));
    if (undoes !== undefined && this.facts.isFullyTraced) {
      if (before === 'resurrected' || !this.hasRoom(event, key, 'resurrections')) return 'resurrected';

      const value = { key: this.facts.keyName(key), version: this.facts.name(key, version), holders };
      this.say(fate, { kind: 'key-resurrected', ...value, tombstone: tombstoneFate(undoes) }, 'failure', fate.holders);
      return 'resurrected';
    }
    if (before === 'lost' && this.hasRoom(event, key, 'recoveries'))
      this.say(
        fate,
        { kind: 'write-recovered', version: this.facts.name(key, version), holders },
        'success',
        fate.holders,
      );
    return undefined;
  }

  private lose({ node }: NodeEvent, fate: LossFate): void {
    const { facts } = this;
    const { key, version } = fate;
    const write = { client: version.client, key: facts.keyName(key), version: facts.name(key, version) };
    if (fate.kind === 'lost') {
      const isKeyNamed = version.value !== undefined && facts.view.versions.size > 1;
      this.say(fate, { kind: 'write-lost', ...write, isKeyNamed }, 'failure', fate.loss?.nodes ?? []);
      return;
    }

    for (const each of [version, fate.by]) this.requests.narrateInFull(each?.request);
    const by = fate.by && facts.name(key, fate.by);
    const isCp = facts.settings?.consistency === 'cp';
    const nodes = [version.overruled?.node ?? node].filter((each): each is NodeId => each !== 'lab');
    this.say(fate, { kind: 'write-discarded', ...write, by, isCp }, 'failure', nodes);
    if (fate.skewed === undefined) return;

    const skew = { node: fate.skewed.coordinator, ms: fate.skewed.skewMs ?? 0 };
    this.say(fate, { kind: 'discard-explained', version: write.version, by, skew }, 'failure', [skew.node]);
  }

  /** Whether this change gets a beat of its own. If not, it is counted in a summary. */
  private hasRoom({ at }: NodeEvent, key: string, summary: Counted): boolean {
    if (at - this.burst.since >= BURST.us) this.burst = { since: at, beats: 0 };
    if (this.burst.beats++ < BURST.beats || this.list.isSelected(key)) return true;
    const isBad = summary === 'losses' || summary === 'resurrections';
    this.list.summarise(summary, 'fault', isBad);
    return false;
  }

  private duplicate({ request, key, dot, node, value }: NodeEvent<'VersionMinted'>): void {
    const { requests, versions } = this.facts.view;
    if (!requests.recent.get(request)?.silent.length) return;
    const first = [...(versions.get(key)?.versions.values() ?? [])].find(
      (version) => version.request === request && version.id !== versionId(dot),
    );
    if (first === undefined || !this.list.follows('duplicates', key)) return;

    const op = value === undefined ? 'delete' : 'put';
    const statement = {
      kind: 'write-duplicated',
      client: first.client,
      op,
      coordinators: [first.coordinator, node],
    } as const;
    const nodes = [...new Set([node, first.coordinator])];
    this.list.add({ statement, topic: 'request', tone: 'waiting', nodes, key, request });
  }

  private spread({ node, key, dots }: NodeEvent<'KeyResurrected'>): void {
    const version = this.facts
      .stored(node, key)
      ?.find(({ id, value }) => value && dots.some((dot) => versionId(dot) === id));
    if (version === undefined || !this.list.follows('resurrections', key)) return;

    const statement = { kind: 'resurrection-spread', node, version: this.facts.name(key, version) } as const;
    this.list.add({ statement, topic: 'fault', tone: 'failure', nodes: [node], key });
  }

  private purge(event: NodeEvent<'TombstoneReaped'>): void {
    const { node, key, because, dots } = event;
    const known = this.facts.view.versions.get(key);
    const isFirst = dots.some((dot) => known?.versions.get(versionId(dot))?.purge === event);
    if (!isFirst || !this.hasRoom(event, key, 'purges')) return;

    const isConfirmed = because === 'confirmed';
    const holders = isConfirmed || !this.facts.isFullyTraced ? [] : [...(known?.holders ?? [])];
    const behind = holders.flatMap(([holder, { hasValue }]) => (hasValue ? holder : []));
    const statement = { kind: 'tombstone-purged', node, key: this.facts.keyName(key), isConfirmed, behind } as const;
    this.list.add({ statement, topic: 'fault', tone: behind.length > 0 ? 'waiting' : 'neutral', nodes: [node], key });
  }

  private destroyHints(node: NodeId, hints: readonly HintView[], cause: 'wipe' | 'corruption' | 'import'): void {
    const [first] = hints;
    if (first === undefined) return;

    const owners = [...new Set(hints.map(({ owner }) => owner))];
    const key = hints.length === 1 ? this.facts.keyName(first.key) : undefined;
    const statement = { kind: 'hint-destroyed', node, cause, count: hints.length, key, owners } as const;
    this.list.add({ statement, topic: 'fault', tone: 'failure', nodes: [node, ...owners], key: key?.name });
  }

  private say({ key, version }: WriteFate, statement: Statement, tone: Beat['tone'], nodes: readonly NodeId[]): void {
    this.list.add({ statement, topic: 'fault', tone, nodes, key, version: version.id });
  }
}
