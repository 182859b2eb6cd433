// Beats for ring changes: the request, the keys on their way, and one total at the end.

import { isLargeCluster } from '#base/cluster-size.ts';
import { type NodeId, usFromMs } from '#base/ids.ts';
import { isDroppedJoin } from '#store/protocol/ring/configuration.ts';
import type { RingChange } from '../events/event';
import { changesFaults, hasCutLink, isCut, isResponsive, obstacleBetween } from '../facts/faults';
import { ringWaitCause } from '../facts/ring-wait';
import { ringWaitOf } from '../projections/ring';
import { MAX_KEYS } from '../projections/versions';
import type { Beat } from './beat';
import type { BeatList, Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import { isFillKey } from './sample-writes';
import { subjectOf } from './statements/ring-statements';
import type { Statement } from './statements/statement';
import { failureOf } from './statements/wording';

/** The total is omitted above this many keys, which bounds the memory for counting them. */
const MAX_COUNTED_KEYS = 200_000;

type Wait = NodeEvent<'RingChangeWaits'> & { readonly index: number };

interface Progress {
  readonly change: RingChange;
  readonly keys: Set<string>;
  hasStreams: boolean;
  /** The beat in which the keys travel. The first batch of every source joins it. */
  sending?: Beat;
  readonly sources: Set<NodeId>;
}

const isSameChange = (a: RingChange, b: RingChange): boolean => a.kind === b.kind && subjectOf(a) === subjectOf(b);

export class RingBeats {
  private progress: Progress | undefined;
  /** A change has been asked for, and has been neither begun nor rejected. */
  private isRequested = false;
  /** Its proposal, until the story has had time to say whether it waits for the claimant. */
  private proposal: NodeEvent<'RingChangeProposed'> | undefined;
  /** The latest new node, until the links that are cut with its addition are known. */
  private added: NodeEvent<'NodeAdded'> | undefined;
  private hasAddedRack = false;
  private readonly abandoned = new Set<NodeId>();
  /** The nodes that leave without handing off all their data. */
  private readonly leftBehind = new Set<NodeId>();

  /** The reasons for waiting, and their causes, that have been narrated for the current change. */
  private readonly waits = new Set<string>();

  /** A healthy change may also wait, so a wait is narrated only if it outlasts a gossip interval. */
  private newWait: Wait | undefined;
  /** The wait that was narrated last. When the faults change, it may have another cause. */
  private lastWait: Wait | undefined;

  constructor(
    private readonly list: BeatList,
    private readonly facts: ClusterFacts,
  ) {}

  private get isChanging(): boolean {
    return this.isRequested || this.progress !== undefined;
  }

  add(event: NodeEvent, index: number): void {
    const { node } = event;
    const { progress } = this;
    this.sayIfStillWaiting(event);
    if (this.lastWait !== undefined && changesFaults(event)) this.newWait = { ...this.lastWait, at: event.at };
    if (event.kind === 'RingAdopted' && node === this.lastWait?.node) this.lastWait = undefined;
    if (event.kind === 'NodeAdded' || event.kind === 'RingChangeProposed') this.isRequested = true;
    if (event.kind === 'RingChangeBegun' || event.kind === 'RingChangeRefused') this.isRequested = false;
    if (event.kind === 'RingChangeProposed') this.proposal ??= event;
    this.sayIfClaimantIsAway(event);
    this.sayIfBridging(event);

    switch (event.kind) {
      case 'NodeAdded': {
        const { subject, seed, replaces } = event;
        this.added = event;
        const nodes = [subject, seed, ...(replaces === undefined ? [] : [replaces])];
        this.say({ kind: 'node-added', node: subject, seed, replaces }, nodes);
        return;
      }
      case 'RingChangeProposed':
        if (event.change.kind !== 'remove') return;
        this.say({ kind: 'removal-proposed', node, leaving: event.change.node }, [node, event.change.node]);
        return;
      case 'RingChangeBegun':
        this.begin(event);
        return;
      case 'RingChangeRefused':
        this.say({ kind: 'ring-change-rejected', node, reported: failureOf(event) }, [node], 'failure');
        return;
      case 'RingChangeWaits':
        if (!this.isSeedReachable(event)) this.newWait = { ...event, index };
        return;

      case 'ClaimantAppointed': {
        const statement = { kind: 'claimant-appointed', node: event.subject, because: event.because } as const;
        const earlier = this.list.current(({ kind }) => kind === 'claimant-appointed');
        this.list.extend(earlier, { statement, topic: 'ring', tone: 'waiting', nodes: [event.subject] });
        return;
      }

      case 'CopiesLeftBehind':
        this.leftBehind.add(node);
        this.say({ kind: 'data-left-behind', node, reported: failureOf(event) }, [node], 'failure');
        return;

      case 'RangeStreamStarted':
        if (progress === undefined || progress.hasStreams) return;
        progress.hasStreams = true;
        this.say({ kind: 'stream-started', node }, [node]);
        return;
      case 'MessageSent':
        if (event.type === 'SendRange' && progress !== undefined) this.sendKeys(event, progress);
        return;
      case 'VersionStored':
        if (event.cause === 'streamed') this.copyKey(event);
        return;

      case 'RingAdopted':
        this.abandon(event.extras?.abandoned ?? []);
        if (progress !== undefined) this.finishIfComplete(progress, event);
        return;
      case 'KeyHandedOff':
        if (event.hintFor !== undefined || isFillKey(this.facts.view, event.key)) return;
        if (this.list.follows('handed off', `${node} ${event.key}`)) this.dropKey(event);
        return;
      case 'NodeLeft': {
        const { subject } = event;
        this.say({ kind: 'node-left', node: subject, hasHandedOff: !this.leftBehind.delete(subject) }, [subject]);
        return;
      }
      default:
    }
  }

  /** A joining node blames its seed node for any delay, even if the change waits for something else. */
  private isSeedReachable({ node, reasonData }: NodeEvent<'RingChangeWaits'>): boolean {
    if (reasonData?.code !== 'awaiting-contact') return false;
    const seed = reasonData.args[1] as NodeId;
    return (obstacleBetween(this.facts.view, node, seed) ?? obstacleBetween(this.facts.view, seed, node)) === undefined;
  }

  /** The claimant does not report the end of this wait. A node that it can reach has probably confirmed since. */
  private mayHaveItsMajority({ node, reasonData }: Wait): boolean {
    if (reasonData?.code !== 'awaiting-majority') return false;

    const { view } = this.facts;
    return (reasonData.args[1] as readonly NodeId[]).some(
      (missing) => isResponsive(view, missing) && !isCut(view, node, missing) && !isCut(view, missing, node),
    );
  }

  private abandon(all: readonly NodeId[]): void {
    const fresh = all.filter((node) => !this.abandoned.has(node));
    if (fresh.length === 0) return;
    for (const node of fresh) this.abandoned.add(node);
    const earlier = this.list.current(({ kind }) => kind === 'node-abandoned');
    const nodes = [...(earlier?.nodes ?? []), ...fresh];
    this.list.extend(earlier, { statement: { kind: 'node-abandoned', nodes }, topic: 'ring', tone: 'failure', nodes });
  }

  private sayIfStillWaiting({ kind, node, at }: NodeEvent): void {
    const wait = this.newWait;
    if (wait === undefined) return;
    const isOver = kind === 'RingChangeRefused' || (kind === 'RingAdopted' && node === wait.node);
    if (!isOver && at - wait.at <= usFromMs(this.facts.settings?.gossipIntervalMs ?? 0)) return;
    this.newWait = undefined;
    if (isOver || !this.isChanging || this.mayHaveItsMajority(wait)) return;

    this.lastWait = wait;
    this.sayReason(wait);
    this.sayCause(wait);
  }

  private sayIfBridging({ at }: NodeEvent): void {
    const { added } = this;
    if (added === undefined || at === added.at) return;
    this.added = undefined;

    const { view } = this.facts;
    const node = added.subject;
    if (view.links.cut.size === 0 || !isResponsive(view, node) || hasCutLink(view, node)) return;

    const running = [...view.nodes.keys()].filter((each) => isResponsive(view, each));
    if (running.some((a) => running.some((b) => isCut(view, a, b))))
      this.say({ kind: 'node-bridges', node }, [node], 'waiting');
  }

  /** No node reports this wait, because only the claimant can begin a change. */
  private sayIfClaimantIsAway({ at }: NodeEvent): void {
    const { proposal } = this;
    if (proposal === undefined || at - proposal.at <= usFromMs(this.facts.settings?.gossipIntervalMs ?? 0)) return;
    this.proposal = undefined;

    const { view } = this.facts;
    const { claimant, added } = view.ring;
    if (!this.isRequested || this.progress !== undefined || claimant === undefined) return;

    // A new node's proposal goes through its seed node.
    const from = added.find(({ member }) => member.id === proposal.node)?.seed ?? proposal.node;
    // Healing a link would not help while the claimant itself does not run.
    const obstacle = obstacleBetween(view, claimant, claimant) ?? obstacleBetween(view, from, claimant);
    if (obstacle !== undefined)
      this.say({ kind: 'claimant-awaited', node: claimant, from, obstacle }, [claimant], 'waiting');
  }

  private sayReason(wait: Wait): void {
    const reason = wait.reasonData?.code ?? wait.reason;
    if (this.waits.has(reason)) return;
    this.waits.add(reason);

    const change = this.progress !== undefined && this.isRequested ? wait.change : undefined;
    const statement = { kind: 'ring-change-waits', node: wait.node, reported: failureOf(wait), change } as const;
    this.list.add({ statement, topic: 'ring', tone: 'waiting', nodes: [wait.node] }, [wait.index]);
  }

  private sayCause(wait: Wait): void {
    const cause = ringWaitCause(this.facts.view, ringWaitOf(wait));
    if (cause === undefined) return;

    const faults = JSON.stringify(cause);
    if (this.waits.has(faults)) return;
    this.waits.add(faults);

    const nodes = [...new Set([...cause.down, ...cause.paused, ...cause.cut.flat()])];
    this.list.add({ statement: { kind: 'ring-change-blocked', ...cause }, topic: 'ring', tone: 'waiting', nodes }, [
      wait.index,
    ]);
  }

  private begin({ node, change, gains, ownedShare }: NodeEvent<'RingChangeBegun'>): void {
    this.progress = { change, keys: new Set(), hasStreams: false, sources: new Set() };
    this.hasAddedRack ||= change.kind !== 'remove' && change.member.rack !== undefined;
    this.waits.clear();
    const gainers = gains.map((gain) => gain.node);
    const isModulo = this.facts.settings?.placement === 'modulo' && change.kind !== 'replace' && gains.length > 0;
    const moduloShare = isModulo ? ownedShare : undefined;
    const others = change.kind === 'add' ? [] : change.kind === 'remove' ? gainers : [change.node];
    this.say({ kind: 'ring-change-begun', node, change, gainers, moduloShare }, [node, subjectOf(change), ...others]);
  }

  private sendKeys(event: NodeEvent<'MessageSent'>, progress: Progress): void {
    const { node, to, id } = event;
    if (progress.sources.has(node)) return;
    progress.sources.add(node);
    if (progress.sending !== undefined) this.list.addMessage(progress.sending, id);
    progress.sending ??= this.list.add({ statement: { kind: 'keys-sent', to }, topic: 'ring', nodes: [node, to] });
  }

  private copyKey({ node, key }: NodeEvent<'VersionStored'>): void {
    const keys = this.progress?.keys;
    if (keys === undefined || keys.has(key) || keys.size > MAX_COUNTED_KEYS) return;
    keys.add(key);
    if (!this.list.isSelected(key)) return; // the ring chooses a few other keys to draw
    if (this.facts.view.ring.change === undefined) return; // the change was suspended while the key travelled
    this.say({ kind: 'key-copied', node, key: this.facts.keyName(key) }, [node], 'neutral', key);
  }

  private dropKey({ node, key, to }: NodeEvent<'KeyHandedOff'>): void {
    const { settings } = this.facts;
    // Racks, datacenters and modulo placement choose replicas in other ways.
    const isClockwise =
      settings !== undefined &&
      settings.placement !== 'modulo' &&
      settings.replicasPerDc === undefined &&
      !this.hasAddedRack &&
      settings.nodes.every(({ rack }) => rack === undefined);
    this.say({ kind: 'key-handed-off', node, key: this.facts.keyName(key), to, isClockwise }, [node], 'neutral', key);
  }

  private finishIfComplete({ change, keys, sources }: Progress, { changes, extras }: NodeEvent<'RingAdopted'>): void {
    const done = changes.find((each) => isSameChange(each, change));
    if (done === undefined) return;

    this.progress = undefined;
    this.waits.clear();
    if (isDroppedJoin(done)) return;

    const subject = subjectOf(change);
    const lacksData = change.kind !== 'remove' && extras?.unfilled?.includes(subject) === true;

    const { settings, isFullyTraced, view } = this.facts;
    const copied = keys.size > MAX_COUNTED_KEYS ? undefined : keys.size;
    const known = view.versions.size;
    const isModulo = settings?.placement === 'modulo' && change.kind !== 'replace' && isFullyTraced;
    const moduloKeys = isModulo && keys.size > 0 && keys.size <= known && known < MAX_KEYS ? known : undefined;

    const moves = isLargeCluster(view.nodes.size) && change.kind === 'add' ? view.ring.moves : undefined;
    const ranges = moves && { sources: sources.size, share: moves.share };
    this.say(
      { kind: 'ring-changed', change, copied, moduloKeys, ranges, lacksData },
      [subject],
      lacksData ? 'failure' : 'success',
    );
  }

  private say(statement: Statement, nodes: readonly NodeId[], tone: Draft['tone'] = 'neutral', key?: string): void {
    this.list.add({ statement, topic: 'ring', tone, nodes: [...new Set(nodes)], key });
  }
}
