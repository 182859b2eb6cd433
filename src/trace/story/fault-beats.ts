// Beats for injected faults, their repair, and the life cycle of nodes.

import type { NodeId } from '../../base/ids';
import { isLoadRequest } from '../../base/load-request-ids';
import { joinWithAnd } from '../../base/text/format-list';
import type { EventOf, LabEvent } from '../events/event';
import { wholeDatacenters } from '../facts/datacenters';
import { isCut } from '../facts/faults';
import { exactSidesOf, type Sides } from '../facts/partition';
import { describeEvent } from '../text/describe-event';
import { MESSAGE_NAMES } from '../text/message-names';
import { countText } from '../text/units';
import { CutMatrix, MAX_LISTED_LINKS } from '../views/cut-matrix';
import type { Beat } from './beat';
import type { BeatList } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import { agree, nodesText, shortReason } from './wording';

/** More one-way cuts than this are only counted. */
const MAX_NAMED_LINKS = 16;

export class FaultBeats {
  /** The links that the latest beat changed, and the number of node pairs among them. */
  private links = { changed: new CutMatrix(), pairs: 0 };
  /** The text of the latest beat that further nodes can join. */
  private grouped = '';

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
    const { subject } = event;
    const say = (kind: string, tone: Beat['tone'], ...text: readonly string[]) =>
      void this.list.add({ kind, topic: 'fault', tone, text, nodes: [subject] });

