// Describes network events, injected faults and node lifecycle events.
import { assertUnreachable } from '../../base/assert';
import type { ConductorEvent, NetworkEvent } from '../../cluster/wire/lab-event';
import type { EventOf, LabEvent } from '../events/event';
import { LOSS_REASONS, MESSAGE_NAMES } from './message-names';
import { explainDiskKept, sourceText } from './shared-text';
import { countText, percentText, sizeText, timeSpanText } from './units';

export function describeNetworkEvent(event: Extract<LabEvent, NetworkEvent>): string {
  const who = sourceText(event);
  switch (event.kind) {
    case 'MessageSent': {
      const what = `${event.copyOf === undefined ? '' : 'a duplicate of '}${MESSAGE_NAMES[event.type]}`;
      const about = event.key === undefined ? '' : ` of ${event.key}`;
      return `${who} → ${event.to}: ${what}${about} sent, due in ${timeSpanText(event.due - event.at)}`;
    }
    case 'MessageDelivered':
      return `${event.from} → ${who}: ${MESSAGE_NAMES[event.type]} delivered`;
    case 'MessageLost':
      return `${event.from} → ${event.to}: ${MESSAGE_NAMES[event.type]} lost, because ${LOSS_REASONS[event.because]}`;
    case 'MessageRetimed':
      return `${event.from} → ${event.to}: ${MESSAGE_NAMES[event.type]} is due ${event.due <= event.at ? 'at once' : `in ${timeSpanText(event.due - event.at)}`}, rescheduled manually`;
    case 'MessageCopied':
      return `${event.from} → ${event.to}: ${MESSAGE_NAMES[event.type]} duplicated manually`;
    case 'ForeignMessageIgnored':
      return `${countText(event.ignored, 'message')} from outside this cluster ignored on the channel of ${event.channel}: ${event.detail}`;
    default:
      return assertUnreachable(event);
  }
}

export function describeFaultOrLifecycleEvent(event: Extract<LabEvent, ConductorEvent>): string {
  switch (event.kind) {
    case 'LabOpened': {
      const { nodes, n, r, w } = event.settings;
      return `The lab is open: ${countText(nodes.length, 'node')}, N=${n} R=${r} W=${w}, seed ${event.seed}, session ${event.session}`;
    }
    case 'NodeStarted':
      return `${event.subject} started ${event.freshDisk ? 'on a new disk' : 'from its existing disk'} (incarnation ${event.incarnation})`;
    case 'NodeKilled':
      return `${event.subject} was killed: writes that were not yet durable are lost`;
    case 'NodeCrashed':
      return `${event.subject} crashed (${event.code}): ${event.reason}`;

    case 'DiskWiped':
      return `The disk of ${event.subject} was wiped`;
    case 'BitFlipped':
      return `One bit of ${event.file} on the disk of ${event.subject} is flipped`;
    case 'DiskKept':
      return `${event.subject} stays down: ${explainDiskKept(event)}`;
    case 'DiskPutAside':
      return `${event.subject} switched to an empty disk because ${event.damage}; other replicas will rebuild it, and the damaged disk is kept for export: ${countText(event.files, 'file')} (${sizeText(event.bytes)})`;
    case 'ClaimantAppointed': {
      const why =
        event.because === 'abandoned' ? 'a node was abandoned' : 'too many nodes lost their votes with their disks';
      return `${event.subject} is appointed claimant for term ${event.term} without an election, because ${why}`;
    }
    case 'DiskRebuilt':
      return `${event.subject} is rebuilt: it has compared all of its ranges with the other replicas since it lost data`;
    case 'DiskImported':
      return `The disk of ${event.subject} was imported: ${countText(event.records, 'record')} in ${countText(event.files, 'file')} (${sizeText(event.bytes)})`;

    case 'NodeAdded': {
      const { subject, capacity, rack, dc, seed, replaces } = event;
      const what = `capacity ${capacity}${rack === undefined ? '' : `, rack ${rack}`}${dc === undefined ? '' : `, datacenter ${dc}`}`;
      return `${subject} is added (${what}); it joins through ${seed}${replaces === undefined ? '' : `, replacing ${replaces}`}`;
    }
    case 'NodeLeft':
      return `${event.subject} has left the cluster: it finished its handoffs and stopped`;

    case 'NodePaused':
      return `${event.subject} is paused: it handles nothing until it is resumed`;
    case 'NodeResumed':
      return `${event.subject} resumed and is processing its backlog`;
    case 'DiskChanged':
      return `The disk of ${event.subject} now takes ${event.latency.minMs}–${event.latency.maxMs} ms for each access`;
    case 'NodeClockSet':
      return `The clock of ${event.subject} now ${clockSkewText(event)}`;

    case 'LinkCut':
      return `The link ${event.from} → ${event.to} is cut`;
    case 'LinkHealed':
      return `The link ${event.from} → ${event.to} is healed`;
    case 'LinkChanged':
      return `The link ${event.from} → ${event.to} now takes ${event.link.latency.minMs}–${event.link.latency.maxMs} ms, loses ${percentText(event.link.loss)} and duplicates ${percentText(event.link.duplicate)}`;
    default:
      return assertUnreachable(event);
  }
}

function clockSkewText({ offsetMs, driftPpm }: EventOf<'NodeClockSet'>): string {
  const offset =
    offsetMs === 0
      ? 'has no offset'
      : `is ${timeSpanText(Math.abs(offsetMs) * 1000)} ${offsetMs > 0 ? 'ahead' : 'behind'}`;
  if (driftPpm === 0) return offset;
  return `${offset} and ${driftPpm > 0 ? 'gains' : 'loses'} ${Math.abs(driftPpm)} µs each second`;
}
