// What the ring says in words: a summary of each partition side, each client's last request and stored hints.

import type { NodeId, RequestId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { durationText } from '#laboratory/format/numbers.ts';
import type { DiagramPart } from '#laboratory/guidance/parts.ts';
import { hasConflict, quorumName, type Tone, verdictOf } from '#laboratory/selectors/request-summary.ts';
import { MAX_CLIENTS } from '#laboratory/state/client-form.ts';
import { covers, versionId } from '#simulator/trace/events/causality.ts';
import type { Settings, SiblingSummary } from '#simulator/trace/events/event.ts';
import { returnedValues } from '#simulator/trace/events/response-values.ts';
import { partitionOf } from '#simulator/trace/facts/numbered-sides.ts';
import { isSampleRequest, isSampleUpdate } from '#simulator/trace/facts/sample-writes.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import type { ClusterView, RequestView } from '#simulator/trace/views/views.ts';
import { type SideSummary, summarizeSide } from './side-summary';
import type { NetworkFrame } from './use-network-frame';
import { type Chip, chipsText, putChip, quotedChip, responseChips } from './value-chips';

export interface IntroducedValues {
  readonly chips: readonly Chip[];
  /** The words that introduce the values. */
  readonly leadIn: string;
}

export interface ClientAnnotation {
  readonly id: RequestId;
  readonly op: RequestView['op'];
  readonly key: string;
  readonly name: string;
  /** The node that received the request. */
  readonly node: NodeId;
  readonly request: string;
  /** The value of a put. */
  readonly written?: Chip | undefined;
  /** Whether it received siblings that can be resolved. */
  readonly hasConflict?: boolean;
  /** Whether a get missed an acknowledged write. */
  readonly isStale?: boolean;
  /** How long it waited for its response. */
  readonly took?: string | undefined;
  /** The values that a get returned. */
  readonly returned?: IntroducedValues;
  /** The other values that a write's response returned, or those that it replaced because an earlier one had. */
  readonly others?: IntroducedValues | undefined;
  /** Whether the request is running or the caption describes it. */
  readonly isCurrent: boolean;
  readonly response: string;
  readonly tone: Tone | 'outdated';
  /** The request's R or W, and the nodes that have counted towards it. Undefined until a coordinator has started. */
  readonly quorum?: { readonly label: string; readonly needed: number; readonly nodes: readonly NodeId[] } | undefined;
}

export interface Annotations {
  /** One summary per side of the partition, in the order of the sides. Empty if there is no key to summarise. */
  readonly summaries: readonly SideSummary[];
  /** The one whose request matters most comes last. */
  readonly clients: readonly ClientAnnotation[];
  /** The clients whose last request was for another key. */
  readonly resting: readonly string[];
}

interface AnnotationOptions {
  readonly hidesAvailability?: boolean;
  /** Requests that started before this time get no label. */
  readonly since?: number | undefined;
  /** Keeps the cards of those earlier requests, without their arrows. */
  readonly keepsEarlier?: boolean;
  /** The parts that the lesson step hides. */
  readonly hidden?: readonly DiagramPart[];
  /** The request that the caption describes. It takes precedence over later ones. */
  readonly narrated?: RequestView | undefined;
  /** Only `narrated` gets a card, even if it is a load's request. */
  readonly isAlone?: boolean;
  /** The number of clients that have a card. */
  readonly clientCount?: number;
  /** A lesson step ends on a still picture, which keeps the arrows of its finished requests. */
  readonly isStill?: boolean;
  /** Leaves out the requests for other keys. A lesson's step may speak of several. */
  readonly hasOneKey?: boolean;
}

const HIDDEN = { read: 'hidden', write: 'hidden' } as const;

/** Builds the content of the ring's labels. Each side of a partition gets a summary of the key. */
export function annotationsOf(
  view: ClusterView,
  settings: Settings,
  { ring, sides }: Pick<NetworkFrame, 'ring' | 'sides'>,
  shownKey: string | undefined,
  {
    hidesAvailability = false,
    since = 0,
    keepsEarlier = false,
    hidden = [],
    narrated,
    isAlone = false,
    clientCount = MAX_CLIENTS,
    isStill,
    hasOneKey = false,
  }: AnnotationOptions = {},
): Annotations {
  const latest = isAlone ? [] : lastRequestPerClient(view);
  const isNarrated = narrated !== undefined && (isAlone || !isLoadRequest(narrated.request));
  const requests = isNarrated ? [...latest.filter(({ client }) => client !== narrated.client), narrated] : latest;
  const key = shownKey ?? (hasOneKey ? undefined : requests.at(-1)?.key);
  const quorumsVary = settings.replicasPerDc !== undefined || requests.some(({ quorum }) => quorum !== undefined);

  // The sides' labels assume that fallbacks count, so they would contradict a request with PR or PW.
  const { pr, pw } = requests.at(-1)?.quorum ?? {};
  const needsHomeReplicas = Boolean(pr || pw);

  const stalled = isStill || isAlone || hidden.includes('request') ? [] : stalledCards(view, latest);

  const partitionedAt = sides.length === 0 ? 0 : partitionOf([...view.nodes.keys()], view).since;
  const clients = requests
    .filter(({ startedAt }) => (keepsEarlier || startedAt >= since) && !hidden.includes('request'))
    .filter((request) => !isSampleUpdate(request))
    .filter(({ client }) => !stalled.some(({ name }) => name === client))
    .flatMap((request): ClientAnnotation | [] => {
      const isCurrent =
        (isStill === true && request.startedAt >= since) || request === narrated || request.outcome === 'running';
      const client = clientAnnotationOf(request, view, isCurrent, keepsEarlier ? 0 : partitionedAt, hidden);
      if (client === undefined) return [];

      const isEarlier = latest.some((last) => last.client === request.client && last.startedAt > request.startedAt);
      const named = isEarlier ? { ...client, request: `earlier ${client.request}` } : client;
      if (isStill) return withShortfall(named, request);
      return { ...named, others: otherValuesOf(request, view) };
    })
    .concat(stalled)
    .slice(-clientCount);
  const isShown = (client: ClientAnnotation) => !hasOneKey || client.key === key;

  return {
    summaries:
      key === undefined || hidden.includes('sides') || needsHomeReplicas
        ? []
        : sides.map(({ nodes }) => ({
            ...summarizeSide(view, settings, nodes, key, ring),
            ...(quorumsVary && { quorum: { r: settings.r, w: settings.w } }),
            ...(hidesAvailability && HIDDEN),
          })),
    clients: clients.filter(isShown),
    resting: clients.filter((client) => !isShown(client)).map(({ name }) => name),
  };
}

const clientName = ({ client }: RequestView): string => client ?? 'client';

/**
 * Returns each client's last request, oldest first. The anonymous client usually only sets up data, so it is omitted if
 * a named client made a later request.
 */
function lastRequestPerClient({ requests }: ClusterView): readonly RequestView[] {
  const last = new Map<string, RequestView>();
  for (const request of [...requests.recent.values()].reverse()) {
    if (last.size === MAX_CLIENTS) break;
    if (isLoadRequest(request.request) || isSampleRequest(request) || (request.client === undefined && last.size > 0))
      continue;
    if (!last.has(clientName(request))) last.set(clientName(request), request);
  }
  return [...last.values()].reverse();
}

/** Returns the cards of the requests that a paused node has not received, unless their clients have sent others since. */
function stalledCards(
  { records, requests, versions }: ClusterView,
  latest: readonly RequestView[],
): ClientAnnotation[] {
  const cards = new Map<string, ClientAnnotation>();

  for (const { request: id, client: name, op, key = '', at, via } of records.open.values()) {
    if (name === undefined || op === undefined || via === 'lab' || requests.recent.has(id)) continue;
    if (latest.some(({ client, startedAt }) => client === name && startedAt > at)) continue;

    const request = `${op} ${shortKey(key, versions.keys(), 16).text}`;
    const waiting = {
      response: `no response: ${via} is paused`,
      tone: 'warn',
      isCurrent: true,
    } as const;
    cards.set(name, { id, op, key, name, node: via, request, ...waiting });
  }
  return [...cards.values()];
}

/** A write's response has the key's other values too, so the client's next write replaces them without a get (rule 9). */
function otherValuesOf(write: RequestView, view: ClusterView): ClientAnnotation['others'] {
  const { op, key, client, outcome, given = [], startedAt, merged } = write;
  if (op === 'get' || outcome !== 'ok' || client === undefined) return undefined;

  const introduce = (siblings: readonly SiblingSummary[], leadIn: string) => ({
    chips: responseChips(view, { key, siblings, merged }),
    leadIn,
  });

  if (merged !== undefined) return merged.value === undefined ? undefined : introduce([], 'got');

  const returned = valuesBesideOwn(write);
  if (returned.length > 0) {
    const hasOwn = returned.length < (write.siblings?.length ?? 0);
    return introduce(returned, hasOwn ? 'also got' : 'got');
  }

  const previous = [...view.requests.recent.values()].findLast(
    (other) => other.client === client && other.key === key && other.outcome === 'ok' && other.startedAt < startedAt,
  );
  if (previous === undefined || previous.op === 'get') return undefined;
  const replaced = (previous.siblings ?? []).filter(({ dot, value }) => value !== undefined && covers(given, dot));
  return valuesBesideOwn(previous).some((other) => replaced.includes(other))
    ? introduce(replaced, 'replaces')
    : undefined;
}

const valuesBesideOwn = ({ siblings = [], minted }: RequestView): readonly SiblingSummary[] =>
  siblings.filter(({ dot, value }) => value !== undefined && versionId(dot) !== (minted && versionId(minted)));

/** A request that no node accepted is drawn at the node that is down, if there is no doubt which one that is. */
function entryNodeOf({ via }: RequestView, { nodes }: ClusterView): NodeId | undefined {
  if (via !== 'lab') return via;
  const down = [...nodes.values()].filter(({ state }) => state !== 'live');
  return down.length === 1 || down.length === nodes.size ? down[0]?.node : undefined;
}

function slotsOf(request: RequestView): ClientAnnotation['quorum'] {
  const { all, needed, targets, counted: nodes } = request;
  if (all) return { label: 'all nodes', needed: targets.length, nodes };
  return { label: `${quorumName(request)}=${needed}`, needed, nodes };
}

function clientAnnotationOf(
  request: RequestView,
  view: ClusterView,
  isCurrent: boolean,
  partitionedAt: number,
  hidden: readonly DiagramPart[],
): ClientAnnotation | undefined {
  const { op, key, outcome, startedAt, answeredAt, needed } = request;
  const node = entryNodeOf(request, view);
  if (node === undefined) return undefined;
  const isPlain = hidden.includes('quorum');
  // A request that is rejected at once asks no replica, so it has no slots to fill.
  const hasSlots = needed > 0 && !isPlain && request.reasonCode?.startsWith('unavailable') !== true;
  const client = {
    id: request.request,
    op,
    key,
    name: clientName(request),
    node,
    request: `${op} ${shortKey(key, view.versions.keys(), 16).text}`,
    written: op === 'put' ? putChip(view, request) : undefined,
    hasConflict: hasConflict(request),
    took: answeredAt === undefined ? undefined : durationText((answeredAt - startedAt) / 1000),
    isCurrent,
    quorum: hasSlots ? slotsOf(request) : undefined,
  };
  const isStale = outcome === 'ok' && request.missed !== undefined && !hidden.includes('status');
  // Flag a success from before the partition, so that it does not suggest that this side is still available.
  if (outcome === 'ok' && !isStale && startedAt < partitionedAt && (answeredAt ?? startedAt) <= partitionedAt)
    return { ...client, response: 'ok before partition', tone: 'outdated' };

  const tone = isStale ? 'warn' : isPlain && outcome === 'unknown' ? 'bad' : verdictOf(request).tone;
  const prefix = isStale ? 'stale: ' : '';
  if (op !== 'get' || outcome !== 'ok' || returnedValues(request).length === 0)
    return { ...client, tone, response: prefix + responseText(request, isPlain) };

  const chips = responseChips(view, request);
  const leadIn = `${prefix}${chips.length === 2 && !isPlain ? '2 siblings:' : 'got'}`;
  return {
    ...client,
    tone,
    isStale,
    response: `${leadIn} ${chipsText(chips)}`,
    returned: { chips, leadIn },
  };
}

/** A lesson has no result line to explain a rejected request, so its card gives the numbers. */
function withShortfall(client: ClientAnnotation, { refusal, needed, outcome }: RequestView): ClientAnnotation {
  if (outcome !== 'failed' || refusal === undefined || refusal.reached.length >= needed) return client;
  return {
    ...client,
    response: `${client.response}: needs ${countOf(needed, 'replica')}, can reach ${refusal.reached.length}`,
  };
}

function responseText(request: RequestView, isPlain: boolean): string {
  const { op, outcome } = request;
  if (outcome === 'running') return 'waiting…';
  if (outcome !== 'ok' && isPlain) return 'failed';
  if (outcome === 'unknown') return outcome;
  if (outcome === 'failed') return verdictOf(request).text;
  return op === 'get' ? 'not found' : 'ok';
}

/** A client's dock or card, in words. */
export function describeClient(client: ClientAnnotation): string {
  const { name, node, request, written, response, quorum, returned, others } = client;
  const values = returned ?? others;
  const outcome =
    values === undefined
      ? response.replace(/…$/, '')
      : `${returned ? '' : 'ok, '}${values.leadIn} ${joinWithAnd(values.chips.map(quotedChip))}`;
  const value = written === undefined ? '' : ` ${quotedChip(written)}`;
  const slots = quorum && ` ${quorum.label}: ${joinWithAnd(quorum.nodes) || 'none'} responded.`;

  return `${name}: ${request}${value} via ${node}: ${outcome}.${slots ?? ''}`;
}
