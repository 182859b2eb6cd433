// Beats for injected faults, their repair, the life cycle of nodes, and an operator's commands that cannot run.

import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import type { EventOf, LabEvent } from '../events/event';
import { wholeDatacenters } from '../facts/datacenters';
import { hasCutLink, isCut, isDown } from '../facts/faults';
import { exactSidesOf, type Sides, sidesOf } from '../facts/partition';
import { CutMatrix, MAX_LISTED_LINKS } from '../views/cut-matrix';
import type { Beat } from './beat';
import type { BeatList, Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import type { Statement } from './statements/statement';
import { failureOf } from './statements/wording';

/** More one-way cuts than this are only counted. */
const MAX_NAMED_LINKS = 16;
const MAX_NAMED_PAIRS = 4;

const MESSAGE_FATES = { MessageLost: 'dropped', MessageRetimed: 'rescheduled', MessageCopied: 'duplicated' } as const;

const requestedWork = (event: EventOf<'OperationRequested' | 'OperationEnded'>) =>
  event.action === 'repair'
    ? { node: event.subject, action: event.action, peer: event.peer }
    : { node: event.subject, action: event.action };

export class FaultBeats {
  /** The links that the latest beat changed, and the number of node pairs among them. */
  private links = { changed: new CutMatrix(), pairs: 0 };
  /** The links of the latest beat that healed some. */
  private healed = new CutMatrix();
  /** The latest beat that further nodes can join. */
  private groupId = 0;
  private readonly downSince = new Map<NodeId, number>();

  constructor(
    private readonly list: BeatList,
    private readonly facts: ClusterFacts,
  ) {}

  /** REQUIRES: the facts include the event. */
  add(event: NodeEvent, next: LabEvent | undefined): void {
    if (event.kind === 'LinkCut' || event.kind === 'LinkHealed') this.changeLink(event, next);
    else if ('subject' in event) this.changeNode(event);
    else this.addOther(event);
  }

  private changeNode(event: Extract<NodeEvent, { subject: NodeId }>): void {
    const { subject: node } = event;
    const say = (statement: Statement, tone: Beat['tone']) => this.say(statement, tone, [node]);

    switch (event.kind) {
      case 'NodeKilled':
        this.downSince.set(node, event.at);
        this.group('node-crashed', node);
        return;
      case 'NodeCrashed': {
        // The lab also reports a failed start, wipe or import of a stopped node as a crash.
        const wasDown = getOrInsert(this.downSince, node, () => event.at) < event.at;
        say({ kind: 'node-crashed', nodes: [node], reported: failureOf(event), wasDown }, 'failure');
        return;
      }
      case 'NodeStarted': {
        this.downSince.delete(node);
        if (event.incarnation === 1 && event.freshDisk) return; // a new node is announced by NodeAdded
        const disk = this.facts.view.nodes.get(node)?.hasUnreadImport ? 'imported' : 'empty';
        if (event.freshDisk) say({ kind: 'node-restarted', nodes: [node], disk }, 'waiting');
        else this.group('node-restarted', node);
        return;
      }

      case 'NodePaused':
        say({ kind: 'node-changed', beat: 'node-paused', node }, 'waiting');
        return;
      case 'NodeResumed':
        say({ kind: 'node-resumed', node, hasCutLink: hasCutLink(this.facts.view, node) }, 'success');
        return;

      case 'DiskWiped':
        say({ kind: 'node-changed', beat: 'disk-wiped', node }, 'failure');
        return;
      case 'BitFlipped':
        say({ kind: 'disk-corrupted', node, file: event.file }, 'failure');
        return;
      case 'DiskKept':
        say({ kind: 'node-changed', beat: 'disk-kept', node }, 'failure');
        return;
      case 'DiskPutAside':
        say({ kind: 'node-changed', beat: 'disk-replaced', node }, 'failure');
        return;
      case 'DiskRebuilt':
        if (!isDown(this.facts.view, node)) say({ kind: 'disk-rebuilt', node, isCp: false }, 'success');
        return;
      case 'DiskImported':
        say({ kind: 'disk-imported', node, records: event.records }, 'neutral');
        return;

      case 'DiskChanged':
      case 'NodeClockSet':
        say({ kind: 'conditions-changed', change: event }, 'waiting');
        return;

      case 'OperationRequested':
        if (this.facts.view.nodes.get(node)?.paused)
          say({ kind: 'operation-waits', ...requestedWork(event) }, 'waiting');
        return;
      case 'OperationEnded': {
        const { outcome } = event;
        const tone = outcome === 'nothing-to-do' ? 'neutral' : 'failure';
        if (outcome !== 'ok') say({ kind: 'operation-unsuccessful', ...requestedWork(event), outcome }, tone);
        return;
      }
      default:
    }
  }

  /** Adds the node to this instant's latest fault if that is of the same kind, so that several nodes share a sentence. */
  private group(kind: 'node-crashed' | 'node-restarted', node: NodeId): void {
    const latest = this.list.current(({ topic }) => topic === 'fault');
    const beat = latest?.kind === kind && latest.id === this.groupId ? latest : undefined;
    const nodes = [...new Set([...(beat?.nodes ?? []), node])];

    const statement: Statement = kind === 'node-crashed' ? { kind, nodes } : { kind, nodes, disk: 'own' };
    const tone = kind === 'node-crashed' ? 'failure' : 'success';
    this.groupId = this.list.extend(beat, { statement, topic: 'fault', tone, nodes }).id;
  }

  private addOther(event: NodeEvent): void {
    const { node } = event;

    switch (event.kind) {
      case 'LinkChanged':
        this.changeLatency(event);
        return;

      case 'MessageLost':
      case 'MessageRetimed':
      case 'MessageCopied': {
        if (event.kind === 'MessageLost' && event.because !== 'hand') return;
        const { from, to, type } = event;
        this.say({ kind: 'message-changed', from, to, type, fate: MESSAGE_FATES[event.kind] }, 'waiting', [from, to]);
        return;
      }

      case 'RequestStalled': {
        const { request, via, op, key, client } = event;
        if (isLoadRequest(request) || op === undefined || key === undefined) return; // the beats of traffic cover a load
        this.say({ kind: 'request-stalled', client, op, key: this.facts.keyName(key), via }, 'waiting', [via]);
        return;
      }

      case 'DiskFull':
        this.say({ kind: 'node-changed', beat: 'disk-full', node }, 'failure', [node]);
        return;
      case 'DiskHasRoom':
        this.say({ kind: 'node-changed', beat: 'disk-has-room', node }, 'success', [node]);
        return;
      case 'CopiesForgotten':
        this.say({ kind: 'node-changed', beat: 'data-lost', node }, 'waiting', [node]);
        return;
      case 'CopiesRebuilt':
        this.say({ kind: 'disk-rebuilt', node, isCp: true }, 'success', [node]);
        return;
      default:
    }
  }

  private changeLatency(change: EventOf<'LinkChanged'>): void {
    const beat = this.list.current(({ kind }) => kind === 'link-changed');
    const earlier = beat?.statement.kind === 'link-changed' ? beat.statement : undefined;
    const nodes = [...new Set([...(beat?.nodes ?? []), change.from, change.to])];

    const isOpposite =
      earlier?.extent === 'one-way' &&
      earlier.change.from === change.to &&
      earlier.change.to === change.from &&
      JSON.stringify(earlier.change.link) === JSON.stringify(change.link);
    const extent = earlier === undefined ? 'one-way' : isOpposite ? 'both-ways' : 'several';
    this.list.extend(beat, {
      statement: { kind: 'link-changed', change, extent, nodes },
      topic: 'fault',
      tone: 'waiting',
      nodes,
    });
  }

  private changeLink(event: EventOf<'LinkCut' | 'LinkHealed'>, next: LabEvent | undefined): void {
    const { from, to } = event;
    const isCutting = event.kind === 'LinkCut';
    const kind = isCutting ? 'link-cut' : 'link-healed';
    const isLast = next?.kind !== event.kind || next.at !== event.at;
    const beat = this.list.current(({ topic }) => topic === 'fault');
    const earlier = beat?.kind === kind ? beat : undefined;
    if (earlier === undefined) this.links = { changed: new CutMatrix(), pairs: 0 };

    const { changed } = this.links;
    const isBothWays = changed.isCut(to, from);
    if (!isBothWays && !changed.isCut(from, to)) this.links.pairs++;
    changed.add(from, to, event.at);
    if (!isCutting) this.healed = changed;
    if (!isLast && changed.size > MAX_LISTED_LINKS) return; // the last link words the beat

    const { pairs } = this.links;
    const { view } = this.facts;
    const links = { pairs, from, to, isBothWays };
    const heals = isCutting && isLast ? this.healsOfNewSides() : undefined;
    const found = heals ? sidesOf([...view.nodes.keys()], view) : isCutting && isLast ? exactSidesOf(view) : [];
    const sides = found.toSorted((a, b) => a.length - b.length);
    const added = this.list.current(({ kind }) => kind === 'node-added')?.nodes[0];
    const joiner =
      added && [...changed.values()].every((link) => link.from === added || link.to === added) ? added : undefined;
    const statement: Statement = isCutting
      ? {
          kind: 'link-cut',
          ...links,
          sides,
          joiner,
          mover: heals && this.mover(),
          regions: this.regionsOf(sides),
          oneWay: this.oneWayLinks(),
          named: this.namedLinks(),
        }
      : { kind: 'link-healed', ...links, isLastCut: pairs > 1 && view.links.cut.size === 0 };

    const tone = isCutting ? 'failure' : 'success';
    const draft: Draft = { statement, topic: 'fault', tone, nodes: pairs === 1 && !heals ? [from, to] : [] };
    if (heals === undefined) this.list.extend(earlier, draft);
    else
      this.list.add(
        draft,
        [heals, earlier].flatMap((beat) => (beat && this.list.remove(beat)?.events) ?? []),
      );
  }

  /** Returns this instant's heals if they and the cuts after them rearrange a partition, and so share one caption. */
  private healsOfNewSides(): Beat | undefined {
    const { view } = this.facts;
    const beat = this.list.current(({ statement }) => statement.kind === 'link-healed');
    if (beat?.statement.kind !== 'link-healed' || beat.statement.isLastCut) return undefined;

    const isStillHealed = [...this.healed.values()].every(({ from, to }) => !isCut(view, from, to));
    return isStillHealed && sidesOf([...view.nodes.keys()], view).length > 1 ? beat : undefined;
  }

  /** The node that is at one end of every link that has just been healed or cut. */
  private mover(): NodeId | undefined {
    const links = [...this.healed.values(), ...this.links.changed.values()];
    const ends = links.slice(0, 1).flatMap(({ from, to }) => [from, to]);
    return ends.find((node) => links.every(({ from, to }) => from === node || to === node));
  }

  private regionsOf(sides: Sides): readonly (readonly string[])[] | undefined {
    if (sides.length !== 2) return undefined;

    const [few, rest] = sides.map((side) => wholeDatacenters(this.facts.view, side));
    return few && rest && [few, rest];
  }

  /** Returns the latest beat's links if they lead from some nodes to others, and their opposite directions work. */
  private oneWayLinks(): { from: NodeId[]; to: NodeId[] } | undefined {
    const { changed } = this.links;
    if (changed.size < 2 || changed.size > MAX_NAMED_LINKS) return undefined;

    const links = [...changed.values()].map(({ from, to }) => [from, to] as const);
    const from = [...new Set(links.map(([node]) => node))];
    const to = [...new Set(links.map(([, node]) => node))];
    const isOneWay = from.length * to.length === links.length && !links.some(([a, b]) => isCut(this.facts.view, b, a));
    return isOneWay ? { from, to } : undefined;
  }

  /** Returns the pairs of nodes in the latest beat if they are few, and each is cut in both directions. */
  private namedLinks(): readonly (readonly [NodeId, NodeId])[] {
    const { changed, pairs } = this.links;
    if (pairs < 2 || pairs > MAX_NAMED_PAIRS || changed.size < 2 * pairs) return [];
    return [...changed.values()].flatMap(({ from, to }) => (from < to ? [[from, to] as const] : [])).sort();
  }

  private say(statement: Statement, tone: Beat['tone'], nodes: readonly NodeId[]): void {
    this.list.add({ statement, topic: 'fault', tone, nodes });
  }
}
