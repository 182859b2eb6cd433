// On the page, a click means "and then". Narration slows the clock so much that two clicks which are seconds apart would
// otherwise overlap in the cluster. So a request waits until the earlier ones are over, and a fault does not overtake a
// request that is waiting. The Lab API has no such queue.
import { create } from 'zustand';
import type { NodeId, RequestId } from '../../base/ids';
import { LabError } from '../../base/lab-error';
import { isLoadRequest } from '../../base/load-request-ids';
import type { ObservableLab } from '../../lab/api/lab-api';
import type { LabEvent } from '../../trace/events/event';
import { isUnderWay } from '../../trace/facts/request-progress';

export interface PendingAction {
  /** Undefined for a fault. */
  readonly client: string | undefined;
  /** Such as `get`, `put of “ink”` or `kill n3`. */
  readonly name: string;
  /**
   * A client has at most one `sent` request. One that was given up stays listed until its response arrives, and one
   * that is `answered` until it is over.
   */
  state: 'queued' | 'sent' | 'answered' | 'given-up';
  /** Set once the trace shows the request. */
  request?: RequestId;
  /** The node that was paused when the request was sent to it. */
  stalledAt?: NodeId;
  readonly start: () => void;
}

const MAX_QUEUED_PER_CLIENT = 8;

class ActionQueue {
  /** Oldest first. */
  actions: readonly PendingAction[] = [];
  private stops: (() => void)[] = [];
  private notifiedStates = '';

  constructor(private readonly lab: ObservableLab) {}

  add<T>(action: Pick<PendingAction, 'client' | 'name' | 'request'>, act: () => Promise<T>, isDue = false): Promise<T> {
    return new Promise((resolve, reject) => {
      const onEnd = () => {
        added.state = 'answered';
        this.advance();
      };
      const start = () => {
        added.state = 'sent';
        void (async () => act())().then(resolve, reject).then(onEnd);
      };
      const added: PendingAction = { ...action, state: 'queued', start };

      if (this.actions.length === 0) this.listen();
      this.actions = [...this.actions, added];
      if (isDue) start();
      this.advance();
    });
  }

  /** Forgets the actions that are over, and starts the next one if nothing holds it up. */
  advance(): void {
    this.actions = this.actions.filter((action) => action.state !== 'answered' || this.holdsUpOthers(action));
    if (!this.actions.some((action) => this.holdsUpOthers(action))) this.next()?.start();

    if (this.actions.length === 0) for (const stop of this.stops.splice(0)) stop();

    const states = this.actions.map(({ name, state }) => `${name} ${state}`).join();
    if (states !== this.notifiedStates) useChanges.setState((count) => count + 1, true);
    this.notifiedStates = states;
  }

  /** Returns the first queued action that does not wait for its own client. */
  next(): PendingAction | undefined {
    return this.actions.find((action) => action.state === 'queued' && !this.isClientBusy(action));
  }

  /** Whether a queued action is waiting for more than a paused node. */
  hasQueue(): boolean {
    const isStuck = (action: PendingAction) => action.state === 'sent' && !this.holdsUpOthers(action);
    const stuck = this.actions.filter(isStuck).map(({ client }) => client);
    return this.actions.some(({ state, client }) => state === 'queued' && !stuck.includes(client));
  }

  private isClientBusy({ client }: PendingAction): boolean {
    return this.actions.some((other) => other.client === client && other.state === 'sent');
  }

  private holdsUpOthers({ state, request, stalledAt }: PendingAction): boolean {
    const { lab } = this;
    if (state === 'queued' || state === 'given-up') return false;

    const view = lab.trace.latest();
    const received = request && view.requests.recent.get(request);
    if (state === 'answered') {
      // An on-demand clock is not slowed, and its next `runFor` would overtake whatever waited here.
      const { phase, transport } = lab.status();
      return phase === 'open' && transport !== 'on-demand' && !!received && isUnderWay(view, received, lab.now());
    }
    if (received) return received.outcome !== 'running' || isUnderWay(view, received, lab.now());
    return stalledAt === undefined || view.nodes.get(stalledAt)?.paused !== true;
  }

  private listen(): void {
    this.stops = [
      this.lab.on('events', (events) => {
        for (const event of events) this.identify(event);
        this.advance();
      }),
      this.lab.on('status', () => this.advance()),
    ];
  }

