// Describes network events, injected faults and node lifecycle events.
import { joinWithAnd } from '#base/text/format-list.ts';
import type { ConductorEvent, NetworkEvent } from '../../cluster/wire/lab-event';
import type { EventOf } from '../events/event';
import { LOSS_REASONS, MESSAGE_NAMES } from './message-names';
import { operationText } from './operator-text';
import { type Descriptions, explainDiskKept } from './shared-text';
import { countText, percentText, sizeText, timeSpanText } from './units';

export const NETWORK_DESCRIPTIONS: Descriptions<NetworkEvent> = {
  MessageSent: (event, who) => {
    const what = `${event.copyOf === undefined ? '' : 'a duplicate of '}${MESSAGE_NAMES[event.type]}`;
    const about = event.key === undefined ? '' : ` of ${event.key}`;
    return `${who} → ${event.to}: ${what}${about} sent, due in ${timeSpanText(event.due - event.at)}`;
  },
  MessageDelivered: (event, who) => `${event.from} → ${who}: ${MESSAGE_NAMES[event.type]} delivered`,
  MessageLost: (event) =>
    `${event.from} → ${event.to}: ${MESSAGE_NAMES[event.type]} lost, because ${LOSS_REASONS[event.because]}`,
  MessageRetimed: (event) =>
    `${event.from} → ${event.to}: ${MESSAGE_NAMES[event.type]} is due ${event.due <= event.at ? 'at once' : `in ${timeSpanText(event.due - event.at)}`}, rescheduled manually`,
  MessageCopied: (event) => `${event.from} → ${event.to}: ${MESSAGE_NAMES[event.type]} duplicated manually`,
  ForeignMessageIgnored: (event) =>
    `${countText(event.ignored, 'message')} from outside this cluster ignored on the channel of ${event.channel}: ${event.detail}`,
};

export const CONDUCTOR_DESCRIPTIONS: Descriptions<ConductorEvent> = {
  LabOpened: (event) => {
    const { nodes, n, r, w } = event.settings;
    return `The lab is open: ${countText(nodes.length, 'node')}, N=${n} R=${r} W=${w}, seed ${event.seed}, session ${event.session}`;
  },
  NodeStarted: (event) =>
    `${event.subject} started ${event.freshDisk ? 'on a new disk' : 'from its existing disk'} (incarnation ${event.incarnation})`,
  NodeKilled: (event) => `${event.subject} crashed: writes that were not yet durable are lost`,
  NodeCrashed: (event) => `${event.subject} crashed (${event.code}): ${event.reason}`,

  DiskWiped: (event) => `The disk of ${event.subject} was wiped`,
  BitFlipped: (event) => `One bit of ${event.file} on the disk of ${event.subject} is flipped`,
  DiskKept: (event) => `${event.subject} stays down: ${explainDiskKept(event)}`,
  DiskPutAside: (event) =>
    `${event.subject} switched to an empty disk because ${event.damage}; other replicas will rebuild it, and the damaged disk is kept for export: ${countText(event.files, 'file')} (${sizeText(event.bytes)})`,
  ClaimantAppointed: (event) => {
    const why =
      event.because === 'abandoned' ? 'a node was abandoned' : 'too many nodes lost their votes with their disks';
    return `${event.subject} is appointed claimant for term ${event.term} without an election, because ${why}`;
  },
  DiskRebuilt: (event) =>
    `${event.subject} is rebuilt: it has compared all of its ranges with the other replicas since it lost data`,
  DiskImported: (event) =>
    `The disk of ${event.subject} was imported: ${countText(event.records, 'record')} in ${countText(event.files, 'file')} (${sizeText(event.bytes)})`,

  NodeAdded: (event) => {
    const { subject, capacity, rack, dc, seed, replaces } = event;
    const what = `capacity ${capacity}${rack === undefined ? '' : `, rack ${rack}`}${dc === undefined ? '' : `, datacenter ${dc}`}`;
    return `${subject} is added (${what}); it joins through ${seed}${replaces === undefined ? '' : `, replacing ${replaces}`}`;
  },
  NodeLeft: (event) => `${event.subject} has left the cluster: it finished its handoffs and stopped`,

  NodePaused: (event) => `${event.subject} is paused: it handles nothing until it is resumed`,
  NodeResumed: (event) => `${event.subject} resumed and is processing its backlog`,
  DiskChanged: (event) =>
    `The disk of ${event.subject} now takes ${event.latency.minMs}–${event.latency.maxMs} ms for each access`,
  NodeClockSet: (event) => `The clock of ${event.subject} now ${clockSkewText(event)}`,

  OperationRequested: (event) => `A ${operationText(event)} is requested (${event.operation})`,

  LinkCut: (event) => `The link ${event.from} → ${event.to} is cut`,
  LinkHealed: (event) => `The link ${event.from} → ${event.to} is healed`,
  LinkChanged: (event) => `The link ${event.from} → ${event.to} now ${linkEffectsText(event.link)}`,
};

function clockSkewText({ offsetMs, driftPpm }: EventOf<'NodeClockSet'>): string {
  const offset =
    offsetMs === 0
      ? 'has no offset'
      : `is ${timeSpanText(Math.abs(offsetMs) * 1000)} ${offsetMs > 0 ? 'ahead' : 'behind'}`;
  if (driftPpm === 0) return offset;
  return `${offset} and ${driftPpm > 0 ? 'gains' : 'loses'} ${Math.abs(driftPpm)} µs each second`;
}

/** Such as `takes 250 ms and loses 10 %`. */
export function linkEffectsText({
  latency: { minMs, maxMs },
  loss,
  duplicate,
}: EventOf<'LinkChanged'>['link']): string {
  return joinWithAnd([
    `takes ${minMs === maxMs ? minMs : `${minMs}–${maxMs}`} ms`,
    ...(loss > 0 ? [`loses ${percentText(loss)}`] : []),
    ...(duplicate > 0 ? [`duplicates ${percentText(duplicate)}`] : []),
  ]);
}
