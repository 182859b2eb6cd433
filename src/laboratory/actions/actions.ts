// User actions behind buttons, shortcuts and menus. All go through the Lab API, and its errors become toasts. Actions
// that change the cluster are disabled while the user views history.

import type { MessageId, NodeId, RequestId } from '#base/ids.ts';
import { truncateEnd, truncateMiddle } from '#base/text/truncate.ts';
import type {
  ClientPutOptions,
  GetOptions,
  Lab,
  LabClient,
  MessageFate,
  ObservableLab,
  OperationResult,
  PlainValue,
} from '#simulator/lab/api/lab-api.ts';
import { awaitsContext, pendingHistory } from '#simulator/lab/browser-session/restore-history.ts';
import type { LinkSettings, Operation } from '#simulator/trace/events/event.ts';
import { nodesOfDatacenter } from '#simulator/trace/facts/datacenters.ts';
import { firstKeyOfLoad } from '#simulator/trace/views/load-views.ts';
import { withChunkRetry } from '../browser/chunk-retry';
import { showError, toast } from '../browser/toast';
import { toValueInput } from '../format/values';
import { modeOf } from '../playback/clock';
import { playbackOf } from '../playback/store';
import { useScreen } from '../screen/use-screen';
import { withResponse, withSentValue } from '../state/client-form';
import { changeForm, formOptions } from '../state/clients';
import { routeOf } from '../state/plugs';
import { setKey } from '../state/selected-key';
import { useUiStore } from '../state/ui-store';
import { sendingLoads, trafficOptions, useWorkload } from '../state/workload';
import { type ActionRunner, createActionRunner, mayAct } from './action-runner';
import { branchActions } from './branch-actions';
import { changeSides, sidesAfterMove } from './change-sides';
import { nodeActions } from './node-actions';
import { checkPartitionSize } from './partition-limit';
import { PAUSED_TOAST, playbackActions } from './playback-actions';
import { SAMPLES, type Sample } from './sample-data';
import { undoActions } from './undo-action';
import type { UndoFollower } from './undo-choice';

export type Actions = ReturnType<typeof createActions>;

/** The callbacks through which a product takes part in the actions. */
export interface ActionSlots {
  /** Is called for an action while the past is displayed. Returns true if it has told the user why that cannot run. */
  readonly explainPast?: (lab: ObservableLab) => boolean;
  /** Is called before each Undo and Redo. */
  readonly loadUndoFollower?: () => Promise<UndoFollower>;
}

export function createActions(lab: ObservableLab, { explainPast, loadUndoFollower }: ActionSlots = {}) {
  const onViewingHistory = (): void => {
    if (!explainPast?.(lab)) notifyViewingHistory();
  };
  const run = createActionRunner(lab, onViewingHistory);
  return {
    ...requestActions(lab, run),
    ...nodeActions(lab, run),
    ...storageActions(lab, run),
    ...linkActions(lab, run),
    ...trafficActions(lab, run),
    skipTime: (seconds: number) =>
      run(() => lab.runFor(1000 * seconds), { kind: 'batch', name: `wait ${seconds} s`, isRepeatable: true }),
    ...playbackActions(lab),
    ...branchActions(lab),
    ...undoActions(() => mayAct(onViewingHistory), loadUndoFollower),
  };
}

export const REQUEST_TOAST = 'request';
const RESTORING_TOAST = 'restoring';

/** Id of the toast that says actions are disabled while viewing history. Returning to the live view dismisses it. */
export const HISTORY_TOAST = 'past';

function notifyViewingHistory(): void {
  toast('You are viewing the past.', {
    id: HISTORY_TOAST,
    description: 'Go back to now to act on the cluster.',
    action: { label: 'Back to now', onClick: () => useUiStore.getState().goTo('live') },
  });
}

function notifyIfPaused(lab: ObservableLab): void {
  if (modeOf(playbackOf(lab).state.clock) !== 'paused') return;
  toast('The lab is paused. The request will run when you resume it.', {
    id: PAUSED_TOAST,
    action: { label: 'Resume the lab', onClick: () => playbackOf(lab).dispatch({ kind: 'Play' }) },
  });
}

