// Describes the events of a client request.

import type { RequestEvent } from '#store/protocol/coordinator/request-events.ts';
import type { ServiceEvent } from '#store/protocol/service/service-state.ts';
import type { EventOf, Operation, Outcome, Target } from '../events/event';
import { OUTCOME_WORDS } from './outcome-words';
import { clockText, type Descriptions, quorumOptionsText, siblingsText, valueText } from './shared-text';
import { labTimeText, percentText, timeSpanText } from './units';

export const REQUEST_DESCRIPTIONS: Descriptions<RequestEvent | ServiceEvent> = {
  RequestReceived: (event, who) =>
    `${who} received ${event.op} ${event.request} of ${event.key}${event.client === undefined ? '' : ` from ${event.client}`}${quorumOptionsText(event.quorum)}${requestDetailsText(event)}`,
  RequestForwarded: (event, who) =>
    `${who} → ${event.to}: forwarded ${event.request} of ${event.key}, because a node of the preference list must store it`,
  CoordinationStarted: (event, who) =>
    `${who} coordinates ${event.op} ${event.request} of ${event.key}: asks ${targetsText(event.targets)} and needs ${quorumText(event.op, event.needed)} (preference list ${event.preference.join(' ')})`,
  StorePhaseStarted: (event, who) => {
    const held =
      event.held.length === 0
        ? ''
        : `; ${event.held.join(', ')} ${event.held.length === 1 ? 'has' : 'have'} it already`;
    return `${who} found the newest version for ${event.request}: ${event.needed} replicas must now store that version or the write that replaces it${held}`;
  },
  NodeSkipped: (event, who) => {
    const standIn = event.standIn === undefined ? '; no fallback is healthy' : `; ${event.standIn} is the fallback`;
    return `${who} skipped ${event.skipped}: ${event.because} since ${labTimeText(event.since)}${standIn}`;
  },
  RequestRefused: (event, who) => {
    const { needed, preference, reached, skipped } = event;
    const passed = skipped.map(({ node, because, since }) => `${node} is ${because} since ${labTimeText(since)}`);
    return `${who} rejected ${event.request}: it needs a quorum of ${needed} (preference list ${preference.join(' ')}) but reaches ${reached.length === 0 ? 'no node' : reached.join(' ')}${passed.length === 0 ? '' : `; ${passed.join(', ')}`}`;
  },
  ReplicaAnswered: (event) => {
    const found = event.found === undefined ? '' : event.found ? ' with a version' : ' with no version';
    return `${event.replica} answered ${event.request}${found}: ${event.answered} of ${event.needed}`;
  },
  CoordinatorSilent: (event) => {
    const next = event.next === undefined ? 'no other node is eligible' : `retrying with ${event.next}`;
    return `${event.asked} did not ${event.accepted ? 'finish' : 'accept'} ${event.request} within ${timeSpanText(event.afterUs)}: ${next}`;
  },
  ReplicaTimedOut: (event) => {
    const next = event.replacement === undefined ? 'no fallback is left' : `retrying with ${event.replacement}`;
    return `${event.replica} did not respond to ${event.request} within ${timeSpanText(event.afterUs)}: ${next}`;
  },
  RequestQueued: (event, who) => `${who} is busy: ${event.request} waits ${timeSpanText(event.waitUs)} in its queue`,
  UtilisationReported: (event, who) =>
    `${who} was ${percentText(event.utilisation)} busy for the last ${timeSpanText(event.intervalUs)}: ${event.accepted} accepted, ${event.rejected} rejected`,
  ReplicaRefused: (event) => {
    if (event.because === 'overloaded') return `${event.replica} rejected ${event.request}: it is overloaded`;

    const next = event.replacement === undefined ? 'no fallback is left' : `retrying with ${event.replacement}`;
    const why = event.because === 'disk-full' ? 'has a full disk' : 'cannot store a hint';
    return `${event.replica} rejected ${event.request} (it ${why}): ${next}`;
  },
  ReadRefused: (event) => `${event.replica} rejected ${event.request}: it has lost data and is rebuilding`,
  RequestOutdated: (event) =>
    `${event.replica} rejected ${event.request}: it uses ring ${event.ring}, which is newer than that of the request`,
  RequestAnswered: describeResponse,
  RequestClosed: (event, who) => {
    const states = event.replicas.map(({ node, state }) => `${node} ${state}`).join(', ');
    return `${who} finished handling ${event.request}${states === '' ? '' : `: ${states}`}`;
  },
};

function requestDetailsText({ op, value, context, all }: EventOf<'RequestReceived'>): string {
  if (op === 'get') return all === true ? ': from all reachable replicas' : '';
  const what = op === 'put' ? `: ${valueText(value)}` : '';
  return `${what}, ${context === undefined ? 'blind (no context)' : `context ${clockText(context)}`}`;
}

const targetsText = (targets: readonly Target[]): string =>
  targets.length === 0
    ? 'no node'
    : targets
        .map(({ node, standsInFor }) => (standsInFor === undefined ? node : `${node} for ${standsInFor}`))
        .join(', ');

const quorumText = (op: Operation, needed: number): string => `${op === 'get' ? 'R' : 'W'}=${needed}`;

function describeResponse(event: EventOf<'RequestAnswered'>): string {
  const { op, request, key, outcome, reason, answered, needed, siblings, merged } = event;
  const start = `${op} ${request} of ${key} ${outcomeText(op, outcome)}`;
  const count = needed > 0 ? `: ${answered} of ${quorumText(op, needed)} answered` : '';
  const found =
    outcome === 'ok' && siblings !== undefined
      ? `, ${op === 'get' ? 'found' : 'now'} ${siblingsText(siblings)}${mergedText(merged)}`
      : '';
  return reason === undefined ? `${start}${count}${found}` : `${start} (${reason})`;
}

const mergedText = (merged: EventOf<'RequestAnswered'>['merged']): string =>
  merged === undefined ? '' : `, merged into ${valueText(merged.value)}`;

function outcomeText(op: Operation, outcome: Outcome): string {
  if (outcome === 'ok') return 'succeeded';
  if (outcome === 'unknown') return `${OUTCOME_WORDS.unknown.verb}: it may have taken effect`;
  return op === 'get' ? 'failed' : 'failed, nothing was stored';
}
