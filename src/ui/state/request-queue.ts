// On the page, a client has one request in flight at a time. Narration slows the clock so much that two clicks which
// are seconds apart would otherwise be concurrent in the cluster. The Lab API has no such queue.
import { create } from 'zustand';
import type { RequestId } from '../../base/ids';
import { LabError } from '../../base/lab-error';
import type { ObservableLab } from '../../lab/api/lab-api';

export interface PendingRequest {
  readonly client: string;
  /** Such as `get` or `put of “ink”`. */
  readonly name: string;
  /** A client has at most one `sent` request. One that was given up stays listed until its response arrives. */
  state: 'queued' | 'sent' | 'given-up';
  readonly send: () => void;
}

const MAX_REQUESTS_PER_CLIENT = 8;
const NONE: readonly PendingRequest[] = [];

/** The unanswered requests of each lab, oldest first. */
const pending = new WeakMap<ObservableLab, readonly PendingRequest[]>();
/** Counts changes to `pending`, so that React components can subscribe to them. */
const useChanges = create<number>()(() => 0);

const allOf = (lab: ObservableLab) => pending.get(lab) ?? NONE;

export const pendingRequests = (lab: ObservableLab, client: string): readonly PendingRequest[] =>
  allOf(lab).filter((request) => request.client === client);

export const queuedRequests = (lab: ObservableLab): readonly PendingRequest[] =>
  allOf(lab).filter(({ state }) => state === 'queued');

export const queueText = (lab: ObservableLab): string =>
  queuedRequests(lab)
    .map(({ client, name }) => `${client}’s ${name}`)
    .join(', ');

export function usePendingRequests(lab: ObservableLab, client: string): readonly PendingRequest[] {
  useChanges();
  return pendingRequests(lab, client);
}

/** Calls `send` when the client's earlier requests have ended or been given up. Throws LabError `too-many-requests`. */
export function sendInTurn<T>(lab: ObservableLab, client: string, name: string, send: () => Promise<T>): Promise<T> {
  if (pendingRequests(lab, client).filter(({ state }) => state !== 'given-up').length >= MAX_REQUESTS_PER_CLIENT)
    throw new LabError(
      'too-many-requests',
      `${client} already has ${MAX_REQUESTS_PER_CLIENT} requests waiting. Let them finish, or choose Give up.`,
    );

  const inherited = inheritedRequest(lab, client);
  if (inherited !== undefined) void enqueue(lab, client, inherited.op, () => untilAnswered(lab, inherited.request));
  return enqueue(lab, client, name, send);
}

/** Stops waiting for the client's request in flight, which may still take effect, and sends its next one. */
export function giveUp(lab: ObservableLab, client: string): void {
  for (const request of pendingRequests(lab, client)) if (request.state === 'sent') request.state = 'given-up';
  sendNext(lab, client);
}

function enqueue<T>(lab: ObservableLab, client: string, name: string, send: () => Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const remove = () => {
      const others = allOf(lab).filter((other) => other !== request);
      pending.set(lab, others);
      sendNext(lab, client);
    };
    const request: PendingRequest = {
      client,
      name,
      state: 'queued',
      send: () => send().then(resolve, reject).then(remove),
    };

    pending.set(lab, [...allOf(lab), request]);
    sendNext(lab, client);
  });
}

function sendNext(lab: ObservableLab, client: string): void {
  const next = pendingRequests(lab, client).find(({ state }) => state !== 'given-up');
  if (next?.state === 'queued') {
    next.state = 'sent';
    next.send();
  }
  useChanges.setState((count) => count + 1, true);
}

/** A branch or a shared run can begin while a request is in flight. */
function inheritedRequest(lab: ObservableLab, client: string) {
  if (pendingRequests(lab, client).length > 0) return undefined;
  return [...lab.view('requests').recent.values()].find((each) => each.client === client && each.outcome === 'running');
}

function untilAnswered(lab: ObservableLab, request: RequestId): Promise<void> {
  return new Promise((resolve) => {
    const stop = lab.on('events', () => {
      if (lab.view('requests').recent.get(request)?.outcome === 'running') return;
      stop();
      resolve();
    });
  });
}