interface ClientRequest {
  readonly client: string | undefined;
  readonly op: Operation;
  /** What the page calls the request while it waits. By default, its operation. */
  readonly name?: string;
  readonly key: string;
  /** The value and the options. The same request again within `DOUBLE_CLICK_MS` is not sent. */
  readonly content: unknown;
  readonly usesContext?: boolean;
  readonly work: (by: Lab | LabClient) => Promise<OperationResult>;
  /** The value of a put. */
  readonly written?: PlainValue;
}

const DOUBLE_CLICK_MS = 500;
const MAX_NAMED_CHARACTERS = 20;

function requestActions(lab: ObservableLab, run: ActionRunner) {
  const once = createSingleFlight();
  const oncePerClick = createSingleFlight(DOUBLE_CLICK_MS);

  // Read each existing key first, so that writing the samples again overwrites them instead of creating siblings.
  const writeSamples = async (samples: readonly Sample[]): Promise<void> => {
    const writeSample = async ({ key, value }: Sample) => {
      const context = lab.view('versions').has(key) ? (await lab.get(key)).context : undefined;
      return lab.put(key, value, context === undefined ? {} : { context });
    };
    const write = () => {
      notifyIfPaused(lab);
      return Promise.all(samples.map(writeSample));
    };
    const name = 'write the sample keys';
    await once(name, () => run(write, { kind: 'batch', name }));
  };

  const sendRequest = ({ client, op, name = op, key, content, usesContext, work, written }: ClientRequest) => {
    const by = client === undefined ? lab : lab.client(client);
    const send = async () => {
      notifyIfPaused(lab);
      const restoring = usesContext ? pendingHistory(lab) : undefined;
      if (restoring !== undefined && (await awaitsContext(lab, client, key))) await waitForContexts(restoring);
      return work(by);
    };

    const showResponse = async (result: OperationResult) => {
      if (client !== undefined) {
        const merged = await mergeSiblingsIfSafe(lab, result);
        changeForm(client, (form) => withResponse(form, result, { key, written, merged }));
      }
      if ('wait' in by) await waitForReplicas(lab, by, result.request);
      await notifyIfFailed(lab, op, key, result);
    };

    return oncePerClick(JSON.stringify([client, op, key, content]), async () => {
      const result = await run(send, { kind: 'request', client, name, shortName: op });
      if (result !== undefined)
        await showResponse(result).catch((thrown: unknown) => lab.status().phase !== 'closed' && showError(thrown));
      return result;
    });
  };

  // A queued request keeps the options that its form had.
  return {
    put(client: string, key: string, value: PlainValue, given: ClientPutOptions) {
      const options = { ...formOptions(client, 'put'), ...given };
      const { plug, entry } = routeOf(lab, client, key);
      changeForm(client, (form) => withSentValue(form, key, value));
      return sendRequest({
        client,
        op: 'put',
        name: `put of “${truncateMiddle(toValueInput(value).text, MAX_NAMED_CHARACTERS)}”`,
        key,
        content: [toValueInput(value), options, plug],
        usesContext: given.blind !== true,
        work: (by) => by.put(key, value, { ...entry(), ...options }),
        written: value,
      });
    },
    /** Reads a key. If `client` is undefined, the read does not update any client's causal context. */
    get(client: string | undefined, key: string, given?: GetOptions) {
      const options = { ...formOptions(client, 'get'), ...given };
      const { plug, entry } = routeOf(lab, client, key);
      const work: ClientRequest['work'] = (by) => by.get(key, { ...entry(), ...options });
      return sendRequest({ client, op: 'get', key, content: [options, plug], work });
    },
    remove(client: string, key: string, given: ClientPutOptions) {
      const options = { ...formOptions(client, 'delete'), ...given };
      const { plug, entry } = routeOf(lab, client, key);
      const work: ClientRequest['work'] = (by) => by.delete(key, { ...entry(), ...options });
      return sendRequest({
        client,
        op: 'delete',
        key,
        content: [options, plug],
        usesContext: given.blind !== true,
        work,
      });
    },
    loadSamples: () => writeSamples(SAMPLES),
  };
}

/** As batches, these hold up later actions only while no node is paused. A caption reports each outcome. */
function storageActions(lab: ObservableLab, run: ActionRunner) {
  const operate = (verb: 'flush' | 'compact') => async (node: NodeId) => {
    const send = () => {
      notifyIfPaused(lab);
      return lab[verb](node);
    };
    await run(send, { kind: 'batch', name: `${verb} ${node}` });
  };
  return { flush: operate('flush'), compact: operate('compact') };
}