  private identify(event: LabEvent): void {
    if ((event.kind !== 'RequestReceived' && event.kind !== 'RequestStalled') || event.client === undefined) return;
    if (this.actions.some(({ request }) => request === event.request)) return;

    const action = this.actions.find(
      ({ client, state, request }) => client === event.client && state !== 'queued' && request === undefined,
    );
    if (action === undefined) return;
    action.request = event.request;
    if (event.kind === 'RequestStalled') action.stalledAt = event.via;
  }
}

const queues = new WeakMap<ObservableLab, ActionQueue>();
/** Counts changes to the queues, so that React components can subscribe to them. */
const useChanges = create<number>()(() => 0);

function queueOf(lab: ObservableLab): ActionQueue {
  const queue = queues.get(lab) ?? new ActionQueue(lab);
  queues.set(lab, queue);
  return queue;
}

/** Returns the client's unanswered requests. */
export const pendingRequests = (lab: ObservableLab, client: string | undefined): readonly PendingAction[] =>
  queueOf(lab).actions.filter((action) => action.client === client && action.state !== 'answered');

export function usePendingRequests(lab: ObservableLab, client: string): readonly PendingAction[] {
  useChanges();
  return pendingRequests(lab, client);
}

export const hasQueue = (lab: ObservableLab): boolean => queueOf(lab).hasQueue();

export const queueText = (lab: ObservableLab): string =>
  queueOf(lab)
    .actions.filter(({ state }) => state === 'queued')
    .map(({ client, name }) => (client === undefined ? name : `${client}’s ${name}`))
    .join(', ');

/** Calls `send` when the earlier requests are over or have been given up. Throws LabError `too-many-requests`. */
export function sendInTurn<T>(lab: ObservableLab, client: string, name: string, send: () => Promise<T>): Promise<T> {
  const queue = queueOf(lab);
  if (pendingRequests(lab, client).filter(({ state }) => state !== 'given-up').length >= MAX_QUEUED_PER_CLIENT)
    throw new LabError(
      'too-many-requests',
      `${client} already has ${MAX_QUEUED_PER_CLIENT} requests waiting. Let them finish, or choose Give up.`,
    );

  inheritRequests(lab);
  return queue.add({ client, name }, send);
}

/** Calls `inject` in its turn. If it `mayInterrupt`, it does not wait for a running request, but only for queued ones. */
export function injectInTurn<T>(
  lab: ObservableLab,
  { name, mayInterrupt }: { readonly name: string; readonly mayInterrupt: boolean },
  inject: () => Promise<T>,
): Promise<T | undefined> {
  const queue = queueOf(lab);
  const last = queue.actions.at(-1);
  // A queued fault has not changed its button yet, so the user may well press that again.
  if (last?.state === 'queued' && last.client === undefined && last.name === name) return Promise.resolve(undefined);
  if (pendingRequests(lab, undefined).length >= MAX_QUEUED_PER_CLIENT && queue.hasQueue())
    throw new LabError('too-many-requests', `${MAX_QUEUED_PER_CLIENT} faults are already queued. Let them finish.`);

  inheritRequests(lab);
  return queue.add({ client: undefined, name }, inject, mayInterrupt && !queue.hasQueue());
}

/** Returns the request that Send now would send. */
export function nextRequest(lab: ObservableLab): PendingAction | undefined {
  const next = queueOf(lab).next();
  return next?.client === undefined ? undefined : next;
}

/** Sends the next queued request without waiting for the earlier ones, so that they race. */
export function sendNow(lab: ObservableLab): void {
  nextRequest(lab)?.start();
  queueOf(lab).advance();
}

/** Stops waiting for the client's request in flight, which may still take effect. */
export function giveUp(lab: ObservableLab, client: string): void {
  for (const request of pendingRequests(lab, client)) if (request.state === 'sent') request.state = 'given-up';
  queueOf(lab).advance();
}

/** A branch, a shared run or a resumed exercise can begin while requests are in flight. */
function inheritRequests(lab: ObservableLab): void {
  const queue = queueOf(lab);
  const view = lab.trace.latest();
  for (const each of view.requests.recent.values()) {
    const { client, op, request, outcome } = each;
    if (client === undefined || isLoadRequest(request) || queue.actions.some((action) => action.client === client))
      continue;

    if (outcome === 'running' || isUnderWay(view, each, lab.now()))
      void queue.add({ client, name: op, request }, () => untilAnswered(lab, request), true);
  }
}

async function untilAnswered(lab: ObservableLab, request: RequestId): Promise<void> {
  const isRunning = () => lab.view('requests').recent.get(request)?.outcome === 'running';
  if (!isRunning()) return;

  await new Promise<void>((resolve) => {
    const stop = lab.on('events', () => {
      if (isRunning()) return;
      stop();
      resolve();
    });
  });
}
