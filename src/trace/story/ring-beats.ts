// Beats for ring changes: the request, the keys on their way, and one total at the end.

import { isLargeCluster } from '../../base/cluster-size';
import { type NodeId, usFromMs } from '../../base/ids';
import type { RingChange } from '../events/event';
import { obstacleBetween } from '../facts/faults';
import { ringWaitCause } from '../facts/ring-wait';
import { ringWaitOf } from '../projections/ring';
import { MAX_KEYS } from '../projections/versions';
import { ringWaitCauseText } from '../text/ring-text';
import { countText, percentText, shareText } from '../text/units';
import type { Beat } from './beat';
import type { BeatList, Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import { agree, briefReason, nodesText, shortReason } from './wording';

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

const subjectOf = (change: RingChange): NodeId => (change.kind === 'remove' ? change.node : change.member.id);
const isSameChange = (a: RingChange, b: RingChange): boolean => a.kind === b.kind && subjectOf(a) === subjectOf(b);

export class RingBeats {
  private progress: Progress | undefined;
  /** A change has been asked for, and has been neither begun nor rejected. */
  private isRequested = false;
  private hasAddedRack = false;
  private readonly abandoned = new Set<NodeId>();
  /** The nodes that leave without handing off all their data. */
  private readonly leftBehind = new Set<NodeId>();

  /** The reasons for waiting, and their causes, that have been narrated for the current change. */
  private readonly waits = new Set<string>();

  /** A healthy change may also wait, so a wait is narrated only if it outlasts a gossip interval. */
  private newWait: Wait | undefined;

  constructor(
    private readonly list: BeatList,
    private readonly facts: ClusterFacts,
  ) {}

  get isChanging(): boolean {
    return this.isRequested || this.progress !== undefined;
  }

  add(event: NodeEvent, index: number): void {
    const { node } = event;
    const { progress } = this;
    this.sayIfStillWaiting(event);
    if (event.kind === 'NodeAdded' || event.kind === 'RingChangeProposed') this.isRequested = true;
    if (event.kind === 'RingChangeBegun' || event.kind === 'RingChangeRefused') this.isRequested = false;

    switch (event.kind) {
      case 'NodeAdded': {
        const goal =
          event.replaces === undefined ? 'join the ring and store a share of the keys' : `replace ${event.replaces}`;
        const nodes = [event.subject, event.seed, ...(event.replaces === undefined ? [] : [event.replaces])];
        this.say('node-added', `A new node, ${event.subject}, asks ${event.seed} to let it ${goal}.`, nodes);
        return;
      }
      case 'RingChangeProposed':
        if (event.change.kind !== 'remove') return;
        this.say('removal-proposed', `${node} proposes to remove ${event.change.node} from the ring.`, [
          node,
          event.change.node,
        ]);
        return;
      case 'RingChangeBegun':
        this.begin(event);
        return;
      case 'RingChangeRefused':
        this.say('ring-change-rejected', `${node} rejects the ring change: ${shortReason(event)}.`, [node], 'failure');
        return;
      case 'RingChangeWaits':
        if (!this.isSeedReachable(event)) this.newWait = { ...event, index };
        return;

      case 'ClaimantAppointed': {
        const why =
          event.because === 'abandoned' ? 'without the abandoned nodes' : 'because too few nodes can still vote';
        const text = `${event.subject} is appointed claimant, to lead ring changes ${why}.`;
        const earlier = this.list.current(({ kind }) => kind === 'claimant-appointed');
        this.list.extend(earlier, {
          kind: 'claimant-appointed',
          topic: 'ring',
          tone: 'waiting',
          text,
          nodes: [event.subject],
        });
        return;
      }

      case 'CopiesLeftBehind':
        this.leftBehind.add(node);
        this.say(
          'data-left-behind',
          [
            `${node} does not hand off its data: ${shortReason(event)}.`,
            `${node} does not hand off its data: ${briefReason(event)}.`,
            `${node} leaves without handing off all its data.`,
          ],
          [node],
          'failure',
        );
        return;

      case 'RangeStreamStarted':
        if (progress === undefined || progress.hasStreams) return;
        progress.hasStreams = true;
        this.say(
          'stream-started',
          `${node} needs the keys in its new ranges, so it asks the nodes that store them now.`,
          [node],
        );
        return;
      case 'MessageSent':
        if (event.type === 'SendRange' && progress !== undefined) this.sendKeys(event, progress);
        return;
      case 'VersionStored':
        if (event.cause === 'streamed') this.copyKey(event);
        return;

      case 'RingAdopted':
        this.abandon(event.extras?.abandoned ?? []);
        if (progress !== undefined && event.changes.some((done) => isSameChange(done, progress.change)))
          this.finish(progress);
        return;
      case 'KeyHandedOff':
        if (event.hintFor === undefined && this.list.follows('handed off', `${node} ${event.key}`)) this.dropKey(event);
        return;
      case 'NodeLeft':
        this.say(
          'node-left',
          `${event.subject} ${this.leftBehind.delete(event.subject) ? '' : 'has finished its handoffs and '}shuts down.`,
          [event.subject],
        );
        return;
      default:
    }
  }

  /** A joining node blames its seed node for any delay, even if the change waits for something else. */
  private isSeedReachable({ node, reasonData }: NodeEvent<'RingChangeWaits'>): boolean {
    if (reasonData?.code !== 'awaiting-contact') return false;
    const seed = reasonData.args[1] as NodeId;
    return (obstacleBetween(this.facts.view, node, seed) ?? obstacleBetween(this.facts.view, seed, node)) === undefined;
  }

  private abandon(all: readonly NodeId[]): void {
    const fresh = all.filter((node) => !this.abandoned.has(node));
    if (fresh.length === 0) return;
    for (const node of fresh) this.abandoned.add(node);
    const earlier = this.list.current(({ kind }) => kind === 'node-abandoned');
    const nodes = [...(earlier?.nodes ?? []), ...fresh];
    const text = `${nodesText(nodes)} ${agree(nodes, 'is', 'are')} abandoned: ring changes stop waiting for ${agree(nodes, 'its vote and its', 'their votes and their')} data.`;
    this.list.extend(earlier, { kind: 'node-abandoned', topic: 'ring', tone: 'failure', text, nodes });
  }

  private sayIfStillWaiting({ kind, node, at }: NodeEvent): void {
    const wait = this.newWait;
    if (wait === undefined) return;
    const isOver = kind === 'RingChangeRefused' || (kind === 'RingAdopted' && node === wait.node);
    if (!isOver && at - wait.at <= usFromMs(this.facts.settings?.gossipIntervalMs ?? 0)) return;
    this.newWait = undefined;
    if (isOver || !this.isChanging) return;

    this.sayReason(wait);
    this.sayCause(wait);
  }

  private sayReason(wait: Wait): void {
    const reason = wait.reasonData?.code ?? wait.reason;
    if (this.waits.has(reason)) return;
    this.waits.add(reason);

    const reasons = [shortReason(wait), briefReason(wait)].map((each) => `The ring change waits: ${each}.`);
    const text = [...reasons, `The ring change waits at ${wait.node}.`];
    this.list.add({ kind: 'ring-change-waits', topic: 'ring', text, tone: 'waiting', nodes: [wait.node] }, [
      wait.index,
    ]);
  }

  private sayCause(wait: Wait): void {
    const cause = ringWaitCause(this.facts.view, ringWaitOf(wait));
    if (cause === undefined) return;

    const faults = ringWaitCauseText(cause);
    if (this.waits.has(faults)) return;
    this.waits.add(faults);

    const text = [`The ring change is blocked because ${faults}.`, `Blocked: ${faults}.`];
    const nodes = [...new Set([...cause.down, ...cause.paused, ...cause.cut.flat()])];
    this.list.add({ kind: 'ring-change-blocked', topic: 'ring', text, tone: 'waiting', nodes }, [wait.index]);
  }

  private begin({ node, change, gains, ownedShare }: NodeEvent<'RingChangeBegun'>): void {
    this.progress = { change, keys: new Set(), hasStreams: false, sources: new Set() };
    this.hasAddedRack ||= change.kind !== 'remove' && change.member.rack !== undefined;
    this.waits.clear();
    const gainers = gains.map((gain) => gain.node);
    const subject = subjectOf(change);
    const text =
      this.facts.settings?.placement === 'modulo' && change.kind !== 'replace'
        ? `${node} announces a ring ${change.kind === 'add' ? 'with' : 'without'} ${subject}. With modulo placement, ${percentText(ownedShare)} of all key hashes change owner.`
        : change.kind === 'remove'
          ? `${node} announces a ring without ${subject}${gainers.length === 0 ? '' : `: ${nodesText(gainers)} ${agree(gainers, 'takes', 'take')} over ranges`}.`
          : `${node} announces a new ring, in which ${subject} takes over ${change.kind === 'add' ? 'some of the other nodes’' : `${change.node}’s`} ranges of key hashes.`;
    const others = change.kind === 'add' ? [] : change.kind === 'remove' ? gainers : [change.node];
    this.say('ring-change-begun', text, [node, subject, ...others]);
  }

  private sendKeys(event: NodeEvent<'MessageSent'>, progress: Progress): void {
    const { node, to, id } = event;
    if (progress.sources.has(node)) return;
    progress.sources.add(node);
    if (progress.sending !== undefined) this.list.addMessage(progress.sending, id);
    const text = `The current owners send ${to} copies of only the keys in its new ranges.`;
    progress.sending ??= this.list.add({ kind: 'keys-sent', topic: 'ring', text, nodes: [node, to] });
  }

  private copyKey({ node, key }: NodeEvent<'VersionStored'>): void {
    const keys = this.progress?.keys;
    if (keys === undefined || keys.has(key) || keys.size > MAX_COUNTED_KEYS) return;
    keys.add(key);
    if (!this.list.isSelected(key)) return; // the ring chooses a few other keys to draw
    this.say(
      'key-copied',
      `${node} now stores ${this.facts.keyText(key)}, which lies in its new ranges.`,
      [node],
      'neutral',
      key,
    );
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
    const deletes = `so ${node} deletes its copy.`;
    const text = [
      ...(isClockwise && to.length > 1
        ? [
            `${this.facts.keyText(key)} belongs on the next ${to.length} range owners clockwise, now ${nodesText(to)}, ${deletes}`,
          ]
        : []),
      `The new ring puts ${this.facts.keyText(key)} on ${nodesText(to)}, ${deletes}`,
      `${node} is no longer a replica of ${this.facts.keyText(key)}, so it deletes its copy.`,
    ];
    this.say('key-handed-off', text, [node], 'neutral', key);
  }

  private finish({ change, keys, sources }: Progress): void {
    this.progress = undefined;
    this.waits.clear();
    const subject = subjectOf(change);
    const done = {
      add: `${keys.size === 0 ? '' : 'now has the keys of its ranges, so it '}has joined the ring`,
      remove: 'is no longer in the ring',
      replace: 'has taken its place in the ring',
    };
    const total =
      keys.size > MAX_COUNTED_KEYS ? '' : ` In all, ${countText(keys.size, 'key was', 'keys were')} copied.`;
    const known = this.facts.view.versions.size;
    const isModulo =
      this.facts.settings?.placement === 'modulo' && change.kind !== 'replace' && this.facts.isFullyTraced;
    const text =
      isModulo && keys.size > 0 && keys.size <= known && known < MAX_KEYS
        ? `${subject} has ${change.kind === 'add' ? 'joined' : 'left'} the ring. Modulo placement moved ${keys.size} of the ${countText(known, 'key')}.`
        : `${subject} ${done[change.kind]}.${total}`;
    const { nodes, ring } = this.facts.view;
    const counted =
      isLargeCluster(nodes.size) && change.kind === 'add' && ring.moves !== undefined
        ? [
            `${subject} has joined the ring. ${countText(sources.size, 'node')} sent it ranges, with ${shareText(ring.moves.share)} of all key hashes.`,
          ]
        : [];
    this.say('ring-changed', [...counted, text], [subject], 'success');
  }

  private say(
    kind: string,
    text: Draft['text'],
    nodes: readonly NodeId[],
    tone: Draft['tone'] = 'neutral',
    key?: string,
  ): void {
    this.list.add({ kind, topic: 'ring', text, tone, nodes: [...new Set(nodes)], key });
  }
}
