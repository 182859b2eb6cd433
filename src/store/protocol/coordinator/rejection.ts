// Rejects requests before anything is stored (rules 16, 20).

import type { NodeId, RequestId } from '#base/ids.ts';
import { type Reason, reasonFor, withNotes } from '#base/reasons.ts';
import { type Core, reply, send, trace } from '../core';
import { isSloppy } from '../quorum-kind';
import type { RequestPlan } from '../ring/preference';
import type { Settings } from '../settings';
import { emptyReply, responseEvent } from './client-response';
import type { Operation, Outcome } from './outcome';

/** Changes `failed` to `unknown` if another node may have stored the write (rule 16). */
export function markUnknownIfMaybeStored(
  { outcome, reason }: { readonly outcome: Outcome; readonly reason: Reason | undefined },
  mayBeAt: readonly NodeId[],
): { readonly outcome: Outcome; readonly reason: Reason | undefined } {
  if (outcome !== 'failed' || mayBeAt.length === 0) return { outcome, reason };
  return {
    outcome: 'unknown',
    reason: reason && withNotes(reason, reasonFor('may-be-stored', mayBeAt)),
  };
}

export interface RejectedRequest {
  readonly request: RequestId;
  readonly op: Operation;
  readonly key: string;
  /** Earlier coordinators that may have stored the write. */
  readonly mayBeAt: readonly NodeId[];
  /** The node that forwarded the request; undefined if the client contacted this node. */
  readonly origin: NodeId | undefined;
}

export function rejectRequest(
  core: Core,
  { request, op, key, mayBeAt, origin }: RejectedRequest,
  needed: number,
  because: Reason,
): void {
  const rejection = emptyReply(
    request,
    core.self,
    markUnknownIfMaybeStored({ outcome: 'failed', reason: because }, mayBeAt),
  );
  if (origin !== undefined) {
    const { coordinator: _, ...report } = rejection;
    send(core, origin, { kind: 'ReportWrite', ...report });
    return;
  }
  trace(core, responseEvent({ op, key }, rejection, 0, needed));
  trace(core, { kind: 'RequestClosed', request, replicas: [] });
  reply(core, rejection);
}

/** Rejects a request because this node sees too few healthy replicas, and traces which ones it skipped. */
export function rejectUnavailable(
  core: Core,
  rejected: RejectedRequest,
  needed: number,
  plan: RequestPlan,
  because = unavailableReason(plan, needed, core.settings),
): void {
  const skipped = plan.skipped.flatMap(({ node }) => {
    const row = core.members.get(node);
    if (row === undefined) return [];
    return [
      { node, because: row.status === 'down' ? ('down' as const) : ('suspected' as const), since: row.statusSince },
    ];
  });
  trace(core, {
    kind: 'RequestRefused',
    request: rejected.request,
    needed,
    preference: plan.preference,
    reached: plan.targets.map((target) => target.node),
    skipped,
  });
  rejectRequest(core, rejected, needed, because);
}

function unavailableReason(plan: RequestPlan, needed: number, settings: Settings): Reason {
  const reached = plan.targets.map((target) => target.node);
  return reasonFor('unavailable', needed, isSloppy(settings) ? null : plan.preference, reached);
}
