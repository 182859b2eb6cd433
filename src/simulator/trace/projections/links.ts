// Projects the directed links that are cut or differ from the cluster's default.

import { isLargeCluster } from '#base/cluster-size.ts';
import { defaultLink } from '#base/default-link.ts';
import type { LabTime, NodeId } from '#base/ids.ts';
import type { LabEvent, LinkSettings } from '../events/event';
import { type Partition, partitionOf } from '../facts/numbered-sides';
import { setBounded } from '../views/bounded';
import { type CutLink, CutMatrix, MAX_LISTED_LINKS } from '../views/cut-matrix';
import type { ClusterView } from '../views/views';
import type { Projection } from './projection';

/** Enough for every directed link of a 316-node cluster. Beyond this limit the oldest link settings are evicted. */
const MAX_CHANGED_LINKS = 100_000;

export interface LinksState {
  /** A matrix from when more than MAX_LISTED_LINKS are cut until all have healed. */
  cut: Map<string, CutLink> | CutMatrix;
  readonly changed: Map<string, { readonly from: NodeId; readonly to: NodeId; readonly link: LinkSettings }>;
  healedAt?: LabTime;
  /** The partition before the latest change of links, from which the present sides inherit their numbers. */
  earlier?: Partition | undefined;
  /** The last cut or heal. */
  latest?: { readonly at: LabTime; readonly isCut: boolean };
}

export const linksProjection: Projection<LinksState> = {
  initial: () => ({ cut: new Map(), changed: new Map() }),
  copy: ({ cut, changed, ...rest }) => ({
    cut: cut instanceof Map ? new Map(cut) : cut.copy(),
    changed: new Map(changed),
    ...rest,
  }),
  weight: ({ cut, changed }) => (cut instanceof Map ? cut.size : cut.rowCount) + changed.size,
  apply(state: LinksState, event: LabEvent, whole: ClusterView): void {
    switch (event.kind) {
      case 'LinkCut':
        rememberPartition(state, { at: event.at, isCut: true }, whole);
        cutLink(state, { from: event.from, to: event.to, since: event.at });
        return;
      case 'LinkHealed':
        rememberPartition(state, { at: event.at, isCut: false }, whole);
        healLink(state, event.from, event.to);
        state.healedAt = event.at;
        return;
      case 'LinkChanged': {
        const key = linkKey(event.from, event.to);
        const { settings } = whole.cluster;
        const defaults =
          settings && defaultLink(settings, whole.nodes.get(event.from)?.dc, whole.nodes.get(event.to)?.dc);
        if (defaults !== undefined && sameLink(defaults, event.link)) state.changed.delete(key);
        else setBounded(state.changed, key, { from: event.from, to: event.to, link: event.link }, MAX_CHANGED_LINKS);
        return;
      }
      case 'NodeLeft':
        for (const { from, to } of state.cut.values())
          if (from === event.subject || to === event.subject) healLink(state, from, to);
        for (const [key, { from, to }] of state.changed)
          if (from === event.subject || to === event.subject) state.changed.delete(key);
        return;
      default:
    }
  },
};

/** One change consists of heals and then cuts, at one time. While the lab is paused, several changes have that time. */
function rememberPartition(state: LinksState, next: NonNullable<LinksState['latest']>, whole: ClusterView): void {
  const { latest } = state;
  state.latest = next;

  if (state.cut.size === 0 || isLargeCluster(whole.nodes.size)) state.earlier = undefined;
  else if (latest?.at !== next.at || (latest.isCut && !next.isCut))
    state.earlier = { ...partitionOf([...whole.nodes.keys()], whole) };
}

function cutLink(state: LinksState, link: CutLink): void {
  const { cut } = state;
  if (cut instanceof CutMatrix) {
    cut.add(link.from, link.to, link.since);
    return;
  }

  const key = linkKey(link.from, link.to);
  if (!cut.has(key)) cut.set(key, link);
  if (cut.size > MAX_LISTED_LINKS) state.cut = new CutMatrix(cut.values());
}

function healLink(state: LinksState, from: NodeId, to: NodeId): void {
  const { cut } = state;
  if (cut instanceof Map) {
    cut.delete(linkKey(from, to));
    return;
  }

  cut.remove(from, to);
  if (cut.size === 0) state.cut = new Map();
}

const linkKey = (from: NodeId, to: NodeId): string => `${from}>${to}`;

const sameLink = (a: LinkSettings, b: LinkSettings): boolean =>
  a.loss === b.loss &&
  a.duplicate === b.duplicate &&
  a.latency.minMs === b.latency.minMs &&
  a.latency.maxMs === b.latency.maxMs;
