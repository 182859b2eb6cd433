// The label of a followed message: what it is, and the value that it carries.

import type { NodeId } from '#base/ids.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import { MESSAGE_NAMES } from '#simulator/trace/text/message-names.ts';
import { LABEL_CHARACTERS } from '#simulator/trace/text/value-label.ts';
import type { ClusterView, MessageView, VersionNode } from '#simulator/trace/views/views.ts';
import { type Chip, neutralChip, putChip, siblingChips } from '../scene/value-chips';

export interface MessageLabel {
  readonly name: string;
  /** Undefined if the message has no value, or if the view no longer shows what it was. */
  readonly value?: readonly Chip[] | undefined;
  /** A plain write or a read's response is drawn as its value alone, and a hint as its value in an envelope. */
  readonly look?: 'bare' | 'hint';
}

const shortName = (node: NodeId): string => truncateMiddle(node, 10);

export function messageLabel(message: MessageView, view: ClusterView): MessageLabel {
  const { type, from, to } = message;
  const request = message.request === undefined ? undefined : view.requests.recent.get(message.request);
  const written = request?.op === 'put' ? [putChip(view, request, LABEL_CHARACTERS)] : undefined;
  const write = request?.op === 'delete' ? 'delete' : 'write';
  switch (type) {
    case 'CoordinateWrite':
      return { name: `forward ${write}`, value: written };
    case 'AcceptWrite':
      return { name: 'accepted' };
    case 'ReportWrite':
      return { name: 'result' };
    case 'ReplicatePut': {
      const owner = request?.replicas.find(({ node }) => node === to)?.standsInFor;
      if (owner !== undefined) return { name: `hint for ${shortName(owner)}`, value: written, look: 'hint' };
      return { name: request?.op === 'get' ? 'write back' : write, value: written, look: 'bare' };
    }
    case 'AcknowledgePut':
    case 'AcknowledgeHint':
      return { name: 'ack' };
    case 'ReturnReplica':
      return { name: 'reply', value: valueHeldAtSend(message, view, [from]), look: 'bare' };
    case 'RepairReplica': {
      const read = [...view.requests.recent.values()].findLast(
        ({ op, key, coordinator, startedAt }) =>
          op === 'get' && key === message.key && coordinator === from && startedAt <= message.sentAt,
      );
      const sources = read?.replicas.flatMap(({ node, state }) => (state === 'acknowledged' ? node : [])) ?? [];
      return {
        name: 'read repair',
        value: read && valueHeldAtSend({ ...message, sentAt: read.startedAt }, view, sources),
      };
    }
    case 'DeliverHint':
      // "to", not "for": an expired hint goes to all home replicas, not only to its owner.
      return { name: `hint to ${shortName(to)}`, value: hintValue(message, view), look: 'hint' };
    default:
      return { name: MESSAGE_NAMES[type] };
  }
}

/** The trace does not record a message's payload, so read it from the nodes, provided that they have not changed. */
function valueHeldAtSend({ type, key, sentAt }: MessageView, view: ClusterView, nodes: readonly NodeId[]) {
  if (key === undefined) return undefined;
  const held = keyStateOf(view, key, (node) => nodes.includes(node));
  const isUnchanged = (node: NodeId) => {
    const { since = 0, cause } = held.key?.holders.get(node) ?? {};
    // A replica that has already been repaired holds what the repair carries.
    return since <= sentAt || (type === 'RepairReplica' && cause === 'read-repair');
  };
  if (!nodes.every(isUnchanged) || held.hints.some(({ storedAt }) => storedAt > sentAt)) return undefined;
  if (held.siblings.length > 0) return siblingChips(view, key, held.siblings, LABEL_CHARACTERS);
  return nodes.some((node) => view.nodes.get(node)?.hasMoreKeys) ? undefined : [neutralChip('no value')];
}

function hintValue({ from, to, key = '', sentAt }: MessageView, view: ClusterView) {
  const { hints, versions } = view;
  const held = (hints.held.get(`${from} ${to} ${key}`)?.holds ?? []).flatMap(
    (id): VersionNode | readonly [] => versions.get(key)?.versions.get(id) ?? [],
  );
  return held.length > 0 && held.every(({ mintedAt }) => mintedAt <= sentAt)
    ? siblingChips(view, key, held, LABEL_CHARACTERS)
    : undefined;
}
