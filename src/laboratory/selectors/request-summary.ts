// Describes a request from the trace: its outcome, replica responses and fallbacks.

import { returnedValues, returnedVersions, siblingValues } from '#simulator/trace/events/response-values.ts';
import type { ReplicaView, RequestView } from '#simulator/trace/views/views.ts';
import { durationText } from '../format/numbers';

export type Tone = 'ok' | 'warn' | 'bad' | 'running';

export interface Verdict {
  readonly text: string;
  readonly tone: Tone;
}

/** Names the quorum that set `needed`: 'PR' or 'PW' if that option equals `needed`, otherwise 'R' or 'W'. */
export function quorumName({ op, quorum, needed, preference: { length } }: RequestView): string {
  const [name, level] = op === 'get' ? ['R', quorum?.pr] : ['W', quorum?.pw];
  const named: Readonly<Record<string, number>> = { one: 1, quorum: Math.floor(length / 2) + 1, all: length };
  return (typeof level === 'string' ? named[level] : level) === needed ? `P${name}` : name;
}

function quorumText(request: RequestView): string {
  // Responses beyond the quorum arrive after the outcome is decided and are not counted.
  const count = Math.min(request.answered, request.needed);
  const [one, many] = request.op === 'get' ? ['reply', 'replies'] : ['ack', 'acks'];
  return `${count} ${count === 1 ? one : many} (${quorumName(request)}=${request.needed})`;
}

/** Summarises the outcome, e.g. `ok · 2 acks (W=2)`, `2 siblings` or `unavailable`. */
export function verdictOf(request: RequestView): Verdict {
  switch (request.outcome) {
    case 'running':
      if (request.all) return { text: 'waiting for every node', tone: 'running' };
      return { text: request.needed === 0 ? 'in flight' : `waiting · ${quorumText(request)}`, tone: 'running' };
    case 'ok':
      return okVerdict(request);
    case 'failed':
      return { text: request.reasonCode?.startsWith('unavailable') ? 'unavailable' : 'failed', tone: 'bad' };
    case 'unknown':
      return { text: request.needed === 0 ? 'unknown' : `unknown · ${quorumText(request)}`, tone: 'warn' };
  }
}

function okVerdict(request: RequestView): Verdict {
  if (request.op !== 'get') return { text: `ok · ${quorumText(request)}`, tone: 'ok' };
  if (returnedValues(request).length === 0) return { text: `not found · ${quorumText(request)}`, tone: 'ok' };

  const found = siblingValues(request).length;
  if (found > 1 && request.merged !== undefined) return { text: `ok · merged ${found} siblings`, tone: 'ok' };
  if (found > 1) return { text: `${found} siblings`, tone: 'warn' };
  if (returnedVersions(request).length > 1) return { text: '1 value, 1 deletion', tone: 'warn' };
  return { text: `ok · ${quorumText(request)}`, tone: 'ok' };
}

/** Describes coordinator failover. Undefined if the first node contacted accepted the request. */
export function failoverText({ silent, handedTo, coordinator }: RequestView): string | undefined {
  if (silent.length === 0) return undefined;
  const cause = `No response from ${silent.join(', ')}`;
  if (coordinator !== undefined) return `${cause}, so ${coordinator} coordinates.`;
  return handedTo === undefined || silent.includes(handedTo) ? `${cause}.` : `${cause}; forwarding to ${handedTo}.`;
}

interface ReplicaRow extends Verdict {
  readonly node: string;
  readonly role: string;
}

/** Returns one row per node: the home replicas in preference order, then their fallbacks. */
export function replicaRows(request: RequestView): readonly ReplicaRow[] {
  const { preference, replicas, refusal } = request;
  if (refusal !== undefined) return []; // a rejected request reached no replica
  const preferenceRank = ({ node }: ReplicaView) =>
    preference.includes(node) ? preference.indexOf(node) : preference.length;
  return replicas
    .toSorted((a, b) => preferenceRank(a) - preferenceRank(b))
    .map((replica) => ({
      node: replica.node,
      role: replicaRole(request, replica),
      ...replicaVerdict(request, replica),
    }));
}

function replicaRole({ op, coordinator, preference }: RequestView, { node, standsInFor, state }: ReplicaView): string {
  // Label a fallback as holding a hint only once it has acknowledged the write.
  if (standsInFor !== undefined)
    return `${op !== 'get' && state === 'acknowledged' ? 'hint' : 'fallback'} for ${standsInFor}`;
  if (node === coordinator) return 'coordinator';
  return preference.includes(node) ? 'replica' : 'fallback';
}

function replicaVerdict({ closedAt, skipped }: RequestView, replica: ReplicaView): Verdict {
  switch (replica.state) {
    case 'acknowledged': {
      const latency = replica.ms === undefined ? '' : ` ${durationText(replica.ms)}`;
      return { text: `✓${latency}${replica.found === false ? ', not found' : ''}`, tone: 'ok' };
    }
    case 'waiting': // after the request has closed, this means that its coordinator went down
      return closedAt === undefined ? { text: 'waiting…', tone: 'running' } : { text: 'no response', tone: 'warn' };
    case 'timed-out':
      return { text: 'timed out', tone: 'warn' };
    case 'refused':
      return { text: rejectionText(replica), tone: 'bad' };
    case 'skipped': {
      const reason = skipped.find(({ node }) => node === replica.node)?.because;
      return { text: reason === undefined ? 'skipped' : `skipped: ${reason}`, tone: 'warn' };
    }
  }
}

const REJECTION_REASONS: Readonly<Record<NonNullable<ReplicaView['refusedFor']>, string>> = {
  rebuilding: 'lost data',
  'newer-ring': 'newer ring',
  'disk-full': 'disk full',
  overloaded: 'overloaded',
  'hint-limit': 'hint limit reached',
};

/** Describes a replica's rejection, with the reason if the trace has one. */
const rejectionText = ({ refusedFor }: Pick<ReplicaView, 'refusedFor'>): string =>
  refusedFor === undefined ? 'rejected' : `rejected: ${REJECTION_REASONS[refusedFor]}`;

/** Whether the request met siblings, or a value that is concurrent with a deletion. */
export function hasConflict(request: RequestView): boolean {
  const { op, outcome } = request;
  if (outcome !== 'ok' || op === 'delete') return false;

  const found = returnedValues(request).length;
  return found > 1 || (op === 'get' && found === 1 && returnedVersions(request).length > 1);
}