function trafficActions(lab: ObservableLab, run: ActionRunner) {
  /** Starts run one at a time, so that each finds and stops the load of the one before. */
  let starting: Promise<unknown> = Promise.resolve();

  const replaceLoads = async (): Promise<void> => {
    const earlier = sendingLoads(lab.view('loads'));
    const options = trafficOptions(useWorkload.getState(), lab.config, [...lab.view('nodes').keys()]);
    // The pictures would otherwise stay empty.
    if (!lab.view('versions').has(useUiStore.getState().selectedKey))
      setKey(firstKeyOfLoad(useWorkload.getState()), 'move');
    await lab.startLoad(options);

    const stillSending = sendingLoads(lab.view('loads')).filter((plan) =>
      earlier.some(({ load }) => load === plan.load),
    );
    await Promise.all(stillSending.map(({ load }) => lab.stopLoad(load)));
    if (earlier.length === 0) playbackOf(lab).dispatch({ kind: 'Play' });
  };

  return {
    /** Starts the chosen workload, in place of any that is running. */
    async startTraffic(): Promise<void> {
      starting = starting.then(() => run(replaceLoads, 'start traffic'));
      await starting;
    },
    stopTraffic: async () => void (await run(() => lab.stopLoad(), { kind: 'immediate', name: 'stop traffic' })),
  };
}

/** Delays a write after a reload until the clients' contexts are restored. Without them it would create a sibling. */
async function waitForContexts(restoring: Promise<void>): Promise<void> {
  toast('The write will be sent when the history before the reload is restored.', { id: RESTORING_TOAST });
  await restoring;
  toast.dismiss(RESTORING_TOAST);
}

/** Merges the siblings. Returns undefined if the merge would resurrect an item that one sibling removed. */
async function mergeSiblingsIfSafe(
  lab: ObservableLab,
  { request, siblings = [] }: OperationResult,
): Promise<PlainValue | undefined> {
  if (siblings.length < 2) return undefined;
  const [{ findSiblingAncestry }, { proposeMerge, safeMergeValue }] = await Promise.all([
    withChunkRetry(() => import('#simulator/analysis/siblings/common-ancestor.ts')),
    withChunkRetry(() => import('../selectors/merge-proposal')),
  ]);
  return safeMergeValue(proposeMerge(siblings, findSiblingAncestry(lab, request)));
}

const POLL_INTERVAL_MS = 5;

/**
 * Advances lab time until all replicas have responded, for at most the request timeout. In on-demand mode the lab's
 * clock would otherwise stop at the client's response, with replication still in flight.
 */
async function waitForReplicas(lab: ObservableLab, client: LabClient, request: RequestId): Promise<void> {
  const isRequestOpen = () => lab.view('requests').recent.get(request)?.closedAt === undefined;
  const endMs = lab.now() / 1000 + lab.config.requestTimeoutMs;
  while (lab.status().transport === 'on-demand' && lab.now() / 1000 < endMs && isRequestOpen())
    await client.wait(POLL_INTERVAL_MS);
}

/** Shows a toast with advice for a failed request, unless a caption on the page reports the failure. */
async function notifyIfFailed(lab: ObservableLab, op: Operation, key: string, result: OperationResult): Promise<void> {
  if (result.outcome === 'ok' || useScreen.getState().shows.player) return;

  // Without its chunk, the toast still gives the reason.
  const shortfall = await import('../selectors/quorum-shortfall').catch(() => undefined);
  const view = lab.trace.latest();
  const request = view.requests.recent.get(result.request);
  const advice = request && shortfall?.adviceForMissedQuorum(request, view);
  toast.error(`${op} ${truncateEnd(key, 40)}: ${result.outcome}`, {
    id: REQUEST_TOAST,
    description: [result.reason, advice].filter((part) => part !== undefined).join('. '),
  });
}

/** Number of node names that fit in a menu item. */
const MAX_NAMED_NODES = 6;
const nodeGroupText = (group: readonly NodeId[]): string =>
  group.length > MAX_NAMED_NODES ? `${group.length} nodes` : group.join(' ');