    switch (event.kind) {
      case 'NodeKilled':
        this.group('node-crashed', 'failure', subject, (nodes) => agree(nodes, 'crashes', 'crash'));
        return;
      case 'NodeCrashed':
        say('node-crashed', 'failure', `${subject} crashes: ${shortReason(event)}.`, `${subject} crashes.`);
        return;
      case 'NodeStarted':
        if (event.incarnation === 1 && event.freshDisk) return; // a new node is announced by NodeAdded
        if (event.freshDisk) {
          const disk = this.facts.view.nodes.get(subject)?.hasUnreadImport ? 'the imported' : 'an empty';
          say('node-restarted', 'waiting', `${subject} restarts with ${disk} disk.`);
          return;
        }
        this.group('node-restarted', 'success', subject, (nodes) => agree(nodes, 'restarts', 'restart'));
        return;

      case 'NodePaused':
        say('node-paused', 'waiting', `${subject} is paused: it handles no message until it resumes.`);
        return;
      case 'NodeResumed':
        say('node-resumed', 'success', `${subject} resumes and handles the messages that were waiting.`);
        return;

      case 'DiskWiped':
        say('disk-wiped', 'failure', `${subject}’s disk is wiped, so it loses everything that it stored.`);
        return;
      case 'BitFlipped':
        say('disk-corrupted', 'failure', `One bit of ${event.file} on ${subject}’s disk is flipped.`);
        return;
      case 'DiskKept':
        say('disk-kept', 'failure', `${subject} stays down: its corrupt disk may hold the only copy of some data.`);
        return;
      case 'DiskPutAside':
        say('disk-replaced', 'failure', `${subject}’s disk is corrupt, so it is replaced with an empty one.`);
        return;
      case 'DiskRebuilt':
        say('disk-rebuilt', 'success', `${subject} has compared all its ranges with other replicas, so it is rebuilt.`);
        return;
      case 'DiskImported':
        say(
          'disk-imported',
          'neutral',
          `An import with ${countText(event.records, 'record')} replaces ${subject}’s disk.`,
        );
        return;

      case 'DiskChanged':
      case 'NodeClockSet':
        say('conditions-changed', 'waiting', `${describeEvent(event)}.`);
        return;
      default:
    }
  }

  /** Adds the node to this instant's latest fault if that is of the same kind, so that several nodes share a sentence. */
  private group(kind: string, tone: Beat['tone'], node: NodeId, verb: (nodes: readonly NodeId[]) => string): void {
    const latest = this.list.current(({ topic }) => topic === 'fault');
    const beat = latest?.kind === kind && latest.text === this.grouped ? latest : undefined;
    const nodes = [...new Set([...(beat?.nodes ?? []), node])];
    this.grouped = `${nodesText(nodes)} ${verb(nodes)}.`;
    this.list.extend(beat, { kind, topic: 'fault', tone, nodes, text: this.grouped });
  }

  private addOther(event: NodeEvent): void {
    const say = (kind: string, tone: Beat['tone'], nodes: readonly NodeId[], text: string) =>
      void this.list.add({ kind, topic: 'fault', tone, text, nodes });
    const { node } = event;

    switch (event.kind) {
      case 'LinkChanged': {
        const { from, to } = event;
        const beat = this.list.current(({ kind }) => kind === 'link-changed');
        const nodes = [...new Set([...(beat?.nodes ?? []), from, to])];
        const named = (link: string) => `${describeEvent(event).replace(`${from} → ${to}`, link)}.`;
        const text =
          beat === undefined
            ? named(`${from} → ${to}`)
            : beat.text === named(`${to} → ${from}`)
              ? named(`between ${to} and ${from}`)
              : `The latency or loss changes on links of ${nodesText(nodes)}.`;
        this.list.extend(beat, { kind: 'link-changed', topic: 'fault', tone: 'waiting', nodes, text });
        return;
      }

      case 'MessageLost':
      case 'MessageRetimed':
      case 'MessageCopied': {
        if (event.kind === 'MessageLost' && event.because !== 'hand') return;
        const fate = { MessageLost: 'dropped', MessageRetimed: 'rescheduled', MessageCopied: 'duplicated' }[event.kind];
        const text = `The message from ${event.from} to ${event.to} (${MESSAGE_NAMES[event.type]}) is ${fate} by hand.`;
        say('message-changed', 'waiting', [event.from, event.to], text);
        return;
      }

      case 'RequestStalled': {
        const { request, via, op, key } = event;
        if (isLoadRequest(request) || key === undefined) return; // the beats of traffic cover a load
        const text = `The ${op} of ${this.facts.keyText(key)} gets no response, because ${via} is paused. It waits until ${via} resumes.`;
        say('request-stalled', 'waiting', [via], text);
        return;
      }

      case 'DiskFull':
        say('disk-full', 'failure', [node], `${node}’s disk is full, so it rejects writes.`);
        return;
      case 'DiskHasRoom':
        say('disk-has-room', 'success', [node], `${node}’s disk has space again, so it accepts writes.`);
        return;
      case 'CopiesForgotten':
        say('data-lost', 'waiting', [node], `${node} may have lost writes, so it serves no reads until it is rebuilt.`);
        return;
      case 'CopiesRebuilt':
        say('disk-rebuilt', 'success', [node], `${node} is rebuilt from other replicas and serves reads again.`);
        return;
      default:
    }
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
    if (!isLast && changed.size > MAX_LISTED_LINKS) return; // the last link words the beat

    const { pairs } = this.links;
    const which = isBothWays ? `between ${to} and ${from}` : `from ${from} to ${to}`;
    const links = pairs === 1 ? `The link ${which} is` : `${countText(pairs, 'link')} are`;
    const sides = isCutting && isLast ? exactSidesOf(this.facts.view) : [];
    const whole =
      !isCutting && pairs > 1 && this.facts.view.links.cut.size === 0
        ? ['The network heals: no link is cut any more.']
        : [];
    const split = sides.length > 1 ? [this.splitText(sides)] : [];
    this.list.extend(earlier, {
      kind,
      topic: 'fault',
      tone: isCutting ? 'failure' : 'success',
      nodes: pairs === 1 ? [from, to] : [],
      text: [...split, ...whole, ...(isCutting ? this.oneWayText() : []), `${links} ${isCutting ? 'cut' : 'healed'}.`],
    });
  }

  private splitText(sides: Sides): string {
    if (sides.length > 2) return `The network splits into ${sides.length} sides that cannot reach each other.`;

    const [smaller = [], larger = []] = sides.toSorted((a, b) => a.length - b.length);
    const [few, rest] = [smaller, larger].map((side) => wholeDatacenters(this.facts.view, side));
    if (few === undefined || rest === undefined)
      return `The network splits: ${nodesText(smaller)} cannot reach ${nodesText(larger)}.`;
    return `${joinWithAnd(few)} ${agree(few, 'is', 'are')} cut off from ${joinWithAnd(rest)}.`;
  }

  /** Names the latest beat's links if they lead from some nodes to others, and their opposite directions work. */
  private oneWayText(): readonly string[] {
    const { changed } = this.links;
    if (changed.size < 2 || changed.size > MAX_NAMED_LINKS) return [];
    const links = [...changed.values()].map(({ from, to }) => [from, to] as const);
    const from = [...new Set(links.map(([node]) => node))];
    const to = [...new Set(links.map(([, node]) => node))];
    if (from.length * to.length !== links.length || links.some(([a, b]) => isCut(this.facts.view, b, a))) return [];
    return [`The links from ${nodesText(from)} to ${nodesText(to)} are cut, in that direction only.`];
  }
}
