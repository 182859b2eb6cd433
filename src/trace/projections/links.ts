// Projects the directed links that are cut or differ from the cluster's default.

import { defaultLink } from '../../base/default-link';
import type { LabTime, NodeId } from '../../base/ids';
import type { LabEvent, LinkSettings } from '../events/event';
import { setBounded } from '../views/bounded';
import type { ClusterView } from '../views/views';
import type { Projection } from './projection';

/** Enough for every directed link of a 316-node cluster. Beyond this limit the oldest link faults are evicted. */
export const MAX_LINKS = 100_000;

export interface LinksState {
  readonly cut: Map<string, { readonly from: NodeId; readonly to: NodeId; readonly since: LabTime }>;
  readonly changed: Map<string, { readonly from: NodeId; readonly to: NodeId; readonly link: LinkSettings }>;
}

export const linksProjection: Projection<LinksState> = {
  initial: () => ({ cut: new Map(), changed: new Map() }),
  copy: (state) => ({ cut: new Map(state.cut), changed: new Map(state.changed) }),
  weight: (state) => state.cut.size + state.changed.size,
  apply(state: LinksState, event: LabEvent, whole: ClusterView): void {
    switch (event.kind) {
      case 'LinkCut': {
        const key = linkKey(event.from, event.to);
        if (!state.cut.has(key))
          setBounded(state.cut, key, { from: event.from, to: event.to, since: event.at }, MAX_LINKS);
        return;
      }
      case 'LinkHealed':
        state.cut.delete(linkKey(event.from, event.to));
        return;
      case 'LinkChanged': {
        const key = linkKey(event.from, event.to);
        const { settings } = whole.cluster;
        const defaults =
          settings && defaultLink(settings, whole.nodes.get(event.from)?.dc, whole.nodes.get(event.to)?.dc);
        if (defaults !== undefined && sameLink(defaults, event.link)) state.changed.delete(key);
        else setBounded(state.changed, key, { from: event.from, to: event.to, link: event.link }, MAX_LINKS);
        return;
      }
      case 'NodeLeft':
        for (const links of [state.cut, state.changed])
          for (const [key, { from, to }] of links)
            if (from === event.subject || to === event.subject) links.delete(key);
        return;
      default:
    }
  },
};

const linkKey = (from: NodeId, to: NodeId): string => `${from}>${to}`;

const sameLink = (a: LinkSettings, b: LinkSettings): boolean =>
  a.loss === b.loss &&
  a.duplicate === b.duplicate &&
  a.latency.minMs === b.latency.minMs &&
  a.latency.maxMs === b.latency.maxMs;
