// On the page, a click means "and then". Narration slows the clock so much that two clicks which are seconds apart would
// otherwise overlap in the cluster. So an action waits until the requests before it are over, and the cluster has
// recovered from a fault that has ended. The Lab API has no such queue.
import { isLoadRequest } from '#base/load-request-ids.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { isRepairPending, MAX_REPAIR_US, reconnects } from '#simulator/trace/facts/pending-repair.ts';
import { hasTraffic, isUnderWay } from '#simulator/trace/facts/request-progress.ts';
import { isMerkleSample, SAMPLE_CLIENT } from '#simulator/trace/facts/sample-writes.ts';
import { type Action, hasEnded, type Now, type Queue, type Turn, type Wait } from './playback';

const MAX_QUEUED_PER_CLIENT = 8;

export const actionText = ({ client, name }: Turn): string => (client === undefined ? name : `${client}’s ${name}`);

export const queuedActions = ({ actions }: Queue): readonly Action[] =>
  actions.filter(({ state }) => state === 'queued');

export const changeActions = (queue: Queue, isMeant: (action: Action) => boolean, change: Partial<Action>): Queue => ({
  ...queue,
  actions: queue.actions.map((action) => (isMeant(action) ? { ...action, ...change } : action)),
});

/** Returns why the action cannot join the queue, if it cannot. */
export function rejectionOf({ actions }: Queue, { kind, name, client, isRepeatable }: Turn): string | undefined {
  // A queued fault has not changed its button yet, so the user may well press that again.
  const last = actions.at(-1);
  if (kind !== 'request' && !isRepeatable && last?.state === 'queued' && last.name === name)
    return `“${name}” is already waiting for its turn.`;

  const isCounted = ({ state }: Action) => state === 'queued' || (state === 'sent' && client !== undefined);
  if (actions.filter((other) => other.client === client && isCounted(other)).length < MAX_QUEUED_PER_CLIENT)
    return undefined;
  return client === undefined
    ? `${MAX_QUEUED_PER_CLIENT} actions are already waiting. Let them finish.`
    : `${client} already has ${MAX_QUEUED_PER_CLIENT} requests waiting. Let them finish, or choose Give up.`;
}

/** Notes repairs, and which request belongs to which action. */
export function noteEvent(queue: Queue, event: LabEvent): Queue {
  if (reconnects(event)) return { ...queue, reconnectedAt: event.at };
  if (event.kind !== 'RequestReceived' && event.kind !== 'RequestStalled') return queue;

  const sender = queue.actions.find(
    ({ kind, client, state, request }) =>
      kind === 'request' && client === event.client && state !== 'queued' && request === undefined,
  );
  const { request } = event;
  if (sender === undefined || isLoadRequest(request) || queue.actions.some((other) => other.request === request))
    return queue;

  const stalledAt = event.kind === 'RequestStalled' ? event.via : undefined;
  return changeActions(queue, (action) => action === sender, { request, stalledAt });
}

/** Lists the requests in flight that the queue did not send itself. Those of traffic and of students are left out. */
export function inheritRequests(queue: Queue, { status, trace, page }: Now): Queue {
  if (page.hasGuests) return queue;

  const view = trace.latest();
  const inherited: Action[] = [];
  for (const each of view.requests.recent.values()) {
    const { client, op, request, outcome } = each;
    if (isLoadRequest(request) || (outcome !== 'running' && !isUnderWay(view, each, status.now))) continue;
    if (client === undefined && status.transport === 'on-demand') continue; // nothing may be running its clock
    if (client === SAMPLE_CLIENT && isMerkleSample(each)) continue; // it is part of a batch
    if (queue.actions.some((action) => action.request === request)) continue;

    const name = client === undefined ? `the ${op}` : op;
    inherited.push({ id: undefined, kind: 'request', client, name, request, state: 'sent' });
  }
  return { ...queue, actions: [...inherited, ...queue.actions] };
}

/** Forgets the actions that are over. */
export function withoutFinished(queue: Queue, now: Now): Queue {
  const isAnswered = ({ id, state, request }: Action) =>
    id === undefined &&
    state !== 'answered' &&
    (hasEnded(now.status) || (request && now.trace.latest().requests.recent.get(request)?.outcome) !== 'running');
  const isFinished = (action: Action) => action.state === 'answered' && !holdsUpOthers(action, now);
  if (!queue.actions.some((action) => isAnswered(action) || isFinished(action))) return queue;

  const { actions } = changeActions(queue, isAnswered, { state: 'answered' });
  return { ...queue, actions: actions.filter((action) => !isFinished(action)) };
}

function holdsUpOthers({ kind, state, request, stalledAt }: Action, { status, trace }: Now): boolean {
  if (kind === 'immediate' || state === 'queued' || state === 'given-up' || hasEnded(status)) return false;

  const view = trace.latest();
  const received = request && view.requests.recent.get(request);
  // An on-demand clock is not slowed, and its next `runFor` would overtake whatever waited here.
  if (state === 'answered')
    return status.transport !== 'on-demand' && !!received && isUnderWay(view, received, status.now);

  if (kind === 'batch') return ![...view.nodes.values()].some(({ paused }) => paused);
  if (received) return received.outcome !== 'running' || isUnderWay(view, received, status.now);
  return stalledAt === undefined || view.nodes.get(stalledAt)?.paused !== true;
}

/** Returns the request that the action's client is waiting for. */
export const requestBefore = ({ actions }: Queue, { client }: Action): Action | undefined =>
  client === undefined ? undefined : actions.find((other) => other.client === client && other.state === 'sent');

/** Returns the action whose turn is next. Others overtake a client that waits for a paused node. */
export const nextAction = (queue: Queue, now: Now): Action | undefined =>
  queuedActions(queue).find((action) => {
    const before = requestBefore(queue, action);
    return before === undefined || holdsUpOthers(before, now);
  });

/** Returns what the next action must still wait for in the cluster, if anything. */
export function obstacleTo(action: Action, queue: Queue, now: Now): Wait['after'] | undefined {
  const earlier = queue.actions.findLast((other) => holdsUpOthers(other, now));
  return earlier ?? (!action.skipsRepair && awaitsRepair(queue, now) ? 'repair' : undefined);
}

function awaitsRepair({ reconnectedAt }: Queue, { status, trace, page }: Now): boolean {
  if (reconnectedAt === undefined || status.now - reconnectedAt >= MAX_REPAIR_US) return false;
  if (status.transport === 'on-demand' || hasEnded(status) || page.hasGuests) return false;

  const view = trace.latest();
  return !hasTraffic(view) && isRepairPending(view, status.now);
}

/** Whether an action of the user has yet to end, and needs no paused node for that. */
export const isBusy = (queue: Queue, now: Now): boolean =>
  nextAction(queue, now) !== undefined ||
  queue.actions.some((action) => action.kind === 'immediate' || holdsUpOthers(action, now));
