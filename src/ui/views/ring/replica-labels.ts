// Builds the label of each replica of the selected key, and the headline above the ring.
import type { NodeId } from '../../../base/ids';
import type { ClusterView, VersionNode } from '../../../trace/views/views';
import { countText } from '../../format/numbers';
import { truncateMiddle } from '../../format/truncate';
import { shortValueText } from '../../format/values';
import { replicaStatus, summarizeKey, versionLabelsText } from '../../selectors/key-summary';
import { isRemoved, ringRole } from '../../selectors/node-conditions';
import { nodeListText } from '../../selectors/node-summary';
import type { NodeGroup } from './node-groups';
import type { RingLayout } from './ring-geometry';

interface DrawnCluster {
  readonly nodes: readonly NodeId[];
  readonly sides: readonly NodeGroup[];
  readonly datacenters: readonly NodeGroup[];
  readonly layout: RingLayout;
}

export interface ReplicaLabel {
  readonly node: NodeId;
  /** `stored` is neutral: it does not say whether the version is current. */
  readonly status: 'current' | 'sibling' | 'stale' | 'stored';
  /** The versions held and the status, such as `pen · stale`. */
  readonly text: string;
  /** Replaces the text where space is short. */
  readonly shortText: string;
}

export interface KeyReplicas {
  readonly name: string;
  readonly home: readonly NodeId[];
  /** The nodes that hold a hint for the key. */
  readonly fallbacks: readonly NodeId[];
  /** One per home replica and per other node that stores the key. Empty if no version is known. */
  readonly labels: readonly ReplicaLabel[];
  readonly siblingCount: number;
  /** Names the current version, if there is only one. */
  readonly current: string | undefined;
}

const MAX_LISTED_VERSIONS = 2;
const MAX_PAIR_CHARACTERS = 16;

/** Formats the values of one or more siblings for a label: `pen`, `pen | cup` or `3 siblings`. */
export function siblingValuesText(siblings: readonly Pick<VersionNode, 'value'>[]): string {
  if (siblings.length > MAX_LISTED_VERSIONS) return `${siblings.length} siblings`;
  const joined = (length: number) => siblings.map(({ value }) => shortValueText(value, length)).join(' | ');
  // A short sibling leaves room for a longer one.
  return joined(16).length <= 23 ? joined(16) : joined(10);
}

/** How to label a replica: by its values, or by version (`D2`). 'value only' omits the status, such as "stale". */
type Naming = 'version' | 'value' | 'value only';

export function summarizeKeyReplicas(
  view: ClusterView,
  name: string,
  home: readonly NodeId[],
  naming: Naming = 'value',
): KeyReplicas {
  const summary = summarizeKey(view, name);
  const { key, siblings } = summary;
  const labels = [...new Set([...home, ...(key?.holders.keys() ?? [])])].flatMap((node): ReplicaLabel[] => {
    const { status, holds } = replicaStatus(summary, node);
    if (key === undefined || status === 'empty' || (holds.length === 0 && !home.includes(node))) return [];
    if (isRemoved(view, node) && view.nodes.get(node)?.state !== 'live') return []; // no longer drawn
    const versions = holds.flatMap((id) => key.versions.get(id) ?? []);
    const isByVersion = naming === 'version' && holds.length <= MAX_LISTED_VERSIONS;
    const held =
      holds.length === 0 ? 'no value' : isByVersion ? versionLabelsText(key, holds) : siblingValuesText(versions);
    if (naming === 'value only') {
      const pair = `${name} = ${held}`;
      const isPair = holds.length === 1 && versions[0]?.value !== undefined && pair.length <= MAX_PAIR_CHARACTERS;
      return [{ node, status: 'stored', text: isPair ? pair : held, shortText: held }];
    }
    if (status === 'current') return [{ node, status, text: `✓ ${held}`, shortText: truncateMiddle(held, 10) }];
    const word = status === 'sibling' && holds.length > 1 ? 'siblings' : status;
    const text = holds.length === 0 || held.endsWith(` ${word}`) ? held : `${held} · ${word}`;
    return [
      { node, status, text, shortText: holds.length > 1 ? `${holds.length} siblings` : truncateMiddle(held, 10) },
    ];
  });
  const [only] = siblings.length === 1 ? siblings : [];
  const current = only && (only.value === undefined ? 'the tombstone' : 'the latest value');
  const fallbacks = summary.hints.map(({ holder }) => holder);
  return { name, home, fallbacks, labels, siblingCount: siblings.length, current };
}

const MAX_KEY_CHARACTERS = 18;

const namesWithIsOrAre = (nodes: readonly NodeId[]): string =>
  `${nodeListText(nodes)} ${nodes.length === 1 ? 'is' : 'are'}`;

/** Describes the most important fault and the selected key's state. With neither, explains the ring's colours. */
export function ringHeadline(view: ClusterView, frame: DrawnCluster, replicas: KeyReplicas | undefined): string {
  const clauses = [faultClause(view, frame), replicas && keyClause(replicas)].filter((clause) => clause !== undefined);
  if (clauses.length > 0) return clauses.join('; ');
  const { nodes, datacenters, layout } = frame;
  const cluster = `${countText(nodes.length, 'node')}${datacenters.length > 0 ? ` in ${datacenters.length} datacenters` : ''}`;
  return layout.size === 'heat'
    ? `${cluster}: the shading shows where keys and requests fall on the ring`
    : `${cluster}: each colour marks the ranges of keys that one node owns`;
}

function faultClause(view: ClusterView, { nodes, sides }: DrawnCluster): string | undefined {
  if (sides.length > 0) return `The network is split into ${sides.length} sides`;
  const conditions: Readonly<Record<string, (node: NodeId) => boolean>> = {
    down: (node) => (view.nodes.get(node)?.state ?? 'live') !== 'live',
    paused: (node) => view.nodes.get(node)?.paused === true,
    joining: (node) => view.ring.joining.includes(node),
    leaving: (node) => view.ring.change !== undefined && ringRole(view, node) === 'leaving',
  };
  for (const [word, applies] of Object.entries(conditions)) {
    const affected = nodes.filter(applies);
    if (affected.length > 0) return `${namesWithIsOrAre(affected)} ${word}`;
  }
  const { cut } = view.links;
  let links = 0;
  for (const { from, to } of cut.values()) if (from < to || !cut.has(`${to}>${from}`)) links++;
  return links === 0 ? undefined : `${countText(links, 'link')} ${links === 1 ? 'is' : 'are'} cut`;
}

function keyClause({ name, home, labels, siblingCount, current }: KeyReplicas): string {
  const key = truncateMiddle(name, MAX_KEY_CHARACTERS);
  if (home.length === 0) return `${key} has not been written yet`;
  if (labels.length === 0) return `${key} belongs to ${nodeListText(home)}`;
  const stale = labels.filter(({ status }) => status === 'stale').map(({ node }) => node);
  if (current === undefined)
    return `${key} has ${siblingCount} siblings${stale.length > 0 ? `, and ${namesWithIsOrAre(stale)} stale` : ''}`;
  if (stale.length > 0) return `${nodeListText(stale)} lack${stale.length === 1 ? 's' : ''} ${current} of ${key}`;
  return `${nodeListText(labels.map(({ node }) => node))} hold${labels.length === 1 ? 's' : ''} ${current} of ${key}`;
}