function linkActions(lab: ObservableLab, run: ActionRunner) {
  const changeLinks = async (label: string, act: () => Promise<unknown>): Promise<void> => void (await run(act, label));

  /** Acts on every link between two regions, at one lab time. */
  const forEachLink = (a: string, b: string, act: (from: NodeId, to: NodeId) => Promise<void>) => {
    const [senders = [], receivers = []] = [a, b].map((dc) => nodesOfDatacenter(lab.trace.latest(), dc));
    return Promise.all(senders.flatMap((from) => receivers.map((to) => act(from, to))));
  };

  return {
    /** Cuts both directions, or with `oneWay` only the direction from `a` to `b`. */
    cutLink: (a: NodeId, b: NodeId, oneWay = false) =>
      changeLinks(oneWay ? `cut ${a} → ${b}` : `cut ${a} – ${b}`, () => lab.cut(a, b, { oneWay })),
    healLink: (a: NodeId, b: NodeId) => changeLinks(`heal ${a} – ${b}`, () => lab.heal(a, b)),
    /** Cuts several links as one fault, so that a single undo restores them all. */
    cutLinks: (links: readonly (readonly [NodeId, NodeId])[]) =>
      changeLinks(`cut ${links.length} links`, () => Promise.all(links.map(([a, b]) => lab.cut(a, b)))),
    setLinkLatency: (a: NodeId, b: NodeId, { minMs, maxMs }: LinkSettings['latency']) =>
      changeLinks(`change the latency of ${a} – ${b}`, () => lab.setLink(a, b, { latency: [minMs, maxMs] })),
    /** Delivers, drops, delays or duplicates an in-flight message. */
    meddle: (message: MessageId, fate: MessageFate) => run(() => lab.message(message, fate)),
    isolateNode: (node: NodeId) => changeLinks(`isolate ${node}`, () => lab.partition([[node]])),
    rejoinNode: (node: NodeId) => changeLinks(`heal all links of ${node}`, () => lab.heal(node)),
    isolateDatacenter: (dc: string) =>
      changeLinks(`isolate datacenter ${dc}`, () => {
        const view = lab.trace.latest();
        checkPartitionSize(view.nodes.size, [nodesOfDatacenter(view, dc)]);
        return lab.isolateDatacenter(dc);
      }),
    cutRegionLink: (a: string, b: string, oneWay = false) =>
      changeLinks(`cut ${a} ${oneWay ? '→' : '–'} ${b}`, () => forEachLink(a, b, (x, y) => lab.cut(x, y, { oneWay }))),
    healRegionLink: (a: string, b: string) =>
      changeLinks(`heal ${a} – ${b}`, () => forEachLink(a, b, (x, y) => lab.heal(x, y))),
    setRegionLatency: (a: string, b: string, ms: number) =>
      run(
        () => forEachLink(a, b, (x, y) => lab.setLink(x, y, { latency: [ms, ms] })),
        `set the latency ${a} – ${b} to ${ms} ms`,
      ),
    healDatacenter: (dc: string) => changeLinks(`heal datacenter ${dc}`, () => lab.healDatacenter(dc)),
    /** Cuts these groups off, in addition to any present partition. */
    partition: (groups: readonly (readonly NodeId[])[]) =>
      changeLinks(`partition ${groups.map(nodeGroupText).join(' | ')}`, async () => {
        checkPartitionSize(lab.trace.latest().nodes.size, groups);
        await lab.partition(groups);
      }),
    /** Replaces any present partition by one with these two sides. */
    setSides: (side: readonly NodeId[], others: readonly NodeId[]) =>
      changeLinks(`partition ${nodeGroupText(side)}`, () => changeSides(lab, [side, others])),
    /** Moves a node to the side on which `peer` is. */
    moveToSide: (node: NodeId, peer: NodeId) =>
      changeLinks(`move ${node} to the side of ${peer}`, () => changeSides(lab, sidesAfterMove(lab, node, peer))),
    healAll: () => changeLinks('heal every link', () => lab.heal()),
  };
}

/** Deduplicates async calls: a caller shares the promise of a pending call with the same key, if that began `withinMs`. */
export function createSingleFlight(withinMs = Number.POSITIVE_INFINITY) {
  const pending = new Map<string, { readonly promise: Promise<unknown>; readonly atMs: number }>();
  return <T>(key: string, start: () => Promise<T>): Promise<T> => {
    const earlier = pending.get(key);
    if (earlier !== undefined && performance.now() - earlier.atMs < withinMs) return earlier.promise as Promise<T>;

    const promise: Promise<T> = start().finally(() => pending.get(key)?.promise === promise && pending.delete(key));
    pending.set(key, { promise, atMs: performance.now() });
    return promise;
  };
}
