// The content of the labels on the ring: a summary of each partition side, each client's last request and stored hints.
import type { NodeId } from '../../../base/ids';
import { isLoadRequest } from '../../../base/load-request-ids';
import type { Settings } from '../../../trace/events/event';
import type { ClusterView, HintsView, RequestView } from '../../../trace/views/views';
import { countText } from '../../format/numbers';
import { valuePreviewText } from '../../format/values';
import { countReturnedValues, type Tone, verdictOf } from '../../selectors/request-summary';
import { inDifferentGroups, type NodeGroup } from './node-groups';
import { availabilityLabel, type SideSummary, storedValuesText, summarizeSide } from './side-summary';
import type { RingFrame } from './use-ring-scene';

export interface ClientAnnotation {
  readonly name: string;
  /** The node that received the request. */
  readonly node: NodeId;
  readonly request: string;
  /** For a put, the written value to show after `request`, such as ` = 12`. Empty for other requests. */
  readonly written: string;
  readonly response: string;
  readonly tone: Tone | 'outdated';
}

export interface HintAnnotation {
  readonly node: NodeId;
  readonly owners: readonly NodeId[];
  readonly count: number;
  /** Whether all of these hints have outlived the hint window but are still stored. */
  readonly areKept: boolean;
}

export interface Annotations {
  /** One summary per side of the partition, in the order of the sides. Empty if there is no key to summarise. */
  readonly summaries: readonly SideSummary[];
  readonly clients: readonly ClientAnnotation[];
  readonly hints: readonly HintAnnotation[];
}

const MAX_CLIENTS = 4;
const HIDDEN = { read: 'hidden', write: 'hidden' } as const;

/**
 * Builds the content of the ring's labels. Each side of a partition gets a summary of the selected key, or else of the
 * latest request's key. Requests that started before `since` get no label.
 */
export function annotationsOf(
  view: ClusterView,
  settings: Settings,
  { ring, sides }: Pick<RingFrame, 'ring' | 'sides'>,
  selectedKey: string | undefined,
  hidesAvailability = false,
  since = 0,
): Annotations {
  const requests = lastRequestPerClient(view);
  const key = selectedKey ?? requests.at(-1)?.key;
  const quorumsVary = settings.replicasPerDc !== undefined || requests.some(({ quorum }) => quorum !== undefined);
  let partitionedAt = 0;
  for (const { from, to, since } of view.links.cut.values())
    if (since > partitionedAt && inDifferentGroups(sides, from, to)) partitionedAt = since;
  return {
    summaries:
      key === undefined
        ? []
        : sides.map(({ nodes }) => ({
            ...summarizeSide(view, settings, nodes, key, ring),
            ...(quorumsVary && { quorum: { r: settings.r, w: settings.w } }),
            ...(hidesAvailability && HIDDEN),
          })),
    clients: requests
      .filter(({ startedAt }) => startedAt >= since)
      .flatMap((request) => clientAnnotationOf(request, partitionedAt) ?? [])
      .sort((a, b) => (a.name < b.name ? -1 : 1)),
    hints: hintsByHolder(view.hints),
  };
}

/** Removes the text that students typed: drops the client labels and masks the stored values. */
export const withoutUserText = ({ summaries, hints }: Annotations): Annotations => ({
  summaries: summaries.map((summary) => ({ ...summary, values: summary.values?.map(() => '(hidden)') })),
  clients: [],
  hints,
});

const clientName = ({ client }: RequestView): string => client ?? 'client';

/**
 * Returns each client's last request, oldest first. The anonymous client usually only sets up data, so it is omitted if
 * a named client made a later request.
 */
function lastRequestPerClient({ requests }: ClusterView): readonly RequestView[] {
  const last = new Map<string, RequestView>();
  for (const request of [...requests.recent.values()].reverse()) {
    if (last.size === MAX_CLIENTS) break;
    if (isLoadRequest(request.request) || (request.client === undefined && last.size > 0)) continue;
    if (!last.has(clientName(request))) last.set(clientName(request), request);
  }
  return [...last.values()].reverse();
}

function clientAnnotationOf(request: RequestView, partitionedAt: number): ClientAnnotation | undefined {
  const { via, op, key, outcome, startedAt, answeredAt, siblings, merged } = request;
  if (via === 'lab') return undefined;
  const written = op === 'put' ? ` = ${valuePreviewText(request.value)}` : '';
  const client = { name: clientName(request), node: via, request: `${op} ${key}`, written };
  // Flag a success from before the partition, so that it does not suggest that this side is still available.
  if (outcome === 'ok' && startedAt < partitionedAt && (answeredAt ?? startedAt) <= partitionedAt)
    return { ...client, response: 'ok before partition', tone: 'outdated' };
  const { text, tone } = verdictOf(request);
  const hasValue = op === 'get' && tone === 'ok' && countReturnedValues(request) > 0;
  const response = hasValue ? `returns ${valuePreviewText((merged ?? siblings?.[0])?.value)}` : text;
  const isStale = outcome === 'ok' && request.missed !== undefined;
  return isStale ? { ...client, response: `stale: ${response}`, tone: 'warn' } : { ...client, response, tone };
}

function hintsByHolder(hints: HintsView): readonly HintAnnotation[] {
  const holders = new Map<NodeId, { node: NodeId; owners: NodeId[]; count: number; areKept: boolean }>();
  for (const { holder, owner, kept } of hints.held.values()) {
    const entry = holders.get(holder) ?? { node: holder, owners: [], count: 0, areKept: true };
    entry.areKept &&= kept !== undefined;
    if (!entry.owners.includes(owner)) entry.owners.push(owner);
    entry.count++;
    holders.set(holder, entry);
  }
  return [...holders.values()];
}

const describeHints = ({ node, owners, count }: HintAnnotation): string =>
  `${node} holds ${countText(count, 'hint')} for ${owners.join(', ')}.`;

export function describeSide({ name, nodes }: NodeGroup, summary: SideSummary | undefined): string {
  const members = `${name}: ${nodes.join(', ')}`;
  if (summary === undefined) return `${members}.`;
  const { key } = summary;
  return `${members}. ${key}: ${availabilityLabel('read', summary)}, ${availabilityLabel('write', summary)}, ${storedValuesText(summary)}.`;
}

/** The text alternative for all labels, without truncation. */
export const describeAnnotations = (
  { sides, groups }: Pick<RingFrame, 'sides' | 'groups'>,
  { summaries, clients, hints }: Annotations,
): string =>
  [
    ...(sides.length === 0
      ? groups.map(({ name, nodes }) => `Datacenter ${name}: ${nodes.join(', ')}.`)
      : [`Network partition with ${sides.length} sides.`]),
    ...sides.map((side, i) => describeSide(side, summaries[i])),
    ...hints.map(describeHints),
    ...clients.map(({ name, node, request, response }) => `${name} sent ${request} to ${node}: ${response}.`),
  ].join(' ');
